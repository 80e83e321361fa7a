import { signal } from "@preact/signals";
import { createParser } from "eventsource-parser";
import createClient from "openapi-fetch";
import type { components, paths } from "../../target/generated/schema";

export type Schemas = components["schemas"];
export type Role = Schemas["CallerIdentity"]["role"];

/** The logged-in user. It is undefined until the first response, and null without a session. */
export const user = signal<Schemas["CallerIdentity"] | null | undefined>();

const ROLES: Role[] = ["guest", "viewer", "deployer", "admin"];
export const hasRole = (role: Role) => !!user.value && ROLES.indexOf(user.value.role) >= ROLES.indexOf(role);

/** An error response of the manager. */
export class ApiFailure extends Error {
  constructor(readonly error: Schemas["ApiError"]) {
    super(error.message);
  }
}

const ELECTION_RETRIES = 60;

/** Repeats a change while no leader is ready, because nothing was changed. Queries retry by themselves. */
async function send(request: Request, retries: number): Promise<Response> {
  const response = await fetch(request.clone()).catch((cause) => {
    if (request.signal.aborted) throw cause;
    const unknownOutcome = request.method === "GET" ? "" : "; check whether the change was applied";
    throw new Error(`the manager did not respond${unknownOutcome}`);
  });
  if (response.ok) return response;
  const error: Schemas["ApiError"] | undefined = await response.json().catch(() => undefined);
  if (error?.code === "no-leader" && retries > 0) return delay(500).then(() => send(request, retries - 1));
  if (error?.code === "in-progress") return send(request, retries);
  if (response.status === 401) user.value = null;
  throw error?.code ? new ApiFailure(error) : new Error(`the server returned status ${response.status}`);
}

export const api = createClient<paths>({
  // The manager refuses a cookie without this header, which a page of another origin cannot set.
  headers: { "X-Requested-With": "fetch" },
  fetch: (request) => send(request, request.method === "GET" ? 0 : ELECTION_RETRIES),
});

/** Returns the body of a response. Errors have already been thrown. */
export const data = async <T>(response: Promise<{ data?: T }>) => (await response).data as T;

/** Passes each server-sent event to the listener until the stream ends. */
export async function readEvents<T>(response: Promise<{ response: Response }>, listener: (event: T) => void) {
  const parser = createParser({ onEvent: (event) => listener(JSON.parse(event.data)) });
  const reader = (await response).response.body!.pipeThrough(new TextDecoderStream()).getReader();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    parser.feed(chunk.value);
  }
}

export const delay = (millis: number) => new Promise((resolve) => setTimeout(resolve, millis));
