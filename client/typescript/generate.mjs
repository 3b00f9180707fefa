// Writes src/generated from the node's own sources, so that a new operation, record or code needs no work here.
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { createFileRegistry, fromBinary, ScalarType } from "@bufbuild/protobuf";
import { FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import openapiTypescript, { astToString } from "openapi-typescript";
import { answerTypes } from "./answer_types.mjs";

/** @typedef {import("@bufbuild/protobuf").DescField} Field */

const root = new URL("../../", import.meta.url);
const output = new URL("src/generated/", import.meta.url);
/** @type {Record<string, string>} */
const SCALARS = {
  bool: "boolean",
  uint32: "number",
  uint64: "string",
  int64: "string",
  string: "string",
  bytes: "string",
  amount: "string",
};

/** @param {string} name @param {string[]} lines */
function write(name, lines) {
  writeFileSync(new URL(name, output), ["// Written by generate.mjs. Do not edit.", ...lines, ""].join("\n"));
}

/** @param {string} folder @param {string} suffix */
function filesIn(folder, suffix) {
  return readdirSync(new URL(folder, root))
    .filter((name) => name.endsWith(suffix))
    .sort()
    .map((name) => folder + name);
}

/** The pairs that a pattern captures in a table of the node. @param {string[]} files @param {RegExp} pattern */
function loadTable(files, pattern) {
  const rows = files.flatMap((file) => [...readFileSync(new URL(file, root), "utf8").matchAll(pattern)]);
  if (rows.length === 0) throw new Error(`${pattern} matches nothing in ${files}; update generate.mjs`);
  return JSON.stringify(Object.fromEntries(rows.map((row) => row.slice(1))));
}

function loadTypes() {
  const file = fileURLToPath(new URL("descriptors.bin", output));
  const sources = filesIn("ledger/codec/", ".proto").filter((name) => !name.endsWith("/peer.proto"));
  execFileSync(process.env.PROTOC ?? "protoc", ["--include_imports", `--descriptor_set_out=${file}`, ...sources], {
    cwd: root,
  });
  const registry = createFileRegistry(fromBinary(FileDescriptorSetSchema, readFileSync(file)));
  rmSync(file);
  return [...registry];
}

/** @param {Field} field */
function typeOf(field) {
  if (field.scalar === undefined) return (field.message ?? field.enum).name;
  const type = ScalarType[field.scalar].toLowerCase();
  if (!(type in SCALARS)) throw new Error(`${field}: src/codec.ts does not support ${type}`);
  return type === "bytes" && ["amount", "issued", "redeemed"].includes(field.name) ? "amount" : type;
}

/** @param {Field} field */
function describe(field) {
  const list = field.fieldKind === "list" || undefined;
  const optional = field.fieldKind === "message" || Boolean(field.oneof) || field.proto.proto3Optional || undefined;
  return { number: field.number, name: field.name, type: typeOf(field), list, optional, oneof: field.oneof?.name };
}

/** @param {boolean} complete whether fields that have a default are always present */
function declarations(complete) {
  return [
    ...enums.map(
      ({ name, values }) => `export type ${name} = ${values.map((value) => `"${value.name}"`).join(" | ")};`,
    ),
    ...messages.flatMap(({ name, fields }) => [
      `export type ${name} = {`,
      ...fields
        .map(describe)
        .map(
          ({ name, type, list, optional }) =>
            `  ${name}${complete && !optional ? "" : "?"}: ${SCALARS[type] ?? type}${list ? "[]" : ""};`,
        ),
      "};",
    ]),
    "export interface Messages {",
    ...messages.map(({ name }) => `  ${name}: ${name};`),
    "}",
  ];
}

mkdirSync(output, { recursive: true });
const types = loadTypes();
const messages = types.filter((type) => type.kind === "message");
const enums = types.filter((type) => type.kind === "enum");

write("wire.ts", declarations(false));
write("decoded.ts", declarations(true));
write("tables.ts", [
  'import type { Field, MessageName } from "../codec.js";',
  "export const MESSAGES: Record<string, Field[]> = {",
  ...messages.map(
    ({ name, fields }) => `  ${name}: ${JSON.stringify(fields.map(describe).sort((a, b) => a.number - b.number))},`,
  ),
  "};",
  "export const ENUMS: Record<string, [string, number][]> = {",
  ...enums.map(
    ({ name, values }) => `  ${name}: ${JSON.stringify(values.map((value) => [value.name, value.number]))},`,
  ),
  "};",
  "export const RECORDS: Record<string, MessageName> =",
  loadTable(["ledger/model/tables.def"], /TABLE\(\w+, "([a-z-]+)", (\w+),/g),
  "export const CODES: Record<number, string> =",
  loadTable(filesIn("ledger/base/codes/", ".def"), /^SANQUAN_CODE\(\w+, (\d+), "(\w+)"/gm),
]);
const document = { paths: {}, components: { schemas: {} } };
const api = await openapiTypescript(new URL("docs/openapi.yaml", root), {
  emptyObjectsUnknown: true,
  silent: true,
  // Only its hooks get to see the parsed document.
  transform: (_, { ctx }) =>
    void Object.assign(document, { paths: ctx.resolve("#/paths"), components: ctx.resolve("#/components") }),
});
write("api.ts", [astToString(api)]);
const written = messages.flatMap(({ name, fields }) =>
  fields.filter((field) => !describe(field).optional).map((field) => `${name}.${field.name}`),
);
write("answers.ts", answerTypes(document, new Set(written)));
