package org.personalcontainers.agent.background;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.SavedPart;

/** Old backups must stay restorable, so never edit these samples. */
class BackupSamplesTest {
  private static <T> T read(Class<T> type, String name) throws IOException {
    return JsonCodec.stored(type)
        .read(Files.readAllBytes(Path.of("src/test/resources/stored-state/v1", name)));
  }

  @Test
  void readsFilesOfEarlierBackup() throws IOException {
    SavedPart saved = read(BackupManifest.class, "manifest.json").parts().getFirst();

    assertEquals("db.sql", saved.part().name());
    assertEquals(List.of("0a1b", "2c3d"), saved.snapshots());
    assertTrue(saved.part().location().isPresent());
    assertEquals("postgres:17", read(DatabaseContainer.Template.class, "container.json").image());
  }
}
