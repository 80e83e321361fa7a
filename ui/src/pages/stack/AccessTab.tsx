import { useState } from "preact/hooks";
import { api, data, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { LOGIN, type Setting } from "../../components/access";
import type { Action } from "../../components/actions";
import { Card, Loaded } from "../../components/basics";
import { isApp } from "../../components/cluster";
import { Fields, type Values } from "../../components/fields";
import { PlanForm } from "../../components/PlanForm";
import { stackChange } from "../../components/plans";
import { pcctl } from "../../format";
import type { StackProps } from "./props";

const list = (text: string) =>
  text
    .split(/[\s,]+/)
    .filter(Boolean)
    .join(",");

const DETAILS: Setting[] = [
  {
    name: "PCCTL_LOGIN_HEADER",
    label: "Send the user's name to the app as Remote-User",
    type: "checkbox",
    stored: String,
    option: (stored) => `--auth-header=${stored === "true" ? "on" : "off"}`,
  },
  {
    name: "PCCTL_LOGIN_EXEMPT",
    label: "Paths without a login",
    placeholder: "/api/webhook",
    hint: "For native clients and webhooks. Anyone can reach these paths and everything below them.",
    stored: list,
    option: (stored) => `--auth-exempt=${stored || "none"}`,
  },
];

const NETWORKS: Setting = {
  name: "PCCTL_NETWORKS",
  label: "Shared networks",
  placeholder: "postgres_clients",
  hint: "All stacks on such a network can connect to each other, without the login.",
  stored: list,
  option: (stored) => `--network=${stored || "none"}`,
};

function AccessForm({ deployed, command }: { deployed: Schemas["StackDetails"]; command: string }) {
  const before: Values = { ...deployed.settings, [LOGIN.name]: String(deployed.loginHosts.length > 0) };
  const [values, setValues] = useState(before);
  const fields = [
    ...(deployed.urls.length ? [LOGIN] : []),
    ...(values[LOGIN.name] === "true" ? DETAILS : []),
    NETWORKS,
  ];
  const changes = fields
    .filter(({ name }) => values[name] !== before[name])
    .map((field) => ({ ...field, value: field.stored(values[field.name] ?? "") }));
  const deploy: Action = {
    title: `Change the access to ${deployed.name}`,
    confirm: "Deploy",
    command: () => pcctl(command, deployed.name, ...changes.map(({ option, value }) => option(value))),
    ...stackChange((query) =>
      api.POST("/v1/stacks/{stack}/compose", {
        params: { path: { stack: deployed.name }, query },
        body: {
          text: deployed.text,
          values: Object.fromEntries(changes.map(({ name, value }) => [name, value])),
          baseRevision: deployed.revision.number,
        },
      }),
    ),
  };
  return (
    <div class="narrow column">
      <Card>
        <PlanForm action={deploy}>
          <p class="muted">
            {deployed.loginHosts.length
              ? `The cluster's login protects ${deployed.loginHosts.join(", ")}. An admin chooses its users in the settings.`
              : "The cluster's login is not in front of this stack."}
          </p>
          <Fields fields={fields} values={values} onChange={setValues} />
        </PlanForm>
      </Card>
    </div>
  );
}

export function AccessTab({ stack }: StackProps) {
  const details = useQuery(
    () => data(api.GET("/v1/stacks/{stack}", { params: { path: { stack: stack.name } } })),
    refresh.onChange,
    [stack.source?.content],
  );
  const command = isApp(stack)
    ? "app update"
    : stack.source?.file === stack.name
      ? "stack deploy"
      : "stack deploy compose.yml --name";
  return (
    <Loaded query={details}>
      {(deployed) => <AccessForm key={deployed.revision.number} {...{ deployed, command }} />}
    </Loaded>
  );
}
