import { SearchX } from "lucide-preact";
import { useState } from "preact/hooks";
import { stacks } from "../api/live";
import { Card, Empty, Page } from "../components/basics";
import { StackTable } from "../components/cluster";
import { DeployLink } from "./OverviewPage";

export function StacksPage() {
  const [search, setSearch] = useState("");
  const rows = stacks.value!.stacks.filter(({ name, urls, services }) =>
    [name, ...urls, ...services.map(({ image }) => image)]
      .join(" ")
      .toLowerCase()
      .includes(search.toLowerCase()),
  );
  return (
    <Page
      title="Stacks and apps"
      actions={
        <>
          <input
            type="search"
            aria-label="Search stacks"
            placeholder="Name, image or domain"
            value={search}
            onInput={(event) => setSearch(event.currentTarget.value)}
          />
          <DeployLink />
        </>
      }
    >
      <Card>
        {search && !rows.length ? (
          <Empty icon={SearchX} title="No stack matches" />
        ) : (
          <StackTable rows={rows} />
        )}
      </Card>
    </Page>
  );
}
