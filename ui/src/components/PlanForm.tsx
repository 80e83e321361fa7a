import type { ComponentChildren } from "preact";
import { isReadOnly } from "../api/live";
import { openAction, type Action } from "./actions";
import { Button, Command } from "./basics";

type Props = { action: Action; onDiscard?: () => void; children: ComponentChildren };

/** A form on a page. Submitting it opens the plan of its action. */
export function PlanForm({ action, onDiscard, children }: Props) {
  return (
    <form
      class="column"
      onSubmit={(event) => {
        event.preventDefault();
        openAction(action);
      }}
    >
      {children}
      <Command text={action.command({})} note={action.commandNote} />
      <div class="row end">
        {onDiscard && <Button onClick={onDiscard}>Discard changes</Button>}
        <Button type="submit" variant="primary" disabled={isReadOnly.value}>
          Show plan
        </Button>
      </div>
    </form>
  );
}
