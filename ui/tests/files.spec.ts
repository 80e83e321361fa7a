import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { button, checkScreen, dialog, logIn, on, press, SLOW, test, visit } from "./lab";

const DIRECTORY = "/opt/docker/services/site/shared";
const inApp = (script: string) => on("pi1", "pcctl", "stack", "exec", "site", "web", "sh", "-ec", script);

test("uploads, edits, downloads and deletes files", async ({ page }) => {
  inApp(
    "mkdir /data/conf; printf 'a=1\\r\\n' > /data/conf/app.ini; chown -R 70:71 /data/conf; chmod 640 /data/conf/*",
  );
  await logIn(page);
  await visit(page, "/stacks/site/files");
  await button(page, "web:/data").click();
  await button(page, "conf").click();

  await button(page, "Edit app.ini").click();
  await dialog(page).getByLabel("Content").fill("a=2\nb=ä\n");
  await checkScreen(page, "edit-file");
  await press(page, "Save");
  await expect(page.getByText("Saved app.ini.")).toBeVisible(SLOW);
  expect(inApp("stat -c '%u:%g %a' /data/conf/app.ini; cat /data/conf/app.ini")).toBe(
    "70:71 640\na=2\r\nb=ä\r\n",
  );

  const buffer = Buffer.from(Array.from({ length: 700_000 }, (_, index) => index % 251));
  const photo = { name: "my photo.jpg", mimeType: "image/jpeg", buffer };
  await page.locator("input[type=file]").setInputFiles(photo);
  await expect(button(page, "Download my photo.jpg")).toBeEnabled(SLOW);
  await checkScreen(page, "files");
  const download = page.waitForEvent("download");
  await button(page, "Download my photo.jpg").click();
  expect(readFileSync(await (await download).path()).equals(buffer)).toBe(true);

  await page.locator("input[type=file]").setInputFiles(photo);
  await expect(dialog(page)).toContainText("These files are replaced: my photo.jpg");
  await press(page, "Cancel");

  await button(page, "Delete my photo.jpg").click();
  await press(page, "Delete");
  await expect(button(page, "Delete my photo.jpg")).toBeHidden(SLOW);
  expect(inApp("ls -A /data/conf")).toBe("app.ini\n");
});

test("does not follow a link that replaces an open directory", async ({ page }) => {
  on("pi1", "sh", "-c", `mkdir ${DIRECTORY}/swap && echo harmless > ${DIRECTORY}/swap/passwd`);
  await logIn(page);
  await visit(page, "/stacks/site/files");
  await button(page, "web:/shared").click();
  await button(page, "swap").click();
  await expect(button(page, "Edit passwd")).toBeVisible();

  inApp("rm -r /shared/swap; ln -s /etc /shared/swap");
  await button(page, "Edit passwd").click();

  await expect(page.getByText("symbolic links are not followed")).toBeVisible();
  await expect(dialog(page)).toBeHidden();
});
