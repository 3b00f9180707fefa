// Who holds an office, so that a page can say whom to ask.
import { locale, text, word } from './language';
import { genesis, me } from './state';

/** The holders that the network began with. Later ones are not listed, because only a walk over all roles finds them. */
export const officesWith = (role: string): string[] =>
  (genesis.value?.roles ?? []).filter((held) => held.role === role).map(({ organisation }) => organisation);

const foundingName = (id: string) => text(genesis.value?.organisations.find((one) => one.id === id)?.name);

export const officeNames = (role: string): string =>
  new Intl.ListFormat(locale(), { type: 'disjunction' }).format(officesWith(role).map(foundingName)) || word(role);

/** Genesis spells a role as SETTLEMENT_BANK, and the register as settlement-bank. */
export const isOffice = (role: string): boolean =>
  me.value?.roles.includes(role.toLowerCase().replaceAll('_', '-')) ?? false;
