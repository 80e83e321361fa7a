import { api, data } from "../api/client";
import { status } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { type Action, ActionButton } from "../components/actions";
import { Card, Command, Meter, Notice, Page, State, Table, Tag } from "../components/basics";
import { NodeState, PendingDecisions, sortedNodes, usageOf } from "../components/cluster";
import { setDomain } from "../components/domain";
import { specChange } from "../components/plans";
import { nodeMetrics } from "../components/usage";
import { pcctl, percent, printable } from "../format";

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

export const setVip = (current = ""): Action => ({
  title: "Set the floating address",
  confirm: "Apply",
  fields: [
    {
      name: "address",
      label: "Address",
      initial: current,
      hint: "A free IPv4 address of the LAN, outside the router's DHCP range. Leave it empty to remove it.",
    },
  ],
  command: ({ address }) => pcctl("cluster vip", address || "none"),
  ...specChange((query, { address }) =>
    api.PUT("/v1/spec/vip", { params: { query }, body: { address: address?.trim() || undefined } }),
  ),
});

function DynamicDns() {
  const dns = useQuery(() => data(api.GET("/v1/dynamic-dns")), refresh.onStatus).value;
  if (!dns) return null;
  return (
    <Card
      title="Dynamic DNS"
      actions={
        <ActionButton needs="admin" action={() => setDomain(!!dns.address || dns.errors.length > 0)}>
          Set domain
        </ActionButton>
      }
    >
      {dns.errors.map((error) => (
        <Notice tone="warning" title={printable(error)} />
      ))}
      {dns.address ? (
        <p>
          The records point to <strong>{dns.address}</strong>.
        </p>
      ) : (
        <p class="muted">With a DNS provider, the cluster keeps the records of its domains at its address.</p>
      )}
      <Table
        rows={Object.entries(dns.names)}
        columns={{
          Domain: ([name]) => name,
          Record: ([, state]) => <State value={state} tone={state === "current" ? "good" : "neutral"} />,
        }}
      />
    </Card>
  );
}

export function NodesPage() {
  const { leader, vip } = status.value!;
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
      <Card
        title="Floating address"
        actions={
          <ActionButton needs="admin" action={() => setVip(vip?.address)}>
            Set address
          </ActionButton>
        }
      >
        {vip && (
          <p>
            <strong>{vip.address}</strong> is on {vip.holders.join(", ") || "no reachable node"}.
          </p>
        )}
        <p class="muted">
          A floating address moves to another node when its node fails. Forward your router's ports to it.
        </p>
      </Card>
      <DynamicDns />
      <Card title="Add a node">
        <p class="muted">
          Install the machine over SSH. It joins when it boots, or is listed here if it needs an admission.
        </p>
        <Command text="pcctl node install USER@HOST" />
      </Card>
    </Page>
  );
}
