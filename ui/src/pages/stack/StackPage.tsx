import { KeyRound, Lock, Play, RotateCw, SearchX, Square, Trash2, User } from "lucide-preact";
import { lazy } from "preact-iso";
import { api, data, hasRole } from "../../api/client";
import { stacks } from "../../api/live";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, type Action } from "../../components/actions";
import { AppLinks, Empty, Menu, Page, State, Tabs, Tag } from "../../components/basics";
import { isApp, withFindings } from "../../components/cluster";
import { Passwords, stackChange } from "../../components/plans";
import { isAttached, useSources } from "../../components/sources";
import { Deletion, needsApproval } from "../../components/volumes";
import { pcctl } from "../../format";
import { AccessTab } from "./AccessTab";
import { ComposeTab } from "./ComposeTab";
import { FilesTab } from "./FilesTab";
import { HistoryTab } from "./HistoryTab";
import { JobsTab } from "./JobsTab";
import { LogsTab } from "./LogsTab";
import type { StackProps } from "./props";
import { ServicesTab } from "./ServicesTab";
import { SettingsTab } from "./SettingsTab";

const TerminalTab = lazy(() => import("./TerminalTab"));

const TABS = [
  { id: "services", name: "Services", Content: ServicesTab, role: "viewer" },
  { id: "settings", name: "Edit", Content: SettingsTab, role: "deployer" },
  { id: "access", name: "Access", Content: AccessTab, role: "deployer" },
  { id: "jobs", name: "Jobs", Content: JobsTab, role: "viewer" },
  { id: "logs", name: "Logs", Content: LogsTab, role: "deployer" },
  { id: "terminal", name: "Terminal", Content: TerminalTab, role: "deployer" },
  { id: "files", name: "Files", Content: FilesTab, role: "deployer" },
  { id: "compose", name: "Compose file", Content: ComposeTab, role: "deployer" },
  { id: "history", name: "History", Content: HistoryTab, role: "viewer" },
] as const;

function applies(tab: string, stack: StackProps["stack"]) {
  if (tab === "settings") return isApp(stack) || stack.source?.file === stack.name;
  if (tab === "files" || tab === "access") return !!stack.source;
  return tab !== "jobs" || stack.services.some(({ state }) => state === "scheduled");
}

function actionsOf(stack: string) {
  const path = { stack };
  const deleteVolumes = (dry_run: boolean) =>
    data(api.DELETE("/v1/stacks/{stack}/volumes", { params: { path, query: { dry_run } } }));
  return {
    restart: {
      title: `Restart ${stack}`,
      description: "Swarm replaces the containers with a rolling update.",
      confirm: "Restart",
      command: () => pcctl("stack restart", stack),
      ...stackChange((query) =>
        api.POST("/v1/stacks/{stack}/restart", { params: { path, query }, body: { services: [] } }),
      ),
    },
    stop: {
      title: `Stop ${stack}`,
      loses: "The stack is unavailable until you start it again. Its volumes and revisions are kept.",
      confirm: "Stop",
      command: () => pcctl("stack stop", stack),
      ...stackChange(
        (query) => api.POST("/v1/stacks/{stack}/stop", { params: { path, query } }),
        `Stopping ${stack}.`,
      ),
    },
    start: {
      title: `Start ${stack}`,
      confirm: "Start",
      command: () => pcctl("stack start", stack),
      ...stackChange((query) => api.POST("/v1/stacks/{stack}/start", { params: { path, query } })),
    },
    remove: {
      title: `Remove ${stack}`,
      loses:
        "Its containers, logs, compose file, variables, uploaded configs and secrets, and history are deleted. Named volumes and directories on the cluster volume are kept.",
      confirm: "Remove",
      command: () => pcctl("stack rm", stack),
      ...stackChange(
        (query) => api.DELETE("/v1/stacks/{stack}", { params: { path, query } }),
        `Removing ${stack}.`,
      ),
    },
    removeWithVolumes: {
      title: `Remove ${stack} and delete its volumes`,
      loses:
        "The stack, its history and the data in its named volumes are deleted. Bind-mounted directories are kept.",
      confirm: "Remove",
      command: () => pcctl("stack rm", stack, "--volumes"),
      preview: async () => <Deletion operation={await deleteVolumes(true)} />,
      async run() {
        await api.DELETE("/v1/stacks/{stack}", { params: { path } });
        return needsApproval(await deleteVolumes(false));
      },
    },
    passwords: {
      title: `Show the passwords of ${stack}`,
      description: "The event log records that you have read them.",
      confirm: "Show",
      command: () => pcctl("stack password", stack),
      async run() {
        const { passwords } = await data(api.POST("/v1/stacks/{stack}/passwords", { params: { path } }));
        return Object.keys(passwords).length ? (
          <Passwords passwords={passwords} />
        ) : (
          `${stack} has no generated passwords.`
        );
      },
    },
  } satisfies Record<string, Action>;
}

const changeOwner = (stack: string, initial?: string): Action => ({
  title: `Change the owner of ${stack}`,
  description:
    "A deployer can use only their own stacks. The owner gets the stack's data, passwords and secrets.",
  confirm: "Change",
  fields: [
    { name: "owner", label: "User", initial, hint: "Leave it empty to give the stack to the admins." },
  ],
  command: ({ owner }) => pcctl("stack owner", stack, owner || "--none"),
  run: ({ owner }) =>
    api
      .PUT("/v1/stacks/{stack}/owner", { params: { path: { stack } }, body: { owner: owner || undefined } })
      .then(() => `${stack} belongs to ${owner || "the admins"}.`),
});

function StackActions({ stack, owner }: StackProps & { owner?: string }) {
  const actions = actionsOf(stack.name);
  if (stack.state === "unmanaged" || stack.state === "removing" || !hasRole("deployer")) return null;
  return (
    <>
      {stack.state === "stopped" ? (
        <ActionButton needs="deployer" icon={Play} variant="primary" action={() => actions.start}>
          Start
        </ActionButton>
      ) : (
        <>
          <ActionButton needs="deployer" icon={RotateCw} action={() => actions.restart}>
            Restart
          </ActionButton>
          <ActionButton needs="deployer" icon={Square} action={() => actions.stop}>
            Stop
          </ActionButton>
        </>
      )}
      <Menu name="More">
        {!isApp(stack) && (
          <ActionButton needs="admin" icon={KeyRound} action={() => actions.passwords}>
            Passwords
          </ActionButton>
        )}
        <ActionButton needs="admin" icon={User} action={() => changeOwner(stack.name, owner)}>
          Owner
        </ActionButton>
        <ActionButton needs="deployer" icon={Trash2} action={() => actions.remove}>
          Remove
        </ActionButton>
        <ActionButton needs="admin" icon={Trash2} action={() => actions.removeWithVolumes}>
          Remove with volumes
        </ActionButton>
      </Menu>
    </>
  );
}

export function StackPage({ name, tab }: { name: string; tab?: string }) {
  const stack = stacks.value!.stacks.find((candidate) => candidate.name === name);
  const { id, Content, role } = TABS.find((candidate) => candidate.id === tab) ?? TABS[0];
  const owner = useQuery(() => data(api.GET("/v1/stack-owners")), refresh.onEvent).value?.owners[name];
  const source = useSources().value?.sources.find(({ status }) => isAttached(status.stacks[name]));
  if (!stack) {
    return (
      <Page title={name} parent={["Stacks and apps", "/stacks"]}>
        <Empty icon={SearchX} title="The cluster has no stack with this name" />
      </Page>
    );
  }
  return (
    <Page
      title={name}
      parent={["Stacks and apps", "/stacks"]}
      badges={
        <>
          <State value={withFindings(stack.state, "stack", stack.name)} />
          {source ? <Tag>from Git: {source.name}</Tag> : owner && <Tag>owner: {owner}</Tag>}
        </>
      }
      subtitle={<AppLinks {...stack} />}
      actions={<StackActions stack={stack} owner={owner} />}
    >
      <Tabs
        base={`/stacks/${encodeURIComponent(name)}`}
        current={id}
        tabs={Object.fromEntries(
          TABS.filter((each) => hasRole(each.role) && applies(each.id, stack)).map((each) => [
            each.id,
            each.name,
          ]),
        )}
      />
      {hasRole(role) ? (
        <Content key={name} stack={stack} />
      ) : (
        <Empty icon={Lock} title={`This page requires the ${role} role`} />
      )}
    </Page>
  );
}
