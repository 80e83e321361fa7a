import { Boxes } from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data, hasRole, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, type Action } from "../../components/actions";
import { Card, Empty, Loaded, NodeLink, Notice, State, Table, Time } from "../../components/basics";
import { Findings, findingsAbout, imageUpdatesOf, withFindings } from "../../components/cluster";
import { stackChange } from "../../components/plans";
import { serviceMetrics, UsageCharts } from "../../components/usage";
import { pcctl, plural, printable, sentence, withoutDigest } from "../../format";
import type { StackProps } from "./props";

type Task = Schemas["StackTasks.Task"];

export const taskName = ({ service, slot }: Task) => (slot ? `${service}.${slot}` : service);

export const useTasks = (stack: string) =>
  useQuery(
    () => data(api.GET("/v1/stacks/{stack}/tasks", { params: { path: { stack } } })),
    refresh.onStacks,
    [stack],
  );

const scale = (stack: string, { name, desired }: Schemas["StackList.Service"]): Action => ({
  title: `Scale ${name}`,
  confirm: "Scale",
  fields: [{ name: "replicas", label: "Replicas", type: "number", initial: String(desired), required: true }],
  command: ({ replicas }) => pcctl("stack scale", stack, `${name}=${replicas}`),
  ...stackChange((query, { replicas }) =>
    api.POST("/v1/stacks/{stack}/scale", {
      params: { path: { stack }, query },
      body: { replicas: { [name]: Number(replicas) } },
    }),
  ),
});

const updateImages = (stack: string): Action => ({
  title: `Update the images of ${stack}`,
  description:
    "Deploys the newest image that each service's update policy accepts, by default the newest digest of its tag.",
  confirm: "Update",
  command: () => pcctl("stack update", stack),
  ...stackChange((query) => api.POST("/v1/stacks/{stack}/update", { params: { path: { stack }, query } })),
});

function Problems({ stack }: StackProps) {
  const findings = findingsAbout("stack", stack.name);

  return (
    <>
      {findings.length > 0 ? (
        <Card>
          <Findings findings={findings} />
        </Card>
      ) : (
        stack.note && (
          <Notice tone={stack.state === "failed" ? "bad" : "info"} title={sentence(printable(stack.note))} />
        )
      )}
      {imageUpdatesOf(stack.name).map(({ service, available, rolledBack, error }) => (
        <Notice
          tone={available && !rolledBack ? "info" : "warning"}
          title={printable(
            available
              ? `${service}: ${withoutDigest(available)} ${rolledBack ? "failed and was rolled back" : "is available"}.`
              : `${service}: the check for a newer image failed: ${error}`,
          )}
        />
      ))}
    </>
  );
}

const isExplained = (stack: string, service: string) =>
  findingsAbout("service", `${stack}_${service}`).length > 0;

function TasksByNode({ stack: { name: stack, state }, tasks }: StackProps & { tasks: Task[] }) {
  const isHealthy = state === "running" || state === "completed";
  const current = tasks.filter(({ desiredState }) => desiredState === "running" || desiredState === "ready");
  const failed = tasks.filter((task) => task.error && !current.includes(task)).slice(0, 5);
  const nodes = [...new Set(current.map(({ node }) => node))].sort();
  return (
    <>
      {!current.length && <Empty icon={Boxes} title="No task is running" />}
      <div class="grid tasks">
        {nodes.map((node) => (
          <div class="panel column tight">
            <h3>{node ? <NodeLink name={node} /> : "Not scheduled"}</h3>
            {current
              .filter((task) => task.node === node)
              .map((task) => (
                <div class="row spread">
                  <span>{taskName(task)}</span>
                  <State value={task.state} />
                  {task.error && !isExplained(stack, task.service) && <small>{printable(task.error)}</small>}
                </div>
              ))}
          </div>
        ))}
      </div>
      {failed.length > 0 && (
        <details open={!isHealthy}>
          <summary>{plural(failed.length, "failed task")}</summary>
          <Table
            rows={failed}
            columns={{
              "Failed task": taskName,
              Node: ({ node }) => <NodeLink name={node} />,
              Error: ({ error }) => printable(error!),
              // Swarm does not record when it lost the node of a task.
              Time: ({ state, updatedAt }) => (state === "unknown" ? "–" : <Time value={updatedAt} />),
            }}
          />
        </details>
      )}
    </>
  );
}

function Usage({ stack }: StackProps) {
  const [selected, setSelected] = useState<string>();
  const name = selected ?? stack.services[0]?.name;
  const service = `${stack.name}_${name}`;
  const history = useQuery(
    () => data(api.GET("/v1/usage/services/{service}", { params: { path: { service } } })),
    refresh.eachMinute,
    [service],
  );
  return (
    <>
      <div class="row spread">
        <h2>
          Resource usage <small>in 5-minute averages</small>
        </h2>
        {stack.services.length > 1 && (
          <select
            aria-label="Service"
            value={name}
            onChange={(event) => setSelected(event.currentTarget.value)}
          >
            {stack.services.map((each) => (
              <option>{each.name}</option>
            ))}
          </select>
        )}
      </div>
      <Loaded query={history}>
        {(value) => <UsageCharts history={value} metrics={serviceMetrics} current={value.points.at(-1)} />}
      </Loaded>
    </>
  );
}

function Notes({ stack: { name, source } }: StackProps) {
  const details = useQuery(
    () => data(api.GET("/v1/stacks/{stack}", { params: { path: { stack: name } } })),
    refresh.onChange,
    [source?.content],
  );
  return details.value?.notes ? (
    <Card title="Notes">
      <p class="prose">{printable(details.value.notes)}</p>
    </Card>
  ) : null;
}

export function ServicesTab({ stack }: StackProps) {
  const tasks = useTasks(stack.name);
  const canChange = !["unmanaged", "stopped", "removing"].includes(stack.state);
  return (
    <>
      <Problems stack={stack} />
      <Card
        title="Services"
        actions={
          canChange && (
            <ActionButton needs="deployer" action={() => updateImages(stack.name)}>
              Update images
            </ActionButton>
          )
        }
      >
        <Table
          rows={stack.services}
          columns={{
            Name: ({ name }) => <span class="name">{printable(name)}</span>,
            Status: ({ name, state, note }) => (
              <>
                <State value={withFindings(state, "service", `${stack.name}_${name}`)} />
                {note && (state === "waiting" || !isExplained(stack.name, name)) && (
                  <small>{printable(note)}</small>
                )}
              </>
            ),
            Replicas: ({ running, desired }) => `${running}/${desired}`,
            Image: ({ image }) => printable(withoutDigest(image)),
            Actions: (service) =>
              canChange && (
                <ActionButton
                  needs="deployer"
                  aria-label={`Scale ${service.name}`}
                  action={() => scale(stack.name, service)}
                >
                  Scale
                </ActionButton>
              ),
          }}
        />
      </Card>
      <Card title="Tasks by node">
        <Loaded query={tasks}>{(value) => <TasksByNode stack={stack} tasks={value.tasks} />}</Loaded>
      </Card>
      {stack.services.length > 0 && <Usage stack={stack} />}
      {hasRole("deployer") && stack.source && <Notes stack={stack} />}
    </>
  );
}
