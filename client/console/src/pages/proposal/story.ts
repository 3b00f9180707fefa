// What became of a proposal, and what happens next.
import type { api } from '@sanquan/client';
import { count, get, status, t, type Beat } from '../../frame';
import { loadParameter } from '../../frame/parameters';
import { isOpen, votesFor, type Group, type Proposal } from '../../shared/governance/proposals';

/** A node that keeps only recent blocks may not have the header. */
const timeOf = (height: number | string) =>
  get<api.HeaderAnswer>(`/v1/headers/${height}`).then(
    ({ header }) => header.time_ms,
    () => undefined,
  );

async function effectBeat({ proposal, decided_height }: Proposal): Promise<Beat> {
  const title = t('变更生效', 'The change takes effect');
  const delayed = proposal.set_rule_parameter ?? proposal.set_rule_row ?? proposal.upgrade_rules;
  const decided = Number(decided_height);
  if (proposal.set_validators)
    return {
      title,
      state: decided ? 'done' : 'later',
      detail: t('新的验证节点自下一纪元起就任。', 'The new validators begin with the next epoch.'),
    };
  if (!delayed || proposal.set_rule_parameter?.withdraw)
    return {
      title,
      state: decided ? 'done' : 'later',
      detail: t('一经通过，立即生效。', 'It applies with the deciding vote.'),
    };
  const delay = await loadParameter('governance.activation_delay_blocks');
  if (!decided)
    return {
      title,
      state: 'later',
      detail: t(
        `最早在通过后第 ${count(delay)} 个区块生效。`,
        `It applies ${delay === 1 ? 'one block' : `${count(delay)} blocks`} after the deciding vote, at the earliest.`,
      ),
    };
  const begins = Math.max(Number(delayed.activation_height), decided + delay);
  const left = begins - Number(status.value?.height) - 1;
  if (left <= 0) return { title, ms: await timeOf(begins) };
  return {
    title,
    state: 'now',
    detail: t(`再过 ${count(left)} 个区块生效。`, `Blocks to go until it applies: ${count(left)}.`),
  };
}

export async function storyOf(record: Proposal, group: Group): Promise<Beat[]> {
  const { proposer, proposal, submitted_ms, approvals, rejections } = record;
  const proposed: Beat = {
    title: t('提出提案', 'Proposed'),
    party: proposer,
    ms: submitted_ms,
    quote: proposal.reason,
  };
  const detail = t(
    `赞成 ${approvals.length} 票，反对 ${rejections.length} 票。`,
    `${approvals.length} for, ${rejections.length} against.`,
  );
  if (isOpen(record)) {
    const needed = Math.max(1, group.quorum - votesFor(record, group));
    const lacking = t(
      `再有 ${needed} 票赞成即通过，到期未通过则作废。`,
      ` ${needed === 1 ? 'One more vote in favour enacts' : `${needed} more votes in favour enact`} it. Otherwise it lapses at the deadline.`,
    );
    const voting: Beat = {
      title: t('领导小组表决', 'The leading group votes'),
      state: 'now',
      ms: proposal.voting_ends_ms,
      detail: detail + lacking,
    };
    return [proposed, voting, await effectBeat(record)];
  }
  if (record.status === 'PROPOSAL_OPEN')
    return [
      proposed,
      { title: t('逾期未通过', 'Lapsed without a majority'), state: 'failed', ms: proposal.voting_ends_ms, detail },
    ];
  const ms = await timeOf(record.decided_height);
  if (record.status === 'PROPOSAL_REJECTED')
    return [proposed, { title: t('已否决', 'Rejected'), state: 'failed', ms, detail }];
  return [proposed, { title: t('表决通过', 'Enacted'), ms, detail }, await effectBeat(record)];
}
