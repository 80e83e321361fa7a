import { expect } from "@playwright/test";
import { createHmac } from "node:crypto";
import {
  button,
  checkScreen,
  clusterStatus,
  dialog,
  lab,
  link,
  logIn,
  on,
  press,
  setting,
  SLOW,
  test,
  visit,
} from "./lab";

// AppLoginOnNodesTest has deployed wiki and notes with the login, and photos without it.
const PASSWORD = "a-long-password";

function oneTimeCode(key: string, stepsAhead: number) {
  const bits = [...key].reduce(
    (all, digit) => all * 32n + BigInt("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(digit)),
    0n,
  );
  const bytes = (value: bigint | number, length: number) =>
    Buffer.from(value.toString(16).padStart(2 * length, "0"), "hex");
  const hash = createHmac("sha1", bytes(bits, 20))
    .update(bytes(Math.floor(Date.now() / 30_000) + stepsAhead, 8))
    .digest();
  return String((hash.readUInt32BE(hash[19]! & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

test("an admin turns the login on, and chooses the apps of a guest", async ({ page }) => {
  on(
    "pi1",
    "sh",
    "-c",
    `pcctl user add ben --role guest && echo ${PASSWORD} | pcctl user passwd ben --password-stdin`,
  );
  await logIn(page);
  await visit(page, "/stacks/photos/access");
  await page.getByLabel("Require the cluster's login").check();
  await checkScreen(page, "access");
  await button(page, "Show plan").click();
  await press(page, "Deploy");
  await expect(page.getByText("The cluster's login protects photos.lab.test")).toBeVisible(SLOW);

  await visit(page, "/settings/users");
  await button(page, "Apps: ben").click();
  for (const app of ["wiki", "notes"]) await dialog(page).getByLabel(app, { exact: true }).check();
  await press(page, "Save");
  await expect(page.getByRole("cell", { name: "notes, wiki" })).toBeVisible();
});

test("a guest logs in once, opens two apps but no third, and outlasts the leader", async ({ playwright }) => {
  const { leader, nodes } = clusterStatus();
  const survivor = nodes.find(({ name }) => name !== leader)!;
  const browser = await playwright.chromium.launch({
    executablePath: setting("PC_CHROMIUM"),
    args: [`--host-resolver-rules=MAP *.test ${survivor.address}`, "--no-proxy-server"],
  });
  const page = await (await browser.newContext()).newPage();
  async function enterPassword() {
    await page.getByLabel("User name").fill("ben");
    await page.getByLabel("Password").fill(PASSWORD);
    await button(page, "Log in").click();
  }

  await page.goto("https://cluster.lab.test");
  await enterPassword();
  await expect(page.getByRole("link")).toHaveText(["notes.lab.test", "wiki.lab.test"]);
  await button(page, "Turn on one-time codes").click();
  const key = await dialog(page).locator("code").first().innerText();
  await dialog(page).getByLabel("Code from the app").fill(oneTimeCode(key, 0));
  await press(page, "Turn on");
  await expect(button(page, "Turn off one-time codes")).toBeVisible();
  await button(page, "Log out").click();
  await expect(button(page, "Log in")).toBeVisible();

  await page.goto("https://wiki.lab.test/version?page=2#top");
  await enterPassword();
  await page.getByLabel("One-time code").fill(oneTimeCode(key, 1));
  await button(page, "Log in").click();
  await expect(page).toHaveURL("https://wiki.lab.test/version?page=2#top");
  await page.goto("https://notes.lab.test/headers");
  await expect(page.locator("body")).toContainText('"ben"');
  await page.goto("https://photos.lab.test/");
  await expect(page.getByRole("alert")).toContainText("not allowed to open photos");
  await expect(link(page, "wiki.lab.test")).toBeVisible();
  await checkScreen(page, "guest");

  lab("kill", leader!);
  try {
    // A connection to the dead node's replica can hang, but the login must refuse nothing.
    await expect(() => page.goto("https://wiki.lab.test/version", { timeout: 5000 })).toPass(SLOW);
    // This lasts longer than the agent keeps its copy of the sessions.
    const statuses = await page.evaluate(async () => {
      const all: number[] = [];
      for (const end = Date.now() + 50_000; Date.now() < end;) {
        all.push(
          await fetch("/version", { signal: AbortSignal.timeout(5000) }).then(
            ({ status }) => status,
            () => 0,
          ),
        );
        await new Promise((resolve) => setTimeout(resolve, 250));
      }
      return all;
    });
    console.log(
      `${statuses.filter((status) => status === 200).length} of ${statuses.length} requests succeeded`,
    );
    expect(statuses.filter((status) => status !== 0 && status !== 200)).toEqual([]);
    expect(statuses.slice(-20)).toEqual(Array(20).fill(200));
    await expect(page).toHaveURL("https://wiki.lab.test/version");
  } finally {
    await browser.close();
    lab("boot", leader!);
  }
});
