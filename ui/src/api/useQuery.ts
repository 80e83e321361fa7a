import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { connectionError, lastEvent, now, stacks, status } from "./live";

export type Query<T> = { value?: T; error?: Error; reload: () => void };

const changes = signal(0);

/** Reloads all queries on the page. */
export const reloadQueries = () => void changes.value++;

/** What makes a query load again. */
export const refresh = {
  onStatus: status,
  onStacks: computed(() => [stacks.value, status.value]),
  onEvent: lastEvent,
  eachMinute: computed(() => Math.floor(now.value / 60_000)),
  onChange: changes,
};

/**
 * Loads data and keeps it current, with one request at a time. After an error, the last value stays
 * available. A change of the keys discards it.
 */
export function useQuery<T>(
  load: () => Promise<T>,
  trigger: ReadonlySignal<unknown>,
  keys: unknown[] = [],
): Query<T> {
  const id = JSON.stringify(keys);
  const [result, setResult] = useState<{ id: string; value?: T; error?: Error }>({ id });
  useEffect(() => {
    let [active, running, outdated, failed] = [true, false, false, false];
    let value: T | undefined;
    async function run() {
      outdated = true;
      if (running) return;
      running = true;
      while (outdated && active) {
        outdated = false;
        const error = await load().then(
          (loaded) => void (value = loaded),
          (cause: Error) => cause,
        );
        failed = !!error;
        if (active) setResult({ id, value, error });
      }
      running = false;
    }
    const retry = status.subscribe(() => void (failed && !connectionError.peek() && run()));
    const unsubscribe = computed(() => [trigger.value, changes.value]).subscribe(() => void run());
    return () => {
      active = false;
      retry();
      unsubscribe();
    };
  }, [id]);
  return { ...(result.id === id ? result : {}), reload: reloadQueries };
}
