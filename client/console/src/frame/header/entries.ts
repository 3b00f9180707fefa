// Which pages the menu offers for a set of roles, in at most six entries. Any other page still opens by its address.

const ENTRIES_MAX = 6;
/** There are as many groups as entries, so even an organisation with every role fits. */
const GROUPS = {
  inbox: ['inbox'],
  trade: ['shop', 'purchases', 'products', 'finance'],
  oversight: ['alert', 'report', 'market', 'bank'],
  data: ['asset', 'trace'],
  governance: ['proposal', 'policy', 'tender'],
  settings: ['settings'],
};
// A public body can own, register and sell data as well.
const AUTHORITY = [...GROUPS.trade, ...GROUPS.data, 'policy'];
const OFFICES: Record<string, string[] | undefined> = {
  exchange: GROUPS.trade,
  'settlement-bank': ['finance', 'bank'],
  auditor: ['shop', ...GROUPS.oversight, ...GROUPS.data, ...GROUPS.governance],
  'informatisation-authority': [...AUTHORITY, ...GROUPS.oversight, 'tender'],
  'sector-authority': [...AUTHORITY, 'alert', 'report', 'market', 'tender'],
  'secrecy-authority': [...AUTHORITY, 'alert'],
  'cyber-security-authority': [...AUTHORITY, 'alert'],
  'leading-group': [...AUTHORITY, 'proposal', 'market'],
  office: [...AUTHORITY, 'proposal', 'market'],
};

/** An entry opens its first page, and the others appear in a second row. */
export interface Entry {
  name: string;
  pages: string[];
}

const alone = (page: string): Entry => ({ name: page, pages: [page] });
const pagesOfOffice = (role: string) => OFFICES[role.split('/')[0]];
export const isOfficeRole = (role: string) => pagesOfOffice(role) !== undefined;

/** A visitor has no list of roles. An organisation with an empty one can still own and sell data. */
export function entriesFor(roles?: string[], missing: string[] = []): Entry[] {
  if (!roles) return ['shop', 'asset', 'market', 'tender', 'verify', 'join'].map(alone);
  if (!roles.some(isOfficeRole)) return ['shop', 'inbox', 'purchases', 'products', 'finance', 'settings'].map(alone);
  const offered = ['inbox', 'settings', ...roles.flatMap((role) => pagesOfOffice(role) ?? GROUPS.trade)];
  const groups = Object.entries(GROUPS)
    .map(([name, all]) => ({ name, pages: all.filter((page) => offered.includes(page) && !missing.includes(page)) }))
    .filter(({ pages }) => pages.length);
  const all = groups.flatMap(({ pages }) => pages);
  if (all.length <= ENTRIES_MAX) return all.map(alone);
  return groups.map((group) => (group.pages.length === 1 ? alone(group.pages[0]) : group));
}
