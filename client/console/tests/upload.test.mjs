// Goal: uploads resume and stop as they should, and no spelling of a loopback address passes for a public one.
// Method: the console's modules run without a browser, against a keeper in memory.
import assert from 'node:assert/strict';
import test, { after } from 'node:test';
import { openModules } from './modules.mjs';

const modules = await openModules(`export * from './state';
  export class Problem extends Error {}
  export const t = (_, english) => english, errorText = ({ message }) => message;`);
after(modules.close);
globalThis.addEventListener = () => undefined;
const { pauseUpload, startUpload, uploads } = await modules.load('shared/selling/upload');
const { isLoopback } = await modules.load('shared/downloads/reach');
const { Problem } = await modules.load('frame/index');

const BYTES = Buffer.from(Array.from({ length: 900_000 }, (_, index) => index % 251));
const parcel = { asset: 'asset', content: '', file: new Blob([BYTES]) };

/** It calls `accident` with the number of each request, after it has taken the piece. */
const makeKeeper = (accident) => ({
  pieceBytesMax: 256 << 10,
  held: Buffer.alloc(0),
  sizes: [],
  mayRecover: ({ message }) => message === 'cut',
  async takePiece(_, offset, piece) {
    if (offset === this.held.length) this.held = Buffer.concat([this.held, Buffer.from(await piece.arrayBuffer())]);
    accident(this.sizes.push(piece.size));
    return { received: this.held.length, isStored: this.held.length === BYTES.length };
  },
});

test('a lost answer costs one piece, and no piece exceeds the keeper’s limit', async () => {
  const keeper = makeKeeper((request) => assert(request !== 3, new Problem('cut')));
  assert(await startUpload(keeper, parcel));
  assert(keeper.held.equals(BYTES));
  assert(Math.max(...keeper.sizes) <= keeper.pieceBytesMax);
  assert.equal(uploads.size, 0);
});

test('after a pause, no byte is sent twice', async () => {
  const keeper = makeKeeper((request) => request === 2 && pauseUpload('asset'));
  assert.equal(await startUpload(keeper, parcel), false);
  assert.deepEqual([uploads.get('asset').state, keeper.sizes.length], ['paused', 2]);
  assert(await startUpload(keeper, parcel));
  assert.equal(
    keeper.sizes.reduce((sum, size) => sum + size),
    BYTES.length,
  );
});

test('a refusal is shown, and not repeated', async () => {
  const keeper = makeKeeper(() => assert.fail(new Problem('full')));
  assert.equal(await startUpload(keeper, parcel), false);
  assert.deepEqual([uploads.get('asset').failure, keeper.sizes], ['full', [0]]);
});

test('loopback addresses are known in every spelling', () => {
  const own =
    '127.0.0.1 127.9.9.9 127.1 2130706433 0.0.0.0 LocalHost a.localhost. [::1] [0::1] [::] [::ffff:127.0.0.1]';
  const others = '127.example.org localhost.example.org 192.0.2.127 [2001:db8::1] [';
  const found = `${own} ${others}`.split(' ').filter((name) => isLoopback(`${name}:8443`));
  assert.equal(found.join(' '), own);
});
