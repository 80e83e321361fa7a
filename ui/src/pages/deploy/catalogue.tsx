import {
  Activity,
  Code,
  Folder,
  Globe,
  House,
  Image,
  Network,
  NotebookPen,
  Package,
  SearchX,
  Shield,
  type LucideIcon,
} from "lucide-preact";
import { lazy } from "preact-iso";
import { useState } from "preact/hooks";
import { api, data, hasRole, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import type { Action } from "../../components/actions";
import { Card, Empty, Loaded, Notice, State, Tag } from "../../components/basics";
import { Fields, type Field, type Values } from "../../components/fields";
import { useCatalogue } from "../../components/cluster";
import { PlanForm } from "../../components/PlanForm";
import { stackChange } from "../../components/plans";
import { pcctl, sentence, settingLabel } from "../../format";

type Setting = Schemas["Catalogue.Setting"];

const Markdown = lazy(() => import("../../components/Markdown"));

const ICONS: Record<string, LucideIcon> = {
  Development: Code,
  Files: Folder,
  "Home automation": House,
  Ingress: Network,
  Media: Image,
  Monitoring: Activity,
  Network: Shield,
  Productivity: NotebookPen,
  Websites: Globe,
};

function EntryCard({
  entry: { name, description, deployed, listing, updateAvailable, added },
}: {
  entry: Schemas["Catalogue.Entry"];
}) {
  const Icon = Object.hasOwn(ICONS, listing.category) ? ICONS[listing.category]! : Package;
  return (
    <a class="card" href={`/deploy/catalogue/${name}`}>
      <div class="row">
        <span class="icon-tile info">
          <Icon size={17} />
        </span>
        <strong class="grow">{listing.title}</strong>
        {updateAvailable ? (
          <State value="update-available" tone="info" />
        ) : (
          deployed && <State value="deployed" tone="good" />
        )}
      </div>
      <p class="muted grow">{sentence(description)}</p>
      <div class="row">
        <Tag>{listing.category}</Tag>
        {added ? <Tag>your own</Tag> : !listing.tested && <Tag>not tested</Tag>}
      </div>
    </a>
  );
}

export function CatalogueList() {
  const catalogue = useCatalogue();
  const [search, setSearch] = useState("");
  const [category, setCategory] = useState("");
  const entries =
    catalogue.value?.entries.toSorted((a, b) => a.listing.title.localeCompare(b.listing.title)) ?? [];
  const shown = entries.filter(
    ({ name, description, listing }) =>
      (!category || listing.category === category) &&
      `${name} ${listing.title} ${description}`.toLowerCase().includes(search.toLowerCase()),
  );
  return (
    <>
      <div class="row">
        <input
          class="grow"
          type="search"
          aria-label="Search the catalogue"
          placeholder="Search"
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
        <select
          aria-label="Category"
          value={category}
          onChange={(event) => setCategory(event.currentTarget.value)}
        >
          <option value="">All categories</option>
          {[...new Set(entries.map(({ listing }) => listing.category))].sort().map((name) => (
            <option>{name}</option>
          ))}
        </select>
      </div>
      <Loaded query={catalogue}>
        {() =>
          shown.length ? (
            <div class="grid nodes">
              {shown.map((entry) => (
                <EntryCard entry={entry} />
              ))}
            </div>
          ) : (
            <Empty icon={SearchX} title="No entry matches" />
          )
        }
      </Loaded>
      <small>
        To add your own entries, run <code>pcctl stack catalogue --add DIRECTORY</code>.
      </small>
    </>
  );
}

const isSecret = ({ kind }: Setting) => kind === "secret" || kind === "password" || kind === "login";

function toField(setting: Setting, stack: string): Field {
  const { name, kind, question, required, stored } = setting;
  const hints = [
    kind === "login" ? "Enter a user name and a password as USER:PASSWORD." : question,
    stored
      ? "Leave it empty to keep the stored value."
      : kind === "password" && "Leave it empty to generate one.",
  ];
  return {
    name,
    label: settingLabel(name, stack),
    type: isSecret(setting)
      ? "password"
      : kind === "flag"
        ? "checkbox"
        : kind === "number"
          ? "number"
          : name.endsWith("_CONFIG")
            ? "textarea"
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
  const entry = useCatalogue().value?.entries.find(({ name }) => name === stack);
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
  const main = editable.filter(({ prompted }) => prompted).map((setting) => toField(setting, stack));
  const more = editable.filter(({ prompted }) => !prompted).map((setting) => toField(setting, stack));
  const fixed = settings.filter((setting) => setting.fixed).map(({ name }) => name);
  return (
    <div class="narrow column">
      {entry?.updateAvailable && (
        <Notice tone="warning" title="This form also updates the stack to the catalogue's version.">
          <p>
            That replaces your own changes to its file. To change only a setting, set it under{" "}
            <a href={`/stacks/${stack}/compose`}>Compose file</a>.
          </p>
        </Notice>
      )}
      {entry && !entry.added && !entry.listing.tested && (
        <Notice
          tone="warning"
          title="We have checked this entry against its project's documentation, but have not run it."
        />
      )}
      <Card title={entry?.listing.title ?? stack}>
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
        </PlanForm>
      </Card>
      {readme && (
        <Card title="About">
          <Markdown text={readme} />
        </Card>
      )}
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
