import { expect, type Page } from "@playwright/test";
import { createHmac } from "node:crypto";
import {
  button,
  checkScreen,
  clusterStatus,
  dialog,
  link,
  logIn,
  on,
  press,
  setting,
  SLOW,
  test,
  visit,
} from "./lab";

// The tests run in order, and start with a cluster on which nothing is deployed.

// These belong to the lab's stand-in for DuckDNS.
const DOMAIN = "myhome.duckdns.org";
const TOKEN = "064a0540-864c-4f0f-8bf5-23857452b0c1";

const fill = (page: Page, label: string, text: string) => page.getByLabel(label, { exact: true }).fill(text);

const expectStatus = (host: string, status: string, ...options: string[]) =>
  expect
    .poll(
      () =>
        on(
          "pi1",
          "curl",
          "-ksLo/dev/null",
          "-w%{http_code}",
          "--resolve",
          `${host}:443:127.0.0.1`,
          ...options,
          `https://${host}/`,
        ),
      { timeout: 60_000 },
    )
    .toContain(status);

async function deploy(page: Page, stack: string, plan: string) {
  await button(page, "Show plan").click();
  await expect(dialog(page)).toContainText(plan);
  await press(page, "Deploy");
  await expect(dialog(page)).toContainText(`${stack} is running.`, SLOW);
}

test("sets the domain and the floating address, and deploys a catalogue app", async ({ page }) => {
  await logIn(page);
  await expect(button(page, "Set up: Backups")).toBeVisible();
  await checkScreen(page, "overview-new");
  await button(page, "Set up: Domain and certificates").click();
  await fill(page, "Domain", DOMAIN);
  await fill(page, "Token", "wrong");
  await fill(page, "E-mail address", "me@lab.test");
  await fill(page, "Floating address", clusterStatus().nodes[0]!.address!.replace(/\d+$/, "9"));
  await checkScreen(page, "domain");
  await press(page, "Show plan");
  await expect(dialog(page)).toContainText("DuckDNS rejected the token", SLOW);
  await fill(page, "Token", TOKEN);
  await press(page, "Show plan");
  await expect(dialog(page)).toContainText("will overwrite it", SLOW);
  await press(page, "Apply");
  await expect(page.getByRole("row", { name: /^core/ })).toContainText("Running", SLOW);
  await expect(button(page, "Set up: Floating address")).toBeHidden();

  await visit(page, "/deploy/catalogue");
  await expect(page.getByRole("link", { name: /^Immich/ })).toBeVisible();
  await checkScreen(page, "catalogue");
  await page.getByLabel("Category").selectOption("Development");
  await expect(page.getByRole("link", { name: /^Immich/ })).toBeHidden();
  await fill(page, "Search the catalogue", "gitea");
  await page.locator("a.card").click();
  await expect(page.getByLabel("Domain", { exact: true })).toHaveValue(`gitea.${DOMAIN}`);
  await page.getByText("More settings").click();
  await fill(page, "Version", "1.25.5"); // The version of the lab's image.
  await expect(page.getByRole("cell", { name: "GITEA_DOMAIN", exact: true })).toBeVisible();
  await checkScreen(page, "catalogue-app");
  await deploy(page, "gitea", `gitea.${DOMAIN}`);
  await checkScreen(page, "catalogue-deployed");
  await expectStatus(`gitea.${DOMAIN}`, "200", "--no-insecure", "--cacert", "/root/root.pem");
});

test("backs the app up, and changes its domain", async ({ page }) => {
  const key = on(
    "pi1",
    "sh",
    "-c",
    "cd /root && ssh-keygen -qt ed25519 -N '' -f key && mkdir -p .ssh && cat key.pub >> .ssh/authorized_keys && cat key",
  );
  await logIn(page);
  await button(page, "Set up: Backups").click();
  await fill(page, "Repository", "sftp:root@pi1:/root/backups");
  await fill(page, "Private SSH key", key);
  await press(page, "Set up");
  await expect(button(page, "Download the recovery sheet")).toBeVisible(SLOW);
  await press(page, "Close");
  await expect(page.getByRole("row", { name: /^gitea/ })).toContainText(/Fails over.*Backed up/, SLOW);
  await link(page, "gitea").click();
  await link(page, "Edit").click();
  await fill(page, "Domain", `code.${DOMAIN}`);
  await deploy(page, "gitea", `code.${DOMAIN}`);
  await expectStatus(`code.${DOMAIN}`, "200");
  await expectStatus(`gitea.${DOMAIN}`, "404");
});

test("edits an app with the form that created it", async ({ page }) => {
  on("pi1", "sh", "-c", "printf mounted | pcctl secret set token");
  await logIn(page);
  await link(page, "Deploy").click();
  await fill(page, "Image", setting("PC_IMAGE"));
  await fill(page, "Domain", `info.${DOMAIN}`);
  await fill(page, "Container port", "9898");
  await page.getByText("More options").click();
  await fill(page, "Secret variables", "HIDDEN=kept");
  await deploy(page, "podinfo", `info.${DOMAIN}`);
  await link(page, "Show stack").click();
  await link(page, "Edit").click();
  await expect(page.getByLabel("Secret variables")).toHaveValue("HIDDEN=");
  for (const [label, text] of Object.entries({
    "Ports on the LAN": "8081:9898",
    "Health check path": "/healthz",
    "Required login": "anna",
    Password: "opensesame",
    "Cluster secrets": "token",
  }))
    await fill(page, label, text);
  await checkScreen(page, "app-edit");
  await deploy(page, "podinfo", "8081");
  await expect(dialog(page)).toContainText("Port 8081/tcp");
  await expectStatus(`info.${DOMAIN}`, "401");
  await expectStatus(`info.${DOMAIN}`, "200", "-uanna:opensesame");
  expect(
    on("pi1", "pcctl", "app", "exec", "podinfo", "sh", "-c", "echo $HIDDEN $(cat /run/secrets/token)"),
  ).toContain("kept mounted");
});

test("deploys an added catalogue entry, runs its job, and offers its update", async ({ page }) => {
  const add = (word: string) =>
    on(
      "pi1",
      "sh",
      "-c",
      'mkdir -p /root/own/report && echo "$0" > /root/own/report/stack.yml && pcctl stack catalogue --add /root/own',
      `services: {send: {image: "${setting("PC_IMAGE")}", command: [echo, ${word}], x-schedule: "0 3 1 1 *"}}`,
    );
  add("first");
  on("pi1", "pcctl", "stack", "deploy", "report", "--yes");
  add("second");
  await logIn(page);
  await link(page, "new version").click();
  await deploy(page, "report", "second");
  await press(page, "Close");
  await link(page, "Jobs").click();
  await button(page, "Run now").click();
  await press(page, "Run");
  await expect(page.getByRole("cell", { name: "Succeeded" })).toBeVisible();
  await checkScreen(page, "jobs");
  await link(page, "Show logs").click();
  await expect(page.getByRole("log")).toContainText("second");
});

test("sets up alerts, and shows five stacks on a phone", async ({ page }) => {
  on(
    "pi1",
    "pcctl",
    "app",
    "deploy",
    setting("PC_IMAGE"),
    "--name=wiki",
    `--domain=wiki.${DOMAIN}`,
    "--port=9898",
  );
  await logIn(page);
  await button(page, "Set up: Alerts").click();
  await fill(page, "ntfy topic URL", "http://127.0.0.1:9/home");
  await press(page, "Apply");
  await expect(page.getByText("Finish the setup")).toBeHidden();
  await expect(page.getByText("Alerts are set up.")).toBeHidden();
  await checkScreen(page, "overview-apps");
  await link(page, "Events").click();
  await button(page, "Send a test").click();
  await press(page, "Send");
  await expect(dialog(page).getByRole("row", { name: /ntfy/ })).toContainText("connect");
  await page.setViewportSize({ width: 390, height: 740 });
  await visit(page, "/stacks");
  await expect(page.locator(".stacks tbody tr").nth(4)).toBeInViewport({ ratio: 1 });
});

function totp(secret: string, stepsAhead: number) {
  const bits = [...secret]
    .map((digit) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(digit).toString(2).padStart(5, "0"))
    .join("");
  const step = Buffer.alloc(8);
  step.writeUInt32BE(Math.floor(Date.now() / 30_000) + stepsAhead, 4);
  const hash = createHmac("sha1", Buffer.from(bits.match(/.{8}/g)!.map((byte) => parseInt(byte, 2))))
    .update(step)
    .digest();
  return String((hash.readUInt32BE(hash[19]! & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

test("requires a one-time code after it is turned on", async ({ page }) => {
  on("pi1", "sh", "-c", "echo correct horse battery | pcctl user passwd admin --password-stdin");
  await logIn(page);
  await visit(page, "/settings/users");
  await button(page, "Turn on one-time codes").click();
  await checkScreen(page, "totp");
  const secret = (await dialog(page).locator("code").first().textContent())!;
  const used = totp(secret, 0);
  await fill(page, "Code from the app", used);
  await press(page, "Turn on");
  await expect(button(page, "Turn off one-time codes")).toBeVisible();
  await button(page, "Log out").click();
  await page.waitForURL(/\/$/);
  await fill(page, "User name", "admin");
  await fill(page, "Password", "correct horse battery");
  await button(page, "Log in").click();
  await fill(page, "One-time code", used);
  await button(page, "Log in").click();
  await expect(page.getByRole("alert")).toContainText("already used");
  await fill(page, "One-time code", totp(secret, 1));
  await button(page, "Log in").click();
  await expect(page.getByRole("heading", { name: "Overview" })).toBeVisible();
});
