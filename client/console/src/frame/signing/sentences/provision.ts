// The statements by which data is opened, shared or entrusted.
import { duration, percent } from '../../format';
import { t } from '../../language';
import type { Deed } from './deed';
import { quoted, sumOf } from './marks';
import type { SentenceInput, Own } from './sentence-input';
import { subjectText } from './phrases';

async function entrustingDeed({ read, about, take }: SentenceInput): Promise<Deed> {
  const number = (name: string, show: (value: string) => string) =>
    (/^\d+$/.test(take(name)) ? show : quoted)(take(name));
  const [who, share, term] = [await read.party(take('platform')), number('share', percent), number('term', duration)];
  const least = take('minimum-price') && sumOf(take('minimum-price'));
  return {
    does: t(`将${about}授权给${who}运营，分成 ${share}`, `entrust ${about} to ${who} for a share of ${share}`),
    notes: [
      least && t(`产品售价不得低于 ${least}`, `A product must cost at least ${least}`),
      t(`期限最长 ${term}，可提前终止`, `It lasts ${term} at most, and can be ended earlier`),
    ],
  };
}

export const provisionDeeds: Record<string, Own> = {
  async provision(input) {
    const { about, take } = input;
    if (take('way') === 'entrusted') return entrustingDeed(input);
    const does = new Map([
      ['open', t(`将${about}向所有人无条件开放`, `open ${about} to everybody`)],
      ['application', t(`将${about}有条件开放，依申请提供`, `provide ${about} on application`)],
      ['shared', t(`与下列部门共享${about}`, `share ${about} with the offices below`)],
    ]).get(take('way'));
    return (
      does && {
        does,
        notes: [
          t(
            '不收取费用。提供方式须经主管部门批准，可随时停止提供',
            'It is free of charge. The authority must approve this way, and it can be withdrawn',
          ),
        ],
      }
    );
  },
  async 'provision-refusal'({ read, terms }) {
    const about = await subjectText((await read.statement(terms.answers)).terms?.subject ?? '', read);
    return t(`不予批准提供${about}`, `refuse the provision of ${about}`);
  },
  async 'hosting-consent'({ read, about, take }) {
    const who = await read.party(take('party'));
    return {
      does: t(`同意${who}代存${about}的原始文件`, `consent that ${who} holds the raw file of ${about}`),
      isAside: true,
    };
  },
  async 'delivery-consent'({ read, about, take }) {
    const who = await read.party(take('party'));
    return {
      does: t(`同意${who}取得${about}的原始文件`, `let ${who} have the raw file of ${about}`),
      notes: [t('此同意可随时撤回', 'This consent can be withdrawn')],
    };
  },
  'data-application': ({ about, to }) => t(`向${to}申请使用${about}`, `apply to ${to} for ${about}`),
  async 'application-answer'({ read, terms }) {
    const { signer, terms: asked } = await read.statement(terms.answers);
    const [who, about] = [await read.party(signer), await subjectText(asked?.subject ?? '', read)];
    const application = t(`${who}使用${about}的申请`, `the application of ${who} for ${about}`);
    return (terms.negative ? t('驳回', 'refuse ') : t('批准', 'approve ')) + application;
  },
};
