// The statements by which data is provided without a price.
import { t } from '../../language';
import type { Own } from './occasion';
import { subjectText } from './phrases';

export const provisionDeeds: Record<string, Own> = {
  provision({ about, take }) {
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
