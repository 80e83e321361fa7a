import { History } from "lucide-preact";
import { useLocation } from "preact-iso";
import { api, data, hasRole } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, openAction, type Action } from "../../components/actions";
import { Button, Card, Diff, Empty, Loaded, State, Table, Time } from "../../components/basics";
import { stackChange } from "../../components/plans";
import { setDraft } from "../../components/YamlForm";
import { pcctl, printable, withoutDigest } from "../../format";
import type { StackProps } from "./props";

const rollBack = (stack: string, revision: number): Action => ({
  title: `Roll back to revision ${revision}`,
  description:
    "The file, settings and images of that revision are deployed again. Data in volumes is not rolled back.",
  confirm: "Roll back",
  command: () => pcctl("stack rollback", stack, "--to", revision),
  ...stackChange((query) =>
    api.POST("/v1/stacks/{stack}/rollback", { params: { path: { stack }, query: { ...query, revision } } }),
  ),
});

/** Returns a revision's compose file, followed by everything else that defines the revision. */
async function describe(stack: string, revision: number): Promise<string> {
  const details = await data(
    api.GET("/v1/stacks/{stack}", { params: { path: { stack }, query: { revision } } }),
  );
  return [
    details.text.trimEnd(),
    ...Object.entries(details.settings).map(([name, value]) => `# setting ${name}: ${value}`),
    ...Object.entries(details.revision.images).map(([service, image]) => `# image of ${service}: ${image}`),
    ...Object.entries(details.overrides).flatMap(([service, override]) =>
      Object.entries(override).map(([name, value]) => `# override of ${service}: ${name}=${value}`),
    ),
    "",
  ].join("\n");
}

const showChanges = (stack: string, revision: number, previous?: number): Action => ({
  title: previous ? `Changes from revision ${previous} to ${revision}` : `Revision ${revision}`,
  command: () => pcctl("stack show", stack, "--revision", revision),
  async preview() {
    const [{ structuredPatch }, before, after] = await Promise.all([
      import("diff"),
      previous ? describe(stack, previous) : "",
      describe(stack, revision),
    ]);
    const { hunks } = structuredPatch("", "", before, after);
    return (
      <Diff
        text={
          hunks.map(({ lines }) => lines.join("\n")).join("\n…\n") ||
          "The file, settings and images are the same."
        }
      />
    );
  },
});

/** Opens the file of an earlier revision in the editor, for example to fix one that was rolled back. */
function EditButton({ stack, revision }: { stack: string; revision: number }) {
  const { route } = useLocation();
  const load = (query: { revision?: number }) =>
    data(api.GET("/v1/stacks/{stack}", { params: { path: { stack }, query } }));
  const edit: Action = {
    title: `Edit the file of revision ${revision}`,
    description: "It replaces the text in the editor. Nothing is deployed yet.",
    confirm: "Edit",
    command: () => pcctl("stack show", stack, "--revision", revision),
    async run() {
      const [earlier, current] = await Promise.all([load({ revision }), load({})]);
      setDraft(`stack/${stack}`, { text: earlier.text, revision: current.revision.number });
      route(`/stacks/${stack}/compose`);
      return `The editor has the file of revision ${revision}.`;
    },
  };
  return (
    <ActionButton needs="deployer" aria-label={`Edit revision ${revision}`} action={() => edit}>
      Edit
    </ActionButton>
  );
}

export function HistoryTab({ stack: { name: stack, state } }: StackProps) {
  const history = useQuery(
    () => data(api.GET("/v1/stacks/{stack}/history", { params: { path: { stack } } })),
    refresh.onStacks,
  );
  if (state === "unmanaged")
    return <Empty icon={History} title="A stack that was deployed with docker has no history" />;
  return (
    <Card>
      <Loaded query={history}>
        {({ revisions }) => (
          <Table
            rows={revisions.map((revision, index) => ({ ...revision, index }))}
            columns={{
              Revision: ({ number }) => <span class="name">{number}</span>,
              Status: ({ status, rollbackReason }) => (
                <>
                  <State value={status} />
                  {rollbackReason && <small>{printable(rollbackReason)}</small>}
                </>
              ),
              Change: ({ cause, images }) => (
                <>
                  {printable(cause)}
                  <small>{Object.values(images).map(withoutDigest).join(", ")}</small>
                </>
              ),
              Deployed: ({ at, by }) => (
                <span class="muted">
                  <Time value={at} /> by {by}
                </span>
              ),
              Actions: ({ number, index }) => (
                <>
                  {index > 0 && <EditButton stack={stack} revision={number} />}
                  {index > 0 && (
                    <ActionButton
                      needs="deployer"
                      aria-label={`Roll back to revision ${number}`}
                      action={() => rollBack(stack, number)}
                    >
                      Roll back
                    </ActionButton>
                  )}
                  {hasRole("deployer") && (
                    <Button
                      aria-label={`Changes in revision ${number}`}
                      onClick={() => openAction(showChanges(stack, number, revisions[index + 1]?.number))}
                    >
                      Changes
                    </Button>
                  )}
                </>
              ),
            }}
          />
        )}
      </Loaded>
    </Card>
  );
}
