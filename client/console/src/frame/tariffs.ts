// The exchanges' tariffs, and how a listing's fee compares with them.
import { type api, askedFee, feeOf, readTariffs, TARIFF_QUERY, type Tariffs, type wire } from '@sanquan/client';
import { percent } from './format';
import { t } from './language';
import { getAll } from './ledger';
import { hasRules4 } from './state';

export const loadTariffs = async (): Promise<Tariffs> =>
  hasRules4()
    ? readTariffs(await getAll('/v1/statements', (page: api.StatementPage) => page.statements, TARIFF_QUERY))
    : {};

/** Without a full stop. Empty unless the listing pays less than its exchange asks. */
export function lowFeeText(tariffs: Tariffs, terms: wire.CreateListing): string {
  const [fee, asked = 0] = [feeOf(terms.split), askedFee(tariffs, terms)];
  if (fee >= asked) return '';
  return t(
    `交易中心服务费为 ${percent(fee)}，低于收费标准 ${percent(asked)}`,
    `The exchange’s fee is ${percent(fee)}, below its tariff of ${percent(asked)}`,
  );
}
