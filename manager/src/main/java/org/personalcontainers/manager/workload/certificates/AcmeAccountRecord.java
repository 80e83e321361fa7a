package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import org.personalcontainers.core.cert.PrivateKeyPem;

/**
 * A stored ACME account.
 *
 * @param directory the ACME server that the account belongs to
 */
public record AcmeAccountRecord(URI directory, PrivateKeyPem key) {}
