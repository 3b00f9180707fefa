// What the site calls itself.
import { t, text } from './language';
import { partyName } from './names';
import { portal } from './portal';

/** The name in the portal's settings, or else the name of who runs it. Without a portal, the product's own. */
export function siteName(): string {
  const { name, operator = '' } = portal.value ?? {};
  return text(name) || (partyName(operator) === operator ? t('三权', 'Sanquan') : partyName(operator));
}
