// Builds the console, or with `--mode offline` the single file verify.html beside it.
import vue from '@vitejs/plugin-vue';
import { defaultClientConditions, defineConfig } from 'vite';
import { inspectorWorker } from './plugins/inspector-worker';
import { oneFile } from './plugins/one-file';
import { qrWithoutKanji } from './plugins/qr-without-kanji';
import { vocabulary } from './plugins/vocabulary';
import { zipInPage } from './plugins/zip-in-page';

export default defineConfig(({ mode }) => {
  const offline = mode === 'offline';
  return {
    base: '/console/',
    plugins: [vue(), vocabulary(), zipInPage(), inspectorWorker(), qrWithoutKanji(), offline && oneFile()],
    resolve: { conditions: ['sanquan-source', ...defaultClientConditions] },
    build: {
      outDir: process.env.SANQUAN_CONSOLE_DIR ?? 'dist',
      emptyOutDir: !offline,
      assetsInlineLimit: 0, // The Content-Security-Policy forbids data: addresses.
      cssCodeSplit: offline, // A node serves at most 400 files, so all pages share one style sheet.
      modulePreload: { polyfill: false },
      reportCompressedSize: false,
      chunkSizeWarningLimit: 800,
      // Many small files compress badly, and each of them repeats the names of those that it imports.
      rollupOptions: offline
        ? { input: 'verify.html', output: { inlineDynamicImports: true } }
        : { output: { experimentalMinChunkSize: 20_000, hoistTransitiveImports: false } },
    },
  };
});
