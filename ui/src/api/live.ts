import { batch, computed, signal } from "@preact/signals";
import { api, hasRole, data, delay, readEvents, user, type Schemas } from "./client";

/** The manager sends a message every three seconds. */
const SILENCE_TIMEOUT = 10_000;
const RECONNECT_DELAY = 1_000;
const MAX_SAMPLES = 60;

export const status = signal<Schemas["ClusterStatus"]>();
export const stacks = signal<Schemas["StackList"]>();
export const lastEvent = signal(0);

/** The manager that serves this page. */
export const manager = signal<string>();

/** Why the stream is down, or undefined while it works. */
export const connectionError = signal<Error>();

/** The manager's time of the last message. Ages are based on it, because the browser's clock can differ. */
export const now = signal(Date.now());

/** Each node's usage since this page was opened. It fills the sparklines of a new cluster. */
export const samples = signal(new Map<string, Schemas["ClusterUsage.Machine"][]>());

/** Whether the manager has lost contact with the leader, and sends the last known state. */
export const isStale = signal(false);

/** Whether the stream was closed for a hidden tab, and no message has arrived since. */
export const isConnecting = signal(true);
export const isReadOnly = computed(
  () => hasRole("viewer") && (isStale.value || isConnecting.value || !!connectionError.value),
);

function apply(update: Schemas["ClusterUpdate"]) {
  batch(() => {
    connectionError.value = undefined;
    isStale.value = update.stale;
    isConnecting.value = false;
    manager.value = update.manager;
    now.value = Date.parse(update.time);
    lastEvent.value = update.lastEvent;
    if (update.stacks) stacks.value = update.stacks;
    if (update.status) {
      status.value = update.status;
      samples.value = new Map(
        update.status.usage.map(({ name, usage }) => [
          name,
          [...(samples.value.get(name) ?? []), ...(usage ? [usage] : [])].slice(-MAX_SAMPLES),
        ]),
      );
    }
  });
}

async function follow(stopped: AbortSignal) {
  for (let failures = 0; !stopped.aborted;) {
    const silence = new AbortController();
    const startTimer = () =>
      setTimeout(() => silence.abort(new Error("the manager did not respond")), SILENCE_TIMEOUT);
    let timer = startTimer();
    try {
      const signal = AbortSignal.any([stopped, silence.signal]);
      await readEvents<Schemas["ClusterUpdate"]>(
        api.GET("/v1/watch", { parseAs: "stream", signal }),
        (update) => {
          clearTimeout(timer);
          timer = startTimer();
          failures = 0;
          apply(update);
        },
      );
    } catch (error) {
      if (!stopped.aborted) connectionError.value = error as Error;
    }
    clearTimeout(timer);
    await delay(RECONNECT_DELAY * Math.min(++failures, 5));
  }
}

/**
 * Follows the cluster until the returned function is called. A hidden tab closes its stream, because a
 * browser opens only six connections to one host.
 */
export function watchCluster(): () => void {
  let current = new AbortController();
  const restart = () => {
    current.abort();
    current = new AbortController();
    isConnecting.value = true;
    if (!document.hidden) void follow(current.signal);
  };
  // Reload the user after each event, because the role may have changed.
  const unsubscribe = lastEvent.subscribe((id) => {
    if (id)
      data(api.GET("/v1/whoami")).then(
        (caller) => user.value && (user.value = caller),
        () => {},
      );
  });
  document.addEventListener("visibilitychange", restart);
  restart();
  return () => {
    document.removeEventListener("visibilitychange", restart);
    unsubscribe();
    current.abort();
  };
}
