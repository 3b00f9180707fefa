// Owners grant the right to operate or to use an asset, and grantors take it back.
import type { wire } from '@sanquan/client';
import { parseMoney, t } from '../../../frame';
import {
  action,
  basisPoints,
  daysField,
  inDays,
  priceField,
  withReason,
  type Answers,
  type Field,
  type Form,
} from '../forms/form';
import type { Asset, Grant } from '../records';

// A browser's clock may run ahead of the ledger's, and the grant should be usable at once.
const CLOCK_MARGIN_MS = 60_000;

function grantForm({ code, asset }: Asset, fields: Field[], terms: (answers: Answers) => wire.GrantRight): Form {
  return {
    fields: [
      { name: 'holder', kind: 'party', label: t('被授权方', 'Holder') },
      daysField('days', t('授权期限', 'Term'), 730),
      ...fields,
    ],
    signers: () => asset.owners.map((owner) => owner.organisation),
    operations(answers) {
      const term = { valid_from_ms: String(Date.now() - CLOCK_MARGIN_MS), valid_until_ms: inDays(answers.days) };
      return [{ grant_right: { asset: code, holder: answers.holder, ...term, ...terms(answers) } }];
    },
  };
}

export function operationForm(asset: Asset): Form {
  const share: Field = {
    name: 'share',
    kind: 'number',
    label: t('所有权人分成（%）', "Owners' share (%)"),
    hint: t('适用于此后每笔收入，含衍生产品。', 'It applies to every later price, including those of products.'),
    check: (answer) =>
      !(basisPoints(answer) > 0 && basisPoints(answer) <= 10_000) &&
      t('请输入 0.01 至 100。', 'Enter a number from 0.01 to 100.'),
  };
  return grantForm(
    asset,
    [share, { ...priceField('CNY', t('最低售价', 'Lowest price')), optional: true }],
    (answers) => ({
      right: 'OPERATION_MANAGEMENT',
      actions: ['AGGREGATE', 'PROCESS', 'LIST', 'PRICE', 'SUBLICENSE'],
      owners_basis_points: basisPoints(answers.share),
      price_min: answers.price ? parseMoney(answers.price, 'CNY') : undefined,
    }),
  );
}

export const grantActions = (asset: Asset) => [
  action(t('授权经营', 'Appoint an operator'), () => operationForm(asset)),
  action(t('授权使用', 'Allow use'), () => grantForm(asset, [], () => ({ right: 'USAGE', actions: ['USE'] }))),
];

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
