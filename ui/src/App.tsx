import {
  Archive,
  Bell,
  Boxes,
  Database,
  LayoutDashboard,
  LogOut,
  Moon,
  Rocket,
  SearchX,
  Server,
  Settings,
  Sun,
  Wrench,
} from "lucide-preact";
import { ErrorBoundary, LocationProvider, Route, Router, useLocation } from "preact-iso";
import { useEffect, useErrorBoundary } from "preact/hooks";
import type { ComponentChildren } from "preact";
import { hasRole, user } from "./api/client";
import {
  connectionError,
  isConnecting,
  isReadOnly,
  isStale,
  manager,
  now,
  stacks,
  status,
  watchCluster,
} from "./api/live";
import { ActionHost } from "./components/actions";
import { Button, Empty, ErrorNotice, Loading, Notice, Page, State } from "./components/basics";
import { duration } from "./format";
import { AppsPage, logOut, OpenAppPage } from "./pages/AppsPage";
import { BackupsPage } from "./pages/BackupsPage";
import { DeployPage } from "./pages/deploy/DeployPage";
import { EventsPage } from "./pages/EventsPage";
import { LoginPage } from "./pages/LoginPage";
import { MaintenancePage } from "./pages/MaintenancePage";
import { NodePage } from "./pages/NodePage";
import { NodesPage } from "./pages/NodesPage";
import { OverviewPage } from "./pages/OverviewPage";
import { SettingsPage } from "./pages/settings/SettingsPage";
import { StackPage } from "./pages/stack/StackPage";
import { StacksPage } from "./pages/StacksPage";
import { StoragePage } from "./pages/StoragePage";
import { theme, toggleTheme } from "./theme";

const NAVIGATION = [
  { name: "Overview", href: "/", icon: LayoutDashboard },
  { name: "Nodes", href: "/nodes", icon: Server },
  { name: "Stacks", href: "/stacks", icon: Boxes },
  { name: "Deploy", href: "/deploy", icon: Rocket },
  { name: "Storage", href: "/storage", icon: Database },
  { name: "Backups", href: "/backups", icon: Archive },
  { name: "Maintenance", href: "/maintenance", icon: Wrench },
  { name: "Events", href: "/events", icon: Bell },
  { name: "Settings", href: "/settings", icon: Settings },
];

function Sidebar() {
  const section = `/${useLocation().path.split("/")[1]}`;
  return (
    <header class="sidebar">
      <div class="brand">
        <img src="/favicon.svg" alt="" width={32} height={32} />
        <div>
          <strong>{status.value?.cluster ?? "Cluster"}</strong>
          <small>Personal Containers</small>
        </div>
      </div>
      <nav aria-label="Main">
        {NAVIGATION.filter(({ name }) => name !== "Deploy" || hasRole("deployer")).map(
          ({ name, href, icon: Icon }) => (
            <a href={href} aria-current={href === section ? "page" : undefined}>
              <Icon size={17} />
              {name}
            </a>
          ),
        )}
      </nav>
      <div class="connection">
        {connectionError.value ? (
          <State value="disconnected" />
        ) : isConnecting.value ? (
          <State value="connecting" />
        ) : isStale.value ? (
          <State value="stale" tone="warning" />
        ) : (
          <State value="live" tone="good" />
        )}
        {manager.value && <small>via {manager.value}</small>}
      </div>
      <div class="account">
        <div>
          <strong>{user.value?.name}</strong>
          <small>{user.value?.role}</small>
        </div>
        <Button
          variant="quiet"
          icon={theme.value === "dark" ? Sun : Moon}
          aria-label={`Use the ${theme.value === "dark" ? "light" : "dark"} theme`}
          onClick={toggleTheme}
        />
        <Button variant="quiet" icon={LogOut} aria-label="Log out" onClick={logOut} />
      </div>
    </header>
  );
}

function ConnectionNotice() {
  const cluster = status.value;
  if (connectionError.value) {
    const managers = cluster?.nodes.filter(
      ({ name, address }) =>
        address && name !== manager.value && cluster.managers.some(({ node }) => node === name),
    );
    return (
      <Notice tone="bad" title={`Lost the connection to ${manager.value ?? "the manager"}. Reconnecting…`}>
        <p>
          {cluster
            ? `This page is read-only and shows the state of ${new Date(now.value).toLocaleTimeString()}.`
            : connectionError.value.message}
        </p>
        {!!managers?.length && (
          <p class="row">
            You can also log in on another manager:
            {managers.map(({ name, address }) => (
              <a
                href={`https://${address!.includes(":") ? `[${address}]` : address}:7670${location.pathname}`}
              >
                {name}
              </a>
            ))}
          </p>
        )}
      </Notice>
    );
  }
  if (!isStale.value) return null;
  return (
    <Notice
      tone="warning"
      title={cluster?.leader ? "The leader is not responding." : "The cluster has no leader."}
    >
      <p>
        This page is read-only and shows the last known state
        {cluster &&
          `, which is ${duration((cluster.cached?.ageSeconds ?? 0) + (now.value - Date.parse(cluster.health.time)) / 1000)} old`}
        . Changes need a majority of the managers.
      </p>
    </Notice>
  );
}

/** The editor, the terminal and the charts load on demand, which fails after an upgrade of the manager. */
function ReloadOnError({ children }: { children: ComponentChildren }) {
  const [error] = useErrorBoundary();
  if (!error) return <ErrorBoundary>{children}</ErrorBoundary>;
  return (
    <div class="column start">
      <ErrorNotice error={new Error(`this page could not be shown: ${error.message}`)} />
      <Button onClick={() => location.reload()}>Reload</Button>
    </div>
  );
}

const NotFoundPage = () => (
  <Page title="Page not found">
    <Empty icon={SearchX} title="There is no page at this address">
      <a href="/">Go to the overview</a>
    </Empty>
  </Page>
);

function Shell() {
  useEffect(watchCluster, []);
  const section = useLocation().path.split("/")[1];
  return (
    <div class="shell">
      <a class="skip-link" href="#main" target="_top">
        Skip to the content
      </a>
      <Sidebar />
      <main id="main" tabIndex={-1} class={isReadOnly.value ? "stale" : ""}>
        <ConnectionNotice />
        {status.value && stacks.value ? (
          <ReloadOnError key={section}>
            <Router>
              <Route path="/" component={OverviewPage} />
              <Route path="/nodes" component={NodesPage} />
              <Route path="/nodes/:name" component={NodePage} />
              <Route path="/stacks" component={StacksPage} />
              <Route path="/stacks/:name/:tab?" component={StackPage} />
              <Route path="/deploy/:tab?/:entry?" component={DeployPage} />
              <Route path="/storage" component={StoragePage} />
              <Route path="/backups" component={BackupsPage} />
              <Route path="/maintenance" component={MaintenancePage} />
              <Route path="/events" component={EventsPage} />
              <Route path="/settings/:tab?" component={SettingsPage} />
              <Route default component={NotFoundPage} />
            </Router>
          </ReloadOnError>
        ) : (
          <Loading />
        )}
      </main>
      <ActionHost />
    </div>
  );
}

export const App = () =>
  user.value ? (
    <LocationProvider>
      {location.pathname === "/open" ? <OpenAppPage /> : hasRole("viewer") ? <Shell /> : <AppsPage />}
    </LocationProvider>
  ) : (
    <LoginPage />
  );
