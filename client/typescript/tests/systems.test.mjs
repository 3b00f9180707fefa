// Goal: the package keeps its files on Windows and macOS as it does on Linux.
// Method: run.py runs this file here, and again under each system that other_systems.cjs simulates.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { Destination } from "../dist/files/destination.js";
import { moveFile } from "../dist/files/disk.js";
import { keepEdition } from "../dist/files/kept_editions.js";
import { ServedFiles } from "../dist/files/served_files.js";
import { digest, toHex, WrongContent } from "../dist/index.js";
import { openProfile } from "../dist/node.js";

const TEXT = "雨量\r\n1\n\x1a2";
const chain = { id: "ab".repeat(32), hash: "sha256" };
const scratch = mkdtempSync(join(tmpdir(), "sanquan-systems-"));
after(() => rmSync(scratch, { recursive: true }));

function folderWith(files, mode = 0o600) {
  const folder = mkdtempSync(join(scratch, "scene-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode });
  return folder;
}

const held = (folder) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));

function download(to, sent, { breaks = false } = {}) {
  return Destination.use(chain, { to }, (destination) =>
    destination.receive(toHex(digest("sha256", Buffer.from(TEXT))), undefined, async (part) => {
      await destination.announce(Buffer.byteLength(TEXT), "");
      await part.write(sent, (await part.stat()).size);
      if (breaks) throw new Error("broken link");
    }),
  );
}

test("a download is rejected or resumed, and leaves nothing else", async () => {
  const folder = folderWith({ "雨.csv": "old" });
  const to = join(folder, "雨.csv");
  await assert.rejects(download(to, "wrong"), WrongContent);
  await assert.rejects(download(to, TEXT.slice(0, 3), { breaks: true }), /broken link/);
  await download(to, TEXT.slice(3));
  assert.deepEqual(held(folder), { "雨.csv": TEXT, "雨.csv.rejected": "wrong" });
});

test("only Windows refuses its forbidden names", async () => {
  for (const name of ["12:30.csv", "Nul.csv", "why?", "end."]) {
    const done = download(join(scratch, name), TEXT);
    await (process.env.SANQUAN_AS === "win32" ? assert.rejects(done, /Windows does not allow/) : done);
  }
  await download(join(scratch, "console.csv"), TEXT);
});

test("a file is replaced once a scanner lets go", async () => {
  const folder = folderWith({ draft: TEXT, state: "old" });
  const scanner = await open(join(folder, "state"));
  await Promise.all([moveFile(join(folder, "draft"), join(folder, "state")), scanner.close()]);
  assert.deepEqual(held(folder), { state: TEXT });
});

test("a seller lists a read-only file and keeps an edition", async () => {
  const folder = folderWith({ "雨.csv": TEXT }, 0o400);
  const [served, file] = [new ServedFiles(folder, "X-S"), join(folder, "雨.csv")];
  await served.add("A", file);
  assert.equal((await served.find(file)).asset, "A");
  const { path } = await keepEdition(served.folder, chain, { asset: "A", file });
  assert.equal(readFileSync(path, "utf8"), TEXT);
});

test("a key opens after an editor saved its files", async () => {
  const profile = `chain_id = "${chain.id}"\r\nkeys_dir = "."\r\nnodes = [{ address = "127.0.0.1:1", tls_pin = "${chain.id}" }]`;
  for (const [passphrase, line] of [
    ["long enough", "\ufefflong enough\r\n"],
    ["as it stood\r", "as it stood\r\n"],
  ]) {
    const pem = generateKeyPairSync("ed25519").privateKey.export({
      type: "pkcs8",
      format: "pem",
      cipher: "aes-256-cbc",
      passphrase,
    });
    await openProfile(
      folderWith({ "client.toml": profile, "X-A.pem": pem.replaceAll("\n", "\r\n"), passphrase: line }),
      "X-A",
    );
  }
});
