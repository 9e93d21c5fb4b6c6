import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

// Debian 12 has Node.js 18, which lacks these.
const newerThanNode18 = [
  ...["toSorted", "toReversed", "toSpliced", "isWellFormed", "toWellFormed"].map((property) => ({ property })),
  ...["union", "intersection", "difference", "isSubsetOf", "isSupersetOf"].map((property) => ({ property })),
  { object: "Object", property: "groupBy" },
  { object: "Map", property: "groupBy" },
  { object: "Array", property: "fromAsync" },
  { object: "Promise", property: "withResolvers" },
].map((rule) => ({ ...rule, message: "Node.js 18 lacks it." }));

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ["**/*.ts", "**/*.tsx"] })),
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  { files: ["**/*.mjs", "**/*.js"], rules: { "no-restricted-properties": ["error", ...newerThanNode18] } },
];
