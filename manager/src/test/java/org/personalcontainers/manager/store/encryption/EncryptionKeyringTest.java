package org.personalcontainers.manager.store.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionKeyringTest {
  @TempDir private Path directory;
  private Path file = Path.of("");

  @BeforeEach
  void resolveFile() {
    file = directory.resolve("vault.json");
  }

  @Test
  void persistsKeysReadableOnlyByOwner() throws IOException {
    DataEncryptionKey key = EncryptionKeyring.load(file).generate();
    assertEquals(List.of(key), EncryptionKeyring.load(file).all());
    assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(file));
  }

  @Test
  void listsNewestKeyLast() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    DataEncryptionKey first = keyring.generate();
    DataEncryptionKey second = keyring.generate();
    keyring.add(List.of(first));
    assertEquals(List.of(first, second), keyring.all());
    assertEquals(Set.of(first.id(), second.id()), keyring.ids());
  }

  @Test
  void notifiesOnlyForNewKey() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    AtomicInteger notifications = new AtomicInteger();
    keyring.addListener(notifications::incrementAndGet);
    DataEncryptionKey key = DataEncryptionKey.generate(new SecureRandom());
    keyring.add(List.of(key));
    keyring.add(List.of(key));
    assertEquals(1, notifications.get());
  }

  @Test
  void rejectsTooManyKeys() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    List<DataEncryptionKey> many =
        Stream.generate(() -> DataEncryptionKey.generate(new SecureRandom())).limit(65).toList();
    assertThrows(IOException.class, () -> keyring.add(many));
    assertEquals(List.of(), EncryptionKeyring.load(file).all());
  }

  @Test
  void reportsCorruptFileWithRemedyAndWithoutContent() throws IOException {
    Files.writeString(file, "{\"keys\":[\"plantedvalue\"]}");
    IOException corrupt = assertThrows(IOException.class, () -> EncryptionKeyring.load(file));
    String message = String.valueOf(corrupt.getMessage());
    assertTrue(message.contains(file.toString()) && message.contains("delete it"), message);
    assertTrue(!message.contains("planted"), message);
  }

  @Test
  void rewritesDeletedFile() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    keyring.persist();
    assertTrue(Files.notExists(file), "an empty keyring writes no file");
    DataEncryptionKey key = keyring.generate();
    Files.delete(file);
    keyring.persist();
    assertEquals(List.of(key), EncryptionKeyring.load(file).all());
  }

  @Test
  void deleteAllRemovesTemporaryFile() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    keyring.generate();
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.copy(file, temporary);
    keyring.deleteAll();
    assertTrue(Files.notExists(temporary));
  }

  @Test
  void deleteAllRemovesKeysAndFile() throws IOException {
    EncryptionKeyring keyring = EncryptionKeyring.load(file);
    keyring.generate();
    keyring.deleteAll();
    keyring.deleteAll();
    assertEquals(List.of(), keyring.all());
    assertTrue(Files.notExists(file));
  }
}
