import { KeyRound, Lock, Play, RotateCw, SearchX, Square, Trash2 } from "lucide-preact";
import { lazy } from "preact-iso";
import { api, data, hasRole, type Schemas } from "../../api/client";
import { stacks } from "../../api/live";
import { ActionButton, type Action } from "../../components/actions";
import { AppLinks, Empty, Page, State, Tabs } from "../../components/basics";
import { isApp } from "../../components/cluster";
import { Passwords, stackChange } from "../../components/plans";
import { pcctl } from "../../format";
import { ComposeTab } from "./ComposeTab";
import { HistoryTab } from "./HistoryTab";
import { LogsTab } from "./LogsTab";
import { ServicesTab } from "./ServicesTab";

const TerminalTab = lazy(() => import("./TerminalTab"));

export type StackProps = { stack: Schemas["StackList.Stack"] };

const TABS = [
  { id: "services", name: "Services", Content: ServicesTab, role: "viewer" },
  { id: "logs", name: "Logs", Content: LogsTab, role: "deployer" },
  { id: "terminal", name: "Terminal", Content: TerminalTab, role: "deployer" },
  { id: "compose", name: "Compose file", Content: ComposeTab, role: "deployer" },
  { id: "history", name: "History", Content: HistoryTab, role: "viewer" },
] as const;

function actionsOf(stack: string) {
  const path = { stack };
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

function StackActions({ stack }: StackProps) {
  const actions = actionsOf(stack.name);
  if (stack.state === "unmanaged" || stack.state === "removing") return null;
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
      {!isApp(stack) && (
        <ActionButton needs="admin" icon={KeyRound} action={() => actions.passwords}>
          Passwords
        </ActionButton>
      )}
      <ActionButton needs="deployer" icon={Trash2} action={() => actions.remove}>
        Remove
      </ActionButton>
    </>
  );
}

export function StackPage({ name, tab }: { name: string; tab?: string }) {
  const stack = stacks.value!.stacks.find((candidate) => candidate.name === name);
  const { id, Content, role } = TABS.find((candidate) => candidate.id === tab) ?? TABS[0];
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
      badges={<State value={stack.state} />}
      subtitle={<AppLinks urls={stack.urls} />}
      actions={<StackActions stack={stack} />}
    >
      <Tabs
        base={`/stacks/${encodeURIComponent(name)}`}
        current={id}
        tabs={Object.fromEntries(
          TABS.filter((each) => hasRole(each.role)).map((each) => [each.id, each.name]),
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
