package org.personalcontainers.core.api;

/**
 * The operation that deletes a volume. It changes nothing until it is approved.
 *
 * @param consequence what will be lost
 */
public record VolumeDeletion(OperationList.Item operation, String consequence) {}
