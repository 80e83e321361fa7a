import { Archive } from "lucide-preact";
import { useState } from "preact/hooks";
import { api, data, hasRole, type Schemas } from "../api/client";
import { status } from "../api/live";
import { refresh, useQuery } from "../api/useQuery";
import { ActionButton, type Action } from "../components/actions";
import {
  Button,
  Card,
  Copyable,
  Empty,
  ErrorNotice,
  Loaded,
  Notice,
  Page,
  State,
  Table,
  Time,
} from "../components/basics";
import { BACKUP_KINDS, Findings, Operation, PendingDecisions } from "../components/cluster";
import type { Values } from "../components/fields";
import { bytes, duration, keyValues, pcctl, printable, sentence } from "../format";
import { save } from "../save";

type Backup = Schemas["BackupList.Item"];

const REASONS = {
  schedule: "Scheduled",
  manual: "Manual",
  update: "Before an update",
  restore: "Before a restore",
};

const nameOf = (stack?: string) => stack ?? "Cluster and shared files";

function RecoverySheet({ credentials }: { credentials: Schemas["BackupMessages.Credentials"] }) {
  const { repository, password = "", recoveryKey = "", environment } = credentials;
  const sheet = [
    `Recovery sheet for cluster ${status.value?.cluster}`,
    `Repository: ${repository}`,
    `Password: ${password}`,
    `Recovery key: ${recoveryKey}`,
    ...Object.entries(environment).map(([name, value]) => `${name}=${value}`),
    `To restore everything into a new cluster: ${pcctl("cluster restore", repository)}`,
  ];
  return (
    <>
      <Notice tone="warning" title="Keep the recovery sheet outside the cluster.">
        <p>Without its password and its recovery key, nobody can restore the backups.</p>
      </Notice>
      <Copyable text={password} name="the password" />
      <Copyable text={recoveryKey} name="the recovery key" />
      <Button onClick={() => save(new Blob([sheet.join("\n") + "\n"]), "recovery-sheet.txt")}>
        Download the recovery sheet
      </Button>
    </>
  );
}

export const setUp = (settings?: Schemas["BackupSpec"]): Action => ({
  title: settings ? "Change the repository" : "Set up backups",
  description: "The cluster backs up everything now and then every night, and tests a restore every week.",
  confirm: "Set up",
  fields: [
    {
      name: "repository",
      label: "Repository",
      required: true,
      initial: settings?.repository,
      placeholder: "s3:s3.example.org/bucket",
      hint: "An s3:, sftp: or rest: location of restic, or a directory that all nodes mount.",
    },
    { name: "user", label: "Access key or user name", hint: "For S3 and REST servers.", autocomplete: "off" },
    { name: "secret", label: "Secret key or password", type: "password", autocomplete: "new-password" },
    { name: "key", label: "Private SSH key", type: "textarea", hint: "For SFTP, without a passphrase." },
    { name: "variables", label: "Other restic variables", type: "textarea", placeholder: "NAME=VALUE" },
    {
      name: "password",
      label: "Repository password",
      type: "password",
      autocomplete: "new-password",
      hint: "Only for a repository that exists. Otherwise it is generated.",
    },
    {
      name: "recoveryKey",
      label: "Recovery key",
      type: "password",
      autocomplete: "new-password",
      hint: "Only for a repository with the backups of a lost cluster.",
    },
    {
      name: "appendOnly",
      label: "The repository is append-only",
      type: "checkbox",
      initial: String(settings?.prune === false),
    },
  ],
  command: ({ repository, appendOnly }) =>
    pcctl("backup init", repository || "REPOSITORY", appendOnly === "true" && "--append-only"),
  async run({ repository = "", user, secret, key, variables, password, recoveryKey, appendOnly }) {
    const login = repository.startsWith("rest:")
      ? { RESTIC_REST_USERNAME: user, RESTIC_REST_PASSWORD: secret }
      : { AWS_ACCESS_KEY_ID: user, AWS_SECRET_ACCESS_KEY: secret };
    const given = Object.entries({ ...login, SSH_KEY: key, ...keyValues(variables) }).filter(
      ([, value]) => value,
    );
    const credentials = await data(
      api.PUT("/v1/backup-repository", {
        body: {
          credentials: {
            repository,
            password: password || undefined,
            recoveryKey: recoveryKey || undefined,
            environment: Object.fromEntries(given) as Record<string, string>,
          },
          appendOnly: appendOnly === "true",
          timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
        },
      }),
    );
    const error = await api.POST("/v1/backups", { body: { stacks: [] } }).then(
      () => undefined,
      (cause: Error) => cause,
    );
    return (
      <>
        <RecoverySheet credentials={credentials} />
        <ErrorNotice error={error} />
      </>
    );
  },
});

const showSheet = (): Action => ({
  title: "Recovery sheet",
  description: "Reading the password is recorded as an event.",
  confirm: "Show",
  command: () => "pcctl backup sheet",
  run: async () => <RecoverySheet credentials={await data(api.POST("/v1/backup-repository/credentials"))} />,
});

const changePassword = (): Action => ({
  title: "Change the password",
  loses: "The old recovery sheet stops working.",
  confirm: "Change",
  command: () => "pcctl backup passwd",
  run: async () => <RecoverySheet credentials={await data(api.POST("/v1/backup-repository/password"))} />,
});

const start = (tests: boolean): Action => ({
  title: tests ? "Test the restore" : "Back up now",
  description: tests
    ? "The last backups are restored into scratch space. The stacks are not affected."
    : undefined,
  confirm: "Start",
  fields: [{ name: "stack", label: "Stack", placeholder: "All stacks" }],
  command: ({ stack }) => pcctl(tests ? "backup test" : "backup run", stack),
  run: ({ stack }) =>
    api
      .POST(tests ? "/v1/restore-tests" : "/v1/backups", { body: { stacks: stack ? [stack] : [] } })
      .then(() => "The operations have started."),
});

const resume = (): Action => ({
  title: "Resume this cluster",
  loses:
    "Do this only if the original cluster is gone. This one then continues its backups, and deletes old ones.",
  confirm: "Resume",
  command: () => "pcctl cluster resume",
  run: () => api.POST("/v1/cluster/resume").then(() => "The cluster is resumed."),
});

function restore({ id, stack }: Backup, path?: string): Action {
  const send = (dry_run: boolean, { name }: Values) =>
    data(
      api.POST("/v1/backups/{backup}/restore", {
        params: { path: { backup: id }, query: { dry_run } },
        body: { name: name || undefined, path },
      }),
    );
  return {
    title: `Restore ${printable(path ?? nameOf(stack))}`,
    confirm: "Restore",
    fields:
      stack && !path
        ? [
            {
              name: "name",
              label: "Name of a copy",
              hint: "A copy runs beside the original, without its domains and data. Leave it empty to restore the stack itself.",
            },
          ]
        : [],
    command: ({ name }) => pcctl("backup restore", id, path, name && "--as", name),
    async preview(values) {
      const { replaces, warnings } = await send(true, values);
      return (
        <>
          {replaces ? (
            <Notice tone="warning" title="This replaces the current data.">
              <p>Its stack is stopped meanwhile, and its files are backed up first.</p>
            </Notice>
          ) : (
            <Notice tone="info" title="Nothing is overwritten." />
          )}
          {warnings.map((warning) => (
            <Notice tone="warning" title={sentence(printable(warning))} />
          ))}
        </>
      );
    },
    run: async (values) =>
      (await send(false, values)).replaces
        ? "The restore needs your approval on this page."
        : "The restore has started.",
  };
}

function Result({ result: { success, failure } }: { result: Schemas["BackupStatus.Result"] }) {
  return (
    <>
      {failure && <State value="failed" />}
      {success ? <Time value={success.at} /> : !failure && "Never"}
      {success && (
        <small>
          {success.sampled && "A sample of "}
          {bytes(success.bytes)} in {duration(success.seconds)}
        </small>
      )}
      {success?.warnings.map((warning) => (
        <small>{printable(warning)}</small>
      ))}
    </>
  );
}

function Files({ backup, close }: { backup: Backup; close: () => void }) {
  const [trail, setTrail] = useState<string[]>([]);
  const [error, setError] = useState<Error>();
  const params = (path?: string) => ({ path: { backup: backup.id }, query: { path } });
  const files = useQuery(
    () => data(api.GET("/v1/backups/{backup}/files", { params: params(trail.at(-1)) })),
    refresh.onChange,
    [backup.id, trail],
  );
  const download = (path: string) =>
    data(api.GET("/v1/backups/{backup}/content", { params: params(path), parseAs: "blob" })).then(
      (content) => save(content, path.replace(/.*[/:]/, "")),
      setError,
    );
  return (
    <Card
      title={`${nameOf(backup.stack)}, backup ${backup.id}`}
      actions={<Button onClick={() => (trail.length ? setTrail(trail.slice(0, -1)) : close())}>Back</Button>}
    >
      <ErrorNotice error={error} />
      <Loaded query={files}>
        {({ entries, truncated }) => (
          <>
            <Table
              rows={entries}
              columns={{
                Path: ({ path }) => <span class="name">{printable(path)}</span>,
                Size: (entry) => (entry.bytes === undefined ? "–" : bytes(entry.bytes)),
                Modified: ({ modified }) => (modified ? <Time value={modified} /> : "–"),
                Actions: ({ path, type }) => (
                  <>
                    {type === "directory" && (
                      <Button aria-label={`Open ${path}`} onClick={() => setTrail([...trail, path])}>
                        Open
                      </Button>
                    )}
                    {type === "file" && (
                      <Button aria-label={`Download ${path}`} onClick={() => download(path)}>
                        Download
                      </Button>
                    )}
                    {trail.length > 0 && (
                      <ActionButton
                        needs="admin"
                        aria-label={`Restore ${path}`}
                        action={() => restore(backup, path)}
                      >
                        Restore
                      </ActionButton>
                    )}
                  </>
                ),
              }}
              empty={<Empty icon={Archive} title="This directory is empty" />}
            />
            {truncated && (
              <Notice tone="info" title="The directory has more entries. To list all, use restic." />
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}

/** Listing reads the repository, so the list is loaded again only when the results change. */
function History({ version }: { version: string }) {
  const [opened, setOpened] = useState<Backup>();
  const [stack, setStack] = useState("");
  const list = useQuery(() => data(api.GET("/v1/backups")), refresh.onChange, [version]);
  if (opened) return <Files backup={opened} close={() => setOpened(undefined)} />;
  const names = new Set(list.value?.backups.map((backup) => nameOf(backup.stack)));
  return (
    <Card
      title="History"
      actions={
        <select
          aria-label="Show the backups of"
          value={stack}
          onChange={(event) => setStack(event.currentTarget.value)}
        >
          <option value="">All stacks</option>
          {[...names].sort().map((name) => (
            <option>{name}</option>
          ))}
        </select>
      }
    >
      {!!list.value?.unverified && (
        <Notice
          tone="warning"
          title={`${list.value.unverified} of the repository's backups cannot be verified with this cluster's recovery key, and are not listed.`}
        />
      )}
      <Loaded query={list}>
        {({ backups }) => (
          <Table
            rows={backups.filter((backup) => !stack || nameOf(backup.stack) === stack)}
            columns={{
              Stack: (backup) => <span class="name">{nameOf(backup.stack)}</span>,
              Time: ({ time }) => <Time value={time} />,
              Reason: ({ reason }) => REASONS[reason],
              Size: (backup) => bytes(backup.bytes),
              ID: ({ id }) => <code>{id}</code>,
              Actions: (backup) => (
                <>
                  <Button aria-label={`Browse ${backup.id}`} onClick={() => setOpened(backup)}>
                    Browse
                  </Button>
                  <ActionButton
                    needs="admin"
                    aria-label={`Restore ${backup.id}`}
                    action={() => restore(backup)}
                  >
                    Restore
                  </ActionButton>
                </>
              ),
            }}
            empty={<Empty icon={Archive} title="No backup is complete yet" />}
          />
        )}
      </Loaded>
    </Card>
  );
}

export function BackupsPage() {
  const query = useQuery(
    () => data(api.GET("/v1/backup-status", { params: { query: { coverage: true } } })),
    refresh.onEvent,
  );
  const { settings, nextBackup } = query.value ?? {};
  const { operations = [], health } = status.value!;
  const running = operations.filter(({ kind }) => BACKUP_KINDS.includes(kind));
  return (
    <Page
      title="Backups"
      subtitle={
        settings && (
          <>
            <span>{printable(settings.repository)}</span>
            {nextBackup && (
              <span>
                next <Time value={nextBackup} />
              </span>
            )}
          </>
        )
      }
      actions={
        settings && (
          <>
            <ActionButton needs="admin" action={showSheet}>
              Recovery sheet
            </ActionButton>
            <ActionButton needs="admin" action={changePassword}>
              Change the password
            </ActionButton>
            <ActionButton needs="admin" action={() => setUp(settings)}>
              Change the repository
            </ActionButton>
            {settings.paused ? (
              <ActionButton needs="admin" variant="primary" action={resume}>
                Resume
              </ActionButton>
            ) : (
              <>
                <ActionButton needs="admin" action={() => start(true)}>
                  Test the restore
                </ActionButton>
                <ActionButton needs="admin" variant="primary" action={() => start(false)}>
                  Back up now
                </ActionButton>
              </>
            )}
          </>
        )
      }
    >
      <PendingDecisions />
      <Loaded query={query}>
        {({ targets, notCovered }) => (
          <>
            {!settings && (
              <Card>
                <Empty icon={Archive} title="The cluster has no backups">
                  <p>Replication does not protect against deletion, a bad update or fire.</p>
                  <ActionButton needs="admin" variant="primary" action={() => setUp()}>
                    Set up backups
                  </ActionButton>
                </Empty>
              </Card>
            )}
            {running.length > 0 && (
              <Card title="Running">
                <ul class="items">
                  {running.map((operation) => (
                    <li>
                      <Operation operation={operation} />
                    </li>
                  ))}
                </ul>
              </Card>
            )}
            <Card title="Coverage">
              <Findings
                findings={health.findings.filter(
                  ({ code, severity }) => /^(backup|restore)|paused$/i.test(code) && severity !== "info",
                )}
              />
              <Table
                rows={targets}
                columns={{
                  Stack: ({ stack }) => <span class="name">{nameOf(stack)}</span>,
                  Data: (target) => printable(target.data.join(", ")) || "Only its configuration",
                  "Last backup": ({ backup }) => <Result result={backup} />,
                  "Last proven restore": ({ restoreTest }) => <Result result={restoreTest} />,
                }}
              />
            </Card>
            {notCovered.length > 0 && (
              <Card title="Not covered">
                <Table
                  rows={notCovered}
                  columns={{
                    Stack: ({ stack }) => stack ?? "–",
                    Data: ({ name }) => printable(name),
                    Reason: ({ reason }) => sentence(printable(reason)),
                  }}
                />
              </Card>
            )}
            {settings && hasRole("admin") && (
              <History version={targets.map(({ backup }) => backup.success?.at).join()} />
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
