// What an organisation asks of an exchange or a bank, and how they answer. From rules version 3 on, a request is a statement.
import type { api, wire } from '@sanquan/client';
import { getAll, t, type Money } from '../../frame';
import { officesWith } from '../../frame/offices';
import { action, makeReference, primary, withReason, type Action, type Field } from '../forms/form';
import { myId } from '../records/records';
import { ANSWER_FORM, hasRequests, type Statement } from '../records/statements';
import { creditForm, payOutForm } from './banking';
import { admitting, loadStanding } from './standing';

export const REQUEST_FORMS = ['membership-request', 'deposit-notice', 'withdrawal-request'];

export type Request = Statement & { decision?: Statement };

export const isOpen = ({ status: state }: Statement) => state === 'OPEN' || state === 'OVERDUE';
export const valueIn = ({ statement }: Statement, name: string) =>
  statement.terms.values.find((one) => one.name === name)?.value;

export function amountIn(request: Statement): Money | undefined {
  const [amount, currency] = valueIn(request, 'amount')?.split(' ') ?? [];
  return currency ? { amount, currency } : undefined;
}

/** The organisation's requests that the reader may see, newest first. */
export async function loadRequests(id: string): Promise<Request[]> {
  if (!hasRequests.value || !myId()) return [];
  const all = await getAll('/v1/statements', (page: api.StatementPage) => page.statements, {
    subject: `organisation/${id}`,
  });
  return all
    .filter(({ statement }) => REQUEST_FORMS.includes(statement.terms.form))
    .map((request) => ({ ...request, decision: all.find(({ statement }) => statement.terms.answers === request.id) }))
    .sort((a, b) => Number(b.statement.made_ms) - Number(a.statement.made_ms));
}

export const officeField = (role: string, label: string): Field => ({
  name: 'office',
  kind: 'party',
  label,
  initial: officesWith(role)[0],
});

/** Call it when a form opens, so that sending the form twice asks once. */
export function asking(form: string): (office: string, amount?: Money) => wire.Operation {
  const terms = { form, subject: `organisation/${myId()}`, reference: makeReference() };
  return (office, amount) => ({
    make_statement: {
      ...terms,
      addressees: [office],
      values: amount && [{ name: 'amount', value: `${amount.amount} ${amount.currency}` }],
    },
  });
}

/** A request closes once. In one transaction with the payment, this keeps a second click from paying again. */
const closing = (request: string, refusal?: string): wire.Operation => ({
  make_statement: {
    form: ANSWER_FORM,
    answers: request,
    negative: refusal !== undefined,
    values: refusal ? [{ name: 'reason', value: refusal }] : [],
  },
});

export const takeBack = (request: string) =>
  action(t('撤回', 'Take back'), () => withReason((reason) => ({ end_statement: { statement: request, reason } })));

const decline = (request: string) =>
  action(t('驳回', 'Decline'), () => withReason((reason) => closing(request, reason)));

/** The addressee's buttons. */
export function requestActions(request: Statement): Action[] {
  const { signer, terms } = request.statement;
  const asked = { holder: signer, amount: amountIn(request), then: [closing(request.id)] };
  const grants: Record<string, Action> = {
    'deposit-notice': primary(t('入账', 'Credit'), () => creditForm(asked)),
    'withdrawal-request': primary(t('办理出金', 'Pay out'), () => payOutForm(asked)),
    'membership-request': primary(t('吸收为会员', 'Admit'), async () => {
      const admission = admitting(await loadStanding(signer));
      return { operations: () => [...admission, closing(request.id)] };
    }),
  };
  return [grants[terms.form], decline(request.id)];
}
