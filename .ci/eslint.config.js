// ESLint's recommended rules for all JavaScript, except the files that are older than this check.
"use strict";

const { createRequire } = require("node:module");
const { realpathSync } = require("node:fs");

// The project has no node_modules: the rules come from the ESLint that is running.
const { builtinRules } = createRequire(realpathSync(process.argv[1]))("eslint/use-at-your-own-risk");
const recommended = [...builtinRules].filter(([, rule]) => rule.meta.docs.recommended).map(([name]) => [name, "error"]);

const browser = `AbortController AbortSignal Blob TextDecoder TextDecoderStream TextEncoder URL atob btoa confirm crypto fetch
  history localStorage location performance sessionStorage setTimeout`.split(/\s+/);

module.exports = [
  // Do not add a source file to this list.
  {
    ignores: [
      "**/target/",
      "runs/",
      "report/src/main/resources/dev/minos/report/{common,live,operations,report}.js",
    ],
  },
  { rules: Object.fromEntries(recommended) },
  { files: ["**/*.js"], languageOptions: { sourceType: "script", globals: { document: "readonly", window: "readonly" } } },
  {
    files: ["kv-node/src/main/resources/dev/minos/kv/http/ui/*.js"],
    languageOptions: { sourceType: "module", globals: Object.fromEntries(browser.map((name) => [name, "readonly"])) },
  },
  { files: [".ci/*.js"], languageOptions: { sourceType: "commonjs", globals: { process: "readonly" } } },
];
