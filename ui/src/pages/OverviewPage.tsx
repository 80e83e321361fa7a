import { Rocket } from "lucide-preact";
import { api, data, hasRole } from "../api/client";
import { isReadOnly, stacks, status } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { Card, Notice, Page, TONE_ICONS, toneOf } from "../components/basics";
import {
  Findings,
  NodeCards,
  Operation,
  PendingDecisions,
  sortedNodes,
  StackTable,
  sum,
  withFindings,
} from "../components/cluster";
import { Checklist } from "./setup";
import { bytes, duration, label, plural } from "../format";

const MAX_NODES = 9;
const MAX_STACKS = 12;
const SETTLED = ["running", "completed", "modified", "stopped", "unmanaged"];

function Total({ name, value, note, href }: { name: string; value: string; note: string; href: string }) {
  return (
    <a href={href}>
      <small>{name}</small>
      <strong>{value}</strong>
      <small>{note}</small>
    </a>
  );
}

function Health() {
  const { health, nodes, managers, leader, state, revision } = status.value!;
  const volumes = useQuery(() => data(api.GET("/v1/volume-status")), refresh.onStatus).value?.volumes;
  const bricks = volumes?.flatMap(({ volume }) => volume.bricks) ?? [];
  const free = volumes?.flatMap(({ capacity }) => capacity?.availableBytes ?? []) ?? [];
  const services = stacks.value!.stacks.flatMap((stack) => stack.services);
  const ages = nodes.flatMap(({ ageSeconds }) => ageSeconds ?? []);
  const count = <T extends { state: string }>(items: T[], ...states: string[]) =>
    `${items.filter(({ state }) => states.includes(state)).length}/${items.length}`;
  // An old verdict must not claim that the cluster is healthy now.
  const verdict = isReadOnly.value && health.health === "healthy" ? "unknown" : health.health;
  const Icon = TONE_ICONS[toneOf(verdict)];
  return (
    <section id="health" class="card health" aria-label="Health">
      <div class="summary">
        <div class={`verdict ${toneOf(verdict)}`} role="status">
          <span class={`icon-tile ${toneOf(verdict)}`}>
            <Icon size={26} />
          </span>
          <div>
            <h2>{label(verdict)}</h2>
            <small>
              {plural(
                health.findings.filter(({ code }) => code !== "backup-not-configured").length,
                "finding",
              )}{" "}
              · {label(state)} · revision {revision}
              {ages.length > 0 && ` · as of ${duration(Math.max(...ages))} ago`}
            </small>
          </div>
        </div>
        <div class="totals">
          <Total
            name="Nodes"
            value={count(nodes, "ready", "slow")}
            note={ages.length ? `${ages.length} slow` : "ready"}
            href="/nodes"
          />
          <Total
            name="Quorum"
            value={count(managers, "leader", "reachable")}
            note={leader ? `leader ${leader}` : "no leader"}
            href="/nodes"
          />
          <Total
            name="Tasks"
            value={`${sum(services.map((s) => s.running))}/${sum(services.map((s) => s.desired))}`}
            note={plural(services.length, "service")}
            href="/stacks"
          />
          <Total
            name="Bricks"
            value={bricks.length ? count(bricks, "online", "created") : "–"}
            note={free.length ? `${bytes(Math.min(...free))} free` : "capacity unknown"}
            href="/storage"
          />
        </div>
      </div>
      {/* PendingDecisions shows the approvals, and the list of apps the missing backups. */}
      <Findings
        findings={health.findings.filter(
          ({ code }) => code !== "approval-required" && code !== "backup-not-configured",
        )}
      />
    </section>
  );
}

export const DeployLink = () =>
  hasRole("deployer") ? (
    <a class="button primary" href="/deploy">
      <Rocket size={15} />
      New deployment
    </a>
  ) : null;

export function OverviewPage() {
  const operations = status.value!.operations?.filter(({ state }) => state === "running") ?? [];
  // If not everything fits, the problems come first.
  const nodes = sortedNodes();
  if (nodes.length > MAX_NODES) nodes.sort((a, b) => +(a.state === "ready") - +(b.state === "ready"));
  const settled = ({ state, name }: { state: string; name: string }) =>
    +SETTLED.includes(withFindings(state, "stack", name));
  const all = stacks.value!.stacks.toSorted(
    (a, b) => settled(a) - settled(b) || +!a.urls.length - +!b.urls.length,
  );
  const backups = useQuery(() => data(api.GET("/v1/backup-status")), refresh.onEvent).value;
  return (
    <Page title="Overview" actions={<DeployLink />}>
      {status.value!.health.health !== "healthy" && (
        <Notice tone={toneOf(status.value!.health.health)} title="The cluster needs attention.">
          <p>
            <a href="#health" target="_top">
              See the findings
            </a>
          </p>
        </Notice>
      )}
      <Card
        title="Your apps"
        actions={all.length > MAX_STACKS && <a href="/stacks">Show all {all.length}</a>}
      >
        <StackTable rows={all.slice(0, MAX_STACKS)} backups={backups} findingsShown />
      </Card>
      <Checklist backups={backups} />
      <Health />
      <PendingDecisions />
      {operations.length > 0 && (
        <Card title="Running operations">
          <ul class="items">
            {operations.map((operation) => (
              <li>
                <Operation operation={operation} />
              </li>
            ))}
          </ul>
        </Card>
      )}
      <h2 class="visually-hidden">Nodes</h2>
      <NodeCards nodes={nodes.slice(0, MAX_NODES)} />
      {nodes.length > MAX_NODES && <a href="/nodes">Show all {nodes.length} nodes</a>}
    </Page>
  );
}
