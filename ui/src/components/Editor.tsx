import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ApiFailure } from "../api/client";

type Props = { name: string; text: string; onChange?: (text: string) => void; error?: Error };

const colors = HighlightStyle.define([
  { tag: tags.propertyName, color: "var(--info)" },
  { tag: tags.string, color: "var(--good)" },
  { tag: [tags.comment, tags.punctuation], color: "var(--muted)" },
]);

/** A YAML editor that marks the lines of an error. It is read-only without `onChange`. */
export default function Editor({ name, text, onChange, error }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const listener = useRef(onChange);
  listener.current = onChange;

  useLayoutEffect(() => {
    view.current = new EditorView({
      parent: host.current!,
      doc: text,
      extensions: [
        lineNumbers(),
        lintGutter(),
        highlightSpecialChars(),
        history(),
        yaml(),
        syntaxHighlighting(colors),
        keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
        EditorView.lineWrapping,
        EditorState.readOnly.of(!onChange),
        EditorView.contentAttributes.of({ "aria-label": name, tabindex: "0" }),
        EditorView.updateListener.of(
          (update) => update.docChanged && listener.current?.(update.state.doc.toString()),
        ),
      ],
    });
    return () => view.current!.destroy();
  }, [!onChange]);

  useLayoutEffect(() => {
    const editor = view.current!;
    if (!editor.state.doc.eq(editor.state.toText(text))) {
      editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: text } });
    }
  }, [text]);

  useLayoutEffect(() => {
    const editor = view.current!;
    const { doc } = editor.state;
    const locations = (error instanceof ApiFailure && error.error.locations) || [];
    const diagnostics = locations.map(({ line, column, message, hint }) => {
      const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
      const text = hint ? `${message}\n${hint}` : message;
      return {
        from: Math.min(from + Math.max(column - 1, 0), to),
        to,
        severity: "error" as const,
        message: text,
      };
    });
    editor.dispatch(setDiagnostics(editor.state, diagnostics));
  }, [error]);

  return <div ref={host} class="editor" />;
}
