import { expect } from "@playwright/test";
import { checkScreen, logIn, on, test } from "./lab";

// WebUiOnNodesTest has put app.yml into split-brain.
const SLOW = { timeout: 180_000 };

test("resolves a split-brain after an approval", async ({ page }) => {
  const dialog = page.getByRole("dialog");
  await logIn(page);
  await page.getByRole("link", { name: "Storage", exact: true }).click();
  await expect(page.getByRole("cell", { name: "/app.yml" })).toBeVisible(SLOW);
  await checkScreen(page, "split-brain");

  await page.getByRole("button", { name: "Resolve", exact: true }).click();
  await dialog.getByLabel("Keep").selectOption("The version on pi2");
  await dialog.getByRole("button", { name: "Show plan" }).click();
  await dialog.getByRole("button", { name: "Resolve" }).click();
  await page.getByRole("button", { name: "Review" }).click();
  await checkScreen(page, "approval");
  await dialog.getByRole("button", { name: "Approve" }).click();

  await expect(page.getByRole("heading", { name: /docker/ })).toContainText("Healthy", SLOW);
  await expect.poll(() => on("pi3", "tail", "-n", "1", "/opt/docker/app.yml").trim()).toBe("pi2");
});
