// VAT, and the numbers of invoices.
import type { decoded } from '@sanquan/client';
import { count, money, monthName, percent } from '../../format';
import { t } from '../../language';
import { vatText } from '../../vat';
import type { Wordings } from './deed';
import { quoted } from './marks';
import { listingText } from './phrases';
import type { Listing, Reading } from './reading';

/** The node's amounts are those of the listed price, so an agreed price gets only the rate. */
export function vatNote({ vat, terms }: Listing, price?: decoded.Money): string | undefined {
  return vat && vatText(price?.amount === terms.price?.amount ? vat : { ...vat, amount: undefined }, price?.currency);
}

async function taxedListing({ listing, listing_reference: reference }: decoded.SetVat, read: Reading) {
  if (listing) return { it: await listingText(listing, read), isNew: false };
  const fresh = read.operations.find((one) => one.create_listing?.reference === reference)?.create_listing;
  const name = fresh ? await read.title(fresh.asset) : quoted(reference);
  return fresh
    ? { it: t(`${name}的新挂牌`, `the new listing of ${name}`), isNew: true }
    : { it: t(`自编号为${name}的挂牌`, `the listing with the reference ${name}`), isNew: false };
}

export const invoiceWordings = {
  async set_vat(terms, read) {
    const { rate_basis_points, not_included } = terms;
    const rate = percent(rate_basis_points);
    const earlier = t('此前的订单仍按原税率', 'Earlier orders keep their rate');
    if (terms.exempt) {
      const listed = terms.listing || terms.listing_reference ? await taxedListing(terms, read) : undefined;
      const what = listed?.it ?? t('未另行注明税率的收入', 'all income without a rate of its own');
      return {
        does: t(`注明${what}免征增值税`, `state that ${what} is exempt from VAT`),
        notes: [!listed?.isNew && earlier],
        isAside: listed?.isNew,
      };
    }
    if (!terms.listing && !terms.listing_reference)
      return {
        does: t(`将默认增值税税率设为 ${rate}`, `state a usual VAT rate of ${rate}`),
        notes: [
          t('未另行注明税率的收入均按此税率含税计算', 'It is included in all income that has no rate of its own'),
          earlier,
        ],
      };
    const { it, isNew } = await taxedListing(terms, read);
    return {
      does: t(`注明${it}适用 ${rate} 增值税`, `state VAT of ${rate} for ${it}`),
      notes: [vatText({ rate_basis_points, included: !not_included }), !isNew && earlier],
      isAside: isNew,
    };
  },
  async record_invoice({ number, customer, month, total, credit_note, sales }, read) {
    const [who, period, sum] = [await read.party(customer), monthName(month) || quoted(month), money(total)];
    const blue = credit_note && /^reverses:(.+)/.exec(sales[0] ?? '')?.[1];
    const paper = (credit_note ? t('红字发票', 'the credit note ') : t('发票', 'the invoice ')) + quoted(number);
    return {
      does: t(
        `登记就 ${period}的业务开给${who}的${paper}，价税合计 ${sum}`,
        `record ${paper} to ${who} for ${period}, of ${sum} with VAT`,
      ),
      notes: [
        sales.some((sale) => sale.startsWith('prepaid:')) &&
          t('该发票为预付款提前开具', 'It invoices a prepaid order in advance'),
        blue
          ? t(`冲销发票${quoted(blue)}`, `It reverses the invoice ${quoted(blue)}`)
          : sales.length > 0 && t('对应业务笔数：', 'Sales that it names: ') + count(sales.length),
      ],
      money: total,
    };
  },
  void_invoice: ({ number }) => ({
    does: t(`撤销发票${quoted(number)}的登记`, `void the record of the invoice ${quoted(number)}`),
    notes: [
      t(
        '该号码在各月份的登记一并撤销，税务系统中的发票不受影响',
        'That holds for all its months, and changes nothing in the tax system',
      ),
    ],
  }),
} satisfies Partial<Wordings>;
