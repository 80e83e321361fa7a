import { Pause, Play } from "lucide-preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { api, data, delay, type Schemas } from "../../api/client";
import { Button, Card, Command, ErrorNotice, Notice } from "../../components/basics";
import { pcctl, printable } from "../../format";
import type { StackProps } from "./props";

const MAX_LINES = 2000;
const RETRY_DELAY = 2000;

type Line = Schemas["StackLogs.Line"] & { id: number };

function useLogs(stack: string, service?: string) {
  const [state, setState] = useState<{ lines?: Line[]; notices?: string[]; error?: Error }>({});
  useEffect(() => {
    const stop = new AbortController();
    async function follow() {
      let [lines, id]: [Line[], number] = [[], 0];
      let after: string | undefined;
      while (!stop.signal.aborted) {
        try {
          const query = after === undefined ? { service, tail: 200 } : { service, after, wait: 20 };
          const page = await data(
            api.GET("/v1/stacks/{stack}/logs", { params: { path: { stack }, query }, signal: stop.signal }),
          );
          after = page.next;
          lines = [
            ...lines,
            ...page.lines.map((line) => ({ ...line, text: printable(line.text), id: id++ })),
          ].slice(-MAX_LINES);
          setState({ lines, notices: page.notices });
          await delay(250);
        } catch (error) {
          if (!stop.signal.aborted) setState({ lines, error: error as Error });
          await delay(RETRY_DELAY);
        }
      }
    }
    setState({});
    void follow();
    return () => stop.abort();
  }, [stack, service]);
  return state;
}

function Highlighted({ text, search }: { text: string; search: string }) {
  const start = search ? text.toLowerCase().indexOf(search.toLowerCase()) : -1;
  if (start < 0) return <>{text}</>;
  return (
    <>
      {text.slice(0, start)}
      <mark>{text.slice(start, start + search.length)}</mark>
      {text.slice(start + search.length)}
    </>
  );
}

const timeFormat = new Intl.DateTimeFormat([], { timeStyle: "medium", hourCycle: "h23" });

export function LogsTab({ stack }: StackProps) {
  const [service, setService] = useState(new URLSearchParams(location.search).get("service") ?? "");
  const [stream, setStream] = useState("");
  const [search, setSearch] = useState("");
  const [frozen, setFrozen] = useState<Line[]>();
  const { lines, notices, error } = useLogs(stack.name, service || undefined);
  const shown = (frozen ?? lines ?? []).filter(
    (line) => (!stream || line.stream === stream) && line.text.toLowerCase().includes(search.toLowerCase()),
  );
  const view = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  useLayoutEffect(() => void (atEnd.current && (view.current!.scrollTop = view.current!.scrollHeight)));
  return (
    <Card>
      <div class="row">
        <input
          class="grow"
          type="search"
          aria-label="Search the logs"
          placeholder="Search"
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
        <select
          aria-label="Service"
          value={service}
          onChange={(event) => {
            setService(event.currentTarget.value);
            setFrozen(undefined);
          }}
        >
          <option value="">All services</option>
          {stack.services.map(({ name }) => (
            <option>{name}</option>
          ))}
        </select>
        <select aria-label="Stream" value={stream} onChange={(event) => setStream(event.currentTarget.value)}>
          <option value="">All streams</option>
          <option>stdout</option>
          <option>stderr</option>
        </select>
        <Button icon={frozen ? Play : Pause} onClick={() => setFrozen(frozen ? undefined : (lines ?? []))}>
          {frozen ? "Follow" : "Pause"}
        </Button>
      </div>
      <ErrorNotice error={error} />
      {notices?.map((notice) => (
        <Notice tone="warning" title={printable(notice)} />
      ))}
      <div
        ref={view}
        class="console logs"
        role="log"
        aria-live="off"
        aria-label="Log lines"
        tabIndex={0}
        onScroll={({ currentTarget: box }) =>
          (atEnd.current = box.scrollHeight - box.scrollTop - box.clientHeight < 40)
        }
      >
        {shown.map((line) => (
          <div key={line.id}>
            <time title={line.at}>{timeFormat.format(new Date(line.at))}</time>
            <span class="source" title={line.task}>
              {line.service}@{line.node}
            </span>
            <span>
              <Highlighted text={line.text} search={search} />
            </span>
          </div>
        ))}
        {!shown.length && (
          <p>{!lines ? "Loading…" : lines.length ? "No line matches." : "Waiting for the first line…"}</p>
        )}
      </div>
      <Command text={pcctl("stack logs", stack.name, service, "-f")} />
    </Card>
  );
}
