import { Boxes, Server } from "lucide-preact";
import { api, data, hasRole, type Schemas } from "../api/client";
import { samples, stacks, status } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { bytes, duration, pcctl, percent, printable, sentence } from "../format";
import { ActionButton } from "./actions";
import { AppLinks, Card, Empty, Meter, State, Table, Tag, Time, TONE_ICONS, toneOf } from "./basics";
import { FindingRemedy } from "./remedies";
import { nodeMetrics, Sparkline } from "./usage";

type Node = Schemas["ClusterStatus.Node"];
type Stack = Schemas["StackList.Stack"];

const MIN_HISTORY = 20;

export const usageOf = (node: string) => status.value!.usage.find(({ name }) => name === node)?.usage;

/** Sorts pi2 before pi10. */
export const sortedNodes = () =>
  status.value!.nodes.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));

/** Returns the findings that have the object as their subject, or affect it. */
export const findingsAbout = (kind: string, name: string) =>
  status.value!.health.findings.filter(({ subject, affected }) =>
    [subject, ...affected].some((each) => each.kind === kind && each.name === name),
  );

/** Running tasks do not mean that a stack or service works, for example if its route fails. */
export const withFindings = (state: string, kind: "stack" | "service", name: string) =>
  state === "running" && findingsAbout(kind, name).some(({ severity }) => severity !== "info")
    ? "degraded"
    : state;

const PAGES: Record<string, (name: string) => string> = {
  node: (name) => `/nodes/${name}`,
  stack: (name) => `/stacks/${name}`,
  volume: () => "/storage",
  certificate: () => "/settings/certificates",
};

export function Subject({ subject: { kind, name } }: { subject: Schemas["EventSubject"] }) {
  const text = printable(`${kind} ${name}`);
  return PAGES[kind] ? <a href={PAGES[kind](encodeURIComponent(name))}>{text}</a> : <span>{text}</span>;
}

export function Findings({ findings }: { findings: Schemas["Finding"][] }) {
  if (!findings.length) return null;
  return (
    <ul class="items" aria-label="Findings">
      {findings.map((finding) => {
        const { code, severity, subject, since, message, confirmed } = finding;
        const Icon = TONE_ICONS[toneOf(severity)];
        return (
          <li>
            <span class={`icon-tile ${toneOf(severity)}`} role="img" aria-label={severity}>
              <Icon size={17} />
            </span>
            <div class="grow column tight">
              <strong>{sentence(printable(message))}</strong>
              <FindingRemedy finding={finding} />
              <small class="row">
                <Tag>{code.toUpperCase().replaceAll("-", "_")}</Tag>
                {!confirmed && <Tag>unconfirmed</Tag>}
                <Subject subject={subject} />
                <Time value={since} />
              </small>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** The operations that use the backup repository. Their progress is in bytes. */
export const BACKUP_KINDS = ["back-up", "restore", "test-restore", "prune-backups"];

export function Operation({ operation }: { operation: Schemas["OperationList.Item"] }) {
  const { id, description, progress, waiting } = operation;
  return (
    <div class="grow column tight">
      <div class="row spread">
        <strong>{sentence(printable(description))}</strong>
        {operation.cancelable && (
          <ActionButton
            needs="admin"
            action={() => ({
              title: `Cancel operation ${id}`,
              description: `This stops the operation "${description}". Its finished steps are not undone.`,
              confirm: "Cancel operation",
              command: () => pcctl("operation cancel", id),
              run: () =>
                api
                  .POST("/v1/operations/{operation}/cancel", { params: { path: { operation: id } } })
                  .then(() => `Canceled operation ${id}.`),
            })}
          >
            Cancel
          </ActionButton>
        )}
      </div>
      <Meter
        progress
        name={description}
        value={progress?.total ? percent(progress.done, progress.total) : undefined}
      />
      <small>
        Operation {id} by {operation.requestedBy}: {progress?.phase ?? waiting[0]?.message ?? "starting"}
        {BACKUP_KINDS.includes(operation.kind) &&
          !!progress?.done &&
          `, ${bytes(progress.done)}${progress.total >= progress.done ? ` of ${bytes(progress.total)}` : ""}`}
      </small>
    </div>
  );
}

function Approval({ approval: { id, text, impact } }: { approval: Schemas["ApprovalList.Approval"] }) {
  return (
    <li>
      <div class="grow column tight">
        <strong>{sentence(printable(text))}</strong>
        <small class="row">
          <State value={impact} /> This step needs an approval.
        </small>
      </div>
      <ActionButton
        needs="admin"
        action={() => ({
          title: "Approve this step",
          ...(impact === "destructive"
            ? { loses: sentence(text), description: "This step destroys data and cannot be undone." }
            : { description: sentence(text) }),
          confirm: "Approve",
          command: () => pcctl("cluster approve", id),
          run: () =>
            api
              .POST("/v1/approvals/{approval}", { params: { path: { approval: id } } })
              .then(() => "Approved."),
        })}
      >
        Review
      </ActionButton>
    </li>
  );
}

function JoinRequest({
  node: { name, address, fingerprint, cause, reason },
}: {
  node: Schemas["NodeList.PendingNode"];
}) {
  const params = { path: { node: name }, query: { fingerprint } };
  const isMember = cause === "name-conflict";
  const description = `The machine at ${address} has the key ${fingerprint}. Continue only if it is yours: it gets access to the cluster's data.`;
  return (
    <li>
      <div class="grow column tight">
        <strong>
          {name} at {address} asks to join
        </strong>
        <small>{sentence(printable(reason))}</small>
      </div>
      <ActionButton
        needs="admin"
        action={() => ({
          title: isMember ? `Replace ${name}` : `Admit ${name}`,
          description,
          loses: isMember
            ? `The key of the current ${name} is revoked, and its local data is no longer used.`
            : undefined,
          confirm: isMember ? "Replace" : "Admit",
          command: () => pcctl(isMember ? "node replace" : "node admit", name),
          run: () =>
            api
              .POST(isMember ? "/v1/nodes/{node}/replace" : "/v1/nodes/{node}/admit", { params })
              .then(() => `${name} is joining the cluster.`),
        })}
      >
        {isMember ? "Replace" : "Admit"}
      </ActionButton>
    </li>
  );
}

/** The approvals and join requests that wait for the user. */
export function PendingDecisions() {
  const approvals = useQuery(() => data(api.GET("/v1/approvals")), refresh.onStatus).value?.approvals ?? [];
  const joining = useQuery(() => data(api.GET("/v1/nodes")), refresh.onStatus).value?.pending ?? [];
  const pending = approvals.filter(({ state }) => state === "pending");
  if (!pending.length && !joining.length) return null;
  return (
    <Card title={hasRole("admin") ? "Waiting for you" : "Waiting for an admin"}>
      <ul class="items">
        {pending.map((approval) => (
          <Approval approval={approval} />
        ))}
        {joining.map((node) => (
          <JoinRequest node={node} />
        ))}
      </ul>
    </Card>
  );
}

export const NodeState = ({ node }: { node: Node }) => (
  <span class="row">
    {node.availability && node.availability !== "active" && <State value={node.availability} />}
    <State value={node.state} />
    {node.ageSeconds !== undefined && <small>as of {duration(node.ageSeconds)} ago</small>}
  </span>
);

function NodeCard({ node, history = [] }: { node: Node; history?: Schemas["ClusterUsage.Point"][] }) {
  const usage = usageOf(node.name);
  // The history has one point for each minute, which is too few in a new cluster.
  const live = samples.value.get(node.name) ?? [];
  const points = [...history, ...(history.length < MIN_HISTORY ? live : live.slice(-1))];
  return (
    <article class={`card node ${node.state}`} aria-label={node.name}>
      <header>
        <span class="icon-tile neutral">
          <Server size={17} />
        </span>
        <div class="grow">
          <h3>
            <a href={`/nodes/${node.name}`}>{node.name}</a>
          </h3>
          <small>
            {[node.address, node.name === status.value!.leader ? "leader" : node.role]
              .filter(Boolean)
              .join(" · ")}
          </small>
        </div>
        <NodeState node={node} />
      </header>
      {usage ? (
        <div class="metrics">
          {nodeMetrics(usage)
            .filter(({ read }) => read(usage) !== undefined)
            .map(({ name, read, format, max = 1 }) => (
              <div title={`${format(read(usage)!)} of ${format(max)}`}>
                <small>{name}</small>
                <Sparkline values={points.flatMap((point) => read(point) ?? [])} max={max} />
                <strong>{format === bytes ? `${percent(read(usage)!, max)}%` : format(read(usage)!)}</strong>
              </div>
            ))}
        </div>
      ) : (
        <p class="muted">{sentence(printable(node.note || "no usage data"))}</p>
      )}
      {node.activities.map(({ text }) => (
        <small>{sentence(text)}…</small>
      ))}
    </article>
  );
}

export function NodeCards({ nodes }: { nodes: Node[] }) {
  const recent = useQuery(() => data(api.GET("/v1/usage/recent")), refresh.eachMinute).value;
  return (
    <div class="grid nodes">
      {nodes.map((node) => (
        <NodeCard key={node.name} node={node} history={recent?.nodes[node.name]?.points} />
      ))}
    </div>
  );
}

export const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

export const imageUpdatesOf = (stack: string) =>
  stacks.value!.updates.filter((update) => update.stack === stack);

export const useCatalogue = () => useQuery(() => data(api.GET("/v1/catalogue")), refresh.eachMinute);

export const isApp = (stack: Stack) => !!stack.source?.app;

/** Shows the first finding of each stack, unless the page lists the findings. */
export function StackTable({
  rows,
  findingsShown,
  backups,
}: {
  rows: Stack[];
  findingsShown?: boolean;
  backups?: Schemas["BackupStatus"];
}) {
  const outdated = useCatalogue()
    .value?.entries.filter(({ updateAvailable }) => updateAvailable)
    .map(({ name }) => name);
  return (
    <div class="stacks">
      <Table
        rows={rows}
        columns={{
          Name: (stack) => (
            <span class="row">
              <a class="name" href={`/stacks/${encodeURIComponent(stack.name)}`}>
                {printable(stack.name)}
              </a>
              {isApp(stack) && <Tag>app</Tag>}
              {outdated?.includes(stack.name) && (
                <a href={`/stacks/${stack.name}/settings`}>
                  <Tag>new version</Tag>
                </a>
              )}
              {imageUpdatesOf(stack.name).some(({ available }) => available) && <Tag>update available</Tag>}
            </span>
          ),
          Status: ({ name, state, note }) => {
            const finding = findingsAbout("stack", name)[0];
            const message = finding ? !findingsShown && finding.message : note;
            return (
              <>
                <State value={withFindings(state, "stack", name)} />
                {message && (
                  <small class="clamped" title={printable(message)}>
                    {printable(message)}
                  </small>
                )}
              </>
            );
          },
          Links: (stack) => <AppLinks {...stack} />,
          "If a node fails": ({ survivesNodeLoss: survives, failoverObstacles: [obstacle] }: Stack) =>
            survives !== undefined && (
              <>
                <span class="muted nowrap">{survives ? "Fails over" : "No failover"}</span>
                {obstacle && obstacle.cause !== "too-few-nodes" && (
                  <small class="clamped" title={printable(obstacle.message)}>
                    {printable(obstacle.message)}
                  </small>
                )}
              </>
            ),
          ...(backups
            ? {
                Backup: ({ name }: Stack) => {
                  const { success, failure } =
                    backups.targets.find(({ stack }) => stack === name)?.backup ?? {};
                  return (
                    <a class="muted" href="/backups">
                      {failure ? (
                        <State value="backup-failed" tone="bad" />
                      ) : success ? (
                        <>
                          Backed up <Time value={success.at} />
                        </>
                      ) : (
                        "No backup"
                      )}
                    </a>
                  );
                },
              }
            : {
                Tasks: ({ services }: Stack) =>
                  `${sum(services.map((s) => s.running))}/${sum(services.map((s) => s.desired))}`,
                Deployed: ({ source }: Stack) =>
                  source && (
                    <span class="muted">
                      <Time value={source.at} /> by {source.by}
                    </span>
                  ),
              }),
        }}
        empty={
          <Empty icon={Boxes} title="Nothing is deployed yet">
            <p>Choose an app from the catalogue, or run your own image.</p>
            {hasRole("deployer") && (
              <a class="button primary" href="/deploy/catalogue">
                Browse the catalogue
              </a>
            )}
          </Empty>
        }
      />
    </div>
  );
}
