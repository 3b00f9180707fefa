// Freezes and other stops, and the appeals against them.
import type { api } from '@sanquan/client';
import { t, word } from '../../language';
import { heirOf, isCorrection, revocationTarget } from '../../revocations';
import { status } from '../../state';
import { correctionText } from './corrections';
import type { Wordings } from './deed';
import { quoted, until, when } from './marks';
import { subjectText } from './phrases';
import { unless, type Reading } from './reading';

type Grounds = Pick<api.Stop, 'by' | 'reason' | 'appeal' | 'appeals'>;

/** Before rules version 3 only a freeze's own record has its grounds, and the leading group may not read that. */
async function readGrounds(stop: string, read: Reading): Promise<Grounds | undefined> {
  const [what, [kind, id]] = [t('停止措施', 'stop'), stop.split('/')];
  const nothing = unless([400, 401, 403, 404], () => undefined);
  if ((status.value?.rules ?? 1) < 3) return read.record<api.FreezeRecord>(what, `freeze/${stop}`).catch(nothing);
  const target = async () => {
    const heir = heirOf(stop);
    if (heir) return `asset/${heir}`;
    if (kind === 'revocation') return revocationTarget(stop);
    if (kind === 'statement') return (await read.statement(id)).terms?.subject ?? '';
    return ['organisation', 'listing'].includes(kind) ? stop : `asset/${id}`;
  };
  const found = await read.get<api.StopList>(what, '/v1/stops?subject=', await target()).catch(nothing);
  return found?.stops.find((one) => one.stop === stop);
}

/** Who made a stop and why, and what its appellant says. */
export async function groundsNotes(stop: string, read: Reading): Promise<string[]> {
  const { by, reason, appeal, appeals = appeal ? [appeal] : [] } = (await readGrounds(stop, read)) ?? {};
  const notes = [];
  if (by && reason)
    notes.push((await read.name(by)) + t('作出该措施的理由：', ' ordered it and gave this reason: ') + quoted(reason));
  for (const one of appeals)
    if (one.by) notes.push((await read.name(one.by)) + t('的申诉理由：', ' appealed: ') + quoted(one.reason ?? ''));
  return notes;
}

async function revocationText(stop: string, read: Reading): Promise<string> {
  const [, kind, id, role] = stop.split('/');
  // Whoever appeals or decides may be a stranger to the record itself. The notes still give the grounds.
  const unnamed = unless([403], () => t(`一项${word(kind)}`, `one ${word(kind).toLowerCase()}`));
  if (kind === 'correction') return correctionText(id, read).catch(unnamed);
  const it =
    kind === 'role'
      ? t(`${await read.name(id)}的“${word(role)}”角色`, `the role “${word(role)}” of ${await read.name(id)}`)
      : await subjectText(`${kind}/${id}`, read).catch(unnamed);
  return t(`撤销${it}的决定`, `the revocation of ${it}`);
}

export async function stopText(stop: string, read: Reading): Promise<string> {
  if (stop.startsWith('revocation/')) return revocationText(stop, read);
  const [kind, , number] = stop.split('/');
  // Whoever inherits a stop may be a stranger to what was stopped.
  const unnamed = unless(heirOf(stop) ? [403, 404] : [], () => t('另一项资产', 'another asset'));
  const it = await subjectText(stop, read).catch(unnamed);
  if (kind === 'edition') return t(`对${it}第 ${number} 版的叫停`, `the stop on edition ${number} of ${it}`);
  if (kind === 'suspension') return t(`对${it}的暂停`, `the suspension of ${it}`);
  if (kind === 'grading') return t(`将${it}定为核心数据的决定`, `the grading of ${it} as core data`);
  return kind === 'review' || kind === 'statement' ? it : t(`对${it}的冻结`, `the freeze of ${it}`);
}

export const stopWordings = {
  async freeze({ subject, expires_ms }, read) {
    return {
      does: t('冻结', 'freeze ') + (await subjectText(subject, read)) + until(expires_ms),
      notes: [
        t(
          '相关交易立即停止；未经领导小组及时追认的，冻结提前解除',
          'Trade stops at once. The freeze ends sooner unless the leading group ratifies it in time',
        ),
      ],
    };
  },
  lift_freeze: async ({ subject }, read) => ({
    does: t('解除', 'lift ') + (await stopText(subject, read)),
    notes: await groundsNotes(subject, read),
  }),
  async ratify_freeze({ subject, expires_ms }, read) {
    const [it, end] = [await stopText(subject, read), when(expires_ms)];
    const shortest = t(
      '同意的成员达到法定人数后生效，期限以其中最短者为准',
      'It counts once a quorum of the leading group agrees, and the shortest of their terms applies',
    );
    return {
      does: t(`追认${it}，同意其持续至 ${end}`, `ratify ${it}, to last until ${end}`),
      notes: [...(await groundsNotes(subject, read)), shortest],
    };
  },
  async appeal_stop({ subject }, read) {
    const it = await stopText(subject, read);
    return { does: t(`就${it}提出申诉`, `appeal against ${it}`), notes: await groundsNotes(subject, read) };
  },
  async decide_stop({ subject, uphold, until_ms }, read) {
    const it = await stopText(subject, read);
    // For an incident or a finding that was answered, the decision is about the answer.
    const question = subject.startsWith('statement/') && (await read.statement(subject.split('/')[1]));
    if (question && question.answer)
      return t(`${uphold ? '不予认可' : '认可'}对${it}的答复`, `${uphold ? 'reject' : 'accept'} the answer to ${it}`);
    const ends = isCorrection(subject)
      ? t(`撤销${it}，并退回款项`, `overrule ${it}, which returns the money`)
      : t(`解除${it}`, `end ${it}`);
    return {
      does: uphold ? t(`维持${it}`, `uphold ${it}`) + until(until_ms) : ends,
      notes: await groundsNotes(subject, read),
    };
  },
} satisfies Partial<Wordings>;
