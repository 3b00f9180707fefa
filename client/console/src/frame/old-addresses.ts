// Bookmarks and mails hold the addresses of released consoles. Each leads to the page that took over its job.

/** The first pattern that matches a whole path counts. The old query is kept, and wins over the new one. */
const MOVES: [old: string, now: string][] = [
  ['desk/buy', 'shop'],
  ['desk/orders|order', 'purchases/orders'],
  ['desk/holdings', 'purchases'],
  ['desk/licences', 'purchases/licences'],
  ['desk/data', 'products'],
  ['desk/offers', 'products/offers'],
  ['desk/statement', 'finance/statement'],
  ['desk(/.*)?', 'inbox'],
  ['asset/(.+)', 'product/$1?tab=record'],
  ['(?:sell|register)/(.+)', 'product/$1?tab=sale'],
  ['sell|register', 'products/new'],
  ['hosting', 'products/files'],
  ['money', 'finance'],
  ['books/(issue|received)', 'finance/$1'],
  ['books(/.*)?', 'finance/statement'],
  ['(team|notices)(/.*)?', 'settings/$&'],
];

/** Returns any other address as it is. */
export function presentAddress(hash: string): string {
  const [, path = '', search = ''] = /^#\/([^?]*?)\/?(?:\?(.*))?$/.exec(hash) ?? [];
  if (path === 'register' && new URLSearchParams(search).get('from') === 'sheet') return '#/products/import';
  for (const [old, now] of MOVES) {
    const pattern = new RegExp(`^(?:${old})$`);
    if (pattern.test(path))
      return `#/${[path.replace(pattern, now), search].filter(Boolean).join(now.includes('?') ? '&' : '?')}`;
  }
  return hash;
}
