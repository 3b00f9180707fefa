// The decisions of authorities, of the leading group, and of those who are asked to sign a draft.
import { type api, encode, type wire } from '@sanquan/client';
import { get, t, word } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import {
  action,
  choicesOf,
  daysField,
  evidenceField,
  inDays,
  just,
  primary,
  reasonField,
  withReason,
  type Field,
  type Form,
} from '../forms/form';
import { loadRecord } from '../records/records';

export const levelField = (initial: string): Field => ({
  name: 'level',
  label: t('数据级别', 'Level'),
  initial,
  choices: choicesOf('GENERAL', 'IMPORTANT', 'CORE'),
});

export const certify = (asset: string) => primary(t('发证', 'Certify'), () => just({ certify_asset: { asset } }));

export const grade = (asset: string, claimed: string) =>
  primary(t('复核分级', 'Grade'), () => ({
    fields: [
      levelField(claimed),
      evidenceField(
        t(
          '请选择分级复核意见书，其中应写明查看了哪些数据、依据哪项标准定级。',
          'Choose your grading report, which says what data you examined and which standard gives this level.',
        ),
      ),
      { ...reasonField(), optional: true, hint: t('降低级别时必填。', 'Required when you lower the level.') },
    ],
    operations: ({ level, evidence, reason }) => [
      { review_grading: { asset, level, evidence, reason } as wire.ReviewGrading },
    ],
  }));

export const reviewForm = (asset: string, kind: string, sector = ''): Form => ({
  note: word(kind),
  fields: [
    {
      name: 'result',
      label: t('结论', 'Result'),
      choices: [
        { value: 'passed', label: t('通过', 'Passed') },
        { value: 'failed', label: t('不通过', 'Failed') },
      ],
    },
    daysField('days', t('有效期', 'Valid for'), 365),
    evidenceField(
      t(
        '请选择经签批的审查意见书，其中应写明审查范围、发现的问题和结论。',
        'Choose your signed review report, which says what you examined, what you found and what you conclude.',
      ),
    ),
    { ...reasonField(), optional: true, hint: t('不通过时必填。', 'Required when the data fails.') },
  ],
  operations: ({ result, days, evidence, reason }) => [
    {
      record_review: {
        asset,
        kind,
        sector,
        passed: result === 'passed',
        evidence,
        reason,
        valid_until_ms: inDays(days),
      } as wire.RecordReview,
    },
  ],
});

export const review = (asset: string, kind: string, sector = '') =>
  primary(t('出具审查结论', 'Record the review'), () => reviewForm(asset, kind, sector));

/** `known` is empty when the reader may not see who objected. */
export function decideObjection(asset: string, known: string) {
  const decide = (label: string, upheld: boolean) =>
    action(label, async () => ({
      record: known ? await loadRecord<object>(`objection/${asset}/${known}`) : undefined,
      fields: [{ name: 'objector', kind: 'party', label: t('异议方', 'Objector'), initial: known }, reasonField()],
      operations: ({ objector, reason }) => [{ resolve_objection: { asset, objector, upheld, reason } }],
    }));
  return [decide(t('异议成立', 'Uphold'), true), decide(t('驳回异议', 'Dismiss'), false)];
}

export const appeal = (asset: string, objector: string) =>
  primary(t('申诉', 'Appeal'), () => ({
    fields: [
      reasonField(),
      evidenceField(t('请选择申诉书及支持申诉的材料。', 'Choose your written appeal, with what supports it.')),
    ],
    operations: ({ reason, evidence }) => [{ appeal_objection: { asset, objector, reason, evidence } }],
  }));

export const answerDraft = (draft: string) => [
  primary(t('审阅', 'Read the draft'), async () => {
    const { draft: found } = await get<api.DraftAnswer>(`/v1/drafts/${draft}`);
    // SECURITY: the signing dialogue shows the draft only if it has this digest.
    const content = fingerprint(encode('SubmitDraft', found.draft));
    return just({ sign_draft: { draft, content } });
  }),
  action(t('拒绝', 'Decline'), () => withReason((reason) => ({ cancel_draft: { draft, reason } }))),
];

const hexField = (name: string, label: string, digits: number): Field => ({
  name,
  label,
  check: (answer) =>
    answer.split(/\s+/).some((part) => part.length !== digits || /[^0-9a-f]/.test(part)) &&
    t(`应为 ${digits} 位字符，限 0–9 和 a–f。`, `Enter ${digits} characters from 0–9 and a–f.`),
});

// SECURITY: the ids are typed from the evidence. Copying them from the ledger would confirm whatever keys the exchange entered.
export const confirm = (id: string) =>
  primary(t('核实', 'Confirm'), () => ({
    fields: [
      hexField('keys', t('材料所载的密钥编号，以空格分隔', 'Key ids in the evidence, separated by spaces'), 32),
      evidenceField(
        t('请选择该机构出具的、载明密钥编号的书面材料。', 'Choose the organisation’s own letter that names its keys.'),
      ),
    ],
    operations: ({ keys, evidence }) => [{ confirm_organisation: { id, key_ids: keys.split(/\s+/), evidence } }],
  }));
