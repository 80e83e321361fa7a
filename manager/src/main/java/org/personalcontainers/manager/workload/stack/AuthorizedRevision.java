package org.personalcontainers.manager.workload.stack;

import org.personalcontainers.core.value.StackName;

/**
 * A revision that has passed the authorization in its final form. {@link StackRepository} stores no
 * other. Only {@code StackAuthorizer} creates one, which an architecture test enforces.
 */
public record AuthorizedRevision(StackName stack, StackRevision revision) {}
