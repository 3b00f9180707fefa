// Addresses of the form #/PAGE/ID?QUERY, which need nothing from the server.
import { reactive } from 'vue';

export type Query = Record<string, string | number | boolean | undefined | null>;

/** Leaves out empty values, and escapes all that a browser would, because requests are signed as sent. */
export function queryText(query: Query = {}): string {
  const given = Object.entries(query)
    .map(([name, value]) => [name, String(value ?? '')])
    .filter(([, value]) => value);
  return given.length ? `?${new URLSearchParams(given)}`.replaceAll('+', '%20') : '';
}

function current() {
  const [, page, id = '', query] = /^#\/([^/?]*)\/?([^?]*)(.*)$/.exec(location.hash) ?? [];
  // Unlike decodeURIComponent, URLSearchParams accepts a truncated escape.
  return {
    page: page || 'market',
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
