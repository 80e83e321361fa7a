import type { Schemas } from "../../api/client";
import type { Values } from "../../components/fields";
import { keyValues, lines } from "../../format";

const words = (text = "") => text.split(/[\s,]+/).filter(Boolean);

/** Returns the values of the form. Secret variables and logins have only their names. */
export const toValues = ({
  image,
  web,
  environment,
  replicas,
  mounts,
  limits,
  autoUpdate,
  published,
  secrets,
}: Schemas["AppSpec"]): Values => ({
  image,
  domains: web?.domains.join(" "),
  port: web && String(web.port),
  health: web?.health,
  internal: String(web?.entryPoint === "internal"),
  users: web?.logins.map(({ user }) => user).join(" "),
  replicas: String(replicas),
  publish: published.join(" "),
  secrets: secrets.join(" "),
  env: Object.entries(environment.plain)
    .filter(([, value]) => !/[\r\n]/.test(value))
    .map((entry) => entry.join("="))
    .join("\n"),
  secretEnv: environment.secrets.map((name) => `${name}=`).join("\n"),
  volumes: mounts.map(({ source, target }) => `${source}:${target}`).join("\n"),
  ...limits,
  autoUpdate: autoUpdate?.policy,
});

/** Returns only what the user has changed, so that all other settings stay as they are. */
export function toChange(before: Values, after: Values): Schemas["AppChange"] {
  const text = (name: string, empty = "") =>
    (after[name] ?? "") === (before[name] ?? "") ? undefined : after[name]?.trim() || empty;
  const number = (name: string, empty: string) =>
    text(name) === undefined ? undefined : Number(text(name, empty));
  const list = (name: string, split = words, key = (item: string) => item) => ({
    add: split(after[name]).filter((item) => !split(before[name]).includes(item)),
    remove: split(before[name])
      .filter((item) => !split(after[name]).includes(item))
      .map(key),
  });
  const names = (values: Values) => Object.keys({ ...keyValues(values.env), ...keyValues(values.secretEnv) });
  const setSecret = keyValues(list("secretEnv", lines).add.join("\n"));
  const empty = Object.keys(setSecret).find((name) => !setSecret[name]);
  if (empty) throw new Error(`enter a value for the new secret variable ${empty}`);
  const users = list("users");
  if (users.add.length && !after.password) throw new Error(`enter a password for ${users.add[0]}`);
  if (after.password && !words(after.users).length) throw new Error("enter a user name for the password");
  const logins = {
    ...users,
    add: after.password
      ? (users.add.length ? users.add : words(after.users)).map((user) => `${user}:${after.password}`)
      : [],
  };
  const hasDomain = words(after.domains).length > 0;
  return {
    image: text("image"),
    domains: list("domains"),
    internal: hasDomain
      ? text("internal") === undefined
        ? undefined
        : after.internal === "true"
      : !!before.domains || undefined,
    port: number("port", "80"),
    health: text("health"),
    replicas: number("replicas", "1"),
    logins: logins.add.length || logins.remove.length ? logins : undefined,
    publish: list("publish", words, (port) => port.replace(/:\d+/, "")),
    secrets: list("secrets"),
    volumes: list("volumes", lines, (mount) => mount.slice(mount.indexOf(":") + 1)),
    env: {
      set: keyValues(list("env", lines).add.join("\n")),
      setSecret,
      remove: names(before).filter((name) => !names(after).includes(name)),
    },
    memory: text("memory", "0"),
    cpus: text("cpus", "0"),
    autoUpdate: text("autoUpdate", "off"),
    access: after.clusterLogin === "true" ? { login: true } : undefined,
  };
}

/** Returns the options of pcctl for a change, without secret values. */
export function toOptions({
  domains,
  publish,
  secrets,
  volumes,
  logins,
  env,
  internal,
  port,
  health,
  replicas,
  memory,
  cpus,
  autoUpdate,
  access,
}: Schemas["AppChange"]): string[] {
  const lists = {
    domain: domains,
    publish,
    secret: secrets,
    volume: volumes,
    auth: logins && { ...logins, add: logins.add.map((login) => login.split(":")[0]) },
    env: env && { remove: env.remove, add: Object.entries(env.set).map((entry) => entry.join("=")) },
  };
  return [
    ...(internal === undefined ? [] : [internal ? "--internal" : "--public"]),
    ...(access?.login ? ["--auth=cluster"] : []),
    ...Object.entries(lists).flatMap(([name, change]) =>
      change
        ? [
            ...change.remove.map((item) => `--${name}-rm=${item}`),
            ...change.add.map((item) => `--${name}=${item}`),
          ]
        : [],
    ),
    ...Object.entries({ port, health, replicas, memory, cpus, "auto-update": autoUpdate }).flatMap(
      ([name, value]) => (value === undefined ? [] : `--${name}=${value}`),
    ),
    ...(Object.keys(env?.setSecret ?? {}).length ? ["--env-file=FILE"] : []),
  ];
}
