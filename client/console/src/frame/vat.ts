// What a listing says about VAT, in the words that pages and signing sentences share. The node computes the amounts.
import type { RawVat } from '@sanquan/client';
import { money, percent } from './format';
import { t } from './language';

/** It has no full stop. */
export function vatText({ rate_basis_points, included, amount, total, exempt }: RawVat, currency?: string): string {
  const [rate, vat, all] = [percent(rate_basis_points), money(amount, currency), money(total, currency)];
  if (exempt) return t('免征增值税', 'It is exempt from VAT');
  if (!rate_basis_points) return t('增值税税率为 0%', 'The VAT rate is 0%');
  if (included)
    return Number(amount)
      ? t(`价格含 ${rate} 增值税 ${vat}`, `The price includes ${vat} of VAT at ${rate}`)
      : t(`价格含 ${rate} 增值税`, `The price includes VAT at ${rate}`);
  return Number(amount)
    ? t(
        `价格不含税：买方须在账本之外另向卖方支付 ${rate} 增值税 ${vat}，价税合计 ${all}`,
        `VAT at ${rate} comes on top. The buyer owes the seller ${vat} outside the ledger, which makes ${all} in all`,
      )
    : t(
        `价格不含税：买方须在账本之外另向卖方支付 ${rate} 增值税`,
        `VAT at ${rate} comes on top. The buyer owes it to the seller outside the ledger`,
      );
}
