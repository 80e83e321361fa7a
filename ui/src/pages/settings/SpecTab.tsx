import { api, data, hasRole, type Schemas } from "../../api/client";
import { status } from "../../api/live";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, openAction, type Action } from "../../components/actions";
import { Button, Card, Diff, Loaded, Table, Time } from "../../components/basics";
import { specChange } from "../../components/plans";
import { useDraft, whenApplied, YamlForm } from "../../components/YamlForm";
import { pcctl, printable } from "../../format";

function SpecForm({ spec }: { spec: Schemas["SpecRevision"] }) {
  const { text, revision, modified, edit, discard } = useDraft("cluster.yml", {
    text: spec.yaml,
    revision: spec.revision,
  });
  const apply: Action = {
    title: "Apply cluster.yml",
    confirm: "Apply",
    command: () => pcctl("cluster apply --file cluster.yml --revision", revision),
    ...specChange((query) => api.PUT("/v1/spec", { params: { query }, body: { revision, yaml: text } })),
  };
  return (
    <YamlForm
      name="cluster.yml"
      {...{ text, modified }}
      onChange={edit}
      onDiscard={discard}
      action={whenApplied(apply, discard)}
    />
  );
}

function SpecCard() {
  const spec = useQuery(() => data(api.GET("/v1/spec")), refresh.onEvent);
  return (
    <Card title={spec.value ? `Revision ${spec.value.revision}` : "Current revision"}>
      <Loaded query={spec}>{(value) => <SpecForm spec={value} />}</Loaded>
    </Card>
  );
}

const showChanges = (revision: number): Action => ({
  title: `Changes in revision ${revision}`,
  command: () => pcctl("cluster history", revision),
  async preview() {
    const { diff, yaml } = await data(api.GET("/v1/history/{revision}", { params: { path: { revision } } }));
    return <Diff text={diff || yaml} />;
  },
});

const rollBack = (to: number, revision: number): Action => ({
  title: `Roll back to revision ${to}`,
  confirm: "Roll back",
  command: () => pcctl("cluster rollback", to),
  ...specChange((query) => api.POST("/v1/rollback", { params: { query }, body: { to, revision } })),
});

export function SpecTab() {
  const history = useQuery(() => data(api.GET("/v1/history")), refresh.onEvent);
  const current = status.value!.revision;
  return (
    <>
      {hasRole("admin") && <SpecCard />}
      <Card title="History">
        <Loaded query={history}>
          {({ revisions }) => (
            <Table
              rows={revisions}
              columns={{
                Revision: ({ revision }) => <span class="name">{revision}</span>,
                Change: ({ reason }) => printable(reason) || "–",
                Applied: ({ at, by }) => (
                  <span class="muted">
                    <Time value={at} /> by {by}
                  </span>
                ),
                Actions: ({ revision }) => (
                  <>
                    {revision < current && (
                      <ActionButton
                        needs="admin"
                        aria-label={`Roll back to revision ${revision}`}
                        action={() => rollBack(revision, current)}
                      >
                        Roll back
                      </ActionButton>
                    )}
                    {hasRole("admin") && (
                      <Button
                        aria-label={`Changes in revision ${revision}`}
                        onClick={() => openAction(showChanges(revision))}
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
    </>
  );
}
