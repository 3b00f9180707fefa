// Walks through JSON, as client/inspect/rows/json_tokens.cc does. JSON.parse would round ID numbers and reorder keys.
const [DEPTH_MAX, KEY_LETTERS_MAX] = [100, 4096];
const damaged = () => new Error('the JSON is damaged');

export const opens = (sign: string) => sign === '{' || sign === '[';

function unquoted(token: string): string {
  try {
    if (token.includes('\\')) return JSON.parse(token);
  } catch {
    // A wrong escape stays as it was written.
  }
  return token.slice(1, -1);
}

export class JsonTokens {
  private at = 0;
  private depth = 0;

  constructor(private readonly text: string) {}

  /** Empty at the end. */
  next = () => this.text.charAt((this.at = this.inkFrom(this.at)));
  firstInside = () => this.text.charAt(this.inkFrom(this.inkFrom(this.at) + 1));
  skip = (sign: string) => this.next() === sign && ++this.at > 0;

  scalar(): string {
    const first = this.next();
    const token = this.text.slice(this.at, (this.at = this.scalarEnd(this.at)));
    if (first === '"' && this.at <= this.text.length) return unquoted(token);
    if (/^[-\d]|^(true|false|Infinity)$/.test(token)) return token;
    if (token === 'null' || token === 'NaN') return '';
    throw damaged();
  }

  /** The keys of the next object, or an empty one for each item of an array. The caller takes each value. */
  *keys(): Generator<string> {
    const isObject = this.next() === '{';
    const close = isObject ? '}' : ']';
    this.at++;
    if (++this.depth > DEPTH_MAX) throw damaged();
    while (!this.skip(close)) {
      if (isObject && this.next() !== '"') throw damaged();
      const key = isObject ? this.scalar() : '';
      if (key.length > KEY_LETTERS_MAX || (isObject && !this.skip(':'))) throw damaged();
      yield key;
      if (!this.skip(',') && this.next() !== close) throw damaged();
    }
    this.depth--;
  }

  /** As `keys`, for the values of JSON Lines. */
  *sequence(): Generator<string> {
    for (; this.next(); this.skip(',')) yield '';
  }

  hasSequence(): boolean {
    const { text } = this;
    for (let [at, depth] = [0, 0]; at < text.length; at++) {
      if (text[at] === '"') at = this.scalarEnd(at) - 1;
      else if (opens(text[at])) depth++;
      else if ('}]'.includes(text[at]) && --depth === 0) return /[{[]/.test(text.slice(at));
    }
    return false;
  }

  private inkFrom(at: number): number {
    while (this.text.charCodeAt(at) <= 0x20) at++;
    return at;
  }

  private scalarEnd(at: number): number {
    const { text } = this;
    if (text[at] === '"') {
      for (at++; at < text.length && text[at] !== '"'; ) at += text[at] === '\\' ? 2 : 1;
      return at + 1;
    }
    while (text.charCodeAt(at) > 0x20 && !',}]'.includes(text[at])) at++;
    return at;
  }
}
