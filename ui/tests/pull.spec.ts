import { expect } from "@playwright/test";
import { button, checkScreen, dialog, logIn, press, setting, SLOW, test, visit } from "./lab";

// The stack pg17 is running, and PC_IMAGE is a new image in a slow registry.
test("shows the pull before an update", async ({ page }) => {
  await logIn(page);
  await visit(page, "/stacks/pg17/compose");
  const editor = page.getByRole("textbox", { name: "Compose file" });
  await expect(editor).toContainText("image:");
  await editor.fill((await editor.innerText()).replace(/image: .*/, `image: ${setting("PC_IMAGE")}`));
  await button(page, "Show plan").click();
  await press(page, "Deploy");

  await expect(dialog(page)).toContainText(/Pulling \S+ on .*\([\d.]+ \w+\)/, SLOW);
  await checkScreen(page, "pull");
  await expect(dialog(page)).toContainText("pg17 is running.", SLOW);
});
