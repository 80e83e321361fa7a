import { Circle, CircleCheck } from "lucide-preact";
import { api, data, hasRole, type Schemas } from "../api/client";
import { stacks, status } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { toBase64 } from "../format";
import { setUp } from "./BackupsPage";
import { setVip } from "./NodesPage";
import { ActionButton, type Action } from "../components/actions";
import { Card } from "../components/basics";
import { setDomain } from "../components/domain";

export const hasIngress = () =>
  stacks.value!.stacks.some(({ name }) => name === "core" || name === "haproxy");

async function readSpec() {
  const [{ parseDocument }, { yaml, revision }] = await Promise.all([
    import("yaml"),
    data(api.GET("/v1/spec")),
  ]);
  // This schema keeps every scalar as it was written.
  return { document: parseDocument(yaml, { schema: "failsafe" }), revision };
}

/** Sets keys of cluster.yml, such as "ingress.email", and keeps its comments. Empty values are skipped. */
async function editSpec(query: { dry_run: boolean }, keys: Record<string, unknown>) {
  const { document, revision } = await readSpec();
  for (const [key, value] of Object.entries(keys).filter(([, value]) => value)) {
    const path = key.split(".");
    if (document.get(path[0]) === "") document.delete(path[0]);
    document.setIn(path, value);
  }
  return api.PUT("/v1/spec", {
    params: { query },
    body: { revision, yaml: document.toString({ lineWidth: 0, flowCollectionPadding: false }) },
  });
}

export const setAlerts = (): Action => ({
  title: "Set up alerts",
  description:
    "Fill in one or more channels. An empty field keeps its current value. URLs and the password are stored as secrets.",
  confirm: "Apply",
  fields: [
    { name: "ntfy", label: "ntfy topic URL", placeholder: "https://ntfy.example.org/home" },
    { name: "webhook", label: "Slack-compatible webhook URL" },
    {
      name: "heartbeat",
      label: "Heartbeat URL",
      hint: "It is called every minute, so that its service notices when the whole cluster is down.",
    },
    { name: "to", label: "E-mail recipient", type: "email" },
    { name: "server", label: "Mail server", placeholder: "smtp.example.org:587" },
    { name: "user", label: "Mail user" },
    { name: "password", label: "Mail password", type: "password" },
  ],
  command: () => "pcctl cluster edit",
  async run(values) {
    const { to, server, user } = values;
    const urls = ["ntfy", "webhook", "heartbeat"].filter((name) => values[name]);
    const invalid = urls.find((name) => !/^https?:\/\/\S+$/.test(values[name]!));
    if (invalid) throw new Error(`the ${invalid} URL must start with https://`);
    if (!urls.length && !to) throw new Error("enter a URL or an e-mail recipient");

    const store = async (name: string) => {
      if (!values[name]) return undefined;
      const secret = `alerts_${name}`;
      await api.POST("/v1/secrets/{secret}", {
        params: { path: { secret } },
        body: { content: toBase64(values[name]) },
      });
      return `secret:${secret}`;
    };
    await editSpec(
      { dry_run: false },
      {
        "alerts.ntfy.url": await store("ntfy"),
        "alerts.webhook.url": await store("webhook"),
        "alerts.webhook.format": values.webhook && "slack",
        "alerts.heartbeat": await store("heartbeat"),
        "alerts.email.to": to && [to],
        "alerts.email.server": server,
        "alerts.email.user": user,
        "alerts.email.password": await store("password"),
      },
    );
    return "Alerts are set up. You can send a test on the Events page.";
  },
});

/** What a new cluster still lacks. */
export function Checklist({ backups }: { backups?: Schemas["BackupStatus"] }) {
  const { revision, vip, nodes } = status.value!;
  const spec = useQuery(
    async () => (hasRole("admin") ? (await readSpec()).document.toJS() : undefined),
    refresh.onChange,
    [revision],
  ).value;
  if (!spec || !backups) return null;
  const { domain, email } = spec.ingress ?? {};
  const steps = [
    {
      name: "Domain and certificates",
      why: "Serves your apps over HTTPS, also without your own domain.",
      done: email && hasIngress(),
      action: () => setDomain(!!spec.ingress?.dynamic_dns, domain, email),
    },
    ...(nodes.length > 1
      ? [{ name: "Floating address", why: "Answers also when a node fails.", done: vip, action: setVip }]
      : []),
    { name: "Backups", why: "Protect against deletion and fire.", done: backups.settings, action: setUp },
    { name: "Alerts", why: "Tell you when something is wrong.", done: spec.alerts, action: setAlerts },
  ];
  if (steps.every(({ done }) => done)) return null;
  return (
    <Card title="Finish the setup">
      <ul class="grid checklist">
        {steps.map(({ name, why, done, action }) => (
          <li class="panel column tight start">
            <strong class={`row ${done ? "good" : "neutral"}`}>
              {done ? <CircleCheck size={16} /> : <Circle size={16} />}
              {name}
            </strong>
            <small>{why}</small>
            {done ? (
              <small>Done</small>
            ) : (
              <ActionButton needs="admin" aria-label={`Set up: ${name}`} action={action}>
                Set up
              </ActionButton>
            )}
          </li>
        ))}
      </ul>
    </Card>
  );
}
