// What an issuer signs: the number of an invoice, its withdrawal, and the usual rate of VAT.
import { type api, vatOperation } from '@sanquan/client';
import { hasRules4, hasRules5, may, money, monthName, parseMoney, partyName, Problem, t } from '../../../../frame';
import { action, reasonField, sumAnswer, sumField, type Action } from '../../../../shared/forms/form';
import { rateField, vatOf } from '../../../../shared/listings/vat';
import { loadRecord, myId } from '../../../../shared/records/records';
import { invoiceFor, isCreditNote, type Owed } from './bills';
import { invoiceNumber, numberAdvice } from './values';

export const mayInvoice = () => hasRules4() && (may('sell') || may('payout'));

export function recordInvoice(owed: Owed): Action {
  const { currency, missing } = owed;
  const amountOf = (answer: string) => parseMoney(answer, currency)?.amount ?? '0';
  const left = money(missing, currency);
  const label = isCreditNote(owed) ? t('登记红字发票', 'Record a credit note') : t('登记发票', 'Record an invoice');
  return action(label, () => ({
    note: `${partyName(owed.customer)} · ${monthName(owed.month)}`,
    fields: [
      {
        name: 'number',
        label: t('发票号码', 'Invoice number'),
        hint: t('以税务系统开具的号码为准。', 'As the tax system issued it.'),
        check: (answer) => !invoiceNumber(answer) && numberAdvice(),
      },
      {
        ...sumField(currency, t('价税合计', 'Total with VAT')),
        initial: sumAnswer({ currency, amount: missing }),
        warn: (answer) =>
          BigInt(amountOf(answer)) > BigInt(missing) &&
          t(`待开票金额仅为 ${left}。`, `Only ${left} is left to invoice.`),
      },
    ],
    operations: ({ number, price }) => [{ record_invoice: invoiceFor(owed, invoiceNumber(number), amountOf(price)) }],
  }));
}

export const voidInvoice = (number: string) =>
  action(t('撤销登记', 'Void'), () => ({
    note: t(
      `发票 ${number} 录入有误或已作废的，可撤销后重新登记。退款应另开红字发票。`,
      `Void ${number} if it was mistyped or cancelled, and then record the right one. A refund needs a credit note instead.`,
    ),
    fields: [{ ...reasonField(), optional: true }],
    operations: ({ reason }) => [{ void_invoice: { number, reason } }],
  }));

const unlessAbsent = (error: Error) =>
  error instanceof Problem && error.status === 404 ? undefined : Promise.reject(error);

export const setUsualVat = () =>
  action(t('默认税率', 'Usual VAT rate'), async () => {
    const stated = await loadRecord<api.VatRecord>(`vat/${myId()}`).catch(unlessAbsent);
    const rate = stated?.rates.at(-1)?.rate_basis_points;
    const exemption =
      rate === 0 && hasRules5()
        ? await loadRecord<api.VatExemptionRecord>(`vat-exemption/${myId()}`).catch(unlessAbsent)
        : undefined;
    return {
      note: t(
        '此后的手续费、分成及未注明税率的挂牌，均按此税率含税计算。',
        'From now on it is included in your fees, your shares and the listings that state no rate.',
      ),
      fields: [rateField(rate, exemption && exemption.changed_ms.length % 2 === 1)],
      operations: (answers) => [vatOperation(vatOf(answers))],
    };
  });
