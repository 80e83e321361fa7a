import { api, data, hasRole, type Schemas } from "../api/client";
import { stacks } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { percent, printable, sentence, withoutDigest } from "../format";
import type { Action } from "./actions";
import { AppLinks, Copyable, Diff, Meter, Notice, Remedy, State, Table } from "./basics";
import type { Values } from "./fields";

type StackResult = Schemas["DeployStackResult"];
type SpecResult = Schemas["ApplySpecResult"];

export function SpecPlan({ result: { outcome, diff, plan } }: { result: SpecResult }) {
  if (outcome === "unchanged") return <Notice tone="info" title="Nothing changes." />;
  return (
    <>
      {diff && <Diff text={diff} />}
      <Table
        rows={plan.steps}
        columns={{
          Node: (step) => <span class="nowrap">{step.node ?? "cluster"}</span>,
          Step: (step) => printable(step.text),
          Impact: (step) => <State value={step.impact} />,
        }}
        empty={<p class="muted">No step is needed on the nodes.</p>}
      />
      {plan.waiting.map(({ message, remedy }) => (
        <Notice tone="info" title={sentence(printable(message))}>
          {remedy && <Remedy text={remedy} />}
        </Notice>
      ))}
    </>
  );
}

function fieldDiff({ field, kind, before, after, masked }: Schemas["ServiceFieldChange"]): string {
  const line = (sign: string, value?: string) => `${sign} ${field}: ${masked ? "(hidden)" : (value ?? "")}\n`;
  return (kind === "add" ? "" : line("-", before)) + (kind === "remove" ? "" : line("+", after));
}

const STORAGE_KINDS: Record<Schemas["MountStorage"]["kind"], string> = {
  block: "Block volume",
  shared: "Cluster volume",
  local: "Local volume",
  host: "Path on the node",
  nas: "NAS share",
  external: "External volume",
  temporary: "Temporary",
};

const FAILOVER: Record<Schemas["DeploymentSummary"]["failover"], string> = {
  yes: "Yes",
  "too-few-nodes": "No, that needs three managers",
  "local-data": "No, it has data on only one node",
  constraint: "No, a placement constraint allows only one node",
  hardware: "No, fewer than two nodes have its device or a cable to its LAN",
  unknown: "Only if every node has its external data",
};

const BACKUP: Record<Schemas["DeploymentSummary"]["backup"], string> = {
  all: "Yes",
  part: "In part",
  none: "No",
  off: "No, backups are not set up or are paused",
  "no-data": "It has no data",
};

const Summary = ({ urls, ports, lanAddresses = [], failover, backup }: Schemas["DeploymentSummary"]) => (
  <Table
    rows={[{}]}
    columns={{
      "Reachable at": () =>
        printable(
          [
            ...urls,
            ...ports.map((port) => `port ${port}`),
            ...lanAddresses.map((address) => `${address} (all ports)`),
          ].join(", ") || "No address",
        ),
      "Fails over": () => FAILOVER[failover],
      "Backed up": () => BACKUP[backup],
    }}
  />
);

function StackPlan({ result }: { result: StackResult }) {
  return (
    <>
      {!result.services.length && <Notice tone="info" title="No service changes." />}
      {result.services.map((service) => (
        <div class="column tight">
          <div class="row">
            <State value={service.kind} />
            <strong>{service.name}</strong>
          </div>
          {service.fields.length > 0 && <Diff text={service.fields.map(fieldDiff).join("")} />}
        </div>
      ))}
      <Table
        rows={result.mounts}
        columns={{
          "Relative path": ({ source }) => printable(source),
          "Mounted from": ({ action, path }) => (
            <>
              {printable(path ?? "A stored config")}
              {action === "create" && <small>Created empty if it is missing</small>}
            </>
          ),
        }}
      />
      <Table
        rows={result.storage}
        columns={{
          Mount: ({ service, target }) => `${service}:${printable(target)}`,
          Storage: ({ kind, source, node }) => (
            <>
              {STORAGE_KINDS[kind]}
              {node && ` on ${node}`}
              <small>{printable(source)}</small>
            </>
          ),
          "Survives node loss": ({ survivesNodeLoss }) =>
            survivesNodeLoss === undefined ? "–" : survivesNodeLoss ? "Yes" : "No",
        }}
      />
      {result.notices.map((notice) => (
        <Notice tone="warning" title={sentence(printable(notice))} />
      ))}
      {result.diff && (
        <details>
          <summary>Changes to the compose file</summary>
          <Diff text={result.diff} />
        </details>
      )}
      {result.summary && <Summary {...result.summary} />}
    </>
  );
}

export const Passwords = ({ passwords }: { passwords: Record<string, string> }) => (
  <>
    {Object.entries(passwords).map(([name, password]) => (
      <div class="column tight">
        <strong>{name}</strong>
        <Copyable text={password} name={name} />
      </div>
    ))}
  </>
);

const HealthProblems = ({ problems }: { problems: Schemas["HealthGate.Problem"][] }) => (
  <>
    {problems.map(({ service, message }) => (
      <p class="prose">{printable(service ? `${service}: ${message}` : message)}</p>
    ))}
  </>
);

function Notes({ stack }: { stack: string }) {
  const notes = useQuery(
    () => data(api.GET("/v1/stacks/{stack}", { params: { path: { stack } } })),
    refresh.onChange,
  ).value?.notes;
  return notes ? <p class="prose">{printable(notes)}</p> : null;
}

/** Returns an operation, and follows its progress. */
const useOperation = (operation: string | undefined) =>
  useQuery(
    async () =>
      operation
        ? data(api.GET("/v1/operations/{operation}", { params: { path: { operation } } }))
        : undefined,
    refresh.onStatus,
    [operation],
  ).value;

/** Work that comes before a deployment. The old version runs meanwhile. */
const Preparation = (props: {
  operation: Schemas["OperationList.Item"];
  running: string;
  failed: string;
}) => {
  const { state, message, progress } = props.operation;
  return (
    <Notice
      tone={state === "running" ? "info" : "bad"}
      title={state === "running" ? props.running : props.failed}
    >
      {progress && <p class="prose">{sentence(printable(progress.phase))}</p>}
      <p class="prose">{printable(message ?? "The cluster continues if you close this dialog.")}</p>
    </Notice>
  );
};

/** Follows a deployment until the leader reports the result of its health check. */
function DeployProgress({ result }: { result: StackResult }) {
  const stack = stacks.value?.stacks.find(({ name }) => name === result.stack);
  const gate = stack?.health;
  const rollback = gate?.rollback?.content === result.content ? gate.rollback : undefined;
  const isCurrent = stack?.source?.content === result.content;
  const failed = isCurrent && (gate?.status === "failed" || stack.state === "rolled-back");
  const done =
    isCurrent && gate?.status !== "pending" && ["running", "completed", "modified"].includes(stack.state);
  const pull = useOperation(result.pull);
  const backup = useOperation(result.backup ?? pull?.next);
  return (
    <>
      {pull && pull.state !== "succeeded" ? (
        <Preparation
          operation={pull}
          running="Pulling the new images first…"
          failed="The update has not begun."
        />
      ) : backup && backup.state !== "succeeded" ? (
        <Preparation
          operation={backup}
          running="Backing up the data first…"
          failed="The backup before the update has failed."
        />
      ) : rollback ? (
        <Notice tone="bad" title={`The update failed and was rolled back to revision ${rollback.to}.`}>
          <HealthProblems problems={rollback.problems} />
        </Notice>
      ) : failed || done ? (
        <Notice
          tone={failed ? "bad" : "good"}
          title={`${result.stack} ${failed ? "failed to start" : "is running"}.`}
        >
          <HealthProblems problems={gate?.problems ?? []} />
        </Notice>
      ) : (
        <Notice tone="info" title={`Deploying ${result.stack}…`}>
          <p>The cluster continues if you close this dialog.</p>
        </Notice>
      )}
      {stack?.services.map((service) => (
        <div class="column tight">
          <div class="row spread">
            <span>
              <strong>{service.name}</strong> <span class="muted">{withoutDigest(service.image)}</span>
            </span>
            <span class="row">
              {service.running}/{service.desired} <State value={service.state} />
            </span>
          </div>
          <Meter
            progress
            name={`Tasks of ${service.name}`}
            value={done || failed || rollback ? percent(service.running, service.desired) : undefined}
          />
          {service.note && <small>{printable(service.note)}</small>}
        </div>
      ))}
      <Passwords passwords={result.passwords ?? {}} />
      {done && <Notes stack={result.stack} />}
      <div class="row wide">
        {done && <AppLinks {...stack} />}
        <a href={`/stacks/${result.stack}`}>Show stack</a>
        {hasRole("deployer") && <a href={`/stacks/${result.stack}/logs`}>Show logs</a>}
      </div>
    </>
  );
}

type Change<T> = (query: { dry_run: boolean }, values: Values) => Promise<{ data?: T }>;

/** The steps of an action that changes a stack. With a message, the dialog does not follow the deployment. */
export function stackChange(send: Change<StackResult>, message?: string): Pick<Action, "preview" | "run"> {
  return {
    preview: async (values) => <StackPlan result={(await send({ dry_run: true }, values)).data!} />,
    run: async (values) => {
      const result = (await send({ dry_run: false }, values)).data!;
      return message ?? <DeployProgress result={result} />;
    },
  };
}

/** The steps of an action that changes cluster.yml. */
export function specChange(send: Change<SpecResult>): Pick<Action, "preview" | "run"> {
  return {
    preview: async (values) => <SpecPlan result={(await send({ dry_run: true }, values)).data!} />,
    run: async (values) => {
      const { outcome, revision } = (await send({ dry_run: false }, values)).data!;
      return outcome === "unchanged" ? "Nothing changed." : `Applied revision ${revision} of cluster.yml.`;
    },
  };
}
