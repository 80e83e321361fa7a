import { api, data, type Schemas } from "../api/client";
import { status } from "../api/live";
import { pcctl, printable } from "../format";
import type { Action } from "./actions";
import { Notice } from "./basics";
import { optionsOf, type Field, type Values } from "./fields";

type Operation = Schemas["OperationList.Item"];

const PATH: Field = { name: "path", label: "Directory", required: true, placeholder: "/opt/docker/…" };

export const Deletion = ({ operation }: { operation: Operation }) => (
  <Notice tone="warning" title={`This will permanently ${printable(operation.description)}.`} />
);

export const needsApproval = ({ id }: Operation) =>
  `Operation ${id} needs your approval on the Storage page.`;

/** Without a name, the user enters the path of a directory. */
export function moveVolume(name?: string): Action {
  const send = (dry_run: boolean, { path, to, node }: Values) =>
    data(
      api.POST("/v1/named-volumes/move", {
        params: { query: { name: name ?? path, dry_run } },
        body: { to: to as Schemas["VolumeMove.Request"]["to"], node: node || undefined },
      }),
    );
  const nodes = status.value?.nodes.map((node) => node.name) ?? [];
  return {
    title: name ? `Move volume ${printable(name)}` : "Move a directory that a stack mounts",
    confirm: "Move",
    fields: [
      ...(name ? [] : [PATH]),
      {
        name: "to",
        label: "Kind",
        options: { block: "Block volume", local: "Local volume", shared: "Shared directory" },
      },
      { name: "node", label: "Node", options: { "": "Any node", ...optionsOf(nodes) } },
    ],
    command: ({ path, to, node }) => pcctl("volume move", name ?? path, "--to", to, node && "--node", node),
    async preview(values) {
      const { operation, stack, copies } = await send(true, values);
      return (
        <Notice tone="warning" title={`This will ${printable(operation.description)}.`}>
          <p>
            {copies
              ? `Stack ${stack} is stopped while the files are copied and verified. The old files are kept until you delete them.`
              : "The services that use it restart there."}
          </p>
        </Notice>
      );
    },
    run: async (values) => `Started operation ${(await send(false, values)).operation.id}.`,
  };
}

/** Without a name, the user enters the path of a directory. */
export function deleteVolume(name?: string): Action {
  const send = (dry_run: boolean, { path }: Values) =>
    data(api.DELETE("/v1/named-volumes", { params: { query: { name: name ?? path, dry_run } } }));
  return {
    title: name ? `Delete volume ${printable(name)}` : "Delete a directory that no stack mounts",
    loses: "All copies that no stack uses are deleted. This cannot be undone.",
    confirm: "Delete",
    fields: name ? [] : [PATH],
    command: ({ path }) => pcctl("volume rm", name ?? path),
    preview: async (values) => <Deletion operation={await send(true, values)} />,
    run: async (values) => needsApproval(await send(false, values)),
  };
}
