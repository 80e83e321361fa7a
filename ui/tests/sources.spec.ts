import { expect } from "@playwright/test";
import { button, checkScreen, dialog, logIn, press, test, visit } from "./lab";

// SourceOnNodesTest has added the source "home", whose stack "two" was rolled back.
test("shows a rollback, detaches a stack and adds a source", async ({ page }) => {
  await logIn(page);
  await visit(page, "/deploy/git");
  await expect(page.getByRole("row", { name: /^two/ })).toContainText("rolled back");
  await checkScreen(page, "sources");
  await button(page, "Detach three").click();
  await press(page, "Detach");
  await expect(button(page, "Attach three")).toBeVisible();

  await button(page, "Follow a repository").click();
  await dialog(page).getByLabel("Name").fill("other");
  await dialog(page).getByLabel("URL").fill("ssh://git@git.lab.test:2222/admin/stacks.git");
  await dialog(page).getByLabel("Directory of the stacks").fill("other");
  await checkScreen(page, "source-form");
  await press(page, "Save");
  await expect(dialog(page)).toContainText("ssh-ed25519");
});
