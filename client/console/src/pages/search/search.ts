// Finds an id by its shape, an asset through the node's search, and other names by reading their registers.
import type { api } from '@sanquan/client';
import { get, keyOfId, link, Problem, recordLink, type Text } from '../../frame';
import { ASSET_CODE } from '../../frame/fields';

export interface Hit {
  kind: 'organisation' | 'asset' | 'node';
  id: string;
  name?: Text;
  href: string;
}

type Page = Partial<api.OrganisationPage & api.AssetPage & api.NodePage>;

const PAGES_PER_STEP = 20;
const HITS_PER_STEP = 50;

/** The page of the one thing that the words can name. */
export async function addressOf(words: string): Promise<string | undefined> {
  const [upper, lower] = [words.toUpperCase(), words.toLowerCase()];
  const key = keyOfId(words);
  if (key) return recordLink(key);
  const exists = (path: string) =>
    get(path).then(
      () => true,
      (error) => (error instanceof Problem && [400, 404].includes(error.status) ? false : Promise.reject(error)),
    );
  const code = upper.replace(/^C-(DEMO-)?/, '');
  if (ASSET_CODE.test(code) && (await exists(`/v1/assets/${code}`))) return link('product', code);
  if (/^[0-9a-f]{64}$/.test(lower) && (await exists(`/v1/transactions/${lower}`)))
    return link('record', `transaction/${lower}`);
}

const entries = ({ organisations = [], assets = [], nodes = [] }: Page): Hit[] => [
  ...organisations.map(
    ({ id, organisation }): Hit => ({
      kind: 'organisation',
      id,
      name: organisation.name,
      href: link('record', `organisation/${id}`),
    }),
  ),
  ...assets.map(({ code, title }): Hit => ({ kind: 'asset', id: code, name: title, href: link('product', code) })),
  ...nodes.map(({ name }): Hit => ({ kind: 'node', id: name, href: link('network') })),
];

/** Reads a bounded part of the registers at each step, so that a large ledger cannot stall the page. */
export class Search {
  hits: Hit[] = [];
  registers = ['organisations', 'nodes', 'assets'];
  cursor?: string;

  constructor(readonly words: string) {}

  matches({ kind, id, name }: Hit): boolean {
    const plain = (written: string) => written.normalize('NFKC').toLowerCase();
    const known = plain([id, name?.zh, name?.en].join(' '));
    return (
      kind === 'asset' ||
      plain(this.words)
        .split(/\s+/)
        .every((part) => known.includes(part))
    );
  }

  async step(): Promise<void> {
    const enough = this.hits.length + HITS_PER_STEP;
    const wanted = { [/^[0-9a-f]{64}$/.test(this.words) ? 'content' : 'q']: this.words, limit: HITS_PER_STEP };
    for (let pages = 0; pages < PAGES_PER_STEP && this.registers.length && this.hits.length < enough; pages++) {
      const page = await get<Page>(`/v1/${this.registers[0]}`, {
        ...(this.registers[0] === 'assets' ? wanted : { limit: 500 }),
        cursor: this.cursor,
      });
      const read = entries(page);
      this.hits.push(...read.filter((hit) => this.matches(hit)));
      this.cursor = page.next_cursor;
      if (!this.cursor) this.registers.shift();
    }
  }
}
