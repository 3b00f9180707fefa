// Prints the TypeScript client's verdict on each file of a folder, for agreement.py.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const [client, genesis, folder] = process.argv.slice(2);
const { SanquanError, verifyFile } = await import(pathToFileURL(client).href);
for (const name of readdirSync(folder)) {
  try {
    verifyFile(new Uint8Array(readFileSync(join(folder, name))), genesis);
    process.stdout.write(`${name} ok\n`);
  } catch (error) {
    process.stdout.write(`${name} ${error instanceof SanquanError ? 'refused' : 'crashed'}\n`);
  }
}
