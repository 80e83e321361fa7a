import type { Schemas } from "../api/client";
import { Remedy } from "./basics";

type Finding = Schemas["Finding"];

/** The pages that can do what the remedies of findings suggest, by the start of their codes. */
const PAGES: [codes: RegExp, name: string, href: string][] = [
  [/^(backup|restore|cluster-paused)/, "Backups", "/backups"],
  [/^(updates|reboot|replicas|mixed|maintenance)-/, "Maintenance", "/maintenance"],
  [/^(volume|heal|brick|block|database)-/, "Storage", "/storage"],
  [/^(vip|dynamic|dns-record|cpu)-/, "Nodes", "/nodes"],
  [/^certificate-/, "Certificates", "/settings/certificates"],
  [/^source-/, "Git sources", "/deploy/git"],
  [/^alert-/, "Alerts", "/events"],
  [/^configuration-/, "cluster.yml", "/settings"],
];

const STACK_TABS: Partial<Record<Finding["code"], string>> = {
  "job-failed": "/jobs",
  "service-not-starting": "/logs",
  "deployment-rolled-back": "/history",
};

/** Replaces the remedies that name a command for something that the linked page can do. */
const ON_PAGE: Partial<Record<Finding["code"], string>> = {
  "alert-delivery-failed": "Check the alert settings and their secrets, then send a test alert.",
  "backup-failed": "Fix the cause, then start a backup.",
  "backup-inconsistent":
    "Add the label that stops the stack during its backup, or that excludes the file. Then start a backup.",
  "backup-not-configured": "Set up backups.",
  "backup-too-old": "Start a backup, unless one is running.",
  "block-volume-copies-differ": "Repair the volume, and choose the copy to keep.",
  "block-volume-filling":
    "Raise x-size of the volume in the compose file. For photos and other media, move it to shared storage.",
  "cluster-paused": "When the original cluster is gone, resume this one.",
  "cpu-throttled": "Add a fan or a heat sink, or reduce the load.",
  "database-on-shared-volume": "Move the directory that the service mounts to a block volume.",
  "deployment-failed": "Read the logs, fix the cause and deploy again, or roll back in the history.",
  "deployment-rolled-back": "Fix the cause and deploy again, or roll back to keep the running revision.",
  "device-missing":
    "Plug the device into a node that can run the service, or correct its path in the stack. The page of a node lists its devices.",
  "job-failed": "Read the job's logs, fix the cause, and run it again.",
  "maintenance-window-missed": "Fix the cause before the next window, or install the updates now.",
  "mixed-versions": "Upgrade the cluster.",
  "reboot-required": "Reboot the nodes one at a time.",
  "replicas-on-one-node": "Check that every node can get its image, then rebalance the cluster.",
  "restore-failed": "Restore the backup again. The failed operation shows the cause.",
  "restore-test-failed": "Fix the cause, then start a backup and test it.",
  "service-not-starting": "Its logs show the cause.",
  "updates-available": "Install them on one node at a time.",
  "volume-split-brain": "Compare the versions, and choose one.",
};

/** The remedy of a finding, with a link to the page that solves it. */
export function FindingRemedy({ finding: { code, subject, affected, remedy } }: { finding: Finding }) {
  const stack = [subject, ...affected].find(({ kind }) => kind === "stack")?.name;
  const [, name, href] = PAGES.find(([codes]) => codes.test(code)) ?? [
    ,
    stack,
    `/stacks/${stack}${STACK_TABS[code] ?? ""}`,
  ];
  const text = (name && ON_PAGE[code]) || remedy;
  return (
    <>
      {text && <Remedy text={text} />}
      {name && href !== location.pathname && <a href={href}>Open {name}</a>}
    </>
  );
}
