// Closing a case and handing it over, each with a signed statement.
import type { api } from '@sanquan/client';
import { genesis, get, getAll, me, t, text } from '../../frame';
import type { Case } from '../../shared/alerts/cases';
import { type Action, action, type Field, primary } from '../../shared/forms/form';

const REASON_BYTES_MAX = 512;

const reasonField = (): Field => ({
  name: 'reason',
  label: t('理由', 'Reason'),
  check: (answer) =>
    new TextEncoder().encode(answer).length > REASON_BYTES_MAX &&
    t('理由过长，请控制在 170 字以内。', 'This is too long. Keep it below 500 letters.'),
});

function statement(form: string, alert: string, reason: string, sector = '', addressees: string[] = []) {
  const values = Object.entries({ alert, reason, sector })
    .filter(([, value]) => value)
    .map(([name, value]) => ({ name, value }));
  return { make_statement: { form, subject: 'network', values, addressees } };
}

/** The authorities that could act on the case, by the roles that they hold now. */
async function competentAuthorities(found: Case, sector: string) {
  const offices = ['informatisation-authority', 'secrecy-authority', 'cyber-security-authority'];
  const competent = [...offices, `sector-authority/${sector}`];
  // Roles are filed by organisation, so a large ledger's list is cut short. Genesis names the usual authorities.
  const filed = await getAll('/v1/records', (page: api.RecordPage) => page.records, { key: 'role/' });
  const ids = new Set([
    ...filed
      .filter(({ key }) => competent.some((role) => key.endsWith(`/${role}`)))
      .map(({ key }) => key.split('/')[1]),
    ...(genesis.value?.roles ?? [])
      .filter((one) => one.role.endsWith('_AUTHORITY') && (!one.sector || one.sector === sector))
      .map((one) => one.organisation),
  ]);
  const organisations = await Promise.all(
    [...ids]
      .filter((id) => id !== me.value?.id && !found.parties.includes(id))
      .map((id) => get<api.Organisation>(`/v1/organisations/${id}`)),
  );
  return organisations
    .filter(({ roles }) => roles.some(({ role }) => competent.includes(role)))
    .map(({ id, organisation }) => ({ value: id, label: text(organisation.name) }));
}

export const closeCase = (found: Case, sector: string): Action =>
  action(t('结案', 'Close the case'), () => ({
    note: t(
      '只有能查看此预警的机构才能看到结案理由，交易各方看不到。',
      'Only those who see this alert will see your reason. The parties to the trades will not.',
    ),
    fields: [reasonField()],
    operations: ({ reason }) => [statement('alert-closure', found.id, reason, sector)],
  }));

export const handOver = (found: Case, sector: string): Action =>
  primary(t('移交主管部门', 'Hand over'), async () => ({
    note: t(
      '接收部门将在其工作台看到此预警及相关交易，并可冻结资产。交易各方不会得知。',
      'The authority finds the alert and its trades on its desk, and can freeze the asset. The parties are not told.',
    ),
    fields: [
      { name: 'authority', label: t('接收部门', 'Authority'), choices: await competentAuthorities(found, sector) },
      reasonField(),
    ],
    operations: ({ reason, authority }) => [statement('alert-referral', found.id, reason, sector, [authority])],
  }));
