import { File as FileIcon, Folder, FolderOpen, Upload } from "lucide-preact";
import { useRef, useState } from "preact/hooks";
import type { Schemas } from "../../api/client";
import { filesOf, type StackFiles } from "../../api/files";
import { isReadOnly } from "../../api/live";
import { refresh, reloadQueries, useQuery } from "../../api/useQuery";
import { ActionButton, openAction, type Action } from "../../components/actions";
import {
  Button,
  Card,
  Empty,
  ErrorNotice,
  Loaded,
  Meter,
  Notice,
  Table,
  Time,
} from "../../components/basics";
import { bytes, pcctl, percent, plural, printable } from "../../format";
import { save } from "../../save";
import type { StackProps } from "./props";

type Entry = Schemas["FileListing.Entry"];

const MAX_EDIT_BYTES = 256 * 1024;

const nameOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);

function decode(content: ArrayBuffer, path: string): string {
  const refusal = new Error(`${printable(nameOf(path))} is not a small UTF-8 text file; download it instead`);
  if (content.byteLength > MAX_EDIT_BYTES || new Uint8Array(content).includes(0)) throw refusal;
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(content);
  } catch {
    throw refusal;
  }
}

const edit = (stack: string, files: StackFiles, path: string, original: string): Action => ({
  title: `Edit ${printable(nameOf(path))}`,
  description:
    "The file keeps its owner and mode. Most apps read their configuration only when they restart.",
  confirm: "Save",
  fields: [{ name: "text", label: "Content", type: "textarea", rows: 18, initial: original }],
  command: () => pcctl("stack cp", stack, `./${nameOf(path)}`, path),
  async run({ text = "" }) {
    // A text area changes all line endings to LF.
    await files.upload(path, new Blob([original.includes("\r\n") ? text.replace(/\r?\n/g, "\r\n") : text]));
    return `Saved ${printable(nameOf(path))}.`;
  },
});

const remove = (stack: string, files: StackFiles, { path, type }: Entry): Action => ({
  title: `Delete ${printable(nameOf(path))}`,
  loses: `${type === "directory" ? "The directory and everything in it are" : "The file is"} deleted. This cannot be undone.`,
  confirm: "Delete",
  command: () => pcctl("stack exec", stack, path.split(":")[0], "rm", "-r", path.replace(/^[^:]*:/, "")),
  run: () => files.remove(path).then(() => `Deleted ${printable(nameOf(path))}.`),
});

export function FilesTab({ stack: { name: stack } }: StackProps) {
  const files = filesOf(stack);
  const [trail, setTrail] = useState<string[]>([]);
  const [error, setError] = useState<Error>();
  const [progress, setProgress] = useState<{ name: string; value?: number }>();
  const picker = useRef<HTMLInputElement>(null);
  const directory = trail.at(-1);
  const listing = useQuery(() => files.list(directory), refresh.onChange, [stack, trail]);
  const entries = listing.value?.entries;
  // A mount can be a single file, which is listed as its only entry.
  const acceptsFiles = directory && entries?.every(({ path }) => path !== directory);

  async function attempt(name: string, work: () => Promise<unknown>) {
    setError(undefined);
    setProgress({ name });
    await work().catch(setError);
    setProgress(undefined);
  }

  const uploadAll = (selected: File[]) =>
    attempt("Uploading", async () => {
      for (const file of selected) {
        await files.upload(`${directory}/${file.name}`, file, (sent) =>
          setProgress({ name: `Uploading ${file.name}`, value: percent(sent, file.size) }),
        );
      }
    }).then(reloadQueries);

  function confirmUpload(selected: File[]) {
    const replaced = selected.filter(({ name }) => entries?.some(({ path }) => nameOf(path) === name));
    if (!replaced.length && !listing.value?.truncated) return void uploadAll(selected);
    openAction({
      title: `Upload ${plural(selected.length, "file")}`,
      loses: replaced.length
        ? `These files are replaced: ${replaced.map(({ name }) => printable(name)).join(", ")}`
        : "Files of the same names are replaced.",
      confirm: "Replace",
      command: () => pcctl("stack cp", stack, `./${selected[0]!.name}`, directory),
      run: async () => (void uploadAll(selected), "The upload has started."),
    });
  }

  const download = ({ path, type }: Entry) =>
    attempt(`Downloading ${nameOf(path)}`, async () =>
      save(
        await files.download(path, type === "directory"),
        nameOf(path) + (type === "directory" ? ".tar" : ""),
      ),
    );

  const openEditor = ({ path }: Entry) =>
    attempt(`Opening ${nameOf(path)}`, async () => {
      const content = await (await files.download(path, false)).arrayBuffer();
      openAction(edit(stack, files, path, decode(content, path)));
    });

  const go = (next: string[]) => (setError(undefined), setTrail(next));
  const labelOf = (path: string) => printable(directory && path !== directory ? nameOf(path) : path);

  return (
    <Card
      title={directory ? printable(directory) : "Mounts"}
      actions={
        <>
          {directory && <Button onClick={() => go(trail.slice(0, -1))}>Back</Button>}
          {acceptsFiles && (
            <Button
              icon={Upload}
              variant="primary"
              disabled={isReadOnly.value || !!progress}
              onClick={() => picker.current!.click()}
            >
              Upload
            </Button>
          )}
          <input
            ref={picker}
            type="file"
            multiple
            hidden
            onChange={({ currentTarget }) => {
              const selected = [...currentTarget.files!];
              currentTarget.value = "";
              if (selected.length) confirmUpload(selected);
            }}
          />
        </>
      }
    >
      <ErrorNotice error={error} />
      {progress && (
        <div class="column tight">
          <span>{printable(progress.name)}…</span>
          <Meter progress name={printable(progress.name)} value={progress.value} />
        </div>
      )}
      <Loaded query={listing}>
        {({ entries, truncated }) => (
          <>
            <Table
              rows={entries}
              columns={{
                Name: ({ path, type }) =>
                  type === "directory" ? (
                    <Button variant="quiet" icon={Folder} onClick={() => go([...trail, path])}>
                      <span class="name">{labelOf(path)}</span>
                    </Button>
                  ) : (
                    <span class="file">
                      <FileIcon size={15} />
                      <span class="name">{labelOf(path)}</span>
                      {type === "other" && <small>Link or special file</small>}
                    </span>
                  ),
                Size: (entry) => (entry.bytes === undefined ? "–" : bytes(entry.bytes)),
                Modified: ({ modified }) => (modified ? <Time value={modified} /> : "–"),
                Actions: (entry) =>
                  directory && (
                    <span class="row">
                      {entry.type === "file" && entry.bytes! <= MAX_EDIT_BYTES && (
                        <Button
                          aria-label={`Edit ${labelOf(entry.path)}`}
                          disabled={!!progress}
                          onClick={() => openEditor(entry)}
                        >
                          Edit
                        </Button>
                      )}
                      {entry.type !== "other" && (
                        <Button
                          aria-label={`Download ${labelOf(entry.path)}`}
                          disabled={!!progress}
                          onClick={() => download(entry)}
                        >
                          Download
                        </Button>
                      )}
                      {entry.path !== directory && (
                        <ActionButton
                          needs="deployer"
                          aria-label={`Delete ${labelOf(entry.path)}`}
                          action={() => remove(stack, files, entry)}
                        >
                          Delete
                        </ActionButton>
                      )}
                    </span>
                  ),
              }}
              empty={
                <Empty
                  icon={FolderOpen}
                  title={
                    directory ? "This directory is empty" : "The stack has no volumes or shared directories"
                  }
                />
              }
            />
            {truncated && (
              <Notice tone="info" title={`Only ${entries.length} entries of this directory are shown.`} />
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}
