// Wraps vouchers in a page for people. The verifier and `sanquan verify` find the proof inside, and ignore the text.
import { verifyTrade } from '@sanquan/client';
import { locale, t } from '../../frame/language';
import { base64 } from './case-file';
import { provenRecords } from './check';
import { limits, tradeRows, tradeSentence } from './sentence';

export const META = `<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`;
const HEAD = `${META}
<style>
body { font: 15px/1.6 system-ui, sans-serif; color: #1a2433; max-width: 46rem; margin: 2.5rem auto; padding: 0 1rem; overflow-wrap: anywhere }
h1 { margin: 0; padding-bottom: .5rem; border-bottom: 3px solid #12294a; font-size: 1.5rem }
h2 { margin: 1.5rem 0; font-size: 1.25rem; line-height: 1.5 }
h3 { margin: 1rem 0 0; font-size: 1rem }
dl { display: grid; grid-template-columns: 1fr 2fr; margin: 0 }
dt, dd { margin: 0; padding: .4rem .5rem .4rem 0; border-top: 1px solid #dce2ea }
dt, small { color: #556274 }
small { display: block; font-family: ui-monospace, monospace }
aside { margin-top: 2rem; padding: .1rem 1.25rem; border: 1px solid #865200; border-radius: 8px; background: #fdf4df; break-inside: avoid }
</style>`;

/** SECURITY: quotes are escaped too. Otherwise a title could pass for a data-voucher attribute. */
export const escaped = (words: string) => words.replace(/[<>&"']/g, (letter) => `&#${letter.charCodeAt(0)};`);
export const element = (tag: string, words: string) => `<${tag}>${escaped(words)}</${tag}>`;
export const enclosure = (voucher: Uint8Array) => `<div hidden data-voucher="${base64(voucher)}"></div>`;

const row = ({ label, name = '', id = '' }: ReturnType<typeof tradeRows>[number]) =>
  `${element('dt', label)}<dd>${element('bdi', name)}${element('small', id)}</dd>`;

/** Rows of a `dl` that tell the reader which ledger to trust. */
export const originRows = (network: string, chain: string) => [
  row({ label: t('网络', 'Network'), name: network }),
  row({ label: t('所称创世摘要', 'Claimed genesis digest'), id: chain }),
];

const checking = () => [
  element('h3', t('本页未经验证，不能单独作为证明。', 'This page proves nothing until you check it.')),
  element(
    'p',
    t(
      '证明就在本文件之中。请从可信渠道（如主管部门的网站）打开“验证凭证”页面或离线验证器，将本文件拖入。上方文字可能被他人改动，一切以验证结果为准。',
      'The proof is inside this file. Open the Verify page or the offline verifier from a source that you trust, such as the authority’s site, and drop this file on it. Anybody could have edited the text above, so rely only on what the verifier shows.',
    ),
  ),
];

interface Cover {
  title: string;
  /** HTML, whose texts `element` has escaped. */
  body: string[];
  vouchers: Uint8Array[];
  isDemo: boolean;
}

export function coverPage({ title, body, vouchers, isDemo }: Cover): string {
  const demo = t(
    '此文件来自演示链：期限以秒计，而非工作日。',
    'This comes from a demo chain, whose periods are seconds instead of working days.',
  );
  return [
    `<!doctype html>\n<html lang="${locale()}">`,
    HEAD,
    element('title', title),
    element('h1', title),
    ...body,
    isDemo ? element('p', demo) : '',
    vouchers.length ? `<aside>${checking().join('\n')}</aside>` : '',
    ...vouchers.map(enclosure),
    '</html>\n',
  ].join('\n');
}

/** Throws unless the voucher verifies on the chain with this id. `news` is what happened after the trade. */
export function coverSheet(voucher: Uint8Array, chain: string, news?: string): string {
  const proof = verifyTrade(voucher, chain);
  const title = t('数据交易凭证', 'Voucher of a data trade');
  const body = [
    element('h2', tradeSentence(provenRecords([{ name: '', proofs: [proof] }]), proof.trade)),
    news ? element('h2', news) : '',
    '<dl>',
    ...tradeRows(proof.trade).map(row),
    ...originRows(proof.network, chain),
    '</dl>',
    element('p', limits(proof)),
  ];
  return coverPage({ title, body, vouchers: [voucher], isDemo: proof.profile === 'demo' });
}
