// Turns a row of /v1/waiting into a sentence and buttons.
import { link, t } from '../../frame';
import { attest } from '../policy/statement';
import { answerAgreement, decideBreach } from './actions/agreements';
import * as decisions from './actions/decisions';
import { approve } from './actions/offers';
import { accept, cancel, complain, decideComplaint, deliver, settle } from './actions/orders';
import { decideStop, judgeAnswer } from './actions/stops';
import type { Action } from './forms/form';

export interface Task {
  id: string;
  kind: string;
  subject: string;
  asset?: string;
  deadline?: string;
  currency?: string;
  amount?: string;
  sentence: string;
  sentence_zh?: string;
  command: string;
  about?: string;
  about_zh?: string;
}

export function taskActions({ kind, subject, command }: Task): Action[] {
  // Only the command carries a task's details, such as the kind of review.
  const flag = (name: string) => new RegExp(`--${name} (\\S+)`).exec(command)?.[1] ?? '';
  const form = /^sanquan attest ([a-z0-9-]+)/.exec(command)?.[1];
  if (form) return [attest(form, { of: flag('of'), answers: flag('answers') })];
  const actions: Record<string, () => Action[]> = {
    sign: () => decisions.answerDraft(subject),
    vote: () => decisions.vote(subject),
    ratify: () => [decisions.ratify(subject)],
    confirm: () => [decisions.confirm(subject)],
    reveal: () => [decisions.reveal(subject)],
    award: () => [decisions.award(subject), decisions.cancelTender(subject)],
    'close-tender': () => [decisions.cancelTender(subject)],
    approve: () => [approve(subject)],
    deliver: () => [deliver(subject), cancel(subject)],
    accept: () => [accept(subject), complain(subject)],
    complaint: () => decideComplaint(subject),
    agree: () => answerAgreement(subject),
    breach: () => decideBreach(subject, flag('accused')),
    settle: () => [settle(subject)],
    refund: () => [cancel(subject)],
    objection: () => decisions.decideObjection(subject, flag('objector').replace(/^OBJECTOR$/, '')),
    appeal: () => [decisions.appeal(subject, flag('objector'))],
    certify: () => [decisions.certify(subject)],
    renew: () => [decisions.certify(subject)],
    grade: () => [decisions.grade(subject, flag('level'))],
    review: () => [decisions.review(subject, flag('kind'), flag('sector'))],
    'decide-stop': () => decideStop(subject),
    'judge-answer': () => judgeAnswer(subject),
  };
  return actions[kind]?.() ?? [];
}

/** The node's sentence, without its advice about command-line flags. */
export function taskSentence({ kind, subject, sentence, sentence_zh }: Task): string {
  if (kind === 'judge-answer')
    return t(
      `请确认对 ${subject} 的答复，逾期视为认可。`,
      `Accept or reject the answer to ${subject}. Silence counts as acceptance.`,
    );
  return (sentence_zh ?? sentence).replace(/[;；][^;；]* --.*$/, t('。', '.'));
}

/** The page that shows a stop, whose name is a record's key or holds an asset's code. */
function stopLink(stop: string): string {
  const [kind, code] = stop.split('/');
  return ['statement', 'listing', 'organisation'].includes(kind) ? link('record', stop) : link('asset', code);
}

export function taskLink({ kind, subject, command }: Task): string | undefined {
  if (kind === 'negotiate' || kind === 'listing-ends') return link('desk', 'offers');
  if (kind === 'grant-ends') return link('desk', 'licences');
  if (kind === 'decide-stop' || kind === 'judge-answer') return stopLink(subject);
  if (subject.startsWith('ST-')) return link('record', `statement/${subject}`);
  const table =
    / --(?:of )?(order|listing|tender)[ /]/.exec(command)?.[1] ?? /^sanquan (agreement) /.exec(command)?.[1];
  const key = table ? `${table}/${subject}` : /record show (\S+)/.exec(command)?.[1];
  return key && link('record', key);
}
