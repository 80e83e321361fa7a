import { FitAddon } from "@xterm/addon-fit";
import { Terminal } from "@xterm/xterm";
import "@xterm/xterm/css/xterm.css";
import { SquareTerminal } from "lucide-preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { api, ApiFailure, data, delay, readEvents, type Schemas } from "../../api/client";
import { isReadOnly } from "../../api/live";
import { Button, Card, Command, Empty, ErrorNotice, Loaded } from "../../components/basics";
import { fromBase64, pcctl, toBase64 } from "../../format";
import { taskName, useTasks } from "./ServicesTab";
import type { StackProps } from "./props";

type Task = Schemas["StackTasks.Task"];
type Input = Schemas["ExecInput.Stdin" | "ExecInput.Resize" | "ExecInput.KeepAlive"];
type Event = Schemas[`ExecEvent.${"Selected" | "Started" | "Output" | "KeepAlive" | "Exited" | "Failed"}`];
type Session = { stack: string; task: Task; args: string[] };

const KEEP_ALIVE_INTERVAL = 30_000;
const MAX_INPUT_BYTES = 64 * 1024;

/** Runs a command in the terminal, and returns its exit code. */
async function run({ stack, task, args }: Session, terminal: Terminal, signal: AbortSignal): Promise<number> {
  const size = () => ({ kind: "resize" as const, rows: terminal.rows, columns: terminal.cols });
  const started = Promise.withResolvers<string>();
  const inputFailed = Promise.withResolvers<never>();
  // The manager takes one message at a time. Keys that are typed meanwhile are sent together.
  let queue: Promise<unknown> = started.promise;
  let typed: number[] = [];
  let lastSent = Date.now();
  const send = (next: () => Input | undefined) => {
    lastSent = Date.now();
    queue = queue.then(async () => {
      const params = { path: { session: await started.promise } };
      for (let body = next(); body; body = body.kind === "stdin" ? next() : undefined) {
        while (!(await data(api.POST("/v1/exec/{session}", { params, body, signal }))).accepted)
          await delay(50);
      }
    });
    // The input that ends the command can return 404. The stream then reports the exit code.
    queue.catch((error) =>
      error instanceof ApiFailure && error.error.code === "not-found" ? undefined : inputFailed.reject(error),
    );
  };
  terminal.onData((text) => {
    typed = typed.concat(Array.from(new TextEncoder().encode(text)));
    send(() =>
      typed.length
        ? { kind: "stdin", base64: toBase64(Uint8Array.from(typed.splice(0, MAX_INPUT_BYTES))) }
        : undefined,
    );
  });
  terminal.onResize(() => send(size));

  let code: number | undefined;
  const command = { args, stdin: true, tty: true, size: size(), env: ["TERM=xterm-256color"] };
  const body = { service: task.service, replica: task.slot, node: task.node, command };
  const output = readEvents<Event>(
    api.POST("/v1/stacks/{stack}/exec", { params: { path: { stack } }, body, parseAs: "stream", signal }),
    (event) => {
      if (event.kind === "started") started.resolve(event.session);
      if (event.kind === "output") terminal.write(fromBase64(event.base64));
      if (event.kind === "exited") code = event.code;
      if (event.kind === "failed") throw new ApiFailure(event.error);
      if (Date.now() - lastSent > KEEP_ALIVE_INTERVAL) send(() => ({ kind: "keep-alive" }));
    },
  );
  await Promise.race([output, inputFailed.promise]);
  if (code === undefined) throw new Error("the connection to the container was lost");
  return code;
}

function TerminalView({ session, onEnd }: { session: Session; onEnd: (error?: Error) => void }) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { fontFamily, color, backgroundColor } = getComputedStyle(host.current!.parentElement!);
    const terminal = new Terminal({
      fontFamily,
      fontSize: 13,
      cursorBlink: true,
      theme: { foreground: color, background: backgroundColor },
    });
    const fit = new FitAddon();
    terminal.loadAddon(fit);
    // The shell needs Tab, so Shift+Tab moves the focus out of the terminal.
    terminal.attachCustomKeyEventHandler((event) => !(event.key === "Tab" && event.shiftKey));
    terminal.open(host.current!);
    fit.fit();
    terminal.focus();
    const resize = new ResizeObserver(() => fit.fit());
    resize.observe(host.current!);
    const stop = new AbortController();
    run(session, terminal, stop.signal)
      .then(
        (code) => {
          terminal.write(`\r\n[exited with code ${code}]`);
          onEnd();
        },
        (error) => stop.signal.aborted || onEnd(error),
      )
      .finally(() => stop.abort());
    return () => {
      stop.abort();
      resize.disconnect();
      terminal.dispose();
    };
  }, [session]);
  return (
    <div class="console">
      <div ref={host} class="terminal-host" />
    </div>
  );
}

export default function TerminalTab({ stack }: StackProps) {
  const tasks = useTasks(stack.name);
  const [taskId, setTaskId] = useState<string>();
  const [program, setProgram] = useState("sh");
  const [session, setSession] = useState<Session>();
  const [connected, setConnected] = useState(false);
  const [error, setError] = useState<Error>();
  const running = tasks.value?.tasks.filter(({ state }) => state === "running") ?? [];
  const task = running.find(({ id }) => id === taskId) ?? running[0];
  const args = program.trim().split(/\s+/);
  function toggle(event: SubmitEvent) {
    event.preventDefault();
    setError(undefined);
    setConnected(!connected);
    setSession(connected || !task ? undefined : { stack: stack.name, task, args });
  }
  function onEnd(cause?: Error) {
    setConnected(false);
    setError(cause);
  }
  return (
    <Card>
      <form class="row" onSubmit={toggle}>
        <select
          aria-label="Task"
          value={task?.id}
          disabled={connected}
          onChange={(event) => setTaskId(event.currentTarget.value)}
        >
          {running.map((each) => (
            <option value={each.id}>
              {taskName(each)} on {each.node}
            </option>
          ))}
        </select>
        <input
          class="grow"
          aria-label="Command"
          required
          value={program}
          disabled={connected}
          onInput={(event) => setProgram(event.currentTarget.value)}
        />
        <Button
          type="submit"
          variant={connected ? undefined : "primary"}
          disabled={!connected && (!task || isReadOnly.value)}
        >
          {connected ? "Disconnect" : "Connect"}
        </Button>
      </form>
      <ErrorNotice error={error} />
      {session ? (
        <TerminalView session={session} onEnd={onEnd} />
      ) : (
        <Loaded query={tasks}>
          {() => (
            <Empty icon={SquareTerminal} title={task ? "Run a command in a container" : "No task is running"}>
              {task && (
                <p>
                  The session ends when you leave this page. Shift+Tab moves the focus out of the terminal.
                </p>
              )}
            </Empty>
          )}
        </Loaded>
      )}
      {task && (
        <Command
          text={pcctl(
            "stack exec -it",
            ...(task.slot ? ["--replica", task.slot] : ["--node", task.node]),
            stack.name,
            task.service,
            ...args,
          )}
        />
      )}
    </Card>
  );
}
