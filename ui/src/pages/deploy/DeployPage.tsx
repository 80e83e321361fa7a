import { Lock } from "lucide-preact";
import { hasRole } from "../../api/client";
import { Card, Empty, Notice, Page, Tabs } from "../../components/basics";
import { hasIngress } from "../setup";
import { Sources } from "../../components/sources";
import { AppForm } from "./AppForm";
import { CatalogueEntry, CatalogueList } from "./catalogue";
import { ComposeForm } from "./ComposeForm";

const TABS = { image: "Image", compose: "Compose file", catalogue: "Catalogue", git: "Git" };

export function DeployPage({ tab = "image", entry }: { tab?: string; entry?: string }) {
  if (!hasRole("deployer")) {
    return (
      <Page title="Deploy">
        <Empty icon={Lock} title="This page requires the deployer role" />
      </Page>
    );
  }
  return (
    <Page title="Deploy">
      <Tabs base="/deploy" tabs={TABS} current={tab} />
      {!hasIngress() && entry !== "core" && entry !== "haproxy" && (
        <Notice tone="info" title="The cluster has no ingress yet.">
          <p>
            To serve apps over HTTPS, first <a href="/deploy/catalogue/core">deploy Traefik</a>.
          </p>
        </Notice>
      )}
      {tab === "catalogue" ? (
        entry ? (
          <CatalogueEntry key={entry} stack={entry} />
        ) : (
          <CatalogueList />
        )
      ) : tab === "git" ? (
        <Sources />
      ) : tab === "compose" ? (
        <Card>
          <ComposeForm />
          <p class="muted">
            To move an app with its data from a Docker Compose host, run{" "}
            <code>pcctl stack import USER@HOST:DIRECTORY</code>.
          </p>
        </Card>
      ) : (
        <AppForm />
      )}
    </Page>
  );
}
