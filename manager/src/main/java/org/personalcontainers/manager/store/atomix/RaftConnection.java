package org.personalcontainers.manager.store.atomix;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.transport.acceptor.Sockets;

/**
 * A connection to another member on which both sides can send requests. A reader and a writer
 * thread keep callers from blocking on the network. If too much data is queued, the connection is
 * closed and all pending requests fail.
 */
final class RaftConnection implements AutoCloseable {
  private static final int MAX_UNSENT_BYTES = 4 * RaftFrame.MAX_BYTES;
  private static final int MAX_PENDING_REQUESTS = 256;
  private static final int BUFFER_BYTES = 16 * 1024;

  private final Socket socket;
  private final RaftTransport.RequestHandler handler;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final LinkedBlockingQueue<RaftFrame> unsent = new LinkedBlockingQueue<>();
  private final Semaphore unsentBytes = new Semaphore(MAX_UNSENT_BYTES);
  private final Map<Long, CompletableFuture<byte[]>> pending = new ConcurrentHashMap<>();
  private final AtomicLong requestIds = new AtomicLong();
  private final CountDownLatch closedLatch = new CountDownLatch(1);
  private volatile boolean closed;

  /**
   * Creates the connection without starting its threads.
   *
   * @param socket a connected, authenticated socket with a read timeout
   */
  RaftConnection(Socket socket, RaftTransport.RequestHandler handler) throws IOException {
    this.socket = socket;
    this.handler = handler;
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
  }

  void start() {
    Thread.ofVirtual().name("store-writer").start(this::write);
    Thread.ofVirtual().name("store-reader").start(this::read);
  }

  void awaitClose() throws InterruptedException {
    closedLatch.await();
  }

  boolean isClosed() {
    return closed;
  }

  CompletableFuture<byte[]> request(String subject, byte[] request) {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    long id = requestIds.incrementAndGet();
    if (pending.size() >= MAX_PENDING_REQUESTS) {
      response.completeExceptionally(new IOException("too many pending requests"));
      return response;
    }
    pending.put(id, response);
    send(new RaftFrame(RaftFrame.Kind.REQUEST, id, subject, request));
    if (closed) {
      close();
    }
    return response.whenComplete((body, error) -> pending.remove(id));
  }

  private void send(RaftFrame frame) {
    if (unsentBytes.tryAcquire(frame.size())) {
      unsent.add(frame);
    } else {
      close();
    }
  }

  private void write() {
    try {
      while (!closed) {
        RaftFrame frame = unsent.take();
        frame.write(out);
        unsentBytes.release(frame.size());
        if (unsent.isEmpty()) {
          out.flush();
        }
      }
    } catch (IOException e) {
      close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      close();
    }
  }

  private void read() {
    try {
      while (!closed) {
        handleFrame(RaftFrame.read(in));
      }
    } catch (IOException e) {
      close();
    }
  }

  private void handleFrame(RaftFrame frame) {
    switch (frame.kind()) {
      case REQUEST -> respond(frame);
      case RESPONSE -> removePending(frame).complete(frame.body());
      case FAILURE -> removePending(frame).completeExceptionally(new IOException(frame.subject()));
    }
  }

  private CompletableFuture<byte[]> removePending(RaftFrame frame) {
    CompletableFuture<byte[]> future = pending.remove(frame.id());
    return future == null ? new CompletableFuture<>() : future;
  }

  private void respond(RaftFrame request) {
    CompletableFuture<?> ignored =
        invokeHandler(request)
            .thenAccept(
                body -> send(new RaftFrame(RaftFrame.Kind.RESPONSE, request.id(), "", body)))
            .exceptionally(error -> sendFailure(request, error));
  }

  /**
   * A malformed request throws synchronously, and the reader thread must continue with the next
   * one.
   */
  private CompletableFuture<byte[]> invokeHandler(RaftFrame request) {
    try {
      return handler.handle(request.subject(), request.body());
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @SuppressWarnings("NullAway") // Null is the only value of Void.
  private Void sendFailure(RaftFrame request, Throwable error) {
    String reason = String.valueOf(error.getMessage());
    send(new RaftFrame(RaftFrame.Kind.FAILURE, request.id(), reason, new byte[0]));
    return null;
  }

  @Override
  public void close() {
    closed = true;
    closedLatch.countDown();
    Sockets.closeQuietly(socket);
    unsent.add(new RaftFrame(RaftFrame.Kind.FAILURE, 0, "", new byte[0]));
    pending
        .values()
        .forEach(response -> response.completeExceptionally(new IOException("connection closed")));
  }

  /**
   * One message on a Raft connection.
   *
   * @param id matches a response to its request
   * @param subject the request type, or the reason for a failure
   */
  @SuppressWarnings("ArrayRecordComponent") // The body is never modified or compared.
  record RaftFrame(Kind kind, long id, String subject, byte[] body) {
    /** Larger than the largest log entry and the largest snapshot chunk. */
    static final int MAX_BYTES = 1024 * 1024;

    private static final int MAX_SUBJECT_LENGTH = 200;

    enum Kind {
      REQUEST('Q'),
      RESPONSE('A'),
      FAILURE('F');

      private final char code;

      Kind(char code) {
        this.code = code;
      }

      static Kind of(int code) throws IOException {
        for (Kind kind : values()) {
          if (kind.code == code) {
            return kind;
          }
        }
        throw new IOException("invalid frame");
      }
    }

    RaftFrame {
      if (body.length > MAX_BYTES) {
        throw new IllegalArgumentException(
            "the frame has " + body.length + " bytes; the limit is " + MAX_BYTES);
      }
      subject = subject.substring(0, Math.min(subject.length(), MAX_SUBJECT_LENGTH));
    }

    int size() {
      return body.length + MAX_SUBJECT_LENGTH;
    }

    void write(DataOutputStream out) throws IOException {
      out.writeInt(body.length);
      out.writeByte(kind.code);
      out.writeLong(id);
      out.writeUTF(subject);
      out.write(body);
    }

    /** Reads a frame. Validates the length before it allocates memory. */
    static RaftFrame read(DataInputStream in) throws IOException {
      int length = in.readInt();
      Kind kind = Kind.of(in.readUnsignedByte());
      if (length < 0 || length > MAX_BYTES) {
        throw new IOException("invalid frame");
      }
      long id = in.readLong();
      String subject = in.readUTF();
      byte[] body = in.readNBytes(length);
      if (body.length < length) {
        throw new IOException("connection closed in the middle of a frame");
      }
      return new RaftFrame(kind, id, subject, body);
    }
  }
}
