// The form in which owners change what buyers read about a registered dataset.
import type { api, wire } from '@sanquan/client';
import { get, language, t } from '../../frame';
import { fieldsOf, topicsOf } from '../assets/field-keywords';
import { action, reasonField, type Answers, type Field } from '../forms/form';
import { bilingual } from '../sheets/values';
import { described, descriptionFields } from './description';

/** Requirements are chosen by these keywords, so only an authority may change them. */
const isCoded = (word: string) => /^(label|class|schema):/.test(word);
const isBilingual = (words?: wire.Text) => Boolean(words?.zh && words.en);

function answersOf({ dataset: { dataset }, details }: api.Asset): Answers {
  const shown = (words?: wire.Text) => words?.[language.value] || words?.zh || words?.en || '';
  const [from = '', until = ''] = dataset.temporal.split('/').map((day) => /^\d{4}-\d\d-\d\d/.exec(day)?.[0]);
  return {
    title: shown(dataset.title),
    description: shown(details?.description),
    fields: fieldsOf(dataset.keywords).join(', '),
    keywords: topicsOf(dataset.keywords.filter((word) => !isCoded(word))).join(', '),
    from,
    until,
  };
}

/** What the reader left alone keeps its bytes. The whole entry is sent, because only that can empty a field. */
function revision(entry: api.Asset, answers: Answers): wire.Operation {
  const [{ dataset }, before, after] = [entry.dataset, answersOf(entry), described(answers)];
  const changed = (...names: string[]) => names.some((name) => answers[name] !== before[name].trim());
  function reworded(name: string, words?: wire.Text): wire.Text | undefined {
    if (!changed(name)) return words;
    if (isBilingual(words)) return { ...words, [language.value]: answers[name] };
    return answers[name] ? bilingual(answers[name]) : undefined;
  }
  return {
    revise_dataset: {
      asset: entry.code,
      dataset: {
        ...dataset,
        title: reworded('title', dataset.title),
        // An import keeps the digest of its description here.
        ...(changed('description') && { description: undefined }),
        ...(changed('keywords', 'fields') && { keywords: [...after.keywords, ...dataset.keywords.filter(isCoded)] }),
        ...(changed('from', 'until') && { temporal: after.temporal }),
      },
      details: { ...entry.details, description: reworded('description', entry.details?.description) },
      replace: true,
      reason: answers.reason,
    },
  };
}

function revisionNote({ dataset: { dataset }, details }: api.Asset): string {
  const sentences = [
    t(
      '已售出的许可不受影响，账本保留原描述。',
      'Running licences stay as they are, and the ledger keeps the earlier words.',
    ),
    dataset.real_time &&
      t(
        '修改“数据描述”后，主管部门须重新批准该系列，之后才能发布下一版。',
        'If you change Description, the offices must approve the series again before its next edition.',
      ),
    [dataset.title, details?.description].some(isBilingual) &&
      t(
        '此处修改中文内容；英文内容请切换语言后修改。',
        'You edit the English text. Switch the language to edit the Chinese one.',
      ),
  ];
  return sentences.filter(Boolean).join(t('', ' '));
}

export const editDescription = (code: string) =>
  action(t('修改描述', 'Edit the description'), async () => {
    const entry = await get<api.Asset>(`/v1/assets/${code}`);
    const before = answersOf(entry);
    const title: Field = { name: 'title', label: t('数据名称', 'Title'), wide: true };
    // An imported entry may have more keywords than this form would take.
    const filled = (field: Field): Field => ({
      ...field,
      initial: before[field.name],
      check: (answer, all) =>
        (field.kind === 'date' || answer !== before[field.name]) && (field.check?.(answer, all) ?? false),
    });
    return {
      note: revisionNote(entry),
      fields: [...[title, ...descriptionFields()].map(filled), reasonField()],
      signers: () => entry.asset.owners.map(({ organisation }) => organisation),
      operations: (answers) => [revision(entry, answers)],
    };
  });
