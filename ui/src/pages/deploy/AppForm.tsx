import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { stacks } from "../../api/live";
import type { Action } from "../../components/actions";
import { Card, Notice } from "../../components/basics";
import { Fields, type Field, type Values } from "../../components/fields";
import { PlanForm } from "../../components/PlanForm";
import { stackChange } from "../../components/plans";
import { keyValues, lines, pcctl } from "../../format";

const MAIN: Field[] = [
  { name: "image", label: "Image", required: true, placeholder: "nginx:1.29" },
  {
    name: "domain",
    label: "Domain",
    placeholder: "blog.example.org",
    hint: "The app is served there over HTTPS. Without a domain, only other services can reach it.",
  },
];

const MORE: Field[] = [
  { name: "memory", label: "Memory limit", placeholder: "256M" },
  {
    name: "env",
    label: "Environment variables",
    type: "textarea",
    hint: "One NAME=VALUE on each line. Deployers can read them; use a secret for passwords.",
  },
  {
    name: "volumes",
    label: "Volumes",
    type: "textarea",
    placeholder: "/opt/docker/services/blog:/data",
    hint: "One SOURCE:TARGET on each line. Paths under /opt/docker are on the cluster volume.",
  },
  { name: "internal", label: "Serve the domain only on the internal entry point", type: "checkbox" },
];

/** Returns the last part of the image's repository, such as "grafana" for "grafana/grafana:12". */
const defaultName = (image: string) =>
  image
    .replace(/@.*/, "")
    .replace(/.*\//, "")
    .replace(/:.*/, "")
    .replace(/[^a-z0-9]+/g, "-");

export function AppForm() {
  const [values, setValues] = useState<Values>({});
  const { image = "", domain, port, replicas, memory, env, volumes } = values;
  const stack = values.name || defaultName(image.trim());
  const internal = values.internal === "true";
  const deploy: Action = {
    title: `Deploy ${stack}`,
    confirm: "Deploy",
    command: () =>
      pcctl(
        "app deploy",
        image || "IMAGE",
        (internal || (!domain && !!image)) && "--internal",
        ...Object.entries({ domain, name: values.name, port, replicas, memory }).flatMap(([name, value]) =>
          value ? [`--${name}`, value] : [],
        ),
        ...lines(env).flatMap((line) => ["-e", line]),
        ...lines(volumes).flatMap((line) => ["-v", line]),
      ),
    ...stackChange(async (query) =>
      api.POST("/v1/apps/{stack}", {
        params: { path: { stack }, query },
        body: {
          image: image.trim(),
          domains: { add: lines(domain?.trim()), remove: [] },
          internal: internal || undefined,
          port: port ? Number(port) : undefined,
          replicas: replicas ? Number(replicas) : undefined,
          memory: memory || undefined,
          env: { set: keyValues(env), setSecret: {}, remove: [] },
          volumes: { add: lines(volumes), remove: [] },
        },
      }),
    ),
  };
  const details: Field[] = [
    { name: "name", label: "Name", placeholder: defaultName(image) },
    { name: "port", label: "Container port", type: "number", placeholder: "80" },
    { name: "replicas", label: "Replicas", type: "number", placeholder: "1" },
  ];
  const form = { values, onChange: setValues };
  return (
    <div class="narrow column">
      {!stacks.value!.stacks.some(({ name }) => name === "core" || name === "haproxy") && (
        <Notice tone="info" title="The cluster has no ingress yet.">
          <p>
            To serve apps over HTTPS, first <a href="/deploy/catalogue/core">deploy the core stack</a>.
          </p>
        </Notice>
      )}
      <Card title="Run an image as an app">
        <PlanForm action={deploy}>
          <Fields fields={MAIN} {...form} />
          <div class="grid fields">
            <Fields fields={details} {...form} />
          </div>
          <details>
            <summary>More options</summary>
            <div class="column">
              <Fields fields={MORE} {...form} />
            </div>
          </details>
        </PlanForm>
      </Card>
    </div>
  );
}
