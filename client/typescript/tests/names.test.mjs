// Goal: a program that was written for a release still finds every module, value and type that it imports.
// Method: the compiler lists what each built module declares, and each value must also be there when the module runs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

// An import would first scan the whole compiler for its exports.
const ts = createRequire(import.meta.url)("typescript");
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
const declarations = (module) => beside(`../dist/${module}.d.ts`);

test("every released name can be imported", async () => {
  const rows = readFileSync(beside("released_names.txt"), "utf8")
    .match(/^\w.*/gm)
    .map((line) => line.split(" "));
  const program = ts.createProgram(
    rows.map(([module]) => declarations(module)),
    { noLib: true, types: [] },
  );
  const checker = program.getTypeChecker();
  for (const [module, ...names] of rows) {
    const values = await import(`../dist/${module}.js`);
    const declared = checker.getExportsOfModule(
      checker.getSymbolAtLocation(program.getSourceFile(declarations(module))),
    );
    for (const name of names) {
      const isValue = !name.startsWith("type:");
      assert.ok(
        declared.some((symbol) => symbol.name === name.replace("type:", "")),
        `${module} declares ${name}`,
      );
      assert.ok(!isValue || name in values, `${module} exports ${name}`);
    }
  }
});
