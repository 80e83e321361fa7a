import { defineConfig } from "@playwright/test";

/** The tests need a running lab. WebUiOnNodesTest and SmokeTest start one and set the PC_ variables. */
export default defineConfig({
  testDir: "tests",
  outputDir: "target/test-results",
  workers: 1,
  reporter: "list",
  timeout: 6 * 60_000,
  expect: { timeout: 30_000 },
  use: {
    viewport: { width: 1280, height: 800 },
    locale: "en-GB",
    actionTimeout: 30_000,
    // The lab's certificates are not signed by a public CA.
    ignoreHTTPSErrors: true,
    screenshot: "only-on-failure",
  },
});
