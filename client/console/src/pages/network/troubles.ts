// What a node reports about its own disk and arithmetic. It may still agree with the others and vote.
import { t, type NodeStatus } from '../../frame';
import type { Finding } from './health';

function damage(status: NodeStatus): Finding[] {
  const damaged = status.data_check?.damaged ?? [];
  if (!damaged.length) return [];
  const details = damaged.map(({ file = '', reason }) => (reason ? `${file}: ${reason}` : file));
  const found = { forOperators: 'sanquan doctor', details };
  return [
    damaged.every(({ reason }) => !reason)
      ? {
          ...found,
          label: t('正在修复损坏的数据', 'Repairing damaged data'),
          tone: 'warn',
          advice: t(
            '节点正在自行修复。请其运维人员检查磁盘。',
            'It is repairing the damage by itself. Ask its operator to examine the disk.',
          ),
        }
      : {
          ...found,
          label: t('数据损坏', 'Damaged data'),
          tone: 'bad',
          advice: t(
            '节点无法自行修复。请其运维人员检查磁盘，并恢复数据。',
            'It cannot repair the damage by itself. Ask its operator to examine the disk and restore the data.',
          ),
        },
  ];
}

function tableAlarm({ health }: NodeStatus): Finding[] {
  if (!health?.table_alarm) return [];
  return [
    {
      label: t('验签结果不一致', 'Signature checks differed'),
      tone: 'bad',
      advice: t(
        '节点的快速验签出错，现已改用密码库验签。请其运维人员保全日志，并检测内存。',
        'Its fast signature check was wrong, so it now uses the library alone. Ask its operator to preserve the log and test the memory.',
      ),
      forOperators: 'sanquan doctor',
      details: [health.table_alarm],
    },
  ];
}

export const troublesOf = (status?: NodeStatus): Finding[] =>
  status ? [...damage(status), ...tableAlarm(status)] : [];
