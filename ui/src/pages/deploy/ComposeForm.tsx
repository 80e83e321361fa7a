import { useState } from "preact/hooks";
import { api, type Schemas } from "../../api/client";
import { LOGIN } from "../../components/access";
import type { Action } from "../../components/actions";
import { Fields, type Field, type Values } from "../../components/fields";
import { stackChange } from "../../components/plans";
import { useDraft, whenApplied, YamlForm } from "../../components/YamlForm";
import { keyValues, pcctl } from "../../format";

const TEMPLATE = `services:
  web:
    image: nginx:1.29
    expose: [80]
`;

const DOMAINS = "PCCTL_DOMAINS";

const DOMAIN: Field = {
  name: "domains",
  label: "Domain",
  placeholder: "blog.example.org",
  hint: "Serves the app over HTTPS without labels in the file. If it has several ports, use HOST=SERVICE:PORT.",
};

const STORAGE = "PCCTL_STORAGE";

const STORAGE_FIELD: Field = {
  name: "storage",
  label: "Storage",
  type: "textarea",
  placeholder: "./media=shared",
  hint: "One SOURCE=KIND on each line. The kinds are auto, block, shared, local and external. Existing data keeps its kind.",
};

const NAME: Field = { name: "name", label: "Stack name", required: true, placeholder: "blog" };

/** Creates a stack, or changes the compose file of a deployed one. */
export function ComposeForm({ deployed }: { deployed?: Schemas["StackDetails"] }) {
  const [values, setValues] = useState<Values>({});
  const stack = deployed?.name ?? values.name ?? "";
  const { text, revision, modified, edit, discard } = useDraft(`stack/${deployed?.name ?? ""}`, {
    text: deployed?.text ?? TEMPLATE,
    revision: deployed?.revision.number ?? 0,
  });
  const variables: Field = {
    name: "variables",
    label: "Variables",
    type: "textarea",
    hint: `One NAME=VALUE on each line, for \${NAME} in the file.${deployed ? " Variables that you omit keep their values." : ""}`,
  };
  const deployedDomains = deployed?.settings[DOMAINS] ?? "";
  const domains = (values.domains ?? deployedDomains).split(/[\s,]+/).filter(Boolean);
  const changesDomains = domains.join(",") !== deployedDomains;
  const deployedStorage = (deployed?.settings[STORAGE] ?? "").replace(/(=[a-z]+),/g, "$1\n");
  const storage = (values.storage ?? deployedStorage)
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean)
    .map((line) => (line.includes("=") ? line : `${line}=auto`));
  const changesStorage = storage.join("\n") !== deployedStorage;
  const hasLogin = values[LOGIN.name] === "true";
  const deploy: Action = {
    title: `Deploy ${stack}`,
    confirm: "Deploy",
    command: () =>
      pcctl(
        "stack deploy compose.yml --name",
        stack,
        values.variables && "--env-file=.env",
        changesDomains && `--domain=${domains.join(",") || "none"}`,
        hasLogin && "--auth=cluster",
        ...storage.map((choice) => changesStorage && `--storage=${choice}`),
      ),
    commandNote:
      deployed &&
      "Unlike this form, the command needs the original .env and local files, and resets the scale.",
    // A placeholder name lets the manager validate the file while the name field is empty.
    ...stackChange(async (query) =>
      api.POST("/v1/stacks/{stack}/compose", {
        params: { path: { stack: stack || "unnamed" }, query },
        body: {
          text,
          values: {
            ...keyValues(values.variables),
            ...(hasLogin && { [LOGIN.name]: "cluster" }),
            ...(changesDomains && { [DOMAINS]: domains.join(",") }),
            ...(changesStorage && { [STORAGE]: storage.join(",") }),
          },
          baseRevision: revision || undefined,
        },
      }),
    ),
  };
  return (
    <YamlForm
      name="Compose file"
      {...{ text, modified }}
      inputs={JSON.stringify(values)}
      onChange={edit}
      onDiscard={discard}
      action={whenApplied(deploy, discard)}
    >
      {!deployed && <Fields fields={[NAME]} values={values} onChange={setValues} />}
      <Fields
        fields={deployed ? [DOMAIN] : [DOMAIN, LOGIN]}
        values={{ domains: deployedDomains, ...values }}
        onChange={setValues}
      />
      <details>
        <summary>Choose storage</summary>
        <Fields
          fields={[STORAGE_FIELD]}
          values={{ storage: deployedStorage, ...values }}
          onChange={setValues}
        />
      </details>
      <details>
        <summary>Set variables</summary>
        <Fields fields={[variables]} values={values} onChange={setValues} />
      </details>
    </YamlForm>
  );
}
