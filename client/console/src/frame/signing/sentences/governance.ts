// Proposals and votes, nodes, and tenders for franchises.
import type { api, decoded } from '@sanquan/client';
import { count, duration, money } from '../../format';
import { t, text } from '../../language';
import { parameterTitle, parameterValue, POLICY_PARAMETER } from '../../parameters';
import { keptBid } from '../../sealed-bids';
import type { Wordings } from './deed';
import { listed, named, quoted, titled, when } from './marks';
import { partyWordings } from './parties';
import { nodeText, tenderText } from './phrases';
import type { Reading } from './reading';
import { rowNotes } from './rows';

const fromBlock = (height: string) =>
  Number(height) ? t(`，最早自第 ${count(height)} 个区块起生效`, `, from block ${count(height)} at the earliest`) : '';

function lossBefore(firstBlock: number): string {
  if (firstBlock <= 1) return t('登记历史完整无缺', 'record that no history is lost');
  const last = count(firstBlock - 1);
  return t(
    `登记区块 1 至 ${last} 已丢失，并允许验证节点删除其副本`,
    `record blocks 1 to ${last} as lost, and let validators drop their copies`,
  );
}

function parameterChange({ name, value, withdraw, activation_height }: decoded.SetRuleParameter): string {
  const [title, figure] = [parameterTitle(name), parameterValue(name, value)];
  if (withdraw)
    return t(`撤回将“${title}”改为 ${figure} 的既定变更`, `withdraw the planned change of “${title}” to ${figure}`);
  if (name === 'history.first_block') return lossBefore(Number(value)) + fromBlock(activation_height);
  const policy = Number(value)
    ? t('启用政策规定的各项要求', 'switch the policy’s requirements on')
    : t('停用政策规定的各项要求', 'switch the policy’s requirements off');
  const change = name === POLICY_PARAMETER ? policy : t(`将“${title}”设为 ${figure}`, `set “${title}” to ${figure}`);
  return change + fromBlock(activation_height);
}

async function rowChange({ row, activation_height }: decoded.SetRuleRow, read: Reading): Promise<string> {
  const kinds = new Map([
    ['form', t('表单', 'the form')],
    ['requirement', t('合规要求', 'the requirement')],
    ['currency', t('币种', 'the currency')],
  ]);
  const kind = kinds.get(row?.table ?? '') ?? t('代码表条目', 'the code list entry');
  const what = kind + t('', ' ') + quoted(text(row?.title) || (row?.key ?? ''));
  const sector = row?.sector && (await read.sector(row.sector));
  const scope = sector ? t(`，仅限${sector}行业`, ` in the sector ${sector}`) : '';
  return (row?.retired ? t('停用', 'retire ') : t('采用', 'adopt ')) + what + scope + fromBlock(activation_height);
}

function holidayChange({ holidays, workdays }: decoded.SetHolidays): string {
  const [free, worked] = [holidays, workdays].map(
    (days) => days.map((one) => quoted(one)).join(t('、', ', ')) || t('无', 'none'),
  );
  return t(
    `增加节假日（${free}）和调休工作日（${worked}）`,
    `add holidays (${free}) and weekend days that are worked (${worked})`,
  );
}

/** What the leading group would enact. It follows "to" or "提议". */
export async function changeText(proposal: decoded.SubmitProposal, read: Reading): Promise<string> {
  const { grant_role, revoke_role, admit_node, remove_node, set_validators, upgrade_rules } = proposal;
  if (grant_role) return partyWordings.grant_role(grant_role, read);
  if (revoke_role) return partyWordings.revoke_role(revoke_role, read);
  if (proposal.set_rule_parameter) return parameterChange(proposal.set_rule_parameter);
  if (proposal.set_rule_row) return rowChange(proposal.set_rule_row, read);
  if (proposal.set_holidays) return holidayChange(proposal.set_holidays);
  if (remove_node) return t('移除', 'remove ') + nodeText(remove_node.name);
  if (admit_node) {
    const [node, who] = [nodeText(admit_node.name), await read.name(admit_node.organisation)];
    return admit_node.vote_key
      ? t(
          `准入${who}的${node}，该节点可读取全部记录，并可成为验证节点`,
          `admit ${node} of ${who}, which reads every record and may become a validator`,
        )
      : t(
          `准入${who}的${node}作为审计节点，该节点可读取全部记录`,
          `admit ${node} of ${who} as an audit node, which reads every record`,
        );
  }
  if (set_validators) {
    const nodes = listed(set_validators.nodes.map(named));
    return t(`改为仅由 ${nodes} 担任验证节点`, `make ${nodes} the only validators`);
  }
  if (!upgrade_rules) return t('不作任何变更', 'change nothing');
  const { version, activation_height } = upgrade_rules;
  return (
    t(`将账本升级到第 ${version} 版规则`, `upgrade the ledger to rules version ${version}`) +
    fromBlock(activation_height)
  );
}

export const readProposal = (id: string, read: Reading) =>
  read.record<Required<api.ProposalRecord>>(t('提案', 'proposal'), `proposal/${id}`);

export const governanceWordings = {
  async submit_proposal(proposal, read) {
    const [change, end] = [await changeText(proposal, read), when(proposal.voting_ends_ms)];
    return {
      does: t(`提议领导小组${change}`, `propose that the leading group ${change}`),
      notes: [t(`表决于 ${end} 截止`, `Voting ends on ${end}`), ...(await rowNotes(proposal.set_rule_row?.row, read))],
    };
  },
  async cast_vote({ proposal: id, approve }, read) {
    const { proposer, proposal } = await readProposal(id, read);
    const [change, who] = [await changeText(proposal, read.within(proposer, [])), await read.name(proposer)];
    return {
      does: t(
        `投票${approve ? '赞成' : '反对'}以下提案：${change}`,
        `vote ${approve ? 'for' : 'against'} the proposal to ${change}`,
      ),
      notes: [
        t(`${who}的提案理由：`, `${who} proposed it and gave this reason: `) + quoted(proposal.reason),
        ...(await rowNotes(proposal.set_rule_row?.row, read)),
        t('投票后不能更改', 'A vote cannot be changed'),
      ],
    };
  },
  add_node_key: ({ node }) => t(`为${nodeText(node)}新增一把连接密钥`, `add a connection key for ${nodeText(node)}`),
  revoke_node_key: ({ node }) =>
    t(`吊销${nodeText(node)}的一把连接密钥`, `revoke a connection key of ${nodeText(node)}`),
  replace_vote_key: ({ node }) => t(`更换${nodeText(node)}的投票密钥`, `replace the voting key of ${nodeText(node)}`),
  change_node_address: ({ node, address }) =>
    address
      ? t(
          `将${nodeText(node)}的地址改为 ${named(address)}`,
          `change the address of ${nodeText(node)} to ${named(address)}`,
        )
      : t(`撤下${nodeText(node)}的地址`, `withdraw the address of ${nodeText(node)}`),
  report_readiness: ({ node, height }) =>
    t(
      `报告${nodeText(node)}已就绪，并已执行到第 ${count(height)} 个区块`,
      `report that ${nodeText(node)} is up and has reached block ${count(height)}`,
    ),
  restart_ledger({ validators }) {
    const nodes = listed(validators.map(({ node }) => named(node)));
    return t(
      `下令重启已停止的账本，由 ${nodes} 担任验证节点`,
      `order the halted ledger to start again, with ${nodes} as its validators`,
    );
  },
  async open_tender({ title, sector, franchise_term_ms, exclusive, bids_open_ms, bids_close_ms }, read) {
    const [name, area, length] = [titled(text(title)), await read.sector(sector), duration(franchise_term_ms)];
    const [from, to] = [when(bids_open_ms), when(bids_close_ms)];
    return {
      does: t(
        `就${area}行业 ${length}的${exclusive ? '独家' : ''}特许经营权发起招标${name}`,
        `open the tender ${name} for ${exclusive ? 'an exclusive' : 'a'} franchise of ${length} in the sector ${area}`,
      ),
      notes: [t(`投标时间为 ${from} 至 ${to}`, `Bids are taken from ${from} to ${to}`)],
    };
  },
  async submit_bid({ tender, commitment }, read) {
    const name = await tenderText(tender, read);
    const price = keptBid(tender, commitment)?.reveal?.price;
    const sum = price && money(price.amount, price.currency);
    return {
      does: sum
        ? t(`向${name}提交密封投标，报价 ${sum}`, `submit a sealed bid of ${sum} in ${name}`)
        : t(`向${name}提交密封投标`, `submit a sealed bid in ${name}`),
      notes: [t('投标后不能更改或撤回', 'A bid cannot be changed or withdrawn')],
    };
  },
  async reveal_bid({ tender, price }, read) {
    const name = await tenderText(tender, read);
    return t(`公开在${name}中的报价 ${money(price)}`, `reveal a bid of ${money(price)} in ${name}`);
  },
  async award_tender({ tender, winner }, read) {
    const [name, who] = [await tenderText(tender, read), await read.party(winner)];
    return t(`确定${who}为${name}的中标方`, `award ${name} to ${who}`);
  },
  cancel_tender: async ({ tender }, read) => t('取消', 'cancel ') + (await tenderText(tender, read)),
} satisfies Partial<Wordings>;
