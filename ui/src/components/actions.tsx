import { signal } from "@preact/signals";
import { X } from "lucide-preact";
import type { ComponentChildren as Children, VNode } from "preact";
import { useLocation } from "preact-iso";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { hasRole, type Role } from "../api/client";
import { isReadOnly } from "../api/live";
import { reloadQueries } from "../api/useQuery";
import { Button, Command, ErrorNotice, Loading, Notice, type ButtonProps } from "./basics";
import { Fields, initialValues, type Field, type Values } from "./fields";

/** A dialog with up to three steps: a form, the plan, and the result. */
export type Action = {
  title: string;
  /** The label of the button that makes the change. */
  confirm?: string;
  description?: Children;
  /** What is lost. It marks the action as destructive. */
  loses?: string;
  fields?: Field[];
  command: (values: Values) => string;
  /** How the command differs from the action. */
  commandNote?: string;
  /** Returns the plan, usually from a dry run. An action without `run` only shows it. */
  preview?: (values: Values) => Promise<VNode>;
  /** Returns the result to show in the dialog, or a message, which closes the dialog. */
  run?: (values: Values) => Promise<VNode | string>;
};

const current = signal<{ id: number; action: Action }>();
const toast = signal("");
let [nextId, toastTimer] = [0, 0];

export const openAction = (action: Action) => void (current.value = { id: nextId++, action });

function showToast(message: string) {
  toast.value = message;
  clearTimeout(toastTimer);
  toastTimer = window.setTimeout(() => (toast.value = ""), 5000);
}

/** A button that opens an action. It is hidden if the user's role is too low. */
export function ActionButton({
  needs,
  action,
  ...props
}: ButtonProps & { needs: Role; action: () => Action }) {
  if (!hasRole(needs)) return null;
  return (
    <Button
      variant={!props.disabled && action().loses ? "destructive" : undefined}
      {...props}
      disabled={isReadOnly.value || props.disabled}
      onClick={() => openAction(action())}
    />
  );
}

function ActionDialog({ action }: { action: Action }) {
  const { fields = [], preview, run } = action;
  const dialog = useRef<HTMLDialogElement>(null);
  const [values, setValues] = useState(() => initialValues(fields));
  const [plan, setPlan] = useState<VNode>();
  const [result, setResult] = useState<VNode>();
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const needsPlan = !!preview && !plan;
  const close = () => dialog.current?.close();

  async function advance() {
    setBusy(true);
    setError(undefined);
    try {
      if (needsPlan) {
        setPlan(await preview(values));
      } else if (run) {
        const outcome = await run(values).finally(reloadQueries);
        if (typeof outcome === "string") {
          close();
          showToast(outcome);
        } else {
          setResult(outcome);
        }
      }
    } catch (cause) {
      setError(cause as Error);
    }
    setBusy(false);
  }

  useLayoutEffect(() => {
    dialog.current!.showModal();
    dialog.current!.querySelector<HTMLElement>("input, select, textarea")?.focus();
    if (needsPlan && !fields.length) void advance();
  }, []);
  // A new step removes the focused control. Focus the body, so that Enter cannot confirm by accident.
  useLayoutEffect(
    () => void ((plan || result) && dialog.current!.querySelector<HTMLElement>(".body")!.focus()),
    [plan, result],
  );

  const canSubmit = !result && (needsPlan ? fields.length > 0 || !!error : !!run);
  return (
    <dialog
      ref={dialog}
      aria-labelledby="dialog-title"
      onCancel={(event) => busy && !needsPlan && event.preventDefault()}
      onClose={() => current.value?.action === action && (current.value = undefined)}
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!busy) void advance();
        }}
      >
        <header>
          <h2 id="dialog-title">{action.title}</h2>
          <Button
            variant="quiet"
            icon={X}
            aria-label="Close the dialog"
            disabled={busy && !needsPlan}
            onClick={close}
          />
        </header>
        <div class="body column" tabIndex={0}>
          {result ?? (
            <>
              {action.description && <p class="prose">{action.description}</p>}
              {action.loses && <Notice tone="warning" title={action.loses} />}
              {plan ?? <Fields fields={fields} values={values} onChange={setValues} />}
              {busy && needsPlan && !fields.length && <Loading />}
              <ErrorNotice error={error} />
              <Command text={action.command(values)} note={action.commandNote} />
            </>
          )}
        </div>
        <footer>
          {plan && !result && fields.length > 0 && (
            <Button disabled={busy} onClick={() => setPlan(undefined)}>
              Back
            </Button>
          )}
          <Button disabled={busy && !needsPlan} onClick={close}>
            {result || !run ? "Close" : "Cancel"}
          </Button>
          {canSubmit && (
            <Button
              key={needsPlan}
              type="submit"
              variant={action.loses && !needsPlan ? "danger" : "primary"}
              aria-busy={busy}
              disabled={isReadOnly.value}
            >
              {!needsPlan ? action.confirm : fields.length ? "Show plan" : "Try again"}
            </Button>
          )}
        </footer>
      </form>
    </dialog>
  );
}

/** Holds the open dialog and the last message. The dialog closes when the user follows a link. */
export function ActionHost() {
  const { path } = useLocation();
  useLayoutEffect(() => () => void (current.value = undefined), [path]);
  return (
    <>
      {current.value && <ActionDialog key={current.value.id} action={current.value.action} />}
      <div class="toast" role="status">
        {toast.value}
      </div>
    </>
  );
}
