import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { defineConfig, type Plugin } from "vite";

const outDir = "target/classes/ui";
const manager = process.env.PC_MANAGER_URL ?? "https://10.79.0.11:7670";

/** Replaces each file of the build with its gzipped form, which the manager sends as it is. */
const gzip: Plugin = {
  name: "gzip",
  apply: "build",
  closeBundle() {
    for (const entry of readdirSync(outDir, { recursive: true, withFileTypes: true })) {
      if (entry.isFile()) {
        const file = join(entry.parentPath, entry.name);
        writeFileSync(`${file}.gz`, gzipSync(readFileSync(file), { level: 9 }));
        rmSync(file);
      }
    }
  },
};

export default defineConfig({
  plugins: [gzip],
  build: { outDir, assetsInlineLimit: 0, reportCompressedSize: false },
  server: {
    proxy: { "/v1": { target: manager, secure: false, changeOrigin: true, headers: { Origin: manager } } },
  },
});
