// Turns a row of /v1/waiting into a heading, buttons and the page of its case.
import { duties } from 'virtual:vocabulary';
import { assetTitle, editionText, link, partyName, recordLink, t, text, word } from '../../frame';
import { withoutJargon } from '../../frame/prose';
import { WHOLE, type Case } from '../../frame/refunds';
import { revocationTarget } from '../../frame/revocations';
import { appealStop } from '../../shared/assets/appeal';
import { closeMeter } from '../../shared/calls/meters';
import { decideComplaint } from '../../shared/disputes/actions';
import { loadCase } from '../../shared/disputes/dispute';
import { awaitsPayment, carryOut, refer, settleDeposit } from '../../shared/disputes/remedies';
import type { Action } from '../../shared/forms/form';
import * as decisions from '../../shared/governance/decisions';
import { vote } from '../../shared/governance/votes';
import { approve, refuse } from '../../shared/listings/actions';
import { ON_DISPUTE_PAGE } from '../../shared/notices/waiting';
import { accept, cancel, complain, deliver, settle } from '../../shared/orders/actions';
import { applicationActions } from '../../shared/provision/applications';
import { entrustAgain } from '../../shared/provision/entrusting';
import { decideProvision } from '../../shared/provision/moves';
import { loadRecord, myId, type Negotiation, type Order } from '../../shared/records/records';
import { ANSWER_FORM } from '../../shared/records/statements';
import { answerRequest, CONSENT_FORM } from '../../shared/reviews/file-requests';
import { answerDesensitising } from '../../shared/selling/desensitising';
import { endedListingText, loadWay } from '../../shared/selling/way';
import { attest } from '../../shared/statements/statement';
import * as tenders from '../../shared/tenders/actions';
import { answerAgreement, decideBreach } from './actions/agreements';
import { custodyActions, custodyLink } from './actions/bank';
import { customerActions, customerLink, editionOf } from './actions/customers';
import { confirmDeletion, DELETION_FORM } from './actions/deletion';
import { keyActions, keyLink } from './actions/keys';
import { isAboutEntrusting, isAboutProvision, loadProvisionCase, type ProvisionCase } from './actions/provision';
import { decideStop, judgeAnswer, ratify } from './actions/stops';

export interface Kind {
  kind: string;
  kind_zh?: string;
}

export interface Task extends Kind {
  id: string;
  subject: string;
  asset?: string;
  asset_title?: string;
  asset_title_zh?: string;
  publisher?: string;
  /** The name of a statement's form, or of a step to a listing. */
  title?: string;
  title_zh?: string;
  about?: string;
  deadline?: string;
  currency?: string;
  amount?: string;
  sentence: string;
  sentence_zh?: string;
  command: string;
  /** The row of a complaint also stands for its referral. */
  mayRefer?: boolean;
}

export const kindName = ({ kind, kind_zh = '' }: Kind) => withoutJargon(t(kind_zh, duties.get(kind)?.name ?? kind));
/** Empty for a kind that a newer node has added. */
const kindSentence = (kind: string) => withoutJargon(text(duties.get(kind)?.sentence));

/** Only the command carries a task's details, such as the kind of review. */
export const flagOf = ({ command }: Task, name: string) => new RegExp(`--${name} (\\S+)`).exec(command)?.[1] ?? '';
const formOf = ({ command }: Task) => /^sanquan attest ([a-z0-9-]+)/.exec(command)?.[1];

export const isDispute = ({ kind }: Task) => ON_DISPUTE_PAGE.includes(kind);
/** A request to an exchange or a bank, whose buttons depend on what it asks. */
export const isRequest = (task: Task) => formOf(task) === ANSWER_FORM;
export const isFileRequest = (task: Task) => formOf(task) === CONSENT_FORM;

/** What the node's row leaves out, for the few kinds whose words or buttons depend on it. */
interface Background extends ProvisionCase {
  isBuyer?: boolean;
  /** The case whose final ruling this task pays. */
  ruled?: Case;
  endedListing?: string;
}

/** The row names its step only by this title. */
const OFFER_TITLE = 'Listing';

export async function loadBackground({ kind, subject, title, asset }: Task): Promise<Background> {
  if (isAboutProvision(kind)) return loadProvisionCase(kind, subject, asset);
  if (kind === 'negotiate')
    return { isBuyer: (await loadRecord<Negotiation>(`negotiation/${subject}`)).consumer === myId() };
  if (kind === 'settle-deposit' || kind === 'end-complaint')
    return { isBuyer: (await loadRecord<Order>(`order/${subject}`)).buyer === myId() };
  if (kind === 'step' && title === OFFER_TITLE) return { endedListing: (await loadWay(subject)).last_listing?.id };
  if (kind !== 'refund' && kind !== 'settle') return {};
  const found = await loadCase(subject);
  // An order that cannot be settled is refunded in full, whatever the ruling says.
  const isAsRuled = (kind === 'refund') === (found.ruling?.refund_basis_points === WHOLE);
  return awaitsPayment(found) && isAsRuled ? { ruled: found } : {};
}

export function taskSentence(task: Task, { ruled, endedListing }: Background = {}): string {
  if (ruled) return t('执行裁定后，款项即按裁定付出。', 'The money is paid as soon as you carry out the ruling.');
  if (endedListing) return endedListingText();
  const sentence = kindSentence(task.kind) || (task.sentence_zh ?? task.sentence);
  return task.mayRefer ? sentence + t('', ' ') + kindSentence('refer') : sentence;
}

export function taskActions(task: Task, { isBuyer, ruled, way, application }: Background = {}): Action[] {
  if (way) return decideProvision(way);
  if (application) return applicationActions(application);
  if (ruled) return [carryOut(ruled)];
  const { kind, subject } = task;
  const flag = (name: string) => flagOf(task, name);
  // Nobody should decide a dispute without its page.
  const form = isDispute(task) ? undefined : formOf(task);
  if (form === CONSENT_FORM) return answerRequest(subject);
  if (form === DELETION_FORM) return [confirmDeletion(flag('of'))];
  if (form) return [attest(form, { of: flag('of'), answers: flag('answers') })];
  const actions: Record<string, () => Action[]> = {
    sign: () => decisions.answerDraft(subject),
    vote: () => vote(subject),
    ratify: () => [ratify(subject)],
    confirm: () => [decisions.confirm(subject)],
    reveal: () => [tenders.reveal(subject)],
    award: () => [tenders.award(subject), tenders.cancelTender(subject)],
    'close-tender': () => [tenders.cancelTender(subject)],
    approve: () => [approve(subject), refuse(subject)],
    deliver: () => [deliver(subject), cancel(subject)],
    accept: () => [accept(subject), complain(subject)],
    complaint: () => decideComplaint(subject),
    complained: () => (task.mayRefer ? [refer(subject)] : []),
    refer: () => [refer(subject)],
    'end-complaint': () => [settleDeposit(subject, isBuyer)],
    'settle-deposit': () => [settleDeposit(subject, isBuyer)],
    'deposit-ends': () => [complain(subject)],
    revoked: () => [appealStop(subject)],
    'close-meter': () => [closeMeter(subject)],
    agree: () => answerAgreement(subject),
    breach: () => decideBreach(subject, flag('accused')),
    settle: () => [settle(subject)],
    'settle-sale': () => [settle(subject)],
    refund: () => [cancel(subject)],
    objection: () => decisions.decideObjection(subject, flag('objector').replace(/^OBJECTOR$/, '')),
    appeal: () => [decisions.appeal(subject, flag('objector'))],
    certify: () => [decisions.certify(subject)],
    renew: () => [decisions.certify(subject)],
    grade: () => [decisions.grade(subject, flag('level'))],
    review: () => [decisions.review(subject, flag('kind'), flag('sector'))],
    'entrust-again': () => [
      entrustAgain(({ entrusting }) => (entrusting?.successor ?? entrusting?.platform) === subject),
    ],
    desensitise: () => answerDesensitising(subject),
    'decide-stop': () => decideStop(subject),
    'judge-answer': () => judgeAnswer(subject),
    ...customerActions(task),
    ...keyActions(subject),
    ...custodyActions(subject, task.currency),
  };
  return actions[kind]?.() ?? [];
}

const titleOf = (task: Task) => withoutJargon(text({ zh: task.title_zh, en: task.title }));

/** `isName` marks what a user wrote. */
export function taskHeading(task: Task): { words: string; isName: boolean } {
  const [table, id] = task.subject.split('/');
  let name = text({ zh: task.asset_title_zh, en: task.asset_title });
  if (task.kind === 'confirm' || isAboutEntrusting(task.kind)) name = partyName(task.subject);
  else if (task.subject.startsWith('T-')) name = text({ zh: task.title_zh, en: task.title });
  else if (table === 'organisation') name = partyName(id);
  else if (!name && id && /^\d{6}[A-Z]/.test(id)) name = assetTitle(id);
  return { words: name || titleOf(task) || kindName(task), isName: Boolean(name) };
}

/** What tells the task from others of its kind on the same asset. */
export function taskDetail(task: Task): string {
  if (task.kind === 'grade') return t('申报级别：', 'Declared level: ') + word(flagOf(task, 'level'));
  if (task.kind === 'given-away') return partyName(task.subject);
  if (task.kind === 'review') return word(flagOf(task, 'kind'));
  if (editionOf(task)) return editionText(editionOf(task)).replace(/^e/, 'E');
  // The node names a single stage, while the product's page signs several at once.
  return task.asset && task.kind !== 'step' ? titleOf(task) : '';
}

/** The page that shows a stop, whose name is a record's key or holds an asset's code. */
function stopLink(stop: string): string {
  const [kind, code] = stop.split('/');
  if (kind === 'revocation') return recordLink(revocationTarget(stop));
  return ['statement', 'listing', 'organisation'].includes(kind) ? recordLink(stop) : recordLink(`asset/${code}`);
}

export function taskLink(task: Task, { isBuyer }: Background = {}): string | undefined {
  const { kind, subject, command } = task;
  if (isDispute(task)) return link('dispute', subject);
  if (isAboutEntrusting(kind)) return link('products', 'entrusted');
  if (isAboutProvision(kind)) return link('product', task.asset ?? subject);
  const special = customerLink(task) ?? keyLink(kind, subject) ?? custodyLink(kind, subject);
  if (special) return special;
  if (['confirm-copy', 'release-key', 'check-copy', 'settle-deposit', 'end-complaint', 'deposit-ends'].includes(kind))
    return link('order', subject);
  if (kind === 'claim-meter' || kind === 'close-meter') return link('finance', 'statement');
  if (['copied', 'given-away', 'deletions-awaited'].includes(kind)) return link('trace', command.split(' ')[2]);
  if (kind === 'referral' && !subject.startsWith('ST-')) return link('alert', subject);
  if (kind === 'step' || kind === 'rejected') return link('product', subject, { tab: 'sale' });
  if (subject.startsWith('T-')) return link('tender', subject);
  if (kind === 'vote') return link('proposal', subject);
  if (kind === 'confirm') return recordLink(`organisation/${subject}`);
  if (kind === 'negotiate') return link(isBuyer ? 'purchases' : 'products', 'offers');
  if (kind === 'listing-ends') return link('product', subject);
  if (kind === 'delete-copy' || command.startsWith('sanquan apply ')) return link('product', task.asset);
  if (kind === 'grant-ends') return link('purchases', 'licences');
  if (['decide-stop', 'judge-answer', 'ratify', 'revoked'].includes(kind)) return stopLink(subject);
  if (subject.startsWith('role/')) return recordLink(`organisation/${subject.split('/')[1]}`);
  if (subject.startsWith('ST-')) return recordLink(`statement/${subject}`);
  const table = / --(?:of )?(order|listing)[ /]/.exec(command)?.[1] ?? /^sanquan (agreement) /.exec(command)?.[1];
  const key = table ? `${table}/${subject}` : /record show (\S+)/.exec(command)?.[1];
  return key ? recordLink(key) : task.asset && recordLink(`asset/${task.asset}`);
}
