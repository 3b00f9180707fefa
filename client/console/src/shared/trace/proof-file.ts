// Saves a proof of a right as one page, once it has verified. docs/reference/proof-of-right.md has the format.
import { verifyVoucher } from '@sanquan/client';
import { download, isoDay, Problem, t } from '../../frame';
import { check } from '../vouchers/check';
import { coverPage, element, escaped, originRows } from '../vouchers/cover';
import { chain } from '../vouchers/prove';
import { readRight, rightClaim, type RightClaim, rightWords } from '../vouchers/right';
import { type Answer, loadAnswer, type Question } from './proof-claim';
import { gatherEvidence } from './proof-evidence';

const STYLE = `<style>@page { size: A4; margin: 14mm } ul, p { margin: .5em 0 }
@media print { body { font-size: 9pt; line-height: 1.4; margin: 0; max-width: none } h2, aside { margin: .6em 0; font-size: 1em } }</style>`;

async function pageOf(answer: Answer): Promise<string> {
  const { asset, holder, edition, height, time, way } = answer;
  const { vouchers, others, hidden } = await gatherEvidence(answer);
  const numbers = [edition, height, time, way.until_ms ?? 0, others, hidden, ...(way.stops_ms ?? [])];
  // SECURITY: a node wrote these words, and they must not leave their attribute.
  const words = escaped([1, asset, holder, way.code, way.basis, ...numbers].join(' '));
  const claim = `<div hidden data-right="${words}"></div>`;
  const proofs = vouchers.map((voucher) => verifyVoucher(voucher, chain()));
  const facts = proofs.map(({ fact }) => fact);
  const reading = readRight(rightClaim(claim) as RightClaim, facts);
  const section = (part: 'proven' | 'unproven') =>
    `${element('h3', rightWords(part))}<ul>${reading[part].map((line) => element('li', line)).join('\n')}</ul>`;
  const body = [
    STYLE,
    element('h2', reading.sentence),
    element('p', reading.standing),
    section('proven'),
    section('unproven'),
    element('p', rightWords('limit')),
    `<dl>${originRows(proofs[0].network, chain()).join('')}</dl>`,
    claim,
  ];
  return coverPage({ title: rightWords('title'), body, vouchers, isDemo: proofs[0].profile === 'demo' });
}

export async function saveProof(question: Question): Promise<void> {
  const answer = await loadAnswer(question);
  const name = `right-${answer.asset}-${answer.holder}-${isoDay(answer.time)}.html`;
  try {
    const page = await pageOf(answer);
    const { error } = await check(new File([page], name), chain());
    if (error) throw error;
    download(name, page, 'text/html');
  } catch (error) {
    if (error instanceof Problem) throw error;
    const advice = t(
      '节点给出的证明未通过验证，文件未保存。请重试，或改用其他节点的控制台。',
      'The node’s proof did not verify, so nothing was saved. Try again, or use another node’s console.',
    );
    throw new Error(advice, { cause: error });
  }
}
