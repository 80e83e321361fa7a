package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.atomix.RaftConnection.RaftFrame;

/** Fuzzes the decoders of Raft frames and log entries. */
class RaftDecoderFuzzTest {
  private static final MemberId PI1 = new MemberId(new NodeName("pi1"), "0123456789abcdef");

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Allows for the maximum size of a frame, and for loading classes. */
  private static final long MAX_ALLOCATION = 2L * RaftFrame.MAX_BYTES + (16 << 20);

  private static byte[] encode(RaftFrame frame) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      frame.write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** A forged length must not make the decoder allocate that much. */
  private static void assertBoundedAllocation(long before) {
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < MAX_ALLOCATION, () -> "allocated " + allocated + " bytes");
  }

  static List<byte[]> frames() {
    return List.of(
        encode(new RaftFrame(RaftFrame.Kind.REQUEST, 1, "g1/append", new byte[40])),
        encode(new RaftFrame(RaftFrame.Kind.RESPONSE, Long.MAX_VALUE, "", new byte[4])),
        encode(new RaftFrame(RaftFrame.Kind.FAILURE, 7, "failed", new byte[0])));
  }

  @MethodSource("frames")
  @FuzzTest
  void fuzzesFrames(byte[] bytes) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      assertTrue(RaftFrame.read(in).body().length <= bytes.length);
    } catch (IOException _) {
      // The input is invalid.
    }
    assertBoundedAllocation(before);
  }

  static List<byte[]> logEntries() {
    DocumentName name = new DocumentName("cluster");
    List<RaftCommand> valid =
        List.of(
            new RaftCommand.Commit(
                3,
                List.of(
                    new DocumentWrite.Put(name, 0, DocumentContent.of("{\"a\":1}")),
                    new DocumentWrite.Delete(name, 2))),
            new RaftCommand.Admit(3, PI1, new MemberAddress("192.168.1.11", 7673)),
            new RaftCommand.Dismiss(3, PI1));
    return valid.stream().map(RaftCommand::encode).toList();
  }

  @MethodSource("logEntries")
  @FuzzTest
  void fuzzesLogEntries(byte[] bytes) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      RaftCommand.decode(bytes);
    } catch (IllegalStateException _) {
      // The input is invalid.
    }
    assertBoundedAllocation(before);
  }
}
