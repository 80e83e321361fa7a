import {
  Activity,
  Container,
  Database,
  Globe,
  Network,
  Package,
  ScrollText,
  Shield,
  Waypoints,
  type LucideIcon,
} from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data, hasRole, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import type { Action } from "../../components/actions";
import { Card, Loaded, State } from "../../components/basics";
import { Fields, type Field, type Values } from "../../components/fields";
import { PlanForm } from "../../components/PlanForm";
import { stackChange } from "../../components/plans";
import { pcctl, sentence } from "../../format";

type Setting = Schemas["Catalogue.Setting"];

const ICONS: Record<string, LucideIcon> = {
  core: Network,
  haproxy: Network,
  httpd: Globe,
  whoami: Globe,
  influxdb: Database,
  postgres: Database,
  logging: ScrollText,
  monitoring: Activity,
  netdata: Activity,
  pihole: Shield,
  wireguard: Shield,
  registry: Container,
  tracing: Waypoints,
};

export function CatalogueList() {
  const catalogue = useQuery(() => data(api.GET("/v1/catalogue")), refresh.onEvent);
  return (
    <Loaded query={catalogue}>
      {({ entries }) => (
        <div class="grid nodes">
          {entries.map(({ name, description, deployed }) => {
            const Icon = ICONS[name] ?? Package;
            return (
              <a class="card" href={`/deploy/catalogue/${name}`}>
                <div class="row">
                  <span class="icon-tile info">
                    <Icon size={17} />
                  </span>
                  <strong class="grow">{name}</strong>
                  {deployed && <State value="deployed" tone="good" />}
                </div>
                <p class="muted">{sentence(description)}</p>
              </a>
            );
          })}
        </div>
      )}
    </Loaded>
  );
}

const isSecret = ({ kind }: Setting) => kind === "secret" || kind === "password" || kind === "login";

function toField(setting: Setting): Field {
  const { name, kind, question, required, stored } = setting;
  const hints = [
    kind === "login" ? "Enter a user name and a password as USER:PASSWORD." : question,
    stored
      ? "Leave it empty to keep the stored value."
      : kind === "password" && "Leave it empty to generate one.",
  ];
  return {
    name,
    label: name,
    type: isSecret(setting)
      ? "password"
      : kind === "flag"
        ? "checkbox"
        : kind === "number"
          ? "number"
          : "text",
    required: required && kind !== "flag",
    hint: hints.filter(Boolean).join(" "),
  };
}

const EMAIL: Field = {
  name: "email",
  label: "E-mail address",
  type: "email",
  hint: "For Let's Encrypt. Without it, the cluster orders no certificates.",
};

function CatalogueForm({
  form: { name: stack, description, readme, settings, asksEmail },
}: {
  form: Schemas["Catalogue.Form"];
}) {
  const initial = Object.fromEntries(
    settings.map(({ name, kind, value }) => [name, value ?? (kind === "flag" ? "false" : "")]),
  );
  const [values, setValues] = useState<Values>(initial);
  const editable = settings.filter(
    ({ when, fixed }) => !fixed && (!when || !["", "false"].includes(values[when] ?? "")),
  );
  const changed = editable.filter(({ name, required }) => required || values[name] !== initial[name]);
  const deploy: Action = {
    title: `Deploy ${stack}`,
    confirm: "Deploy",
    command: () =>
      pcctl(
        "stack deploy",
        stack,
        ...changed
          .filter((setting) => !isSecret(setting) && values[setting.name])
          .flatMap(({ name }) => ["--set", `${name}=${values[name]}`]),
      ),
    ...stackChange((query) =>
      api.POST("/v1/catalogue/{stack}", {
        params: { path: { stack }, query },
        body: {
          values: Object.fromEntries(changed.map(({ name }) => [name, values[name]!])),
          email: values.email || undefined,
        },
      }),
    ),
  };
  const main = editable.filter(({ prompted }) => prompted).map(toField);
  const more = editable.filter(({ prompted }) => !prompted).map(toField);
  const fixed = settings.filter((setting) => setting.fixed).map(({ name }) => name);
  return (
    <div class="narrow column">
      <Card title={stack}>
        <p class="muted">{sentence(description)}</p>
        <PlanForm action={deploy}>
          <Fields
            fields={asksEmail && hasRole("admin") ? [...main, EMAIL] : main}
            values={values}
            onChange={setValues}
          />
          {fixed.length > 0 && <small>Set in cluster.yml: {fixed.join(", ")}</small>}
          {more.length > 0 && (
            <details>
              <summary>More settings</summary>
              <div class="column">
                <Fields fields={more} values={values} onChange={setValues} />
              </div>
            </details>
          )}
          <details>
            <summary>README</summary>
            <pre class="diff">{readme}</pre>
          </details>
        </PlanForm>
      </Card>
    </div>
  );
}

export function CatalogueEntry({ stack }: { stack: string }) {
  const form = useQuery(
    () => data(api.GET("/v1/catalogue/{stack}", { params: { path: { stack } } })),
    refresh.onChange,
  );
  return <Loaded query={form}>{(value) => <CatalogueForm form={value} />}</Loaded>;
}
