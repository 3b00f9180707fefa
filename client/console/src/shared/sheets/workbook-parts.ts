// The XML parts of an .xlsx file (ECMA-376 part 2).
import { unzipSync } from 'fflate';
import { Parser } from 'saxen';

/** Names have no namespace prefix, because programs choose their own. */
export interface XmlNode {
  name: string;
  attributes: Record<string, string | undefined>;
  children: XmlNode[];
  text: string;
}

const UNPACKED_BYTES_MAX = 64 << 20;
const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** Returns a function that charges a cost. A few bytes can ask for much, so it throws a RangeError beyond `limit`. */
export function budget(limit: number): (cost: number) => void {
  return (cost) => {
    limit -= cost;
    if (limit < 0) throw new RangeError('the workbook is too large');
  };
}

export const child = (node: XmlNode | undefined, name: string) => node?.children.find((one) => one.name === name);
export const isTrue = (value?: string) => value === '1' || value === 'true';
const localName = (name: string) => name.slice(name.indexOf(':') + 1);

// The parser's own decoder breaks characters beyond U+FFFF, which occur in Chinese names.
const decoded = (xml: string) =>
  xml
    .replace(/\r\n?/g, '\n')
    .replace(/&(?:#(x[\da-fA-F]{1,6}|\d{1,7})|(amp|lt|gt|quot|apos));/g, (_, point: string, name: string) =>
      name ? ENTITIES[name] : String.fromCodePoint(Math.min(Number(`0${point}`), 0x10ffff)),
    );

/** Names of parts ignore case and %20 escapes, and some programs write them with backslashes. */
const keyOf = (path: string) =>
  new URL(`file:///${path.replace(/^[/\\]+/, '')}`).pathname
    .replace(/%([\da-f]{2})/gi, (_, byte: string) => String.fromCharCode(parseInt(byte, 16)))
    .toLowerCase();

export class Parts {
  readonly #parts: Map<string, Uint8Array>;
  readonly #read = new Set<string>();
  readonly #spendParsed = budget(UNPACKED_BYTES_MAX); // Many sheets can name one part.

  constructor(bytes: Uint8Array) {
    const spend = budget(UNPACKED_BYTES_MAX);
    const parts = unzipSync(bytes, {
      filter({ name, size, originalSize }) {
        const isXml = /\.(xml|rels)$/i.test(name);
        if (isXml) spend(Math.max(size, originalSize));
        return isXml;
      },
    });
    this.#parts = new Map(Object.entries(parts).map(([name, part]) => [keyOf(name), part]));
  }

  has(path: string): boolean {
    return this.#parts.has(keyOf(path));
  }

  wasRead(path: string): boolean {
    return this.#read.has(keyOf(path));
  }

  /** Hands each element that has a reader to it, and keeps nothing else. */
  read(path: string, readers: Record<string, (node: XmlNode) => void>): void {
    const part = this.#parts.get(keyOf(path));
    if (!part) throw new Error(`${path} is missing`);
    this.#read.add(keyOf(path));
    this.#spendParsed(part.length);
    const open: XmlNode[] = [];
    const addText = (text: string) => open.length && (open[open.length - 1].text += text);
    const parser = new Parser();
    parser.on('openTag', (tag, attributes) => {
      const name = localName(tag);
      if (open.length === 0 && !Object.hasOwn(readers, name)) return;
      const pairs = Object.entries(attributes()).map(([key, value]) => [localName(key), decoded(value)]);
      const node = { name, attributes: Object.fromEntries(pairs), children: [], text: '' };
      open.at(-1)?.children.push(node);
      open.push(node);
    });
    parser.on('closeTag', () => {
      const node = open.pop();
      if (node && open.length === 0) readers[node.name](node);
    });
    parser.on('text', (text) => addText(decoded(text)));
    parser.on('cdata', addText);
    parser.parse(new TextDecoder(part[0] === 0xff ? 'utf-16le' : 'utf-8').decode(part));
  }

  /** The relationships of a part, or with an empty path those of the package. */
  links(path: string): { id: string; type: string; path: string }[] {
    const folder = path.slice(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    const links: ReturnType<Parts['links']> = [];
    this.read(`${folder}_rels/${path.slice(folder.length)}.rels`, {
      Relationship: ({ attributes: { Id = '', Type = '', Target = '' } }) =>
        links.push({
          id: Id,
          type: Type.split('/').at(-1) ?? '',
          path: Target.startsWith('/') ? Target : folder + Target,
        }),
    });
    return links;
  }
}
