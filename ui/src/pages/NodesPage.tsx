import { status } from "../api/live";
import { Card, Command, Meter, Page, Table, Tag } from "../components/basics";
import { NodeState, PendingDecisions, sortedNodes, usageOf } from "../components/cluster";
import { nodeMetrics } from "../components/usage";
import { percent, printable } from "../format";

export const Labels = ({ labels }: { labels: Record<string, string> }) => (
  <span class="row">
    {Object.entries(labels).map(([name, value]) => (
      <Tag>{printable(`${name}=${value}`)}</Tag>
    ))}
    {!Object.keys(labels).length && <span class="muted">None</span>}
  </span>
);

function Usage({ node, metric }: { node: string; metric: string }) {
  const usage = usageOf(node);
  if (!usage) return <>–</>;
  const { read, format, max = 1 } = nodeMetrics(usage).find(({ name }) => name === metric)!;
  return (
    <div class="column tight usage">
      {format(read(usage)!)}
      <Meter name={`${metric} of ${node}`} value={percent(read(usage)!, max)} />
    </div>
  );
}

export function NodesPage() {
  const { leader } = status.value!;
  return (
    <Page title="Nodes">
      <PendingDecisions />
      <Card>
        <Table
          rows={sortedNodes()}
          columns={{
            Name: ({ name, address }) => (
              <>
                <a class="name" href={`/nodes/${name}`}>
                  {name}
                </a>
                <small>{address}</small>
              </>
            ),
            Status: (node) => <NodeState node={node} />,
            Role: ({ name, role }) => (name === leader ? "manager, leader" : (role ?? "–")),
            CPU: ({ name }) => <Usage node={name} metric="CPU" />,
            Memory: ({ name }) => <Usage node={name} metric="Memory" />,
            Disk: ({ name }) => <Usage node={name} metric="Disk" />,
            Labels: ({ labels }) => <Labels labels={labels} />,
          }}
        />
      </Card>
      <Card title="Add a node">
        <p class="muted">
          Install the machine over SSH. It joins when it boots, or is listed here if it needs an admission.
        </p>
        <Command text="pcctl node install USER@HOST" />
      </Card>
    </Page>
  );
}
