import { Boxes, LogOut } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { api, data, user } from "../api/client";
import { refresh, reloadQueries, useQuery } from "../api/useQuery";
import { ActionButton, ActionHost, openAction } from "../components/actions";
import { AppLinks, Button, Empty, ErrorNotice, Loaded, Loading, Properties } from "../components/basics";
import { disableTotp, enableTotp } from "./settings/totp";
import { setPassword } from "./settings/UsersTab";

export async function logOut() {
  try {
    await api.DELETE("/v1/session");
    location.assign("/");
  } catch (error) {
    openAction({
      title: "You are still logged in",
      command: () => "pcctl token rm ID",
      preview: async () => <ErrorNotice error={error as Error} />,
    });
  }
}

/** The only page of a guest. Other users see it if they cannot open an app. */
export function AppsPage({ error }: { error?: Error }) {
  const links = useQuery(() => data(api.GET("/v1/session/apps")), refresh.onChange);
  const me = useQuery(() => data(api.GET("/v1/whoami")), refresh.onChange).value;
  useEffect(() => void (document.title = "Your apps"), []);
  // A guest gets no events, and the manager that responds can be a moment behind the leader.
  useEffect(() => {
    const timer = setInterval(() => document.hidden || reloadQueries(), 5_000);
    return () => clearInterval(timer);
  }, []);
  return (
    <main class="login">
      <div class="card column">
        <img src="/favicon.svg" alt="" width={44} height={44} />
        <h1>Your apps</h1>
        <ErrorNotice error={error} />
        <Loaded query={links}>
          {({ apps }) =>
            apps.length ? (
              <Properties
                values={Object.fromEntries(apps.map(({ name, urls }) => [name, <AppLinks urls={urls} />]))}
              />
            ) : (
              <Empty icon={Boxes} title="No apps">
                An admin chooses the apps that you can open.
              </Empty>
            )
          }
        </Loaded>
        <p class="muted">You are logged in as {user.value?.name}.</p>
        <div class="row">
          {me?.role === "guest" && (
            <>
              <ActionButton needs="guest" action={() => setPassword(me.name)}>
                Set password
              </ActionButton>
              <ActionButton
                needs="guest"
                action={() => (me.hasTotp ? disableTotp(me.name, true) : enableTotp(me.name))}
              >
                Turn {me.hasTotp ? "off" : "on"} one-time codes
              </ActionButton>
            </>
          )}
          <Button icon={LogOut} onClick={logOut}>
            Log out
          </Button>
        </div>
      </div>
      <ActionHost />
    </main>
  );
}

/** Returns to the app that has sent the browser here. The manager checks that the URL belongs to it. */
export function OpenAppPage() {
  const [error, setError] = useState<Error>();
  useEffect(() => {
    const { stack = "", url = "", state = "" } = Object.fromEntries(new URLSearchParams(location.search));
    data(api.POST("/v1/session/apps/{stack}", { params: { path: { stack } }, body: { url, state } })).then(
      (next) => location.replace(next.url + location.hash),
      setError,
    );
  }, []);
  return error ? <AppsPage error={error} /> : <Loading />;
}
