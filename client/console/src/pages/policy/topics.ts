// Groups the forms by the row of docs/reference/policy.md that each names first. An answer stands under the form that it follows.
import { t } from '../../frame';
import type { FormRow } from '../../shared/statements/statement';

const TOPICS: [zh: string, en: string, clauses: number[]][] = [
  ['挂牌前的审查', 'Reviews before a listing', [40, 44, 63, 65, 76]],
  ['质量、估值与保险', 'Quality, value and insurance', [17, 18, 22, 54, 56, 57]],
  ['数据安全', 'Data security', [46, 47, 52, 53, 55, 66, 67]],
  ['个人信息与数据出境', 'Personal data and transfers abroad', [45, 61, 74]],
  ['争议与副本', 'Disputes and copies', [13, 39]],
  ['监督与处罚', 'Supervision and sanctions', [38, 49, 51, 64, 75]],
  ['收费、计划与协同', 'Fees, plans and coordination', [60, 62, 69, 70, 73, 77]],
  ['交易及其他事项', 'Trading and other matters', []],
];

function topicOf({ form }: FormRow) {
  return TOPICS.find(([, , clauses]) => clauses.includes(form.clauses[0])) ?? TOPICS.at(-1);
}

function answersTo(first: FormRow, all: FormRow[]): FormRow[] {
  const chain = new Set([first]);
  for (const { key } of chain) for (const row of all) if (row.form.answers.includes(key)) chain.add(row);
  return [...chain].slice(1);
}

/** The topics that have any of the `chosen` forms. */
export const byTopic = (chosen: FormRow[], all: FormRow[]) =>
  TOPICS.map((topic) => ({
    title: t(topic[0], topic[1]),
    forms: chosen.filter((row) => topicOf(row) === topic).map((row) => ({ ...row, next: answersTo(row, all) })),
  })).filter(({ forms }) => forms.length);
