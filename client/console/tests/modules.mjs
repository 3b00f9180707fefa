// Loads the console's modules without a browser, for tests of what needs no page and no network.
import { fileURLToPath } from 'node:url';
import { createServer } from 'vite';

/** `frame` is the source that stands in for src/frame/index.ts, whose components need a page. */
export async function openModules(frame) {
  const load = (id) => (id.endsWith('/src/frame/index.ts') ? frame : undefined);
  const vite = await createServer({
    root: fileURLToPath(new URL('..', import.meta.url)),
    plugins: [{ name: 'stand-in-frame', enforce: 'pre', load }],
    server: { middlewareMode: true, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
    ssr: { resolve: { conditions: ['sanquan-source', 'node'] } },
  });
  return { load: (name) => vite.ssrLoadModule(`/src/${name}.ts`), close: () => vite.close() };
}
