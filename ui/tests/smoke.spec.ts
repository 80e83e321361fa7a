import { expect } from "@playwright/test";
import { checkAccessibility, logIn, test } from "./lab";

test("logs in with a link and shows the cluster", async ({ page }) => {
  await logIn(page);
  await expect(page.getByRole("article", { name: "pi1" })).toContainText("Ready");
  await checkAccessibility(page, "overview");

  await page.getByRole("link", { name: "Storage", exact: true }).click();
  await expect(page.getByText("/opt/docker", { exact: true })).toBeVisible();

  await page.getByRole("link", { name: "Settings" }).click();
  await expect(page.getByRole("textbox", { name: "cluster.yml" })).toContainText("nodes:");
});
