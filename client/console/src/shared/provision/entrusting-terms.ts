// The terms on which an owner entrusts data to a platform company, from a form's answers or a spreadsheet's cells.
import type { api } from '@sanquan/client';
import { duration, parseMoney, t } from '../../frame';
import { basisPoints, sumAnswer, sumField, type Answers, type Field } from '../forms/form';
import { termMs } from '../forms/term';
import { loadFranchises } from '../records/franchises';

export type EntrustingTerms = Pick<api.Entrusting, 'platform' | 'basis_points' | 'term_ms' | 'price_min'>;

const plain = (written: string) => written.normalize('NFKC').trim();
const shareOf = (written: string) => basisPoints(plain(written).replace(/%$/, ''));
const withoutUnit = (written: string) => plain(written).replace(/^¥|(元|[: ]CNY)$/g, '');

function shareMistake(written: string): string | false {
  const share = shareOf(written);
  // A spreadsheet stores 30% as 0.3, and the owner would get a hundredth of what it meant.
  const isDoubtful = share <= 100 && !plain(written).endsWith('%');
  return (
    (isDoubtful || !(share > 0 && share <= 10_000)) &&
    t('请填写不超过 100% 的百分数，例如 30%。', 'Enter a percentage of up to 100%, such as 30%.')
  );
}

export function entrustingFields(before?: EntrustingTerms): Field[] {
  const minimum = sumField('CNY', t('产品最低售价', 'Lowest price of a product'));
  return [
    {
      name: 'share',
      label: t('贵方分成比例（%）', 'Your share (%)'),
      hint: t(
        '按产品的每笔收入计算；无论产品使用贵方几份数据，只计一次。',
        'It is due from each sale of a product, once, however many of your datasets that uses.',
      ),
      initial: before && `${before.basis_points / 100}%`,
      check: shareMistake,
    },
    {
      ...minimum,
      name: 'minimum',
      optional: true,
      initial: sumAnswer(before?.price_min),
      check: (answer) => minimum.check?.(withoutUnit(answer)) ?? false,
    },
    {
      name: 'term',
      label: t('授权期限', 'Term'),
      hint: t('平台公司的特许经营先行结束的，授权随之结束。', 'It ends earlier if the platform’s franchise does.'),
      initial: before ? duration(before.term_ms) : t('3 年', '3 years'),
      check: (answer) =>
        (/\d$/.test(plain(answer)) || !(termMs(answer) > 0)) &&
        t('请带上单位，例如 3 年或 180 天。', 'Enter it with its unit, such as 3 years or 180 days.'),
    },
    {
      name: 'platform',
      kind: 'party',
      optional: true,
      label: t('平台公司', 'Platform company'),
      hint: t('留空则为该行业中标的平台公司。', 'By default it is the winner of the sector’s tender.'),
      initial: before?.platform,
    },
  ];
}

async function loadPlatform(sector: string): Promise<string> {
  const running = await loadFranchises(sector);
  if (running.length === 1) return running[0].platform;
  throw new Error(
    t(
      '该行业目前没有唯一的平台公司，请选择授权给哪一家。',
      'This sector has no single platform company now. Choose the company that gets the data.',
    ),
  );
}

/** It checks the answers itself, because those of a spreadsheet have passed through no form. */
export async function loadEntrustingTerms(answers: Answers, sector: string): Promise<EntrustingTerms> {
  for (const { name, label, optional, check } of entrustingFields()) {
    const mistake = (answers[name] || !optional) && check?.(answers[name]);
    if (mistake) throw new Error(t(`${label}：${mistake}`, `${label}: ${mistake}`));
  }
  return {
    platform: answers.platform || (await loadPlatform(sector)),
    basis_points: shareOf(answers.share),
    term_ms: String(termMs(answers.term)),
    price_min: parseMoney(withoutUnit(answers.minimum)),
  };
}

export const entrustingValues = ({ platform, basis_points, term_ms, price_min }: EntrustingTerms) => ({
  platform,
  share: String(basis_points),
  term: term_ms,
  'minimum-price': price_min && `${price_min.amount} ${price_min.currency}`,
});
