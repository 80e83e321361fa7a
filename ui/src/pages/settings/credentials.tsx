import { Container, KeyRound, Plus, ShieldCheck } from "lucide-preact";
import { api, data } from "../../api/client";
import { refresh, useQuery } from "../../api/useQuery";
import { ActionButton, type Action } from "../../components/actions";
import { Card, Empty, Loaded, Notice, State, Table, Time } from "../../components/basics";
import type { Field, Values } from "../../components/fields";
import { pcctl, printable, toBase64 } from "../../format";

const renew = (domain: string): Action => ({
  title: `Renew ${domain}`,
  description:
    "The cluster orders a new certificate now. The order counts against the rate limits of the ACME server.",
  confirm: "Renew",
  command: () => pcctl("cert renew", domain),
  run: () =>
    api
      .POST("/v1/certificates/{domain}/renew", { params: { path: { domain } } })
      .then(() => "The order has started."),
});

export function CertificatesTab() {
  const list = useQuery(() => data(api.GET("/v1/certificates")), refresh.onStatus);
  return (
    <Card title="Certificates">
      <Loaded query={list}>
        {({ certificates, emailConfigured }) => (
          <>
            {!emailConfigured && (
              <Notice tone="info" title="No certificates are ordered.">
                <p>
                  Set <code>ingress.email</code> in <a href="/settings">cluster.yml</a> to order them from
                  Let's Encrypt.
                </p>
              </Notice>
            )}
            <Table
              rows={certificates}
              columns={{
                Domain: ({ name }) => <span class="name">{name}</span>,
                Status: ({ state, problem }) => (
                  <>
                    <State value={state} />
                    {problem && <small>{printable(problem)}</small>}
                  </>
                ),
                Issuer: ({ issued }) => issued?.issuer ?? "–",
                Expires: ({ issued }) => (issued ? <Time value={issued.expires} /> : "–"),
                Actions: ({ name }) => (
                  <ActionButton
                    needs="admin"
                    aria-label={`Renew ${name}`}
                    disabled={!emailConfigured}
                    action={() => renew(name)}
                  >
                    Renew
                  </ActionButton>
                ),
              }}
              empty={
                <Empty icon={ShieldCheck} title="No certificates">
                  <p>The cluster orders one for each domain of a deployed app.</p>
                </Empty>
              }
            />
          </>
        )}
      </Loaded>
    </Card>
  );
}

function setSecret(existing?: string): Action {
  const send = (dry_run: boolean, { name = existing!, value = "" }: Values) =>
    data(
      api.POST("/v1/secrets/{secret}", {
        params: { path: { secret: name }, query: { dry_run, create_only: !existing } },
        body: { content: toBase64(value) },
      }),
    );
  const name: Field[] = existing ? [] : [{ name: "name", label: "Name", required: true }];
  return {
    title: existing ? `Change secret ${existing}` : "Add a secret",
    confirm: "Save",
    fields: [
      ...name,
      {
        name: "value",
        label: "Value",
        type: "textarea",
        required: true,
        hint: "It is stored encrypted and is never shown again.",
      },
    ],
    command: (values) => pcctl("secret set", existing ?? (values.name || "NAME")),
    async preview(values) {
      const stacks = (await send(true, values)).stacks.map(({ stack }) => stack);
      return (
        <Notice
          tone="info"
          title={
            stacks.length ? `These stacks are redeployed: ${stacks.join(", ")}` : "No stack is redeployed."
          }
        />
      );
    },
    run: async (values) => `Saved secret ${(await send(false, values)).secret}.`,
  };
}

const removeSecret = (secret: string): Action => ({
  title: `Remove secret ${secret}`,
  loses: "Its value is deleted and cannot be restored.",
  confirm: "Remove",
  command: () => pcctl("secret rm", secret),
  run: () =>
    api
      .DELETE("/v1/secrets/{secret}", { params: { path: { secret } } })
      .then(() => `Removed secret ${secret}.`),
});

export function SecretsTab() {
  const list = useQuery(() => data(api.GET("/v1/secrets")), refresh.onEvent);
  return (
    <Card
      title="Secrets"
      actions={
        <ActionButton needs="deployer" icon={Plus} action={setSecret}>
          Add a secret
        </ActionButton>
      }
    >
      <Loaded query={list}>
        {({ secrets }) => (
          <Table
            rows={secrets}
            columns={{
              Name: ({ name }) => <span class="name">{name}</span>,
              Version: ({ value }) => value?.number ?? "not set",
              Changed: ({ value }) =>
                value && (
                  <span class="muted">
                    <Time value={value.at} /> by {value.by}
                  </span>
                ),
              "Used by": ({ stacks }) => stacks.join(", ") || "–",
              Actions: ({ name, stacks }) => (
                <>
                  <ActionButton needs="deployer" aria-label={`Change ${name}`} action={() => setSecret(name)}>
                    Change
                  </ActionButton>
                  <ActionButton
                    needs="deployer"
                    aria-label={`Remove ${name}`}
                    disabled={stacks.length > 0}
                    action={() => removeSecret(name)}
                  >
                    Remove
                  </ActionButton>
                </>
              ),
            }}
            empty={
              <Empty icon={KeyRound} title="No secrets">
                <p>A compose file can use a cluster secret as an external secret.</p>
              </Empty>
            }
          />
        )}
      </Loaded>
    </Card>
  );
}

const logIn = (): Action => ({
  title: "Log in to a registry",
  description: "All nodes use this login to pull images. The cluster verifies it first.",
  confirm: "Log in",
  fields: [
    { name: "registry", label: "Registry", required: true, placeholder: "registry.example.org" },
    { name: "username", label: "User name", required: true },
    { name: "password", label: "Password or token", type: "password", required: true },
  ],
  command: ({ registry, username }) => pcctl("registry login", registry, username && "--username", username),
  run: ({ registry = "", username = "", password = "" }) =>
    api
      .PUT("/v1/registries/{registry}", { params: { path: { registry } }, body: { username, password } })
      .then(() => `Logged in to ${registry}.`),
});

const logOut = (registry: string): Action => ({
  title: `Log out of ${registry}`,
  loses: "The password is deleted. New deployments cannot pull private images from this registry.",
  confirm: "Log out",
  command: () => pcctl("registry logout", registry),
  run: () =>
    api
      .DELETE("/v1/registries/{registry}", { params: { path: { registry } } })
      .then(() => `Logged out of ${registry}.`),
});

export function RegistriesTab() {
  const list = useQuery(() => data(api.GET("/v1/registries")), refresh.onEvent);
  return (
    <Card
      title="Registries"
      actions={
        <ActionButton needs="admin" icon={Plus} action={logIn}>
          Add a login
        </ActionButton>
      }
    >
      <Loaded query={list}>
        {({ registries }) => (
          <Table
            rows={registries}
            columns={{
              Registry: ({ host }) => <span class="name">{host}</span>,
              "User name": ({ username }) => printable(username),
              Added: ({ at, by }) => (
                <span class="muted">
                  <Time value={at} /> by {by}
                </span>
              ),
              Actions: ({ host }) => (
                <ActionButton needs="admin" aria-label={`Log out of ${host}`} action={() => logOut(host)}>
                  Log out
                </ActionButton>
              ),
            }}
            empty={
              <Empty icon={Container} title="No registry logins">
                <p>Public images need no login.</p>
              </Empty>
            }
          />
        )}
      </Loaded>
    </Card>
  );
}
