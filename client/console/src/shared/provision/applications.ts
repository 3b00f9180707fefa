// Applying for data, and the provider's answer. The node composes what an approval signs.
import type { api, wire } from '@sanquan/client';
import { t } from '../../frame';
import { action, primary, reasonField, withReason, type Action, type Form } from '../forms/form';
import { loadList, myId } from '../records/records';
import { valuesOf } from '../records/statements';
import { checkLength, oneLine, type Provision } from './provision';

export type DataApplication = api.DataApplication;

export const isUndecided = ({ status }: DataApplication) => status === 'OPEN' || status === 'OVERDUE';

export const loadDataApplications = (query: Record<string, string>) =>
  loadList('/v1/applications', (page: api.DataApplicationPage) => page.applications, query);

const applicationForm = ({ asset, provider }: Provision): Form => ({
  note: t(
    '申请内容将记入账本，请勿填写个人信息。',
    'The ledger keeps your application, so write nothing personal in it.',
  ),
  fields: [
    {
      name: 'purpose',
      wide: true,
      label: t('用途', 'Purpose'),
      hint: t('例如：科研。', 'For example: research.'),
      check: checkLength,
    },
    { ...reasonField(), kind: 'long', check: checkLength },
  ],
  operations({ purpose, reason }) {
    const values = valuesOf({ purpose: oneLine(purpose), reason: oneLine(reason) });
    return [
      { make_statement: { form: 'data-application', subject: `asset/${asset}`, addressees: [provider], values } },
    ];
  },
});

export const applyFor = (provision: Provision) =>
  primary(t('申请使用', 'Apply for this data'), () => applicationForm(provision));
export const applyForLonger = (provision: Provision) =>
  action(t('申请延期', 'Ask for a longer term'), () => applicationForm(provision));

export function approvalOf(application?: DataApplication): wire.Operation[] {
  if (application?.approval?.length) return application.approval as wire.Operation[];
  throw new Error(
    t('该申请目前无法批准，请刷新后查看。', 'This application cannot be approved now. Refresh the page.'),
  );
}

export const refusalOf = (answers: string, reason: string): wire.Operation => ({
  make_statement: {
    form: 'application-answer',
    answers,
    negative: true,
    values: valuesOf({ reason: oneLine(reason) }),
  },
});

export function applicationActions(application: DataApplication): Action[] {
  const { id, applicant, provider } = application;
  if (!isUndecided(application)) return [];
  if (applicant === myId())
    return [
      action(t('撤回申请', 'Withdraw the application'), () =>
        withReason((reason) => ({ end_statement: { statement: id, reason } })),
      ),
    ];
  if (provider !== myId()) return [];
  return [
    primary(t('批准', 'Approve'), () => ({ operations: () => approvalOf(application) })),
    action(t('驳回', 'Refuse'), () =>
      withReason(
        (reason) => refusalOf(id, reason),
        t('申请方可以看到该理由。', 'The applicant will read your reason.'),
      ),
    ),
  ];
}
