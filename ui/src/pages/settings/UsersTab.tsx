import { KeyRound, Plus } from "lucide-preact";
import { api, data, hasRole, user, type Role, type Schemas } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, type Action } from "../../components/actions";
import { Card, Copyable, Empty, Loaded, Notice, Properties, Table, Tag, Time } from "../../components/basics";
import { optionsOf, type Field, type Values } from "../../components/fields";
import { pcctl } from "../../format";
import { disableTotp, enableTotp } from "./totp";

const ROLES: Role[] = ["viewer", "deployer", "admin", "guest"];

const roleField = (initial?: Role): Field => ({
  name: "role",
  label: "Role",
  options: optionsOf(ROLES.filter(hasRole)),
  initial,
  hint: "A viewer reads the status. A deployer also manages their own stacks and secrets. An admin can do everything. A guest only opens the apps that you choose.",
});

const addUser = (): Action => ({
  title: "Add a user",
  confirm: "Add",
  fields: [{ name: "name", label: "Name", required: true }, roleField()],
  command: ({ name, role }) => pcctl("user add", name || "NAME", "--role", role),
  async run({ name = "", role }) {
    await api.POST("/v1/users/{user}", {
      params: { path: { user: name } },
      body: { role: role as Role, purpose: "api" },
    });
    return `Added ${name}. To let the user log in, set a password or create a login link.`;
  },
});

const createLink = (name: string): Action => ({
  title: `Create a login link for ${name}`,
  description: `Anyone who has the link can log in as ${name} once, within ten minutes.`,
  confirm: "Create",
  command: () => pcctl("ui --user", name),
  async run() {
    const { code } = await data(api.POST("/v1/login-links", { body: { user: name } }));
    return <Copyable text={`${location.origin}/login#code=${code}`} name="the login link" />;
  },
});

export function setPassword(name: string): Action {
  const isOwn = name === user.value!.name;
  const current: Field = {
    name: "current",
    label: "Current password",
    type: "password",
    required: true,
    autocomplete: "current-password",
  };
  return {
    title: `Set the password of ${name}`,
    description: isOwn ? "This ends your other sessions." : "This ends the user's sessions.",
    confirm: "Set password",
    fields: [
      ...(isOwn && user.value!.currentPasswordRequired ? [current] : []),
      { name: "password", label: "New password", type: "password", required: true },
      { name: "repeated", label: "Repeat the new password", type: "password", required: true },
    ],
    command: () => pcctl("user passwd", name),
    async run({ current: currentPassword, password = "", repeated }) {
      if (password !== repeated) throw new Error("the two passwords differ");
      await api.PUT("/v1/users/{user}/password", {
        params: { path: { user: name } },
        body: { password, currentPassword },
      });
      return `Changed the password of ${name}.`;
    },
  };
}

const changeRole = ({ name, role: initial }: Schemas["UserList.User"]): Action => ({
  title: `Change the role of ${name}`,
  confirm: "Change",
  fields: [roleField(initial)],
  command: ({ role }) => pcctl("user update", name, "--role", role),
  run: ({ role }) =>
    api
      .PUT("/v1/users/{user}/role", { params: { path: { user: name } }, body: { role: role as Role } })
      .then(() => `${name} has the ${role} role.`),
});

function changeApps({ name, apps }: Schemas["UserList.User"], all: string[]): Action {
  const choices = [...new Set([...all, ...apps])].sort();
  const change = (values: Values) => ({
    add: choices.filter((app) => values[app] === "true" && !apps.includes(app)),
    remove: apps.filter((app) => values[app] !== "true"),
  });
  return {
    title: `Choose the apps of ${name}`,
    description: choices.length
      ? "These apps are behind the cluster's login."
      : "No app is behind the cluster's login yet. Turn it on in the Access tab of a stack.",
    confirm: "Save",
    fields: choices.map((app) => ({
      name: app,
      label: app,
      type: "checkbox",
      initial: String(apps.includes(app)),
    })),
    command: (values) =>
      pcctl(
        "user update",
        name,
        ...change(values).add.map((app) => `--app=${app}`),
        ...change(values).remove.map((app) => `--app-rm=${app}`),
      ),
    run: (values) =>
      api
        .POST("/v1/users/{user}/apps", { params: { path: { user: name } }, body: change(values) })
        .then(() => `Changed the apps of ${name}.`),
  };
}

const removeUser = (name: string): Action => ({
  title: `Remove ${name}`,
  loses: "The user's password, certificates, tokens and sessions stop working at once.",
  confirm: "Remove",
  command: () => pcctl("user rm", name),
  run: () =>
    api.DELETE("/v1/users/{user}", { params: { path: { user: name } } }).then(() => `Removed ${name}.`),
});

const words = (text = "") => text.split(/[\s,]+/).filter(Boolean);

const createToken = (): Action => ({
  title: "Create a token",
  confirm: "Create",
  fields: [
    { name: "name", label: "Name", hint: "It says what the token is for." },
    roleField(),
    {
      name: "stacks",
      label: "Stacks",
      hint: "Limits a deployer token to these stacks. Separate them with spaces.",
    },
    { name: "days", label: "Lifetime in days", type: "number", initial: "90", required: true },
  ],
  command: ({ name, role, stacks, days }) =>
    pcctl(
      "token create --user",
      user.value?.name,
      name && "--name",
      name,
      "--role",
      role,
      ...words(stacks).flatMap((stack) => ["--stack", stack]),
      "--expires",
      `${days}d`,
    ),
  async run({ name, role, stacks, days }) {
    const { secret } = await data(
      api.POST("/v1/tokens", {
        body: {
          name: name || undefined,
          role: role as Role,
          stacks: words(stacks),
          ttlSeconds: Number(days) * 86400,
        },
      }),
    );
    return (
      <>
        <Notice tone="good" title="Copy the token now. It is not shown again." />
        <Copyable text={secret} name="the token" />
      </>
    );
  },
});

const removeToken = ({ id, user: owner }: Schemas["TokenList.Token"]): Action => ({
  title: `Remove token ${id}`,
  loses: `Clients of ${owner} that use this token, or one that was created with it, lose access at once.`,
  confirm: "Remove",
  command: () => pcctl("token rm", id),
  run: () =>
    api.DELETE("/v1/tokens/{token}", { params: { path: { token: id } } }).then(() => `Removed token ${id}.`),
});

function Users() {
  const apps = useQuery(() => data(api.GET("/v1/session/apps")), refresh.onEvent).value?.apps;
  const list = useQuery(() => data(api.GET("/v1/users")), refresh.onEvent);
  return (
    <Card
      title="Users"
      actions={
        <ActionButton needs="admin" icon={Plus} action={addUser}>
          Add a user
        </ActionButton>
      }
    >
      <Loaded query={list}>
        {({ users }) => (
          <Table
            rows={users}
            columns={{
              Name: ({ name }) => <span class="name">{name}</span>,
              Role: ({ role }) => <Tag>{role ?? "unreadable"}</Tag>,
              Password: ({ hasPassword }) => (hasPassword ? "Set" : "None"),
              Apps: (row) => (row.role === "admin" ? "All" : row.apps.join(", ") || "–"),
              Certificates: ({ certificates }) => certificates,
              Actions: (row) =>
                row.name !== user.value?.name &&
                Object.entries({
                  "Login link": () => createLink(row.name),
                  Password: () => setPassword(row.name),
                  ...(row.hasTotp && { "Turn off codes": () => disableTotp(row.name) }),
                  ...(apps &&
                    row.role !== "admin" && {
                      Apps: () =>
                        changeApps(
                          row,
                          apps.map(({ name }) => name),
                        ),
                    }),
                  Role: () => changeRole(row),
                  Remove: () => removeUser(row.name),
                }).map(([name, action]) => (
                  <ActionButton needs="admin" aria-label={`${name}: ${row.name}`} action={action}>
                    {name}
                  </ActionButton>
                )),
            }}
          />
        )}
      </Loaded>
    </Card>
  );
}

export function UsersTab() {
  const tokens = useQuery(() => data(api.GET("/v1/tokens")), refresh.onEvent);
  const me = user.value;
  if (!me) return null;
  return (
    <>
      <Card
        title="Your account"
        actions={
          <>
            <ActionButton needs="viewer" action={() => setPassword(me.name)}>
              Set password
            </ActionButton>
            <ActionButton
              needs="viewer"
              action={() => (me.hasTotp ? disableTotp(me.name, true) : enableTotp(me.name))}
            >
              Turn {me.hasTotp ? "off" : "on"} one-time codes
            </ActionButton>
          </>
        }
      >
        <Properties
          values={{
            Name: me.name,
            Role: me.role,
            Password: me.hasPassword ? "Set" : "None",
            "One-time codes": me.hasTotp ? "On" : "Off",
          }}
        />
      </Card>
      {hasRole("admin") && <Users />}
      <Card
        title="Tokens and sessions"
        actions={
          <ActionButton needs="viewer" icon={Plus} action={createToken}>
            Create a token
          </ActionButton>
        }
      >
        <Loaded query={tokens}>
          {(value) => (
            <Table
              rows={value.tokens}
              columns={{
                ID: ({ id }) => <code>{id}</code>,
                Name: ({ name }) => name ?? "–",
                User: (token) => token.user,
                Role: ({ role }) => <Tag>{role}</Tag>,
                Stacks: ({ stacks }) => stacks.join(", ") || "any",
                Kind: ({ kind }) => (kind === "api" ? "API token" : kind),
                Expires: ({ expiresAt }) => <Time value={expiresAt} />,
                Actions: (token) => (
                  <ActionButton
                    needs="viewer"
                    aria-label={`Remove ${token.id}`}
                    action={() => removeToken(token)}
                  >
                    Remove
                  </ActionButton>
                ),
              }}
              empty={<Empty icon={KeyRound} title="No tokens" />}
            />
          )}
        </Loaded>
      </Card>
    </>
  );
}
