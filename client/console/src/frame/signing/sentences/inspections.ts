// An inspection and a promise of columns. Their details are one JSON text, which the signer must see in words.
import type { decoded } from '@sanquan/client';
import { count } from '../../format';
import { t } from '../../language';
import type { Deed } from './deed';
import { quoted } from './marks';

interface SentenceInput {
  terms: decoded.MakeStatement;
  about: string;
  take(name: string): string;
}

/** Nothing if the text has another shape, as it may in somebody else's draft. */
function readDetails({ values }: decoded.MakeStatement) {
  try {
    const pieces = values.filter(({ name }) => name === 'details').map(({ value }) => value);
    const details: { columns: unknown[][]; explanations?: object; note?: unknown } = JSON.parse(pieces.join(''));
    return {
      names: details.columns.map(([name]) => quoted(String(name))).join(t('、', ', ')),
      reasons: Object.entries(details.explanations ?? {}).map((pair) => pair.map((words) => quoted(String(words)))),
      note: details.note ? quoted(String(details.note)) : '',
    };
  } catch {
    return undefined;
  }
}

export function inspectionDeed({ terms, about, take }: SentenceInput): Deed | undefined {
  const details = readDetails(terms);
  const counts = ['rows', 'identifiers', 'unexplained'].map(take);
  if (!details || !counts.every((one) => /^\d+$/.test(one))) return undefined;
  const [rows, identifiers, unexplained] = counts.map((one) => count(one));
  return {
    does: t(`签署${about}的文件检查结果`, `state what the file of ${about} holds`),
    isAside: true,
    notes: [
      t(
        `共 ${rows} 行；个人标识 ${identifiers} 个，其中 ${unexplained} 个未作说明`,
        `Rows: ${rows}. Identifiers of people: ${identifiers}, of which unexplained: ${unexplained}`,
      ),
      t(
        `以下列名及各列的统计数将公开：${details.names}`,
        `These column names are published with their counts: ${details.names}`,
      ),
      ...details.reasons.map(([name, why]) => t(`${name}不属于个人信息：${why}`, `${name} is not personal: ${why}`)),
      terms.negative && t('该结果表示卖方的统计不实', 'This contradicts the seller’s counts'),
    ],
  };
}

export function promiseDeed({ terms, about }: SentenceInput): Deed | undefined {
  const details = readDetails(terms);
  return (
    details && {
      does: details.names
        ? t(
            `承诺${about}今后各版均含以下各列：${details.names}`,
            `promise the columns ${details.names} for every edition of ${about}`,
          )
        : t(`撤回${about}的表结构承诺`, `withdraw the promise of columns for ${about}`),
      isAside: true,
      notes: [details.note && t(`告知订阅方：${details.note}`, `Subscribers are told: ${details.note}`)],
    }
  );
}
