// Vite bundles a worker apart, with its own copy of the readers of spreadsheets.
// As a second entry of the pages' build, the inspector shares their files instead.
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const MODULE = 'virtual:inspector-worker';
const SOURCE = fileURLToPath(new URL('../src/shared/scan/worker.ts', import.meta.url));

export const inspectorWorker = (): Plugin => ({
  name: 'sanquan-inspector-worker',
  resolveId: (id) => (id === MODULE ? id : undefined),
  load(id) {
    if (id !== MODULE) return undefined;
    if (this.environment.mode !== 'build') return `export default ${JSON.stringify(`/console/@fs${SOURCE}`)};`;
    return `export default import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: SOURCE })};`;
  },
});
