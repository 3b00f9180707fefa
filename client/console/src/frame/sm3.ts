// SM3 of a file in pieces, which the client's own library cannot do. Only a network of the SM suite loads this file.
import { createSM3 } from 'hash-wasm';
import { t } from './language';

export async function openSm3() {
  const state = await createSM3().catch((cause) => {
    throw new Error(
      t(
        '计算 SM3 指纹需要 WebAssembly，但本浏览器未允许。请换用其他浏览器，或使用 sanquan 命令。',
        'An SM3 fingerprint needs WebAssembly, which this browser does not allow. Use another browser, or the sanquan command.',
      ),
      { cause },
    );
  });
  return { update: (piece: Uint8Array) => state.update(piece), finish: () => state.digest('hex') };
}
