import { afterEach, expect, test, vi } from "vitest";
import { api } from "./client";

/** Answers with the error codes in turn and then with success, and returns the request bodies. */
function respondWith(...codes: string[]) {
  const bodies: string[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    bodies.push(await request.text());
    const code = codes.shift();
    return code ? Response.json({ code, message: code }, { status: 503 }) : Response.json({});
  });
  return bodies;
}

const replicate = () =>
  api.POST("/v1/volumes/{volume}/replicate", {
    baseUrl: "https://manager",
    params: { path: { volume: "docker" } },
    body: { from: "pi1" },
  });

afterEach(() => void vi.unstubAllGlobals());

test("repeats a change until a leader is ready", async () => {
  const bodies = respondWith("no-leader");
  await replicate();
  expect(bodies).toEqual(['{"from":"pi1"}', '{"from":"pi1"}']);
});

test("does not repeat a change that may have been applied", async () => {
  const bodies = respondWith("unknown-outcome");
  await expect(replicate()).rejects.toThrow("unknown-outcome");
  expect(bodies).toHaveLength(1);
});
