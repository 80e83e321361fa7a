import {
  CircleAlert,
  CircleCheck,
  Check,
  Copy,
  Ellipsis,
  ExternalLink,
  Info,
  TriangleAlert,
  type LucideIcon,
} from "lucide-preact";
import type { ButtonHTMLAttributes, ComponentChildren as Children } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { ApiFailure } from "../api/client";
import { now, status } from "../api/live";
import type { Query } from "../api/useQuery";
import { duration, label, printable, sentence } from "../format";

export type Tone = "good" | "warning" | "bad" | "info" | "neutral";

const STATES: Record<Exclude<Tone, "neutral">, string> = {
  good: "deployed healthy ready running completed scheduled online valid passed succeeded mounted in-use leader reachable create active",
  warning:
    "conflict missing degraded skipped missed warning modified rolled-back drain pause slow disruptive read-only emptied",
  bad: "critical error unreachable failed rejected offline unavailable split-brain dead disconnected not-mounted destructive remove",
  info: "deploying starting waiting pending preparing removing reconciling update info",
};

/** Returns the color of a state. States have the same meaning across the API. */
export const toneOf = (state: string) =>
  (Object.entries(STATES).find(([, states]) => states.split(" ").includes(state))?.[0] ?? "neutral") as Tone;

export const TONE_ICONS = {
  good: CircleCheck,
  warning: TriangleAlert,
  bad: CircleAlert,
  info: Info,
  neutral: Info,
};

export const State = ({ value, tone = toneOf(value) }: { value: string; tone?: Tone }) => (
  <span class={`state ${tone}`}>{label(value)}</span>
);

export const Tag = ({ children }: { children: Children }) => <span class="tag">{children}</span>;

export type ButtonProps = ButtonHTMLAttributes<HTMLButtonElement> & {
  icon?: LucideIcon;
  variant?: "primary" | "danger" | "destructive" | "quiet";
};

export function Button({ icon: Icon, variant, children, ...props }: ButtonProps) {
  return (
    <button type="button" class={`button ${variant ?? ""}`} {...props}>
      {Icon && <Icon size={15} />}
      {children}
    </button>
  );
}

const MENU_WIDTH = 220;

/** A button that shows the less common actions. The browser closes it on Escape or a click outside. */
export function Menu({ name, children }: { name: string; children: Children }) {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  function place({ currentTarget }: { currentTarget: HTMLElement }) {
    const { bottom, right } = currentTarget.getBoundingClientRect();
    Object.assign(list.current!.style, {
      top: `${bottom + scrollY + 4}px`,
      left: `${Math.max(8, right - MENU_WIDTH)}px`,
      width: `${MENU_WIDTH}px`,
    });
  }
  return (
    <>
      <Button icon={Ellipsis} popovertarget={id} onClick={place}>
        {name}
      </Button>
      <div ref={list} id={id} class="menu" popover="auto" onClick={() => list.current!.hidePopover()}>
        {children}
      </div>
    </>
  );
}

type PageProps = {
  title: string;
  parent?: [name: string, href: string];
  badges?: Children;
  subtitle?: Children;
  actions?: Children;
  children?: Children;
};

export function Page({ title, parent, badges, subtitle, actions, children }: PageProps) {
  const cluster = status.value?.cluster;
  useEffect(() => void (document.title = `${title} · ${cluster}`), [title, cluster]);
  return (
    <>
      <header class="page-header">
        <div>
          {parent && (
            <a class="parent" href={parent[1]}>
              {parent[0]}
            </a>
          )}
          <div class="row">
            <h1>{printable(title)}</h1>
            {badges}
          </div>
          {subtitle && <div class="muted row">{subtitle}</div>}
        </div>
        <div class="row">{actions}</div>
      </header>
      {children}
    </>
  );
}

export function Card({
  title,
  actions,
  children,
}: {
  title?: Children;
  actions?: Children;
  children: Children;
}) {
  return (
    <section class="card">
      {title && (
        <header>
          <h2>{title}</h2>
          <div class="row">{actions}</div>
        </header>
      )}
      {children}
    </section>
  );
}

/** Links to the sections of a page. The first section has the page's own address. */
export function Tabs({
  base,
  tabs,
  current,
}: {
  base: string;
  tabs: Record<string, string>;
  current: string;
}) {
  return (
    <nav class="tabs" aria-label="Sections">
      {Object.entries(tabs).map(([id, name], index) => (
        <a href={index ? `${base}/${id}` : base} aria-current={id === current ? "page" : undefined}>
          {name}
        </a>
      ))}
    </nav>
  );
}

export function Empty({
  icon: Icon,
  title,
  children,
}: {
  icon: LucideIcon;
  title: string;
  children?: Children;
}) {
  return (
    <div class="empty">
      <span class="icon-tile neutral">
        <Icon size={20} />
      </span>
      <strong>{title}</strong>
      {children}
    </div>
  );
}

export const Loading = () => (
  <div class="loading" role="status" aria-label="Loading">
    <span />
    <span />
    <span />
  </div>
);

export function Notice({ tone, title, children }: { tone: Tone; title: Children; children?: Children }) {
  const Icon = TONE_ICONS[tone];
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : "status"}>
      <Icon size={17} />
      <div>
        <strong>{title}</strong>
        {children}
      </div>
    </div>
  );
}

export const Remedy = ({ text }: { text: string }) => <p class="prose">{sentence(printable(text))}</p>;

export function ErrorNotice({ error }: { error?: Error }) {
  if (!error) return null;
  const details = error instanceof ApiFailure ? error.error : undefined;
  const problems =
    details?.locations?.map(
      ({ line, message, hint }) => `Line ${line}: ${message}${hint ? `\n${hint}` : ""}`,
    ) ?? details?.problems;
  return (
    <Notice tone="bad" title={sentence(printable(error.message))}>
      {problems?.map((problem) => (
        <p class="prose">{printable(problem)}</p>
      ))}
      {details?.remedy && <Remedy text={details.remedy} />}
    </Notice>
  );
}

/** Shows the value of a query, or its loading or error state. */
export function Loaded<T>({ query, children }: { query: Query<T>; children: (value: T) => Children }) {
  if (query.value !== undefined) {
    return (
      <>
        {query.error && <p class="muted small">Not up to date: {query.error.message}</p>}
        {children(query.value)}
      </>
    );
  }
  if (!query.error) return <Loading />;
  return (
    <div class="column start">
      <ErrorNotice error={query.error} />
      <Button onClick={query.reload}>Try again</Button>
    </div>
  );
}

type TableProps<T> = {
  rows: T[];
  /** The cells by heading. The column "Actions" has no visible heading. */
  columns: Record<string, (row: T) => Children>;
  empty?: Children;
};

export function Table<T>({ rows, columns, empty }: TableProps<T>) {
  if (!rows.length) return <>{empty}</>;
  const entries = Object.entries(columns);
  return (
    <table>
      <thead>
        <tr>
          {entries.map(([name]) => (
            <th scope="col">{name === "Actions" ? <span class="visually-hidden">{name}</span> : name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {entries.map(([name, cell]) => (
              <td data-column={name}>
                <div>{cell(row)}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export const Properties = ({ values }: { values: Record<string, Children> }) => (
  <dl class="properties">
    {Object.entries(values).map(([name, value]) => (
      <div>
        <dt>{name}</dt>
        <dd>{value ?? "–"}</dd>
      </div>
    ))}
  </dl>
);

/** A bar for a percentage. Without a value, it shows that work of unknown size is in progress. */
export function Meter({ name, value, progress }: { name: string; value?: number; progress?: boolean }) {
  const tone = progress || value === undefined || value < 80 ? "info" : value < 92 ? "warning" : "bad";
  return (
    <div
      class={`meter ${tone}`}
      role={progress ? "progressbar" : "meter"}
      aria-label={name}
      aria-valuenow={value}
    >
      <span class={value === undefined ? "indeterminate" : ""} style={{ width: `${value ?? 30}%` }} />
    </div>
  );
}

export function Time({ value }: { value: string }) {
  const seconds = (now.value - Date.parse(value)) / 1000;
  return (
    <time dateTime={value} title={new Date(value).toLocaleString()}>
      {Math.abs(seconds) < 5
        ? "just now"
        : seconds > 0
          ? `${duration(seconds)} ago`
          : `in ${duration(-seconds)}`}
    </time>
  );
}

/** Text with a button that copies it. */
export function Copyable({ text, name, prompt }: { text: string; name: string; prompt?: boolean }) {
  const [copied, setCopied] = useState<string>();
  return (
    <div class={`copyable ${prompt ? "prompt" : ""}`}>
      <code>{text}</code>
      <Button
        variant="quiet"
        icon={copied === text ? Check : Copy}
        aria-label={`Copy ${name}`}
        onClick={() => navigator.clipboard.writeText(text).then(() => setCopied(text))}
      />
    </div>
  );
}

export const Command = ({ text, note }: { text: string; note?: string }) => (
  <div class="column tight">
    <Copyable text={text} name="the pcctl command" prompt />
    {note && <small>{note}</small>}
  </div>
);

/** URLs come from labels, so only HTTP URLs become links. */
export const AppLinks = ({ urls, ports = [] }: { urls: string[]; ports?: string[] }) => (
  <>
    {urls
      .filter((url) => /^https?:\/\//.test(url))
      .map((url) => (
        <a class="app-link" href={url} target="_blank" rel="noreferrer">
          {url.replace(/^https:\/\/|\/$/g, "")}
          <ExternalLink size={12} />
        </a>
      ))}
    {ports.length > 0 && (
      <small>
        Port{ports.length > 1 && "s"} {ports.join(", ")}
      </small>
    )}
  </>
);

export const NodeLink = ({ name }: { name?: string }) =>
  name ? <a href={`/nodes/${name}`}>{name}</a> : <>–</>;

/** Shows lines that start with "+" or "-" as added or removed. */
export const Diff = ({ text }: { text: string }) => (
  <pre class="diff">
    {printable(text.trimEnd())
      .split("\n")
      .map((line) => (
        <span class={line.startsWith("+") ? "good" : line.startsWith("-") ? "bad" : ""}>{line + "\n"}</span>
      ))}
  </pre>
);
