import { expect } from "@playwright/test";
import { checkScreen, logIn, SLOW, test } from "./lab";

// WebUiOnNodesTest has given pi4 and pi5 a key for one node.
test("admits a node that asks to join", async ({ page }) => {
  await logIn(page);
  await expect(page.getByText(/pi[45] at .* asks to join/)).toBeVisible(SLOW);
  await checkScreen(page, "overview-waiting");
  await page.getByRole("button", { name: "Admit" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Admit" }).click();
  await expect(page.getByRole("article").filter({ hasText: "Ready" })).toHaveCount(5, SLOW);
});
