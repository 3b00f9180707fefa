// The register of nodes joined with what each reports, and what to do about it.
import type { api } from '@sanquan/client';
import { count, getAll, t, type NodeStatus } from '../../frame';
import type { Verdict } from '../../frame/agreement';
import { ask } from '../../frame/pulse';

export type Condition = Verdict | 'abstaining' | 'keyless' | 'unseen';

export interface Finding {
  label: string;
  tone?: 'good' | 'bad' | 'warn';
  advice?: string;
  forOperators?: string;
  /** The node's own words. */
  details?: string[];
}

export async function loadRegister() {
  const [members, epochs] = await Promise.all([
    getAll('/v1/nodes', (page: api.NodePage) => page.nodes),
    getAll('/v1/epochs', (page: api.EpochPage) => page.epochs),
  ]);
  return { members: members.filter(({ node, validator_now }) => validator_now || !Number(node.removed_ms)), epochs };
}

/** How many proofs of misbehaviour the node has seen since it started, if it tells. */
export async function loadEvidence(node: string): Promise<number | undefined> {
  const metrics = await (await ask('/metrics', node))?.text();
  const found = /^sanquan_evidence_total\S* (\d+)/m.exec(metrics ?? '');
  return found ? Number(found[1]) : undefined;
}

export function conditionOf(report?: { verdict: Verdict; status?: NodeStatus }): Condition {
  if (report?.verdict !== 'agrees') return report?.verdict ?? 'unseen';
  if (report.status?.device_fault) return 'keyless';
  return report.status?.abstaining ? 'abstaining' : 'agrees';
}

export function kept(history: NodeStatus['history']): string {
  if (!history) return '–';
  const first = count(history.first_height);
  if (Number(history.first_height) > 1 && Number(history.first_height) <= Number(history.lost_before))
    return t(`自账本序号 ${first} 起，此前的已丢失`, `From height ${first}; earlier blocks are lost`);
  if (Number(history.first_height) > 1) return t(`自账本序号 ${first} 起`, `From height ${first}`);
  return history.archive ? t('全部（归档节点）', 'All, as an archive') : t('全部', 'All');
}

export function describe(condition: Condition): Finding {
  switch (condition) {
    case 'agrees':
      return { label: t('一致', 'Agrees'), tone: 'good' };
    case 'unseen':
      return { label: t('未查询', 'Not asked') };
    case 'behind':
      return {
        label: t('落后', 'Behind'),
        tone: 'warn',
        advice: t(
          '节点会自行追赶。如果账本序号不再增长，请其运维人员检查。',
          'It catches up by itself. If its height stops rising, ask its operator to examine it.',
        ),
        forOperators: 'sanquan doctor',
      };
    case 'silent':
      return {
        label: t('无应答', 'No answer'),
        tone: 'warn',
        advice: t('请联系其运维人员启动并检查节点。', 'Ask its operator to start it and examine it.'),
        forOperators: 'sanquan doctor',
      };
    case 'abstaining':
      return {
        label: t('暂停投票', 'Not voting'),
        tone: 'warn',
        advice: t('请其运维人员按运维手册恢复节点。', 'Ask its operator to recover it as the manual describes.'),
        forOperators: 'docs/operate/recover.md',
      };
    case 'keyless':
      return {
        label: t('密码设备故障', 'Key device fails'),
        tone: 'warn',
        advice: t(
          '保管投票密钥的设备过慢、已锁定或无法连接，节点暂停投票。请其运维人员检查设备。',
          'The device that holds its vote key is slow, locked or gone, so it does not vote. Ask its operator to examine the device.',
        ),
        forOperators: 'docs/operate/devices.md',
      };
    case 'disagrees':
      return {
        label: t('不一致', 'Disagrees'),
        tone: 'bad',
        advice: t(
          '请保全其数据和日志，并报告领导小组。查明之前，请勿采信有争议的区块。',
          'Preserve its data and log, and tell the leading group. Do not rely on the disputed blocks until the cause is known.',
        ),
        forOperators: 'sanquan audit status',
      };
    case 'halted':
      return {
        label: t('已停机', 'Halted'),
        tone: 'bad',
        advice: t(
          '它已证实故障验证节点过多。请暂停交易，由领导小组按运维手册重启账本。',
          'It has proof that too many validators are faulty. Stop trading, and have the leading group restart the ledger as the manual describes.',
        ),
        forOperators: 'docs/operate/recover.md',
      };
  }
}
