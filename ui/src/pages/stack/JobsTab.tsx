import { Play } from "lucide-preact";
import { api, data, hasRole } from "../../api/client";
import { now } from "../../api/live";
import { useQuery } from "../../api/useQuery";
import { ActionButton, type Action } from "../../components/actions";
import { Card, Loaded, NodeLink, State, Table, Time } from "../../components/basics";
import { duration, pcctl, printable } from "../../format";
import type { StackProps } from "./props";

const runNow = (stack: string, service: string): Action => ({
  title: `Run ${service} now`,
  confirm: "Run",
  command: () => pcctl("stack run", stack, service),
  run: () =>
    api
      .POST("/v1/stacks/{stack}/jobs", { params: { path: { stack } }, body: { service } })
      .then(() => `Started ${service}.`),
});

export function JobsTab({ stack: { name: stack } }: StackProps) {
  const list = useQuery(() => data(api.GET("/v1/stacks/{stack}/jobs", { params: { path: { stack } } })), now);
  return (
    <Loaded query={list}>
      {({ jobs }) =>
        jobs.map(({ service, schedule, nextAt, runs }) => (
          <Card
            title={service}
            actions={
              <>
                {hasRole("deployer") && (
                  <a class="button" href={`/stacks/${stack}/logs?service=${service}`}>
                    Show logs
                  </a>
                )}
                <ActionButton needs="deployer" icon={Play} action={() => runNow(stack, service)}>
                  Run now
                </ActionButton>
              </>
            }
          >
            <p class="muted">
              <code>{schedule.cron}</code> ({schedule.timeZone})
              {nextAt && (
                <>
                  , next <Time value={nextAt} />
                </>
              )}
            </p>
            <Table
              rows={runs}
              columns={{
                Run: ({ time }) => <Time value={time} />,
                Status: ({ state, message }) => (
                  <>
                    <State value={state} />
                    <small>{printable(message)}</small>
                  </>
                ),
                Node: ({ node }) => <NodeLink name={node} />,
                Duration: ({ time, endedAt }) =>
                  endedAt ? duration((Date.parse(endedAt) - Date.parse(time)) / 1000) : "–",
              }}
              empty={<p class="muted">The job has not run yet.</p>}
            />
          </Card>
        ))
      }
    </Loaded>
  );
}
