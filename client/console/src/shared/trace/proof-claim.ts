// Asks the node whether a party could use an edition at a moment, as client/cli/proofs/right_proof.cc does.
import type { api } from '@sanquan/client';
import { get, Problem, t } from '../../frame';
import { pause } from '../vouchers/prove';

/** Edition 0 is the one that was newest then. With `content`, the question is about exactly that file. */
export type Question = { asset: string; holder: string; edition: number; time: number; content?: string };
export type Answer = Awaited<ReturnType<typeof loadAnswer>>;

// A block with transactions is followed at once by the one that proves it. None follows an empty block.
const SEALING_PAUSES = 4;

/** Replaces a refusal whose general sentence would not tell the reader what to do. */
const advise = (advice: Record<string, string>) => (error: unknown) =>
  Promise.reject(error instanceof Problem && advice[error.code] ? new Error(advice[error.code]) : error);

/** The last block up to that time, and the newest block, which is never provable. */
async function findBlocks(time: number): Promise<{ last: number; head: number }> {
  for (let pauses = 0; ; pauses++) {
    const head = Number((await get<api.NodeStatus>('/v1/status')).height);
    const when = encodeURIComponent(new Date(Math.max(time, 0)).toISOString());
    const last = Number((await get<api.BlockAtTime>(`/v1/time/${when}`)).height);
    if (!last)
      throw new Error(t('当时账本尚未启用，请选择之后的日期。', 'The ledger had not begun then. Choose a later day.'));
    if (last < head || pauses === SEALING_PAUSES) return { last, head };
    await pause();
  }
}

const distanceFromUse = ({ code }: api.WayToUse) =>
  code === 'OK' ? 0 : ['GRANT_REVOKED', 'GRANT_EXPIRED'].includes(code) ? 2 : 1;

async function askAboutUse({ asset, holder, edition, time, content }: Question, height: number) {
  const advice = advise({
    NOT_FOUND: t(
      '该资产当时尚未登记，请选择之后的日期。',
      'The asset was not yet registered then. Choose a later day.',
    ),
    FORBIDDEN: t(
      '只有该机构本身、资产的所有权人、主管部门和审计方可以出具此证明，请向其中一方索取。',
      'Only that party, the asset’s owners, its authority and auditors can make this proof. Ask one of them for it.',
    ),
  });
  const ways: api.WayToUse[] = [];
  let cursor: string | undefined;
  do {
    const query = { asset, holder, at: height, edition, time_ms: time, content, cursor };
    const { use, next_cursor }: api.RightsPage = await get<api.RightsPage>('/v1/rights', query).catch(advice);
    if (!use)
      throw new Error(
        t('该节点版本过旧，请改用其他节点的控制台。', 'This node is too old. Use another node’s console.'),
      );
    [edition, time, cursor] = [use.edition, Number(use.time_ms), next_cursor];
    ways.push(...use.ways);
  } while (cursor);
  // The way that comes nearest to a right explains the answer best.
  ways.sort((one, other) => distanceFromUse(one) - distanceFromUse(other));
  const grants = [...new Set(ways.map(({ basis }) => basis))].filter((basis) => basis.startsWith('G-'));
  return { asset, holder, edition, time, height, grants, way: ways[0] ?? { code: 'NO_RIGHT', basis: 'NONE' } };
}

/** The node's answer at a provable height, with the party's decisive grant first. */
export async function loadAnswer(question: Question) {
  // A misspelt id never has a right, and must not read as a statement about the real party.
  await get(`/v1/organisations/${encodeURIComponent(question.holder)}`).catch(
    advise({ NOT_FOUND: t('没有该机构，请从列表中选择。', 'No such organisation exists. Choose one from the list.') }),
  );
  const { last, head } = await findBlocks(question.time);
  const answer = await askAboutUse(question, last < head ? last : last - 1);
  const newest = last < head ? answer : await askAboutUse(question, last);
  if (newest.way.code !== answer.way.code || newest.edition !== answer.edition)
    throw new Error(t('情况刚刚发生变化，请稍后重试。', 'The answer has just changed. Try again shortly.'));
  const { asset, holder, content } = question;
  const trace = await get<api.Trace>(`/v1/assets/${encodeURIComponent(asset)}/trace`, { party: holder, content });
  return { ...answer, content, row: trace.asset.parties?.at(0), isNextProvable: last + 1 < head };
}
