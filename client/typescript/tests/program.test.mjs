// Goal: the package runs `sanquan` safely, and a program that is absent, dies or lacks our keys never passes for an inspection.
// Method: shell scripts play a faulty program, and the real one reads local files. tests/stories/safeguards.py adds a ledger.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { checkUnsigned } from "../dist/files/file_checks.js";
import { NodeSession } from "../dist/files/node_session.js";
import { withOurNames } from "../dist/files/program.js";
import { placeNight } from "../dist/files/repeated_nights.js";
import { generateKey } from "../dist/index.js";
import { NodeClient } from "../dist/node.js";

const [folder, warnings] = [mkdtempSync(join(tmpdir(), "sanquan-program-")), []];
after(() => rmSync(folder, { recursive: true }));
const chain = { id: "ab".repeat(32), hash: "sha256" };
const client = new NodeClient({ chain, folder, nodes: ["https://a.invalid"] }).as("X-A", generateKey());
Object.assign(client, { profileIdentity: client.identity, onWarning: (message) => warnings.push(message) });

function programOf(script) {
  writeFileSync(join(folder, "sanquan"), `#!/bin/sh\n${script}\n`, { mode: 0o700 });
  Object.assign(process.env, { PATH: folder, SANQUAN_PROGRAM: "" });
  return new NodeSession(client).program();
}

test("values arrive as they are, and remarks become warnings", async () => {
  const program = programOf('shift 3; printf "%s\\n" "$@" >&2; echo {}');
  await program.run(["sell"], { title: "--yes $HOME", fee: 0, again: false, purpose: ["a", "b"] });
  assert.equal(warnings.splice(0).join("|"), "sell|--as=X-A|--title=--yes $HOME|--fee=0|--purpose=a|--purpose=b");
  await assert.rejects(program.run(["publish", "--no-data"]), { code: "BAD_REQUEST" });
  assert.equal(withOurNames("add --replaces 2: sanquan a --replaces 2"), "add `replaces: 2`: sanquan a --replaces 2");
});

test("a program that is missing or dies is an error", async () => {
  for (const script of ["echo {}; kill -9 $$", "echo {}; exit 1", "echo usage"])
    await assert.rejects(programOf(script).run(["buy"]), { code: "IO", message: /safe to repeat/ });
  process.env.SANQUAN_PROGRAM = join(folder, "absent");
  await assert.rejects(client.buy("L-1", { to: join(folder, "x") }), { code: "IO", message: /SANQUAN_PROGRAM/ });
});

test("a program that lacks an option is called too old", async () => {
  process.env.SANQUAN_PROGRAM = join(process.env.SANQUAN_BIN, "sanquan");
  for (client.language of ["zh", "en"]) {
    const run = new NodeSession(client).program().run(["publish", "A"], { unheard: 1 });
    await assert.rejects(run, { code: "UNSUPPORTED", message: /too old for `publish --unheard`/ });
  }
});

test("the program does not sign for other keys, but still finds identifiers", async () => {
  process.env.SANQUAN_PROGRAM = join(process.env.SANQUAN_BIN, "sanquan");
  const [session, file] = [new NodeSession(client.as("X-A", generateKey())), join(folder, "shops.csv")];
  assert.equal(session.program(), undefined);
  writeFileSync(file, "shop,phone\nDali,13800138000\nYuxi,13900139000\nLijiang,13700137000\n");
  await assert.rejects(checkUnsigned(session, { file }, {}), { code: "UNDECLARED_IDENTIFIERS", message: /phone/ });
  await checkUnsigned(session, { file }, { notPersonal: { phone: "hotlines" } });
  assert.match(warnings.pop(), /no inspection is signed/);
});

test("without the program, a night long ago is corrected and not doubled", async () => {
  const day = (number) => new Date(Date.UTC(2026, 0, number)).toJSON().slice(0, 10);
  const edition = (number) => ({ number, date: day(number), name: "a.csv", note: number === 1 ? "[adds rows]" : "" });
  const all = Array.from({ length: 150 }, (_, at) => edition(at + 1));
  const series = { live: true, newest: 150, period_ms: "86400000" };
  const get = async (_, { newest, before = 151, limit }) => {
    return { rules: 6, series, editions: (newest ? all.slice(0, before - 1).reverse() : all).slice(0, limit) };
  };
  const session = { get, requireEditions: async () => undefined };
  const place = (night) => placeNight(session, "A", { content: "new", name: "b.csv", date: day(7), ...night });
  assert.deepEqual([await place({ isDateStated: true }), await place({ date: day(151) })], [{ replaces: 7 }, {}]);
  await assert.rejects(place(), { code: "BAD_REQUEST", message: /replaces: 7/ });
});
