// What buyers read about a dataset: its description, keywords, period and fields.
import type { wire } from '@sanquan/client';
import { watch } from 'vue';
import { status, t } from '../../frame';
import { fieldKeyword } from '../assets/field-keywords';
import type { Answers, Field } from '../forms/form';
import type { ChosenFile } from '../inspection/chosen-file';
import { hasHeading, type Inspection } from '../inspection/result';
import { readTable } from '../samples/sample';
import { bytesOf } from '../sheets/cells';
import { bilingual } from '../sheets/values';

// Together they are the ledger's 64 keywords, of at most 128 bytes each.
const KEYWORDS_MAX = 16;
const FIELDS_MAX = 48;
const WORD_BYTES_MAX = 120;
const HEAD_BYTES = 64 << 10;
const FIRST_DETAILS_RULES = 2;
const SEPARATORS = /[,;，；、\n]/g;

const wordsOf = (answer = '') => [...new Set(answer.split(SEPARATORS).map((word) => word.trim()))].filter(Boolean);

const checkWords = (most: number) => (answer: string) => {
  const words = wordsOf(answer);
  if (words.length > most) return t(`最多 ${most} 项。`, `Give at most ${most}.`);
  const long = words.find((word) => bytesOf(word) > WORD_BYTES_MAX);
  return long !== undefined && t(`“${long}”过长。`, `“${long}” is too long.`);
};

export function descriptionFields(): Field[] {
  const description: Field = { name: 'description', kind: 'long', label: t('数据描述', 'Description'), wide: true };
  const fields: Field[] = [
    ...((status.value?.rules ?? 1) >= FIRST_DETAILS_RULES ? [description] : []),
    {
      name: 'fields',
      label: t('数据字段', 'Fields'),
      wide: true,
      hint: t('读取自文件的表头，可以修改。', 'They are read from the file’s headings, and you can change them.'),
      check: checkWords(FIELDS_MAX),
    },
    {
      name: 'keywords',
      label: t('关键词', 'Keywords'),
      wide: true,
      hint: t('用逗号分隔。', 'Separate them with commas.'),
      check: checkWords(KEYWORDS_MAX),
    },
    { name: 'from', kind: 'date', label: t('数据起始日期', 'First day covered') },
    {
      name: 'until',
      kind: 'date',
      label: t('数据截止日期', 'Last day covered'),
      check: (until, answers) =>
        until < (answers?.from ?? '') && t('不得早于起始日期。', 'It cannot come before the first day.'),
    },
  ];
  return fields.map((field) => ({ ...field, optional: true }));
}

export function described({ description, fields, keywords, from, until }: Answers) {
  const details: wire.DatasetDetails | undefined = description ? { description: bilingual(description) } : undefined;
  return {
    keywords: [...wordsOf(keywords), ...wordsOf(fields).map(fieldKeyword)],
    // ISO 8601 writes an open end as two dots.
    temporal: from || until ? `${from || '..'}/${until || '..'}` : undefined,
    details,
  };
}

/** The first rows of a table, or none if the file is no table that we can read. */
export async function readHead(file: File): Promise<string[][]> {
  try {
    const head = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
    const isWorkbook = String.fromCharCode(...head.subarray(0, 2)) === 'PK';
    if (isWorkbook || file.size <= HEAD_BYTES) return await readTable(file);
    return (await readTable(file.slice(0, head.lastIndexOf(10) + 1))).slice(0, -1);
  } catch {
    return [];
  }
}

/** The inspection tells headings from a first row of data, which must not reach the ledger as names. */
export function fieldsIn(result?: Inspection): string {
  return (result?.inspected ? result.columns.filter(hasHeading) : [])
    .map(({ name }) => name.replaceAll(SEPARATORS, ' '))
    .filter((name) => bytesOf(name) <= WORD_BYTES_MAX)
    .slice(0, FIELDS_MAX)
    .join(', ');
}

/** Makes a function that fills in what a file reveals, and keeps what the user typed. */
export function makeSuggester(chosen: ChosenFile) {
  // The suggestions stand among the answers, so that a restored form still tells them from what was typed.
  function fill(answers: Answers, values: Answers) {
    for (const [name, value] of Object.entries(values)) {
      if (!answers[name] || answers[name] === answers[`suggested-${name}`]) answers[name] = value;
      answers[`suggested-${name}`] = value;
    }
  }
  let stop: (() => void) | undefined;
  return (file: File, answers: Answers) => {
    const number = `data-${crypto.getRandomValues(new Uint32Array(1))[0]}`;
    // A file of personal data may be named after a person, so declaring it takes those suggestions back.
    function suggestions(): Answers {
      const isPersonal = answers.source_class === 'PERSONAL_DATA';
      return {
        title: isPersonal ? number : file.name.replace(/\.\w+$/, ''),
        identifier: isPersonal ? number : file.name,
        media_type: file.type || 'application/octet-stream',
        fields: chosen.hidesColumns(answers) ? '' : fieldsIn(chosen.result),
      };
    }
    stop?.();
    stop = watch(suggestions, (values) => fill(answers, values), { immediate: true });
  };
}
