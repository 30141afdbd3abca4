// scripts/lint runs ESLint at the top of the repository, to which these patterns are relative.
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

const dashboard = "**/src/main/resources/**";

export default defineConfig(
  js.configs.recommended,
  { files: ["**/*.{ts,cts,mts}"], extends: [typescript.configs.recommended] },
  { files: [dashboard], languageOptions: { globals: globals.browser } },
  { ignores: [dashboard], languageOptions: { globals: globals.node } },
  // These run in Node.js, and hand functions to a browser.
  { files: ["tests/system/src/test/browser/**"], languageOptions: { globals: globals.browser } },
  { files: ["tests/system/src/test/browser/**/*.js"], languageOptions: { sourceType: "commonjs" } },
);
