// The question which exchange a trade belongs to.
import { t } from '../../frame';
import type { Field } from './form';
import { loadRecords } from '../records/records';

export async function loadExchangeField(): Promise<Field> {
  const exchanges = (await loadRecords('role/'))
    .filter(({ key }) => key.endsWith('/exchange'))
    .map(({ key }) => key.split('/')[1]);
  return { name: 'exchange', kind: 'party', label: t('交易中心', 'Exchange'), initial: exchanges[0] };
}
