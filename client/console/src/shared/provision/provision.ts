// Data that its owners open, share or entrust: what the node says of it, and the statement that provides it.
import type { api, wire } from '@sanquan/client';
import { get, t } from '../../frame';
import { answersTo, type Answers, type Field } from '../forms/form';
import { valuesOf } from '../records/statements';
import { bytesOf } from '../sheets/cells';
import { entrustingValues, type EntrustingTerms } from './entrusting-terms';

export type Provision = api.Provision;

export interface ProvisionTerms {
  way: string;
  file: string;
  terms?: string;
  conditions?: string[];
  offices?: string[];
  entrusting?: EntrustingTerms & { until_ms?: string };
}

const WAYS = ['open', 'application', 'shared'];
const VALUE_BYTES_MAX = 512;

export const loadProvision = async (code: string) =>
  (await get<api.ProvisionAnswer>(`/v1/assets/${encodeURIComponent(code)}/provision`)).provision;

export function wayName(way: string): string {
  if (way === 'open') return t('无条件开放', 'Open data');
  if (way === 'entrusted') return t('授权运营', 'Operated by a platform');
  return way === 'application' ? t('有条件开放', 'On application') : t('部门共享', 'Shared between offices');
}

/** A statement's value is one line. */
export const oneLine = (written = '') => written.replace(/\s+/g, ' ').trim();
export const linesOf = (written = '') => written.split('\n').map(oneLine).filter(Boolean);
export const checkLength = (answer: string) =>
  bytesOf(oneLine(answer)) > VALUE_BYTES_MAX &&
  t('内容过长，每段最多约 170 个汉字。', 'This is too long. A paragraph can have about 500 letters.');

export const provisionOperation = (
  code: string,
  { way, file, terms, conditions, offices, entrusting }: ProvisionTerms,
): wire.Operation => ({
  make_statement: {
    form: 'provision',
    subject: `asset/${code}`,
    values: valuesOf({
      way,
      file: oneLine(file),
      conditions,
      terms: oneLine(terms),
      office: [...new Set(offices)],
      ...(entrusting && entrustingValues(entrusting)),
    }),
  },
});

export const termsIn = (answers: Answers, file: string): ProvisionTerms => ({
  way: answers.way,
  file,
  terms: answers.terms,
  conditions: linesOf(answers.conditions),
  offices: answers.way === 'shared' ? answersTo(answers, 'office') : [],
});

/** No way is chosen in advance, because what was opened cannot be taken back from those who have it. */
export const provisionFields = (before?: ProvisionTerms, mayOpen = true): Field[] => [
  {
    name: 'way',
    wide: true,
    label: t('提供方式', 'Way of provision'),
    choices: WAYS.filter((way) => mayOpen || way !== 'open').map((value) => ({ value, label: wayName(value) })),
    initial: before?.way,
    warn: (way) =>
      way === 'open' &&
      t(
        '经主管部门批准后，任何人无须账户即可下载完整文件。',
        'Once the authority approves, anybody can download the whole file, without an account.',
      ),
  },
  {
    name: 'conditions',
    kind: 'long',
    wide: true,
    label: t('开放条件', 'Conditions'),
    hint: t('任何人均可查看这些条件，每份申请由贵方审批。', 'Anybody can read them, and you decide each application.'),
    initial: before?.conditions?.join('\n'),
    asked: ({ way }) => way === 'application',
    check: (answer) => linesOf(answer).map(checkLength).find(Boolean) ?? false,
  },
  {
    name: 'office',
    kind: 'party',
    wide: true,
    many: true,
    optional: Boolean(before?.offices?.length),
    label: before?.offices?.length ? t('新增共享对象', 'Also share with') : t('共享对象', 'Share with'),
    asked: ({ way }) => way === 'shared',
  },
  {
    name: 'terms',
    wide: true,
    optional: true,
    label: t('使用条款', 'Terms of use'),
    hint: t('可填写许可协议的名称、网址或一句话。', 'The name of a licence, its address, or one sentence.'),
    initial: before?.terms,
    check: checkLength,
  },
];
