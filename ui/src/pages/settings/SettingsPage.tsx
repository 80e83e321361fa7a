import { hasRole } from "../../api/client";
import { Page, Tabs } from "../../components/basics";
import { CertificatesTab, RegistriesTab, SecretsTab } from "./credentials";

import { SpecTab } from "./SpecTab";
import { UsersTab } from "./UsersTab";

const TABS = [
  { id: "cluster", name: "cluster.yml", Content: SpecTab, role: "viewer" },
  { id: "certificates", name: "Certificates", Content: CertificatesTab, role: "viewer" },
  { id: "secrets", name: "Secrets", Content: SecretsTab, role: "viewer" },
  { id: "registries", name: "Registries", Content: RegistriesTab, role: "deployer" },
  { id: "users", name: "Users and tokens", Content: UsersTab, role: "viewer" },
] as const;

export function SettingsPage({ tab }: { tab?: string }) {
  const tabs = TABS.filter(({ role }) => hasRole(role));
  const { id, Content } = tabs.find((candidate) => candidate.id === tab) ?? TABS[0];
  return (
    <Page title="Settings">
      <Tabs
        base="/settings"
        current={id}
        tabs={Object.fromEntries(tabs.map((each) => [each.id, each.name]))}
      />
      <Content />
    </Page>
  );
}
