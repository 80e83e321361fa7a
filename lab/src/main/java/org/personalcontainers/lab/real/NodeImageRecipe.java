package org.personalcontainers.lab.real;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** The inputs of the node image, identified by their hash. */
record NodeImageRecipe(
    String buildScript,
    String initScript,
    String docker28Script,
    String docker29Script,
    String vmScript) {
  static NodeImageRecipe current() {
    return new NodeImageRecipe(
        resource("build-tree.sh"),
        resource("lab-init"),
        resource("docker-28.sh"),
        resource("docker-29.sh"),
        resource("vm-tree.sh"));
  }

  String suite() {
    return DebianMirror.SUITE;
  }

  /** Returns the hash of the system disk's inputs. */
  String hash() {
    return hashOfTexts(List.of(suite(), buildScript, NodeDisks.SYSTEM_SIZE));
  }

  /** Returns the hash of the boot image's inputs, which include a shell from the system disk. */
  String bootImageHash() {
    return hashOfTexts(List.of(hash(), initScript));
  }

  /** Returns the hash of the inputs of the system disk with Docker 28. */
  String docker28Hash() {
    return hashOfTexts(List.of(hash(), docker28Script));
  }

  String docker29Hash() {
    return hashOfTexts(List.of(docker28Hash(), docker29Script));
  }

  /** Returns the hash of the inputs of a VM's system disk. */
  String vmHash() {
    return hashOfTexts(List.of(hash(), vmScript));
  }

  private static String hashOfTexts(List<String> texts) {
    return hashOf(texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList());
  }

  static String hashOfFiles(List<Path> files) {
    return hashOf(files.stream().map(NodeImageRecipe::bytes).toList());
  }

  private static String hashOf(List<byte[]> parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      parts.forEach(digest::update);
      return HexFormat.of().formatHex(digest.digest()).substring(0, 12);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not provide SHA-256", e);
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new LabException("cannot read " + file + ": " + e, e);
    }
  }

  static String resource(String name) {
    try (InputStream stream = NodeImageRecipe.class.getResourceAsStream(name)) {
      return new String(
          Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
