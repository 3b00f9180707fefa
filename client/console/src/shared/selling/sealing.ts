// A seller's choice to deliver only sealed.
import type { Operation } from '@sanquan/client';
import { hasRules4, t } from '../../frame';
import type { Field } from '../forms/form';

export function sealingFields(isSealed = false): Field[] {
  const choices = [
    { value: 'plain', label: t('不要求', 'Not required') },
    { value: 'sealed', label: t('仅限密封交付', 'Required') },
  ];
  const hint = t(
    '买方不能仅凭投诉白得文件，但须用命令行购买。每位所有权人均须同意。',
    'A mere complaint then never makes the file free, but buyers need the command line. Each owner must consent.',
  );
  const initial = isSealed ? 'sealed' : 'plain';
  return hasRules4() ? [{ name: 'sealing', label: t('密封交付', 'Sealed delivery'), choices, initial, hint }] : [];
}

export const sealedConsent = (asset: string): Operation => ({
  make_statement: { form: 'sealed-consent', subject: `asset/${asset}` },
});
