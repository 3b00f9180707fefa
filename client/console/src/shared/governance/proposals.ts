// A proposal with its words, and with where its vote stands.
import type { api } from '@sanquan/client';
import { hasPassed, language, t } from '../../frame';
import { loadParameter, parameterValue } from '../../frame/parameters';
import { changeText, readProposal } from '../../frame/signing/sentences/governance';
import { capital } from '../../frame/signing/sentences/marks';
import { Reading } from '../../frame/signing/sentences/reading';
import { loadRecord } from '../records/records';

export type ProposalRecord = Required<api.ProposalRecord>;
export interface Proposal extends ProposalRecord {
  id: string;
  /** The change in words, for MarkedText. */
  title: string;
}
export interface Group {
  members: string[];
  quorum: number;
}

/** Call it before a load's first await, so that the load runs again in another language. */
export function newReading(): Reading {
  void language.value;
  return new Reading('');
}

export async function withWords(id: string, record: ProposalRecord, read: Reading): Promise<Proposal> {
  return { ...record, id, title: capital(await changeText(record.proposal, read)) };
}

export const loadProposal = async (id: string, read = newReading()) =>
  withWords(id, await readProposal(id, read).catch((error) => Promise.reject(error.cause ?? error)), read);

export async function loadGroup(): Promise<Group> {
  const [{ members }, quorum] = await Promise.all([
    loadRecord<api.GovernanceRecord>('governance'),
    loadParameter('governance.quorum_members'),
  ]);
  return { members, quorum };
}

/** After an upgrade, a new parameter has no record until the leading group sets it. */
export const loadSetting = (name: string) =>
  loadParameter(name).then(
    (value) => parameterValue(name, value),
    (error) => (error.status === 404 ? t('默认值', 'the default') : Promise.reject(error)),
  );

export const isOpen = ({ status, proposal }: ProposalRecord) =>
  status === 'PROPOSAL_OPEN' && !hasPassed(proposal.voting_ends_ms);

export const awaits = (record: ProposalRecord, member = '') =>
  isOpen(record) && ![...record.approvals, ...record.rejections].includes(member);

/** The votes of former members no longer count. */
export const votesFor = ({ approvals }: ProposalRecord, { members }: Group) =>
  approvals.filter((id) => members.includes(id)).length;

export function standingOf(record: ProposalRecord): { label: string; tone: string } {
  if (record.status === 'PROPOSAL_ENACTED') return { label: t('已通过', 'Enacted'), tone: 'good' };
  if (record.status === 'PROPOSAL_REJECTED') return { label: t('已否决', 'Rejected'), tone: 'bad' };
  return isOpen(record)
    ? { label: t('表决中', 'Open for votes'), tone: 'warn' }
    : { label: t('逾期未通过', 'Lapsed'), tone: '' };
}
