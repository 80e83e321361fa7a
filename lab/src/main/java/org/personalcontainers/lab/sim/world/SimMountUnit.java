package org.personalcontainers.lab.sim.world;

import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** A systemd mount unit. */
record SimMountUnit(VolumeName volume, MountStatus.Source source, List<NodeName> servers) {}
