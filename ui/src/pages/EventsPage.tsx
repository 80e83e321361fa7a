import { ScrollText } from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data, type Schemas } from "../api/client";
import { refresh, useQuery } from "../api/useQuery";
import { ActionButton, type Action } from "../components/actions";
import { Button, Card, Command, Empty, Loaded, Page, State, Table, Time } from "../components/basics";
import { Subject } from "../components/cluster";
import { setAlerts } from "./setup";
import { label, pcctl, printable, sentence } from "../format";

const PAGE_SIZE = 100;
const SUBJECTS = [
  "cluster",
  "node",
  "stack",
  "service",
  "volume",
  "operation",
  "certificate",
  "secret",
  "user",
];

function Events() {
  const [severity, setSeverity] = useState("");
  const [subject, setSubject] = useState("");
  const [search, setSearch] = useState("");
  const [shown, setShown] = useState(PAGE_SIZE);
  const query = { severity: severity || undefined, subject: subject || undefined, limit: 1000 };
  const list = useQuery(() => data(api.GET("/v1/events", { params: { query } })), refresh.onEvent, [query]);
  const events = [...(list.value?.events ?? []), ...(list.value?.pending ?? [])]
    .filter((event) =>
      [event.type, event.subject.name, event.actor?.user, event.message]
        .join(" ")
        .toLowerCase()
        .includes(search.toLowerCase()),
    )
    .reverse();
  return (
    <Card title="Events">
      <div class="row">
        <input
          class="grow"
          type="search"
          aria-label="Search the events"
          placeholder="Message, type or user"
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
        <select
          aria-label="Severity"
          value={severity}
          onChange={(event) => setSeverity(event.currentTarget.value)}
        >
          <option value="">All severities</option>
          <option value="warning">Warnings and errors</option>
          <option value="error">Errors</option>
        </select>
        <select
          aria-label="Subject"
          value={subject}
          onChange={(event) => setSubject(event.currentTarget.value)}
        >
          <option value="">All subjects</option>
          {SUBJECTS.map((kind) => (
            <option value={kind}>{label(kind)}</option>
          ))}
        </select>
      </div>
      <Loaded query={list}>
        {() => (
          <Table
            rows={events.slice(0, shown)}
            columns={{
              Time: ({ time }) => <Time value={time} />,
              Severity: (event) => (
                <State value={event.severity} tone={event.severity === "info" ? "neutral" : undefined} />
              ),
              Event: ({ message, type }) => (
                <>
                  {sentence(printable(message))}
                  <small>{type}</small>
                </>
              ),
              Subject: (event) => <Subject subject={event.subject} />,
              User: ({ actor }) => (
                <span class="nowrap" title={actor?.origin}>
                  {actor?.user ?? "–"}
                </span>
              ),
            }}
            empty={<Empty icon={ScrollText} title="No event matches" />}
          />
        )}
      </Loaded>
      {events.length > shown && (
        <Button onClick={() => setShown(shown + PAGE_SIZE)}>Show older events</Button>
      )}
      <Command
        text={pcctl("events", severity && `--severity=${severity}`, subject && `--subject=${subject}`)}
      />
    </Card>
  );
}

const Channels = ({ channels, good }: { channels: Schemas["AlertList.Destination"][]; good: string }) => (
  <Table
    rows={channels}
    columns={{
      Channel: ({ name }) => <span class="name">{name}</span>,
      Target: ({ target }) => target,
      Status: ({ error }) =>
        error ? (
          <>
            <State value="failed" />
            <small>{printable(error)}</small>
          </>
        ) : (
          <State value={good} tone="good" />
        ),
    }}
    empty={<p class="muted">No channel is set up, so nobody is told about problems.</p>}
  />
);

const sendTest = (): Action => ({
  title: "Send a test notification",
  confirm: "Send",
  command: () => "pcctl alert test",
  run: async () => <Channels {...await data(api.POST("/v1/alerts/test"))} good="sent" />,
});

const constant = (code: string) => code.toUpperCase().replaceAll("-", "_");

const mute = (code: string): Action => ({
  title: `Mute ${constant(code)}`,
  confirm: "Mute",
  fields: [{ name: "hours", label: "Hours", type: "number", initial: "24", required: true }],
  command: ({ hours }) => pcctl("alert mute", constant(code), "--for", `${hours}h`),
  run: ({ hours }) =>
    api
      .PUT("/v1/alerts/mutes/{code}", {
        params: { path: { code } },
        body: { durationSeconds: Number(hours) * 3600 },
      })
      .then(() => "Muted."),
});

const unmute = (code: string): Action => ({
  title: `Unmute ${constant(code)}`,
  confirm: "Unmute",
  command: () => pcctl("alert unmute", constant(code)),
  run: () => api.DELETE("/v1/alerts/mutes/{code}", { params: { path: { code } } }).then(() => "Unmuted."),
});

export function EventsPage() {
  const list = useQuery(() => data(api.GET("/v1/alerts")), refresh.onEvent);
  return (
    <Page title="Events and alerts">
      <Card
        title="Alerts"
        actions={
          <>
            <ActionButton needs="admin" disabled={!list.value?.channels.length} action={sendTest}>
              Send a test
            </ActionButton>
            <ActionButton needs="admin" action={setAlerts}>
              Set up channels
            </ActionButton>
          </>
        }
      >
        <Loaded query={list}>
          {({ channels, alerts, mutes }) => (
            <>
              <Channels channels={channels} good="active" />
              <Table
                rows={alerts}
                columns={{
                  Alert: ({ code }) => constant(code),
                  Subject: ({ subject }) => <Subject subject={subject} />,
                  "Sent to": ({ channel }) => channel,
                  Since: ({ since }) => <Time value={since} />,
                  Actions: ({ code }) => (
                    <ActionButton needs="admin" action={() => mute(code)}>
                      Mute
                    </ActionButton>
                  ),
                }}
              />
              <Table
                rows={mutes}
                columns={{
                  Muted: ({ code }) => constant(code),
                  Ends: ({ until }) => <Time value={until} />,
                  By: ({ by }) => by,
                  Actions: ({ code }) => (
                    <ActionButton needs="admin" action={() => unmute(code)}>
                      Unmute
                    </ActionButton>
                  ),
                }}
              />
            </>
          )}
        </Loaded>
      </Card>
      <Events />
    </Page>
  );
}
