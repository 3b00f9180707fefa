// write-excel-file compresses a large sheet in a worker made from a blob, which the Content-Security-Policy forbids.
// This gives it a `zip` that works in the page instead.
import type { Plugin } from 'vite';

const MODULE = '\0zip-in-page';
const SOURCE = `import { zipSync } from 'fflate';
export * from 'fflate';
export const zip = (files, done) => done(null, zipSync(files));`;

export const zipInPage = (): Plugin => ({
  name: 'sanquan-zip-in-page',
  enforce: 'pre',
  resolveId: (id, importer) => (id === 'fflate' && importer?.includes('/write-excel-file/') ? MODULE : undefined),
  load: (id) => (id === MODULE ? SOURCE : undefined),
});
