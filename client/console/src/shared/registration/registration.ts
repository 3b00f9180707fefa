// The form that registers one dataset.
import type { api, wire } from '@sanquan/client';
import { h } from 'vue';
import { get, t, text } from '../../frame';
import { basisPoints, choicesOf, type Answers, type Field, type Share } from '../forms/form';
import { levelField } from '../governance/decisions';
import { ChosenFile } from '../inspection/chosen-file';
import { loadRecords, myId } from '../records/records';
import { isRawPersonal, saltContent, saltText } from '../forms/salt';
import { bilingual } from '../sheets/values';
import { described, descriptionFields, fieldsIn } from './description';
import { isSeries, updatesFields, updatesOf } from './updates';

export async function loadRegistrant() {
  const [{ organisation }, sectors] = await Promise.all([
    get<api.Organisation>(`/v1/organisations/${myId()}`),
    loadRecords<Required<api.SectorRecord>>('sector/'),
  ]);
  return { ...organisation, sectors };
}

export type Registrant = Awaited<ReturnType<typeof loadRegistrant>>;

export const makeChosenFile = () =>
  new ChosenFile({
    isPersonal: ({ source_class }) => source_class === 'PERSONAL_DATA',
    isDeclared: ({ source_class }) => source_class === 'PERSONAL_DATA',
    advice: () =>
      t(
        '请从文件中删除这些内容，或在“数据来源”中选择个人数据，或在下方说明其为何不属于个人信息。',
        'Remove them from the file, choose personal data under Kind of data, or explain below why they are not personal.',
      ),
  });

/** The statements follow in a second transaction. What would not fit into them must be said before the registration. */
export async function prepareRegistration(
  chosen: ChosenFile,
  answers: Answers,
  onProgress: (part: number) => void,
): Promise<void> {
  if (!chosen.result) {
    const result = await chosen.finished();
    if (!chosen.hidesColumns(answers)) answers.fields ||= fieldsIn(result);
  }
  await chosen.requireExplained(answers);
  chosen.operations('', answers);
  await saltContent({ source_class: answers.source_class }, answers, chosen.file, onProgress);
}

export const registrationFields = ({ sectors }: Registrant, chosen: ChosenFile): Field[] => [
  chosen.attach({ name: 'content', kind: 'file', label: t('数据文件', 'Data file') }),
  { name: 'title', label: t('数据名称', 'Title'), wide: true },
  { name: 'translation', label: t('英文名称', 'Chinese title'), optional: true, wide: true },
  ...updatesFields(),
  chosen.promiseField('yes', ({ updates, source_class }) => isSeries(updates) && source_class !== 'PERSONAL_DATA'),
  ...descriptionFields(),
  {
    name: 'sector',
    label: t('所属行业', 'Sector'),
    choices: sectors.map(({ key, record }) => ({ value: key.split('/')[1], label: text(record.name) })),
  },
  {
    name: 'source_class',
    label: t('数据来源', 'Kind of data'),
    choices: choicesOf('ENTERPRISE_DATA', 'PUBLIC_DATA', 'PERSONAL_DATA'),
    hint: t('个人数据须脱敏后才能出售。', 'Personal data must be desensitised before it is sold.'),
    view: ({ source_class }) =>
      isRawPersonal({ source_class }) ? h('p', { class: 'ui-hint' }, saltText()) : undefined,
  },
  {
    ...levelField('GENERAL'),
    hint: t(
      '重要数据须经安全审查，核心数据不得交易。',
      'Important data needs a security review. Core data cannot be traded.',
    ),
  },
  {
    name: 'openness',
    label: t('开放程度', 'Access'),
    choices: choicesOf('PUBLIC', 'RESTRICTED_PUBLIC', 'NON_PUBLIC'),
    hint: t('公开数据的登记信息无须登录即可查看。', 'Anybody can read the entry of a public dataset.'),
  },
  { name: 'catalogue', label: t('所属目录', 'Catalogue'), initial: myId() },
  {
    name: 'identifier',
    label: t('内部编号', 'Your own number'),
    hint: t(
      '默认为文件名，不得与贵方其他数据重复。',
      'The file’s name by default. None of your other data may have it.',
    ),
  },
  {
    name: 'publisher',
    label: t('发布单位', 'Publisher'),
    optional: true,
    hint: t('留空则为本单位。', 'Your company by default.'),
  },
  {
    name: 'media_type',
    label: t('媒体类型', 'Media type'),
    hint: t('根据文件自动填写。', 'It is read from the file.'),
  },
];

const ownership = (shares: Share[]) =>
  shares
    .map(({ organisation, percent }) => ({ organisation, basis_points: basisPoints(percent) }))
    .sort((a, b) => (a.organisation < b.organisation ? -1 : 1));

export const soleOwner = (): Share[] => [{ organisation: myId(), percent: '100' }];

export function registration(registrant: Registrant, answers: Answers, shares = soleOwner()): wire.Operation {
  const { content, title, translation, sector, source_class, level, identifier, media_type } = answers;
  const [catalogue, publisher] = [answers.catalogue, answers.publisher || text(registrant.name)];
  const { details, ...words } = described(answers);
  return {
    register_asset: {
      dataset: {
        title: bilingual(title, translation),
        access: answers.access || answers.openness,
        catalogue,
        identifier,
        publisher,
        media_type,
        ...words,
        ...updatesOf(answers.updates),
      },
      details,
      owners: ownership(shares),
      sector,
      source_class,
      level,
      content,
      region: registrant.region,
      responsible_officer: shares[0].organisation,
    } as wire.RegisterAsset,
  };
}

/** Gives an entry from a catalogue its file, and the officer that it may lack. */
export const contentOperation = (
  code: string,
  asset: { responsible_officer?: string },
  content: string,
): wire.Operation => ({
  amend_asset: { asset: code, content, responsible_officer: asset.responsible_officer ? '' : myId() },
});
