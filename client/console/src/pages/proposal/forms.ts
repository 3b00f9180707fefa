// The forms for the usual kinds of proposal. Nodes and whole rules are proposed from files, on the command line.
import type { wire } from '@sanquan/client';
import { loadRowsInForce, status, t, text, word, parseMoney } from '../../frame';
import { PARAMETER_TITLES } from '../../frame/parameter-titles';
import {
  loadParameter,
  parameterTitle,
  parameterUnit,
  parameterValue,
  periodName,
  POLICY_PARAMETER,
} from '../../frame/parameters';
import {
  basisPoints,
  choicesOf,
  makeReference,
  reasonField,
  type Answers,
  type Field,
  type Form,
} from '../../shared/forms/form';
import { termField, termMs, untilMs } from '../../shared/forms/term';
import { loadSetting } from '../../shared/governance/proposals';
import { loadChoices } from '../../shared/statements/fields';

type Change = Omit<wire.SubmitProposal, 'reference' | 'reason' | 'voting_ends_ms'>;
interface Questions {
  note?: string;
  fields: Field[];
  change(answers: Answers): Change;
  preview?: Form['preview'];
}

const VOTING_MS = 7 * 86_400_000;
const VOTING_BLOCKS = 1000;
const ROLES = `EXCHANGE_MEMBER DATA_USER ASSET_OWNER SERVICE_PROVIDER SECTOR_AUTHORITY EXCHANGE SETTLEMENT_BANK AUDITOR
  SECRECY_AUTHORITY CYBER_SECURITY_AUTHORITY INFORMATISATION_AUTHORITY OFFICE LEADING_GROUP`.split(/\s+/);
const PROVIDERS =
  'COLLECTION DECRYPTION DESENSITISING CLEANING ANNOTATION LABELLING VALUATION QUALITY LIABILITY_INSURANCE SECURITY'.split(
    ' ',
  );

async function roleQuestions(change: (role: wire.GrantRole, answers: Answers) => Change): Promise<Questions> {
  const only = (role: string) => ({
    optional: true,
    hint: t(`仅“${word(role)}”须填写。`, `Only for the role “${word(role)}”.`),
  });
  return {
    fields: [
      { name: 'organisation', kind: 'party', label: t('机构', 'Organisation') },
      { name: 'role', label: t('角色', 'Role'), choices: choicesOf(...ROLES) },
      { name: 'sector', label: t('行业', 'Sector'), choices: await loadChoices('sector'), ...only('SECTOR_AUTHORITY') },
      {
        name: 'service',
        label: t('服务类别', 'Kind of service'),
        choices: choicesOf(...PROVIDERS),
        ...only('SERVICE_PROVIDER'),
      },
    ],
    change(answers) {
      const { organisation, role, sector, service } = answers;
      return change({ organisation, role, sector, provider_kind: service || undefined } as wire.GrantRole, answers);
    },
  };
}

/** People enter days and per cent, and the ledger counts milliseconds and basis points. */
function valueField(name: string): Field & { read(answer: string): number } {
  const label = t('新值', 'New value');
  const whole = (answer: string) => (/^\d{1,15}$/.test(answer) ? Number(answer) : NaN);
  const number = (unit: string, read: (answer: string) => number) => ({
    name: 'value',
    kind: 'number' as const,
    label: label + (unit && t(`（${unit}）`, ` (${unit})`)),
    check: (answer: string) =>
      Number.isNaN(read(answer)) && t('请输入有效的数字。', 'Enter a number that fits this unit.'),
    read,
  });
  const choice = (...values: string[]) => ({
    name: 'value',
    label,
    choices: values.map((value) => ({ value, label: parameterValue(name, value) })),
    read: whole,
  });
  return {
    time: () => ({
      ...number('', termMs),
      kind: undefined,
      hint: t('例如：30 天、2 小时、45 分钟。', 'Such as 30 days, 2 hours or 45 minutes.'),
    }),
    share: () => number('%', basisPoints),
    money: () => number(t('元', 'yuan'), (answer) => Number(parseMoney(answer)?.amount)),
    periods: () => number(periodName(), whole),
    number: () => number('', whole),
    switch: () => choice('1', '0'),
    level: () => choice('1', '2', '3'),
  }[parameterUnit(name)]();
}

/** Before rules version 2, a change must name the block at which it begins. */
async function parameterChange(name: string) {
  const delay = (status.value?.rules ?? 1) < 2 && (await loadParameter('governance.activation_delay_blocks'));
  const activation_height = delay ? String(Number(status.value?.height) + delay + VOTING_BLOCKS) : undefined;
  return (value: number): Change => ({ set_rule_parameter: { name, value: String(value), activation_height } });
}

async function parameterQuestions(name: string): Promise<Questions> {
  const [field, now, set] = [valueField(name), await loadSetting(name), await parameterChange(name)];
  return {
    note: parameterTitle(name),
    fields: [field],
    change: ({ value }) => set(field.read(value)),
    preview: ({ value }) => [
      [t('现行', 'Now'), now],
      [
        t('通过后', 'If enacted'),
        Number.isNaN(field.read(value.trim())) ? '–' : parameterValue(name, field.read(value.trim())),
      ],
    ],
  };
}

async function retireQuestions(): Promise<Questions> {
  const rows = await loadRowsInForce('requirement');
  return {
    fields: [
      {
        name: 'key',
        label: t('合规要求', 'Requirement'),
        wide: true,
        choices: rows.map(({ key, title }) => ({ value: key, label: text(title) })),
      },
    ],
    change: ({ key }) => ({ set_rule_row: { row: { ...rows.find((row) => row.key === key), retired: true } } }),
  };
}

function holidayQuestions(): Questions {
  const spans = (answer = '') => answer.split(/[\s,，、;；]+/).filter(Boolean);
  const check = (answer: string) => {
    const wrong = spans(answer).find((span) => !/^\d{4}-\d\d-\d\d(\.\.\d{4}-\d\d-\d\d)?$/.test(span));
    return !!wrong && t(`“${wrong}”不是日期或日期区间。`, `“${wrong}” is not a day or a span of days.`);
  };
  const hint = t('例如：2028-01-01、2028-10-01..2028-10-07。', 'Such as 2028-01-01, 2028-10-01..2028-10-07.');
  return {
    note: t('各日期须晚于表决通过之日。', 'Every day must come after that of the deciding vote.'),
    fields: [
      { name: 'holidays', kind: 'long', label: t('节假日', 'Holidays'), hint, check },
      { name: 'workdays', kind: 'long', label: t('调休工作日', 'Weekend days that are worked'), optional: true, check },
    ],
    change: ({ holidays, workdays }) => ({ set_holidays: { holidays: spans(holidays), workdays: spans(workdays) } }),
  };
}

async function proposalForm(questions: Questions | Promise<Questions>): Promise<Form> {
  const [{ fields, change, ...rest }, longest] = await Promise.all([
    questions,
    loadParameter('governance.voting_ms_max'),
  ]);
  const reference = makeReference();
  return {
    ...rest,
    fields: [...fields, termField('term', t('表决期', 'Time to vote'), VOTING_MS, longest), reasonField()],
    operations: (answers) => [
      {
        submit_proposal: {
          reference,
          reason: answers.reason,
          voting_ends_ms: untilMs(answers.term, longest),
          ...change(answers),
        },
      },
    ],
  };
}

export const parameterForm = (name: string) => proposalForm(parameterQuestions(name));
export const parameterChoices = () =>
  [...PARAMETER_TITLES.keys()].map((name) => ({ name, title: parameterTitle(name) }));

export const policyForm = async () => {
  const set = await parameterChange(POLICY_PARAMETER);
  const note = t(
    '通过后，“政策”页所列的各项要求即适用于全网。',
    'Once enacted, the requirements on the Policy page apply to everybody.',
  );
  return proposalForm({ note, fields: [], change: () => set(1) });
};
export const grantForm = () => proposalForm(roleQuestions((grant_role) => ({ grant_role })));
export const revokeForm = () =>
  proposalForm(roleQuestions((role, { reason }) => ({ revoke_role: { ...role, reason } })));
export const holidayForm = () => proposalForm(holidayQuestions());
export const retireForm = () => proposalForm(retireQuestions());

export const canUpgrade = () => (status.value?.rules ?? 1) < (status.value?.rules_known ?? 1);
export function upgradeForm(): Promise<Form> {
  const version = (status.value?.rules ?? 1) + 1;
  const note = t(
    `升级到第 ${version} 版规则前，所有验证节点须先更新程序。`,
    `Every validator must run a program that knows rules version ${version} first.`,
  );
  return proposalForm({ note, fields: [], change: () => ({ upgrade_rules: { version } }) });
}
