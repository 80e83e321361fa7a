package org.personalcontainers.cli.files;

import java.io.IOException;
import java.io.InputStream;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.StackFileApi;

/** Sends the content of an upload that has begun. */
public record UploadSender(RemotePath target, FileTransfers.Upload upload, CopyProgress progress) {
  /** Sends the stream until it ends, and returns its size. */
  public long send(InputStream source) throws IOException {
    ReadAhead content = new ReadAhead(source);
    long sent = 0;
    for (byte[] chunk; (chunk = content.next()) != null; ) {
      var call =
          at(StackFileApi.WRITE_FILE_UPLOAD.with(ApiParameters.STACK, target.stack()), sent)
              .withBody(chunk);
      long end = sent + chunk.length;
      // The node waits for some seconds before it declines a chunk.
      do {
        sent = target.cli().send(call).received();
        progress.show(sent);
      } while (sent < end);
    }
    return sent;
  }

  /** Returns when the files are on the disk. */
  public void finish(long size) {
    var finish = at(target.call(StackFileApi.FINISH_FILE_UPLOAD), size);
    do {
      progress.show("Writing the files to the disk");
    } while (!target.cli().send(finish).done());
    progress.clear();
  }

  private <Q, R> ApiCall<Q, R> at(ApiCall<Q, R> call, long offset) {
    return call.with(ApiParameters.NODE, upload.node())
        .with(ApiParameters.UPLOAD, upload.id())
        .with(ApiParameters.OFFSET, offset);
  }
}
