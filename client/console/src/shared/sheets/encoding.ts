// Guesses the encoding of a text from its bytes.
const SAMPLE_BYTES = 1 << 16;

export function guessEncoding(bytes: Uint8Array): string {
  if ((bytes[0] === 0xff && bytes[1] === 0xfe) || bytes[1] === 0) return 'utf-16le';
  if ((bytes[0] === 0xfe && bytes[1] === 0xff) || bytes[0] === 0) return 'utf-16be';
  // A text that begins in Chinese has its first zero byte later, at the latest in a line break.
  const lineEnd = bytes.subarray(0, SAMPLE_BYTES).findIndex((byte, at) => byte === 10 && bytes[at ^ 1] === 0);
  // In UTF-16 every separator has a zero byte. A stray NUL before a line break must not pass for that.
  const count = (...wanted: number[]) => bytes.subarray(0, SAMPLE_BYTES).filter((byte) => wanted.includes(byte)).length;
  if (lineEnd >= 0 && 2 * count(0) > count(...new TextEncoder().encode(',;\t\n')))
    return lineEnd % 2 ? 'utf-16be' : 'utf-16le';
  const start = Math.max(
    0,
    bytes.findIndex((byte) => byte > 127),
  );
  const found = (encoding: string, pattern: RegExp) =>
    new TextDecoder(encoding).decode(bytes.subarray(start, start + SAMPLE_BYTES)).match(pattern)?.length ?? 0;
  if (found('utf-8', /\ufffd/g) * 4 <= found('utf-8', /\P{ASCII}/gu)) return 'utf-8';
  // Each Chinese encoding keeps its everyday characters in one block, while Western accents stand among ASCII letters.
  let [pairs, high, simplified, traditional] = [0, 0, 0, 0];
  for (let at = 0; at < bytes.length; at++) {
    if (bytes[at] < 0x80) continue;
    const [lead, trail] = [bytes[at], bytes[++at]];
    pairs++;
    high += Number(trail >= 0x80);
    simplified += Number(lead >= 0xb0 && lead <= 0xd7 && trail >= 0xa1);
    traditional += Number(lead >= 0xa4 && lead <= 0xc6 && trail >= 0x40);
  }
  if (4 * Math.min(high, Math.max(simplified, traditional)) < pairs) return 'windows-1252';
  return traditional > simplified ? 'big5' : 'gb18030';
}
