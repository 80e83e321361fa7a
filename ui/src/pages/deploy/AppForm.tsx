import { useState } from "preact/hooks";
import { api, type Schemas } from "../../api/client";
import { LOGIN } from "../../components/access";
import type { Action } from "../../components/actions";
import { Card } from "../../components/basics";
import { Fields, type Field, type Values } from "../../components/fields";
import { PlanForm } from "../../components/PlanForm";
import { stackChange } from "../../components/plans";
import { pcctl } from "../../format";
import { toChange, toOptions, toValues } from "./appChange";

const MAIN: Field[] = [
  { name: "image", label: "Image", required: true, placeholder: "nginx:1.29" },
  {
    name: "domains",
    label: "Domain",
    placeholder: "blog.example.org",
    hint: "The app is served there over HTTPS. Separate several domains with spaces.",
  },
];

const DATA: Field[] = [
  { name: "env", label: "Environment variables", type: "textarea", hint: "One NAME=VALUE on each line." },
  {
    name: "secretEnv",
    label: "Secret variables",
    type: "textarea",
    hint: "Like above, but stored encrypted and not shown again. NAME= keeps the stored value.",
  },
  {
    name: "volumes",
    label: "Volumes",
    type: "textarea",
    placeholder: "data:/data",
    hint: "One SOURCE:TARGET on each line. Use a name for a database, or a path under /opt/docker for shared files.",
  },
];

const MORE: Field[] = [
  { name: "publish", label: "Ports on the LAN", placeholder: "8080:80 53:53/udp" },
  { name: "health", label: "Health check path", placeholder: "/healthz" },
  { name: "memory", label: "Memory limit", placeholder: "256M" },
  { name: "cpus", label: "CPU limit", placeholder: "0.5" },
  { name: "users", label: "Required login", hint: "User names. Empty for an open app." },
  { name: "password", label: "Password", type: "password", hint: "For the added users, or else for all." },
  { name: "secrets", label: "Cluster secrets", hint: "Names from Settings, mounted in /run/secrets." },
  {
    name: "autoUpdate",
    label: "Automatic updates",
    options: {
      "": "Off",
      notify: "Only notify",
      digest: "Same tag",
      patch: "Patch versions",
      minor: "Minor versions",
    },
  },
];

const INTERNAL: Field = {
  name: "internal",
  label: "Serve the domain only on the internal entry point",
  type: "checkbox",
};

/** Returns the last part of the image's repository, such as "grafana" for "grafana/grafana:12". */
const defaultName = (image: string) =>
  image
    .replace(/@.*/, "")
    .replace(/.*\//, "")
    .replace(/:.*/, "")
    .replace(/[^a-z0-9]+/g, "-");

/** Creates an app, or edits the given one. */
export function AppForm({ app }: { app?: Schemas["AppSpec"] }) {
  const before = app ? toValues(app) : {};
  const [values, setValues] = useState<Values>(before);
  const image = values.image?.trim() ?? "";
  const stack = app?.name ?? (values.name || defaultName(image));
  const deploy: Action = {
    title: `Deploy ${stack}`,
    confirm: "Deploy",
    command() {
      let options = ["OPTIONS"];
      try {
        options = toOptions(toChange(before, values));
      } catch {
        // The input is incomplete. The plan reports that.
      }
      return app
        ? pcctl("app update", stack, image !== app.image && image, ...options)
        : pcctl(
            "app deploy",
            image || "IMAGE",
            values.name && `--name=${values.name}`,
            !!image && !values.domains && !values.publish && "--internal",
            ...options,
          );
    },
    ...stackChange(async (query) =>
      api.POST(app ? "/v1/apps/{stack}/update" : "/v1/apps/{stack}", {
        params: { path: { stack }, query },
        body: toChange(before, values),
      }),
    ),
  };
  const details: Field[] = [
    ...(app ? [] : [{ name: "name", label: "Name", placeholder: defaultName(image) }]),
    { name: "port", label: "Container port", type: "number", placeholder: "80" },
    { name: "replicas", label: "Replicas", type: "number", placeholder: "1" },
  ];
  const form = { values, onChange: setValues };
  return (
    <div class="narrow column">
      <Card title={!app && "Run an image as an app"}>
        <PlanForm action={deploy}>
          <Fields fields={app ? MAIN : [...MAIN, { ...LOGIN, name: "clusterLogin" }]} {...form} />
          <div class="grid fields">
            <Fields fields={details} {...form} />
          </div>
          <details open={!!app}>
            <summary>More options</summary>
            <div class="column">
              <Fields fields={DATA} {...form} />
              <div class="grid fields">
                <Fields fields={MORE} {...form} />
              </div>
              <Fields fields={[INTERNAL]} {...form} />
            </div>
          </details>
        </PlanForm>
      </Card>
    </div>
  );
}
