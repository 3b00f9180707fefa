// Lays out what people read of a case file. saving.ts adds the proofs and the seal.
import { t } from '../../frame';
import { type CaseContent, caseRows } from '../../shared/vouchers/case-file';
import {
  caseAccount,
  caseLimits,
  citedHeadings,
  citedLines,
  dealHeadings,
  dealLines,
} from '../../shared/vouchers/case-words';
import { element } from '../../shared/vouchers/cover';
import { paperList, paperTable, paperWord } from '../../shared/vouchers/paper';

// These steps of an order repeat its price, which the table of deals has once.
const REPEATING = ['order', 'delivery', 'acceptance', 'complaint', 'voucher'];
const isDated = (line: string) => /^\d{4}-/.test(line);

/** The verifier's rows show the proven codes. The paper shows titles. */
function printedRows(content: CaseContent): string[][] {
  const named = caseRows<{ asset: string; title: string; title_zh?: string }>(content.answer, 'titles');
  const titles = new Map(named.map(({ asset, title, title_zh }) => [asset, t(title_zh ?? title, title)]));
  const [rows, hasDeals] = [caseRows(content.answer), caseRows(content.answer, 'deals').length > 0];
  return citedLines(content).map(([id, time, kind, asset, parties, amount, proof], at) => {
    const repeats = hasDeals && REPEATING.includes(rows[at].kind);
    return [id, time, kind, titles.get(asset) ?? asset, parties, repeats ? '' : amount, proof];
  });
}

export function casePaper(content: CaseContent) {
  const { answer } = content;
  const account = caseAccount(answer);
  const decisions = account.filter(isDated);
  return {
    title: t('案卷', 'Case file'),
    conclusion: [...account.filter((line) => !isDated(line)), ...decisions.slice(-1)],
    body: [
      paperList(paperWord('decisions'), decisions.slice(0, -1)),
      paperTable(paperWord('deals'), dealHeadings(), dealLines(answer), caseRows(answer, 'totals').length),
      paperTable(paperWord('rows'), citedHeadings(), printedRows(content)),
      element('p', caseLimits()),
    ],
  };
}
