// Addresses of the form #/PAGE/ID?QUERY, which need nothing from the server.
import { reactive } from 'vue';
import { presentAddress } from './old-addresses';

export type Query = Record<string, string | number | boolean | undefined | null>;

/** Leaves out empty values, and escapes all that a browser would, because requests are signed as sent. */
export function queryText(query: Query = {}): string {
  const given = Object.entries(query)
    .map(([name, value]) => [name, String(value ?? '')])
    .filter(([, value]) => value);
  return given.length ? `?${new URLSearchParams(given)}`.replaceAll('+', '%20') : '';
}

function current() {
  const hash = presentAddress(location.hash);
  // Replacing the entry lets Back pass over the old address.
  if (hash !== location.hash) history.replaceState(null, '', hash);
  const [, page, id = '', query] = /^#\/([^/?]*)\/?([^?]*)(.*)$/.exec(hash) ?? [];
  // Unlike decodeURIComponent, URLSearchParams accepts a truncated escape.
  return {
    page: page || 'shop',
    id: new URLSearchParams(`id=${id}`).get('id') ?? '',
    query: Object.fromEntries(new URLSearchParams(query)),
  };
}

export const route = reactive(current());
addEventListener('hashchange', () => Object.assign(route, current()));

export const link = (page: string, id?: string, query?: Query) =>
  `#/${page}${id ? `/${encodeURIComponent(id).replaceAll('%2F', '/')}` : ''}${queryText(query)}`;

export function go(page: string, id?: string, query?: Query): void {
  location.hash = link(page, id, query);
}

const REAL_PAGES = new Map(
  Object.entries({
    asset: 'product',
    listing: 'product',
    order: 'order',
    dispute: 'dispute',
    proposal: 'proposal',
    tender: 'tender',
  }),
);

/** The best page for a state key such as `order/O-…`: its real page, or else its record. */
export function recordLink(key: string): string {
  const [kind, id, ...rest] = key.split('/');
  const page = REAL_PAGES.get(kind);
  return page && id && rest.length === 0 ? link(page, id) : link('record', key);
}

const TABLES: Record<string, string | undefined> = {
  A: 'application',
  AG: 'agreement',
  D: 'draft',
  F: 'franchise',
  G: 'grant',
  GP: 'proposal',
  L: 'listing',
  M: 'mandate',
  MT: 'meter',
  N: 'negotiation',
  O: 'order',
  ST: 'statement',
  T: 'tender',
  V: 'voucher',
};

/** The state key of an id such as O-…, whose prefix tells its table. */
export function keyOfId(id: string): string | undefined {
  const [, prefix = '', digits] = /^([A-Z]+)-([0-9A-F]{24})$/.exec(id.toUpperCase()) ?? [];
  return TABLES[prefix] && `${TABLES[prefix]}/${prefix}-${digits.toLowerCase()}`;
}
