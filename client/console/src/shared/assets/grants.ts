// Owners grant the right to operate or to use an asset, and grantors take it back.
import type { api, wire } from '@sanquan/client';
import { date, duration, hasRules4, ledgerTime, parseMoney, partyName, t } from '../../frame';
import {
  action,
  basisPoints,
  DAY_MS,
  daysField,
  inDays,
  priceField,
  withReason,
  type Answers,
  type Field,
  type Form,
} from '../forms/form';
import { loadFranchises, sectorOf } from '../records/franchises';
import type { Asset, Grant } from '../records/records';
import { loadEarlierTerms } from './earlier-terms';

// A browser's clock may run ahead of the ledger's, and the grant should be usable at once.
const CLOCK_MARGIN_MS = 60_000;

const USUAL_DAYS = 730;
// One call often costs less than a fen.
const PER_CALLS = 1000;

/** Under an exclusive franchise, the ledger accepts only its holder as the operator, and only until it ends. */
function holderFields(franchise?: api.FranchiseRecord): Field[] {
  const holder = { name: 'holder', label: t('被授权方', 'Holder') };
  const term = t('授权期限', 'Term');
  if (!franchise) return [{ ...holder, kind: 'party' }, daysField('days', term, USUAL_DAYS)];
  const { platform, valid_until_ms } = franchise;
  const daysLeft = (Number(valid_until_ms) - ledgerTime()) / DAY_MS;
  const ends = date(valid_until_ms);
  return [
    {
      ...holder,
      initial: platform,
      choices: [
        {
          value: platform,
          get label() {
            return partyName(platform);
          },
        },
      ],
      hint: t(`该机构独家经营本行业数据，至 ${ends}。`, `It alone may operate this sector’s data, until ${ends}.`),
    },
    daysField('days', term, USUAL_DAYS, daysLeft < 1 ? Math.floor(daysLeft * 100) / 100 : Math.floor(daysLeft)),
  ];
}

function grantForm({ code, asset }: Asset, fields: Field[], terms: (answers: Answers) => wire.GrantRight): Form {
  return {
    fields,
    signers: () => asset.owners.map((owner) => owner.organisation),
    operations(answers) {
      const term = { valid_from_ms: String(ledgerTime() - CLOCK_MARGIN_MS), valid_until_ms: inDays(answers.days) };
      return [{ grant_right: { asset: code, holder: answers.holder, ...term, ...terms(answers) } }];
    },
  };
}

export async function operationForm(asset: Asset): Promise<Form> {
  const holder = holderFields((await loadFranchises(sectorOf(asset.code))).find(({ exclusive }) => exclusive));
  const share: Field = {
    name: 'share',
    kind: 'number',
    label: t('所有权人分成（%）', "Owners' share (%)"),
    hint: t('适用于此后每笔收入，含衍生产品。', 'It applies to every later price, including those of products.'),
    check: (answer) =>
      !(basisPoints(answer) > 0 && basisPoints(answer) <= 10_000) &&
      t('请输入 0.01 至 100。', 'Enter a number from 0.01 to 100.'),
  };
  const calls = {
    ...priceField('CNY', t('每千次调用的最低价', 'Least for 1,000 calls')),
    name: 'calls',
    optional: true,
  };
  const earlier = await loadEarlierTerms(asset.code);
  const form = grantForm(
    asset,
    [
      ...holder,
      share,
      { ...priceField('CNY', t('最低售价', 'Lowest price')), optional: true },
      ...(hasRules4() ? [calls] : []),
      earlier.field,
    ],
    (answers) => ({
      right: 'OPERATION_MANAGEMENT',
      actions: ['AGGREGATE', 'PROCESS', 'LIST', 'PRICE', 'SUBLICENSE'],
      owners_basis_points: basisPoints(answers.share),
      price_min: answers.price ? parseMoney(answers.price, 'CNY') : undefined,
      ...(answers.calls && { call_price_min: parseMoney(answers.calls, 'CNY'), per_calls: PER_CALLS }),
      ...(answers.lowers === 'yes' && { lowers_terms: true }),
    }),
  );
  return { ...form, preview: earlier.preview };
}

export const grantActions = (asset: Asset) => [
  action(t('指定销售方', 'Choose who sells'), () => operationForm(asset)),
  action(t('授权使用', 'Allow use'), () =>
    grantForm(asset, holderFields(), () => ({ right: 'USAGE', actions: ['USE'] })),
  ),
];

/** The time that a paid licence has gained. */
export const addedText = (ms = '0') => t(`已因停用顺延 ${duration(ms)}`, `Extended by ${duration(ms)} for stops`);

export const revoke = ({ id }: Grant) =>
  action(t('撤销', 'Revoke'), () =>
    withReason(
      (reason) => ({ revoke_right: { grant: id, reason } }),
      t(
        '撤销后无法恢复，依据此授权的挂牌和衍生产品将不能继续出售。',
        'This cannot be undone. Listings and products that rest on this grant can no longer be sold.',
      ),
    ),
  );
