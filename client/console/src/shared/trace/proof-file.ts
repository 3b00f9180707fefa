// Saves a proof of a right as one signed page, once it has verified. docs/reference/proof-of-right.md has the format.
import { type decoded, verifyVoucher } from '@sanquan/client';
import { dateTime, download, isoDay, ledgerTime, me, Problem, t, zone } from '../../frame';
import { credentials } from '../../frame/session';
import { check } from '../vouchers/check';
import { element, enclosure, escaped } from '../vouchers/cover';
import { paperList, paperPage } from '../vouchers/paper';
import { chain, prove } from '../vouchers/prove';
import { readRight, rightClaim, type RightClaim, rightWords } from '../vouchers/right';
import { sealPaper, type SignerVouchers, verifySigner } from '../vouchers/seal';
import { type Answer, loadAnswer, type Question } from './proof-claim';
import { gatherEvidence } from './proof-evidence';

async function loadSignerVouchers(keyId: string): Promise<SignerVouchers> {
  const organisation = await prove('state', { key: `organisation/${me.value?.id}` });
  const { keys } = verifyVoucher(organisation, chain()).fact.value as decoded.OrganisationRecord;
  const table = keys.includes(keyId) ? 'key' : 'delivery-key';
  return { organisation, key: await prove('state', { key: `${table}/${keyId}` }) };
}

async function pageOf(answer: Answer): Promise<string> {
  const { asset, holder, edition, height, time, way, content, row } = answer;
  const { vouchers, others, hidden } = await gatherEvidence(answer);
  const numbers = [edition, height, time, way.until_ms ?? 0, others, hidden, ...(way.stops_ms ?? [])];
  // SECURITY: a node wrote these words, and they must not leave their attribute.
  const words = escaped([1, asset, holder, way.code, way.basis, ...numbers].join(' '));
  const term = (row?.basis === way.basis && row.until_ms) || 0;
  const delivered = row?.delivered.map(({ fingerprint }) => fingerprint) ?? [];
  const files = escaped([content ?? '-', term, ...delivered].join(' '));
  const claim = `<div hidden data-right="${words}" data-files="${files}"></div>`;
  const proofs = vouchers.map((voucher) => verifyVoucher(voucher, chain()));
  const facts = proofs.map(({ fact }) => fact);
  // A reader whose key is kept elsewhere gets a page that calls itself unsigned.
  const key = credentials.value?.signer;
  const own = key && (await loadSignerVouchers(key.id));
  const reading = readRight(rightClaim(claim, own && verifySigner(own, chain())) as RightClaim, facts);
  const section = (part: 'proven' | 'unproven') => paperList(reading.titles[part], reading[part]);
  const paper = paperPage({
    title: rightWords('title'),
    issuer: reading.issuer,
    date: `${dateTime(ledgerTime())} ${zone.value}`,
    conclusion: [reading.sentence, reading.standing],
    body: [section('proven'), section('unproven'), element('p', rightWords('limit'))],
    proof: proofs[0],
    chain: chain(),
  });
  const page = [paper, claim, ...vouchers.map(enclosure), ''].join('\n');
  return key && own ? sealPaper(page, own, key) : page;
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
