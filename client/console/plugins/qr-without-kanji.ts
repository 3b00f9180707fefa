// Most of jsQR is a table of Japanese characters. The console scans only digests, which have none.
import type { Plugin } from 'vite';

const TABLE = /exports\.shiftJISTable = \{[^}]+\}/;

export const qrWithoutKanji = (): Plugin => ({
  name: 'sanquan-qr-without-kanji',
  enforce: 'pre',
  transform(code, id) {
    if (!id.endsWith('/jsQR.js')) return undefined;
    if (!TABLE.test(code)) this.error('jsQR no longer has the table that this plugin removes');
    return code.replace(TABLE, 'exports.shiftJISTable = {}');
  },
});
