// What an operator does between receiving its grant and the first listing.
import { withVat, type wire } from '@sanquan/client';
import { h } from 'vue';
import { ledgerTime, parseMoney, t } from '../../../frame';
import {
  action,
  basisPoints,
  choicesOf,
  DAY_MS,
  daysField,
  daysMs,
  inDays,
  makeReference,
  priceField,
  primary,
  reasonField,
  sumAnswer,
} from '../../../shared/forms/form';
import type { Action, Share } from '../../../shared/forms/form';
import { loadExchangeField } from '../../../shared/forms/exchange';
import { historyField, subscriptionPlan } from '../../../shared/listings/plan-fields';
import { hasPublicListings, publicListing } from '../../../shared/listings/publicity';
import { loadTariffs, sharesWithFee } from '../../../shared/listings/tariff';
import TariffNotice from '../../../shared/listings/TariffNotice.vue';
import { statedVat, vatFields } from '../../../shared/listings/vat';
import { myId, type Asset, type Grant } from '../../../shared/records/records';
import { contentOperation } from '../../../shared/registration/registration';
import { isRawPersonal, saltContent, saltText } from '../../../shared/forms/salt';
import { loadChoices } from '../../../shared/statements/fields';
import { audienceField, furtherAudienceField } from '../../../shared/selling/audience';
import { loadArrangement } from '../../../shared/selling/delivery';
import type { Plan } from '../../../shared/selling/plan';
import { sealedConsent, sealingFields } from '../../../shared/selling/sealing';
import type { Way } from '../../../shared/selling/way';

/** The order in which the rules want a split. */
const PARTS = ['TAX', 'EXCHANGE_FEE', 'SERVICE_FEE', 'OPERATOR', 'OWNER'] as const;

/** The stages that a dataset with a single source still has to pass before it is processed. */
function earlierStages({ code, asset }: Asset, grant: Grant, reason: string): wire.Operation[] {
  const skip: wire.Operation = { declare_stage_not_needed: { asset: code, stage: 'AGGREGATED', reason } };
  if (asset.stage === 'REGISTERED') return [{ license_asset: { asset: code, grant: grant.id } }, skip];
  return asset.stage === 'LICENSED' ? [skip] : [];
}

export const sellAsItIs = (asset: Asset, grant: Grant) =>
  primary(t('按原样出售', 'Sell it as it is'), () => ({
    note: t('请说明为何无须合并或处理数据。', 'Say why the data needs neither aggregation nor processing.'),
    fields: [reasonField()],
    operations: ({ reason }) => [
      ...earlierStages(asset, grant, reason),
      { declare_stage_not_needed: { asset: asset.code, stage: 'PROCESSED', reason } },
    ],
  }));

export function processInPlace(asset: Asset, grant: Grant): Action {
  const isPersonal = asset.asset.source_class === 'PERSONAL_DATA';
  const kinds = isPersonal
    ? ['DESENSITISING']
    : ['CLEANING', 'LABELLING', 'TRANSFORMATION', 'ANNOTATION', 'DESENSITISING', 'DECRYPTION'];
  return action(t('记录数据处理', 'Record processing'), async () => ({
    note: t(
      '脱敏、解密和标注须由具备资质的第三方机构完成。',
      'Desensitising, decryption and annotation need an accredited provider.',
    ),
    fields: [
      { name: 'kind', label: t('处理方式', 'What was done'), choices: choicesOf(...kinds) },
      { name: 'operator', kind: 'party', label: t('处理方', 'Done by'), initial: isPersonal ? '' : myId() },
      { name: 'tool', label: t('工具', 'Tool') },
      { name: 'tool_version', label: t('工具版本', 'Version') },
      {
        name: 'standard',
        label: t('所依标准', 'Standard followed'),
        choices: await loadChoices('standard'),
        optional: true,
      },
      { name: 'output', kind: 'file', label: t('处理后的文件', 'The processed file') },
    ],
    signers: ({ operator }) => [operator],
    operations(answers) {
      const step = { ...answers, kind: `STEP_${answers.kind}`, input: asset.asset.content } as wire.ProcessingStep;
      return [
        ...earlierStages(asset, grant, t('单一来源', 'one source')),
        { process_asset: { asset: asset.code, grant: grant.id, steps: [step] } },
      ];
    },
  }));
}

/** Imported catalogue entries have no fingerprint, and may lack an officer. */
export const addFile = ({ code, asset }: Asset) =>
  primary(t('补充数据文件', 'Add the data file'), () => {
    let file: File | undefined;
    return {
      note: isRawPersonal(asset) ? saltText() : undefined,
      fields: [{ name: 'content', kind: 'file', label: t('数据文件', 'Data file'), chosen: (one) => (file = one) }],
      prepare: (answers, onProgress) => saltContent(asset, answers, file, onProgress),
      signers: () => asset.owners.map((owner) => owner.organisation),
      operations: ({ content }) => [contentOperation(code, asset, content)],
    };
  });

/** Each other owner gets what the grant promises, rounded up, and the operator gets the rest. A product has the node's `dues`. */
function suggestedSplit({ asset }: Asset, grant: Grant, leastShare: number, dues?: Way['dues']): Share[] {
  const others = asset.owners.filter((owner) => owner.organisation !== myId());
  const owned = others.reduce((sum, owner) => sum + owner.basis_points, 0);
  const pool = Math.max(leastShare, ((grant.owners_basis_points ?? 0) * owned) / 10_000);
  const owed =
    dues ?? Object.fromEntries(others.map((one) => [one.organisation, Math.ceil((pool * one.basis_points) / owned)]));
  const shares = Object.entries(owed).map(
    ([organisation, points]): Share => ({ part: 'OWNER', organisation, percent: String(points / 100) }),
  );
  const rest = shares.reduce((left, share) => left - basisPoints(share.percent), 10_000);
  return rest > 0 ? [{ part: 'OPERATOR', organisation: myId(), percent: String(rest / 100) }, ...shares] : shares;
}

/** A year, as in the sale form, unless the grant must leave that time for a licence and its settling. */
function offerDays({ grant }: Grant, plan?: Plan): number {
  const spareDays = (Number(grant.valid_until_ms) - ledgerTime() - (plan?.termMs ?? daysMs(90))) / DAY_MS;
  return Math.min(365, Math.max(1, Math.round(spareDays - Math.min(spareDays / 2, 60))));
}

export const list = (
  asset: Asset,
  grant: Grant,
  leastShare: number,
  { isFurther, isSeries, plan, dues }: { isFurther: boolean; isSeries: boolean; plan?: Plan; dues?: Way['dues'] },
) =>
  primary(t('挂牌', 'Create a listing'), async () => {
    const reference = makeReference();
    const isOwner = asset.asset.owners.some(({ organisation }) => organisation === myId());
    const audience = isFurther ? furtherAudienceField() : audienceField();
    const [usual, tariffs, { host }] = await Promise.all([loadExchangeField(), loadTariffs(), loadArrangement()]);
    const sealing = host ? [] : sealingFields(plan?.isSealed);
    return {
      view: () => h(TariffNotice),
      fields: [
        { ...priceField('CNY'), initial: sumAnswer(plan?.price) },
        usual,
        daysField('term', t('买方使用期', 'Licence term'), plan ? plan.termMs / DAY_MS : 90),
        daysField('days', t('挂牌期限', 'On offer for'), offerDays(grant, plan)),
        ...vatFields(plan?.vat),
        ...(asset.asset.access === 'PUBLIC' && hasPublicListings.value ? [audience] : []),
        ...(isSeries ? [historyField(plan?.series?.historyMs)] : sealing),
      ],
      shares: {
        label: t('收益分配', 'Who receives the price'),
        initial: sharesWithFee(
          suggestedSplit(asset, grant, leastShare, dues),
          usual.initial,
          tariffs[usual.initial ?? '']?.files,
        ),
        parts: PARTS,
      },
      operations({ price, exchange, term, days, access, sealing, history, ...answers }, shares) {
        const split = PARTS.flatMap((part) =>
          shares
            .filter((share) => share.part === part)
            .map(({ organisation, percent }) => ({ part, organisation, basis_points: basisPoints(percent) })),
        );
        const terms = {
          price: parseMoney(price, 'CNY'),
          split,
          exchange,
          licence_term_ms: String(daysMs(term)),
          valid_until_ms: inDays(days),
          sealed_only: sealing === 'sealed' || undefined,
          plan: isSeries ? subscriptionPlan(daysMs(term), history) : undefined,
        };
        const offer = { reference, asset: asset.code, grant: grant.id, ...terms };
        return [
          ...withVat({ create_listing: { ...offer, mode: 'TRADE_MODE', actions: ['USE'] } }, statedVat(answers)),
          ...(terms.sealed_only && isOwner ? [sealedConsent(asset.code)] : []),
          ...(access ? [publicListing(asset.code, access === 'PUBLIC')] : []),
        ];
      },
    };
  });
