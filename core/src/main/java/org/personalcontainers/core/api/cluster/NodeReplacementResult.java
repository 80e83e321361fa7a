package org.personalcontainers.core.api.cluster;

import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.operation.OperationId;

/**
 * The start of a node's replacement by a node of another name.
 *
 * @param operation in a dry run, the ID that the operation would get
 */
public record NodeReplacementResult(ApplySpecResult change, OperationId operation) {}
