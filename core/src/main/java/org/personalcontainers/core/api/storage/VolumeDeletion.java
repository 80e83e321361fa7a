package org.personalcontainers.core.api.storage;

import java.util.List;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * The operation that deletes a volume. It changes nothing until it is approved.
 *
 * @param consequence what will be lost
 * @param directories the directories that will be deleted
 */
public record VolumeDeletion(
    OperationList.Item operation, String consequence, List<BrickLocation> directories) {}
