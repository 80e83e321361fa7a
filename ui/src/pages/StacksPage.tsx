import { SearchX } from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data } from "../api/client";
import { stacks } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { ActionButton, type Action } from "../components/actions";
import { Card, Empty, Page, State, Table, Time } from "../components/basics";
import { StackTable } from "../components/cluster";
import { bytes, plural, printable } from "../format";
import { DeployLink } from "./OverviewPage";

const prune = (dry_run: boolean) => data(api.DELETE("/v1/images", { params: { query: { dry_run } } }));

const pruneImages = (): Action => ({
  title: "Delete unused images",
  confirm: "Delete",
  loses:
    "An older backup of a stack can need one of these images, which is then only in the backups of the cluster.",
  command: () => "pcctl image prune",
  preview: async () => (
    <p class="prose">{(await prune(true)).images.join("\n") || "No image can be deleted."}</p>
  ),
  run: async () => `Deleting ${plural((await prune(false)).images.length, "image")}.`,
});

function PushedImages() {
  const list = useQuery(() => data(api.GET("/v1/images")), refresh.eachMinute).value;
  const copies = Object.entries(list?.nodes ?? {}).flatMap(([node, { images }]) =>
    images.map((image) => ({ ...image, node })),
  );
  if (!list || !copies.length) return null;
  return (
    <Card
      title="Pushed images"
      actions={
        <ActionButton needs="admin" action={pruneImages}>
          Delete unused
        </ActionButton>
      }
    >
      <Table
        rows={[...new Map(copies.map((copy) => [copy.name, copy])).values()].sort((a, b) =>
          b.pushedAt.localeCompare(a.pushedAt),
        )}
        columns={{
          Image: ({ name }) => <code>{name}</code>,
          Size: (image) => bytes(image.bytes),
          Pushed: ({ pushedAt }) => <Time value={pushedAt} />,
          Used: ({ name }) => (list.used.includes(name) ? "Yes" : "No"),
          Nodes: ({ name }) =>
            copies
              .filter((copy) => copy.name === name)
              .map(({ node, state, error }) => (
                <span title={error && printable(error)}>
                  {node} {state !== "loaded" && <State value={state} />}
                </span>
              )),
        }}
      />
    </Card>
  );
}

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
      <PushedImages />
    </Page>
  );
}
