import { useEffect, useState } from "preact/hooks";
import { api, ApiFailure, data, user } from "../api/client";
import { Button, Command, ErrorNotice, Loading } from "../components/basics";
import { Fields, type Field, type Values } from "../components/fields";

const FIELDS: Field[] = [
  { name: "name", label: "User name", required: true, autocomplete: "username" },
  { name: "password", label: "Password", type: "password", required: true, autocomplete: "current-password" },
];

const TOTP: Field = { name: "totp", label: "One-time code", autocomplete: "one-time-code" };

/** Returns the code of a login link, and removes it from the address bar and the history. */
function takeCode(): string | null {
  const code = new URLSearchParams(location.hash.slice(1)).get("code");
  if (location.pathname !== "/login") return null;
  history.replaceState(null, "", "/");
  return code;
}

/** Logs in with a link or an existing session, and otherwise asks for a password. */
export function LoginPage() {
  const [values, setValues] = useState<Values>({});
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const [checking, setChecking] = useState(user.value === undefined);

  async function logIn(body: Values) {
    setBusy(true);
    await data(api.POST("/v1/browser-session", { body })).then((caller) => (user.value = caller), setError);
    setBusy(false);
  }

  async function resume() {
    const code = takeCode();
    if (code) await logIn({ code });
    if (!user.value && checking) {
      await data(api.GET("/v1/whoami")).then(
        (caller) => (user.value = caller),
        (cause) => (cause instanceof ApiFailure && cause.error.code === "unauthenticated") || setError(cause),
      );
    }
    setChecking(false);
  }

  useEffect(() => {
    document.title = "Log in · Personal Containers";
    void resume();
  }, []);

  if (checking) return <Loading />;
  return (
    <main class="login">
      <form
        class="card column"
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void logIn(values);
        }}
      >
        <img src="/favicon.svg" alt="" width={44} height={44} />
        <h1>Log in to Personal Containers</h1>
        <Fields
          fields={
            error instanceof ApiFailure && error.error.code === "totp-required" ? [...FIELDS, TOTP] : FIELDS
          }
          values={values}
          onChange={setValues}
        />
        <ErrorNotice error={error} />
        <Button type="submit" variant="primary" aria-busy={busy}>
          Log in
        </Button>
        <p class="muted">No password? This command prints a one-time login link:</p>
        <Command text="pcctl ui" />
      </form>
    </main>
  );
}
