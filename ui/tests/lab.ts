import { AxeBuilder } from "@axe-core/playwright";
import { test as base, expect, type Page } from "@playwright/test";
import { execFileSync } from "node:child_process";
import type { Schemas } from "../src/api/client";

export const SLOW = { timeout: 180_000 };
export const dialog = (page: Page) => page.getByRole("dialog");
export const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
export const press = (page: Page, name: string) =>
  dialog(page).getByRole("button", { name, exact: true }).click();
export const link = (page: Page, name: string) => page.getByRole("link", { name, exact: true });

export function setting(name: string): string {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set; run the browser tests with Maven, see CONTRIBUTING.md`);
  return value;
}

export function lab(command: string, ...args: string[]): string {
  const [program, ...options] = JSON.parse(setting("PC_LAB_COMMAND"));
  return execFileSync(program, [...options, command, "--lab", setting("PC_LAB"), ...args], {
    encoding: "utf8",
    stdio: "pipe",
  });
}

export const on = (node: string, ...command: string[]) => lab("exec", node, "--", ...command);

export const clusterStatus = (node = "pi1"): Schemas["ClusterStatus"] =>
  JSON.parse(on(node, "sh", "-c", "pcctl cluster status -o json || true"));

/** Returns a login link for the manager on a node. */
export const loginLink = (node: string, ...options: string[]) =>
  on(node, "pcctl", "ui", ...options).match(/https:\S+:7670\/login\S+/)![0];

export async function logIn(page: Page, node = "pi1", ...options: string[]) {
  await page.goto(loginLink(node, ...options));
  await expect(page.getByRole("heading", { name: "Overview" })).toBeVisible();
}

export const visit = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

/** Resolves the lab's domains to a node, and fails a test after a script error or a violation of the CSP. */
export const test = base.extend<{ noErrors: void }>({
  launchOptions: [
    async ({}, use) => {
      const rule = `MAP *.test ${clusterStatus().nodes[0]!.address}`;
      await use({
        executablePath: setting("PC_CHROMIUM"),
        args: [`--host-resolver-rules=${rule}`, "--no-proxy-server"],
      });
    },
    { scope: "worker" },
  ],
  noErrors: [
    async ({ page }, use) => {
      const errors: string[] = [];
      const failedRequests: string[] = [];
      page.on("requestfailed", (request) =>
        failedRequests.push(`${request.url()}: ${request.failure()?.errorText}`),
      );
      page.on("pageerror", (error) => errors.push(String(error.stack)));
      page.on(
        "console",
        (message) => /Content.Security.Policy/.test(message.text()) && errors.push(message.text()),
      );
      await use();
      expect(errors, `failed requests: ${failedRequests.slice(-20).join(", ")}`).toEqual([]);
    },
    { auto: true },
  ],
});

export async function checkAccessibility(page: Page, name: string) {
  await expect(page.getByRole("status", { name: "Loading" })).toHaveCount(0);
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
  const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
  expect
    .soft(
      serious.map(({ id, nodes }) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`),
      name,
    )
    .toEqual([]);
}

const README_IMAGES = [
  "overview-apps-light",
  "catalogue-light",
  "overview-degraded-dark",
  "storage-dark",
  "logs-light",
];

/** Checks the current screen in both themes and on a phone, and saves screenshots in target/screenshots. */
export async function checkScreen(page: Page, name: string) {
  const desktop = page.viewportSize()!;
  for (const variant of ["light", "dark", "phone"]) {
    const id = `${name}-${variant}`;
    const colorScheme = variant === "dark" ? "dark" : "light";
    await page.emulateMedia({ colorScheme });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    if (variant === "phone") {
      await page.setViewportSize({ width: 390, height: 800 });
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth), { message: `width of ${id}` })
        .toBe(390);
    } else {
      await checkAccessibility(page, id);
    }
    const fullPage = !(await page.getByRole("dialog").isVisible());
    await page.screenshot({ path: `target/screenshots/${id}.png`, fullPage });
    if (process.env.PC_SCREENSHOTS && README_IMAGES.includes(id)) {
      await page.screenshot({ path: `${process.env.PC_SCREENSHOTS}/${id}.png`, fullPage });
    }
  }
  await page.setViewportSize(desktop);
}
