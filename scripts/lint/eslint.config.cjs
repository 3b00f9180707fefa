// Rules for JavaScript, TypeScript and Vue, tests included. Run scripts/check_lint.py to apply them.
const js = require("@eslint/js");
const globals = require("globals");
const typescript = require("typescript-eslint");
const vue = require("eslint-plugin-vue");

module.exports = [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ["**/*.{ts,mts,cts,vue}"] })),
  ...vue.configs["flat/essential"].map((config) => ({ ...config, files: ["**/*.vue"] })),
  {
    files: ["**/*.vue"],
    languageOptions: { parserOptions: { parser: typescript.parser } },
    rules: { "vue/no-v-html": "error" }, // users' text stays text
  },
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: { eqeqeq: "error", "no-eval": "error", "no-implied-eval": "error", "no-var": "error", "prefer-const": "error" },
  },
];
