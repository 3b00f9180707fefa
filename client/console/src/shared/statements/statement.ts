// Builds the questions of any form from its definition, and the statement from the answers.
import type { decoded, wire } from '@sanquan/client';
import { actorsText, duration, loadRowsInForce, rowTitle, t, text, word } from '../../frame';
import { forPeople } from '../../frame/prose';
import {
  answersTo,
  DAY_MS,
  daysField,
  evidenceField,
  inDays,
  makeReference,
  primary,
  type Answers,
  type Field,
  type Form,
} from '../forms/form';
import { reviewForm } from '../governance/decisions';
import { myId } from '../records/records';
import { loadStatement } from '../records/statements';
import { inputName, ledgerValue, loadChoices, loadField } from './fields';

export type FormRow = decoded.RuleRow & { form: decoded.Form };

/** What is known before the form opens. `of` is a state key, or only its first word. */
export interface StatementContext {
  of?: string;
  answers?: string;
}

export const loadForms = async () => (await loadRowsInForce('form')) as FormRow[];
export const isSubject = (of = '') => of === 'network' || of.includes('/');
/** record_review makes these forms, instead of make_statement. */
export const isReview = (form: decoded.Form) => !form.review.endsWith('UNSPECIFIED');
export const descriptionOf = ({ description }: decoded.Form) => forPeople(text(description));

const AUTHORITIES = ['sector-authority', 'informatisation-authority', 'secrecy-authority', 'cyber-security-authority'];

/** Leaves out qualifications that would bury the answer, since the ledger checks them before anybody signs. */
export function signersText({ signers, answers, fields }: decoded.Form): string {
  const earlier = answers.map((name) => `“${rowTitle('form', name)}”`).join(t('或', ' or '));
  if (signers.length === 0) return t(`应答复${earlier}的一方`, `whoever must answer ${earlier}`);
  if (signers.every((actor) => actor.split('+').includes('asker')))
    return t(`${earlier}的签署方`, `whoever signed ${earlier}`);
  const isAnyAuthority = signers.length === AUTHORITIES.length && AUTHORITIES.every((one) => signers.includes(one));
  return isAnyAuthority ? t('各有关主管部门', 'any competent authority') : actorsText(signers, fields);
}

export async function loadForm(name: string): Promise<FormRow> {
  const found = (await loadForms()).find(({ key }) => key === name);
  if (!found)
    throw new Error(
      t(
        '该表单不存在或已停用，请在“政策”页选择。',
        'This form does not exist or is retired. Choose one on the Policy page.',
      ),
    );
  return found;
}

async function loadSubjectFields(form: decoded.Form, { of = '', answers }: StatementContext): Promise<Field[]> {
  if (form.answers.length)
    return answers ? [] : [{ name: 'answers', label: t('所答复声明的编号', 'Id of the statement answered') }];
  if (isSubject(of)) return [];
  const field = { name: 'subject', label: word(of) };
  if (of === 'organisation')
    return [{ ...field, kind: 'party', initial: form.signers.includes('subject') ? myId() : '' }];
  return [
    of === 'sector'
      ? { ...field, choices: await loadChoices(of) }
      : { ...field, hint: t('请输入其编号。', 'Enter its code or id.') },
  ];
}

function commonFields(form: decoded.Form): Field[] {
  const longest = Number(form.term_ms_max);
  const days = (name: string, label: string, hint: string, most?: number) => ({
    ...daysField(name, label, 0, most),
    initial: '',
    optional: true,
    hint,
  });
  const term = longest
    ? t(`不填则为最长期限 ${duration(longest)}。`, `The default and longest term is ${duration(longest)}.`)
    : t('不填则长期有效。', 'By default it has no end.');
  const verdicts = [
    { value: 'positive', label: t('通过', 'Passed') },
    { value: 'negative', label: t('不通过或暂停', 'Failed, refused or suspended') },
  ];
  const fields: (Field | false | undefined)[] = [
    form.may_be_negative && { name: 'verdict', label: t('结论', 'Result'), choices: verdicts },
    form.addressees.length > 0 && {
      name: 'addressee',
      kind: 'party',
      many: true,
      label: t('接收方', 'Addressee'),
      hint: actorsText(form.addressees),
    },
    form.cosigners.length > 0 && {
      name: 'cosigner',
      kind: 'party',
      optional: true,
      label: t('共同签署方', 'Also signed by'),
      hint: actorsText(form.cosigners),
    },
    form.answer?.signer_sets_due &&
      days('due', t('答复期限', 'Time to answer'), t('不填则按表单规定。', 'By default the form sets it.')),
    !form.answer &&
      (longest > 0 || !form.answers.length) &&
      days('term', t('有效期', 'Valid for'), term, longest / DAY_MS || undefined),
    { ...evidenceField(), optional: form.evidence_optional },
  ];
  return fields.filter((field) => !!field);
}

function statementOf({ key, form }: FormRow, context: StatementContext, given: Answers): wire.MakeStatement {
  return {
    form: key,
    subject: form.answers.length ? undefined : [context.of, given.subject].filter(Boolean).join('/'),
    answers: given.answers ?? context.answers,
    values: form.fields.flatMap((field) =>
      answersTo(given, inputName(field)).map((one) => ({ name: field.name, value: ledgerValue(field, one) })),
    ),
    negative: given.verdict === 'negative',
    addressees: [...new Set(answersTo(given, 'addressee'))].sort(),
    evidence: given.evidence,
    // The ledger counts the longest term itself, since this device's clock may be ahead.
    valid_until_ms:
      given.term && Number(given.term) * DAY_MS !== Number(form.term_ms_max) ? inDays(given.term) : undefined,
    due_ms: given.due ? inDays(given.due) : undefined,
  };
}

export async function loadQuestions(
  row: FormRow,
  context: StatementContext,
  reference = makeReference(),
): Promise<Form> {
  const { form } = row;
  const fields = [...(await loadSubjectFields(form, context)), ...(await Promise.all(form.fields.map(loadField)))];
  if (isReview(form)) {
    const review = (given: Answers) =>
      reviewForm(given.subject ?? context.of?.split('/')[1], form.review, given['value.sector']);
    return {
      fields: [...fields, ...(review({}).fields ?? [])],
      operations: (given) => review(given).operations(given, []),
    };
  }
  return {
    fields: [...fields, ...commonFields(form)],
    signers: ({ cosigner }) => (cosigner ? [cosigner] : []),
    operations: (given) => [{ make_statement: { ...statementOf(row, context, given), reference } }],
  };
}

/** A button that opens the form, under the statement that it answers. */
export const attest = (name: string, context: StatementContext) =>
  primary(rowTitle('form', name), async () => {
    const row = await loadForm(name);
    const { signer, terms } = context.answers
      ? (await loadStatement(context.answers)).statement
      : { signer: undefined, terms: undefined };
    const record = { form: terms?.form, signer, subject: terms?.subject ?? context.of, values: terms?.values };
    return { note: descriptionOf(row.form), record, ...(await loadQuestions(row, context)) };
  });
