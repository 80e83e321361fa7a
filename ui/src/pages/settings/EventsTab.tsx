import { ScrollText } from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { Button, Card, Command, Empty, Loaded, State, Table, Time } from "../../components/basics";
import { Subject } from "../../components/cluster";
import { label, pcctl, printable, sentence } from "../../format";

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

export function EventsTab() {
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
    <Card>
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
