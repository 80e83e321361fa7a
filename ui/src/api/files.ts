import { api, data, delay } from "./client";

/** A slow connection must send a chunk within the manager's time limit for a request. */
const CHUNK_BYTES = 256 * 1024;
const PREPARE_SECONDS = 120;
const RENEW_MILLIS = 10_000;

export type StackFiles = ReturnType<typeof filesOf>;

/** The files in the mounts of a stack. A path looks like web:/data/app.ini. */
export function filesOf(stack: string) {
  const params = (path?: string) => ({ path: { stack }, query: { path } });
  const prepare = (path: string, body = { bytes: 0, files: 0 }) =>
    data(api.POST("/v1/stacks/{stack}/files/prepare", { params: params(path), body }));

  /** Keeps the volume of a stopped stack attached while the work lasts. */
  async function using<T>(path: string, work: () => Promise<T>, bytes?: number): Promise<T> {
    for (let seconds = 0; ; seconds++) {
      const { waitingFor } = await prepare(path, bytes === undefined ? undefined : { bytes, files: 1 });
      if (!waitingFor) break;
      if (seconds === PREPARE_SECONDS) throw new Error(`timed out waiting for ${waitingFor}`);
      await delay(1000);
    }
    const timer = setInterval(() => prepare(path).catch(() => {}), RENEW_MILLIS);
    return work().finally(() => clearInterval(timer));
  }

  async function send(path: string, content: Blob, onProgress?: (sent: number) => void) {
    const url = "/v1/stacks/{stack}/files/uploads/{node}/{upload}";
    const { node, id } = await data(
      api.POST("/v1/stacks/{stack}/files/uploads", { params: params(path), body: { bytes: content.size } }),
    );
    const upload = { stack, node, upload: id };
    for (let offset = 0; offset < content.size; onProgress?.(offset)) {
      const chunk = await content.slice(offset, offset + CHUNK_BYTES).arrayBuffer();
      const status = await data(
        api.PUT(url, {
          params: { path: upload, query: { offset } },
          body: "",
          bodySerializer: () => chunk,
          headers: { "Content-Type": "application/octet-stream" },
        }),
      );
      offset = status.received;
    }
    const finish = { params: { path: upload, query: { path, offset: content.size } } };
    while (!(await data(api.POST(url, finish))).done);
  }

  const list = (path?: string) => data(api.GET("/v1/stacks/{stack}/files", { params: params(path) }));
  return {
    list: (path?: string) => (path ? using(path, () => list(path)) : list()),
    download: (path: string, archive: boolean) =>
      using(path, () =>
        data(
          api.GET("/v1/stacks/{stack}/files/content", {
            params: { path: { stack }, query: { path, archive } },
            parseAs: "blob",
          }),
        ),
      ),
    upload: (path: string, content: Blob, onProgress?: (sent: number) => void) =>
      using(path, () => send(path, content, onProgress), content.size),
    remove: (path: string) =>
      using(path, () => api.DELETE("/v1/stacks/{stack}/files", { params: params(path) })),
  };
}
