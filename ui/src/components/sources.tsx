import { GitBranch } from "lucide-preact";
import { useEffect } from "preact/hooks";
import { api, data, type Schemas } from "../api/client";
import { refresh, useQuery } from "../api/useQuery";
import { pcctl, printable, sentence } from "../format";
import { ActionButton, type Action } from "./actions";
import { Card, Copyable, Empty, Loaded, Notice, Properties, Remedy, State, Table } from "./basics";

type Source = Schemas["SourceList.Source"];

export const useSources = () => useQuery(() => data(api.GET("/v1/sources")), refresh.onStacks);

export const isAttached = (stack?: Schemas["SourceList.Stack"]) =>
  !!stack && stack.state !== "conflict" && stack.state !== "detached";

const words = (text = "") => text.split(/\s+/).filter(Boolean);
const allowedOf = (source?: Source) =>
  source?.settings.allowed.map(({ kind, name }) => `${kind}=${name}`) ?? [];
const Commit = ({ id }: { id?: string }) => (id ? <code>{id.slice(0, 10)}</code> : <>–</>);

function resource(text: string) {
  const [, kind, name] = /^(secret|network|share|writable-share|registry|forward-auth)=(.+)/.exec(text) ?? [];
  if (!name) throw new Error(`"${text}" is not KIND=NAME, such as secret=db_password`);
  return { kind, name } as Schemas["SharedResource"];
}

const setSource = (old?: Source): Action => ({
  title: old ? `Change source ${old.name}` : "Follow a Git repository",
  description:
    "Each directory with a compose file is a stack. The cluster deploys them now, and after each change.",
  confirm: "Save",
  fields: [
    ...(old ? [] : [{ name: "name", label: "Name", required: true, placeholder: "home" }]),
    {
      name: "url",
      label: "URL",
      required: true,
      initial: old?.settings.url,
      hint: "HTTPS or SSH. For SSH, the cluster generates a deploy key.",
    },
    { name: "branch", label: "Branch", initial: old?.settings.branch, hint: "Empty for the default." },
    { name: "path", label: "Directory of the stacks", initial: old?.settings.path, placeholder: "." },
    { name: "user", label: "HTTPS user", hint: old && "Leave it empty to keep the login." },
    { name: "password", label: "Password or token", type: "password" },
    { name: "ca", label: "Certificate of a private CA", type: "textarea", rows: 1 },
    {
      name: "allowed",
      label: "Allow",
      initial: allowedOf(old).join(" "),
      placeholder: "secret=db_password network=postgres_clients share=media",
      hint: "What the stacks can use beyond a deployer's rights.",
    },
    {
      name: "admin",
      label: "Admin's rights: anyone who can push has root on the nodes",
      type: "checkbox",
      initial: String(old?.settings.admin),
    },
  ],
  command: ({ name, url, branch, path, user, ca, allowed, admin }) =>
    pcctl(
      "source add",
      old?.name ?? name,
      url,
      branch && `--branch=${branch}`,
      path && `--path=${path}`,
      user && `--username=${user}`,
      ca && "--ca-file=FILE",
      ...words(allowed).map((item) => `--allow=${item}`),
      admin === "true" && "--admin",
    ),
  async run({ name = "", url = "", branch, path, user, password = "", ca, allowed, admin }) {
    if (password && !user) throw new Error("enter the user for the password");
    const source = await data(
      api.PUT("/v1/sources/{source}", {
        params: { path: { source: old?.name ?? name } },
        body: {
          settings: {
            url: url.trim(),
            branch: branch || undefined,
            path: path || undefined,
            admin: admin === "true",
            allowed: words(allowed).map(resource),
          },
          login: user ? { user, password } : undefined,
          ca: ca || undefined,
        },
      }),
    );
    if (!source.publicKey || old?.publicKey) return `Polling ${source.name}.`;
    return (
      <>
        <Notice tone="good" title="Give this deploy key read access to the repository." />
        <Copyable text={source.publicKey} name="the deploy key" />
      </>
    );
  },
});

const sync = (source: string): Action => ({
  title: `Poll ${source} now`,
  confirm: "Sync",
  fields: [
    {
      name: "force",
      label: "Accept a rewritten branch, and deploy rolled back or restored stacks again",
      type: "checkbox",
    },
  ],
  command: ({ force }) => pcctl("source sync", source, force === "true" && "--force"),
  run: ({ force }) =>
    api
      .POST("/v1/sources/{source}/sync", { params: { path: { source } }, body: { force: force === "true" } })
      .then(() => `Polling ${source}.`),
});

const remove = (source: string): Action => ({
  title: `Remove source ${source}`,
  loses: "Its key or password is deleted. Its stacks keep running, and get no more commits.",
  confirm: "Remove",
  command: () => pcctl("source rm", source),
  run: () =>
    api.DELETE("/v1/sources/{source}", { params: { path: { source } } }).then(() => `Removed ${source}.`),
});

const attach = (source: string, stack: string): Action => ({
  title: `Attach ${stack}`,
  description: "The repository's files replace those of the stack. Its data is kept.",
  confirm: "Attach",
  command: () => pcctl("source attach", source, stack),
  run: () =>
    api
      .PUT("/v1/sources/{source}/stacks/{stack}", { params: { path: { source, stack } } })
      .then(() => `Attached ${stack}.`),
});

const detach = (source: string, stack: string): Action => ({
  title: `Detach ${stack}`,
  description: "The stack keeps running, and you can edit it. The source ignores its directory.",
  confirm: "Detach",
  command: () => pcctl("source detach", source, stack),
  run: () =>
    api
      .DELETE("/v1/sources/{source}/stacks/{stack}", { params: { path: { source, stack } } })
      .then(() => `Detached ${stack}.`),
});

const Problem = ({ problem }: { problem?: Schemas["SourceList.Problem"] }) =>
  problem ? (
    <Notice tone="warning" title={sentence(printable(problem.message))}>
      <Remedy text={problem.remedy} />
    </Notice>
  ) : null;

function SourceCard({ source }: { source: Source }) {
  const { name, settings, status, publicKey } = source;
  return (
    <Card
      title={name}
      actions={
        <>
          <ActionButton needs="deployer" aria-busy={source.syncing} action={() => sync(name)}>
            Sync
          </ActionButton>
          <ActionButton needs="admin" action={() => setSource(source)}>
            Change
          </ActionButton>
          <ActionButton needs="admin" action={() => remove(name)}>
            Remove
          </ActionButton>
        </>
      }
    >
      <Properties
        values={{
          URL: settings.url,
          Branch: settings.branch ?? "Default",
          Directory: settings.path,
          Commit: <Commit id={status.commit} />,
          Rights: [settings.admin ? "admin" : "deployer", ...allowedOf(source)].join(", "),
        }}
      />
      {publicKey && <Copyable text={publicKey} name={`the deploy key of ${name}`} />}
      <Problem problem={status.problem} />
      <Table
        rows={Object.entries(status.stacks)}
        columns={{
          Stack: ([stack]) => <a href={`/stacks/${encodeURIComponent(stack)}`}>{printable(stack)}</a>,
          Commit: ([, { commit }]) => <Commit id={commit} />,
          Status: ([, { state, problem }]) => (
            <div class="column tight start">
              <State value={state} />
              <Problem problem={problem} />
            </div>
          ),
          Actions: ([stack, entry]) => (
            <>
              {!isAttached(entry) && (
                <ActionButton needs="admin" aria-label={`Attach ${stack}`} action={() => attach(name, stack)}>
                  Attach
                </ActionButton>
              )}
              {entry.state !== "detached" && (
                <ActionButton needs="admin" aria-label={`Detach ${stack}`} action={() => detach(name, stack)}>
                  Detach
                </ActionButton>
              )}
            </>
          ),
        }}
      />
    </Card>
  );
}

export function Sources() {
  const list = useSources();
  // The cluster's live updates do not include the state of a poll.
  useEffect(() => {
    const timer = setInterval(list.reload, 3000);
    return () => clearInterval(timer);
  }, []);
  const add = (
    <ActionButton needs="admin" icon={GitBranch} action={() => setSource()}>
      Follow a repository
    </ActionButton>
  );
  return (
    <Loaded query={list}>
      {({ sources }) =>
        sources.length ? (
          <>
            {sources.map((source) => (
              <SourceCard key={source.name} source={source} />
            ))}
            <div class="row">{add}</div>
          </>
        ) : (
          <Card>
            <Empty icon={GitBranch} title="Keep your stacks in Git, and the cluster deploys each commit">
              {add}
            </Empty>
          </Card>
        )
      }
    </Loaded>
  );
}
