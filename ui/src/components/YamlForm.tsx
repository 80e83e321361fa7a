import type { ComponentChildren as Children } from "preact";
import { lazy } from "preact-iso";
import { useEffect, useState } from "preact/hooks";
import type { Action } from "./actions";
import { ErrorNotice } from "./basics";
import { PlanForm } from "./PlanForm";

export const Editor = lazy(() => import("./Editor"));

const VALIDATION_DELAY = 800;

type Props = {
  name: string;
  text: string;
  onChange: (text: string) => void;
  /** The action that applies the text. Its preview validates the text while the user types. */
  action: Action;
  /** Whether the user has changed the text. */
  modified: boolean;
  /** The other inputs of the action. A change validates the text again. */
  inputs?: string;
  onDiscard?: () => void;
  children?: Children;
};

export function YamlForm({ name, text, onChange, action, modified, inputs, onDiscard, children }: Props) {
  const [error, setError] = useState<Error>();
  useEffect(() => {
    if (!modified) return setError(undefined);
    let current = true;
    const timer = setTimeout(async () => {
      const result = await action.preview!({}).then(
        () => undefined,
        (cause: Error) => cause,
      );
      if (current) setError(result);
    }, VALIDATION_DELAY);
    const warn = (event: Event) => event.preventDefault();
    addEventListener("beforeunload", warn);
    return () => {
      current = false;
      clearTimeout(timer);
      removeEventListener("beforeunload", warn);
    };
  }, [text, inputs, modified]);
  return (
    <PlanForm action={action} onDiscard={modified ? onDiscard : undefined}>
      {children}
      <Editor name={name} text={text} onChange={onChange} error={error} />
      <ErrorNotice error={error} />
    </PlanForm>
  );
}

/** Unapplied edits by name. They stay in memory while the user visits other pages. */
const drafts = new Map<string, Draft>();

/** A text, and the revision that it is based on. */
type Draft = { text: string; revision: number };

export const setDraft = (name: string, draft: Draft) => void drafts.set(name, draft);

/** Returns the user's edit of a document, or the stored document if there is none. */
export function useDraft(name: string, stored: Draft) {
  const [, rerender] = useState({});
  const draft = drafts.get(name) ?? stored;
  const discard = () => {
    drafts.delete(name);
    rerender({});
  };
  const edit = (text: string) => {
    if (text === stored.text) return discard();
    drafts.set(name, { text, revision: draft.revision });
    rerender({});
  };
  return { ...draft, modified: drafts.has(name), edit, discard };
}

/** Returns an action that calls the function after it has been applied. */
export const whenApplied = (action: Action, then: () => void): Action => ({
  ...action,
  run: async (values) => {
    const result = await action.run!(values);
    then();
    return result;
  },
});
