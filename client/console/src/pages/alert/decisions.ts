// Opening a case, closing it and handing it over, each with a signed statement.
import type { api } from '@sanquan/client';
import { genesis, get, getAll, me, type Query, t, text, zone } from '../../frame';
import type { Case } from '../../shared/alerts/cases';
import { type Action, action, type Answers, type Field, primary } from '../../shared/forms/form';
import { rowsOf, type Sheet } from '../../shared/records/tables';
import { keepReason, makeReason, type Reason, saveReasons } from './reasons';

const REASON_BYTES_MAX = 8000;
const [ROWS_MAX, ROWS_PER_VALUE] = [500, 20];

const reasonField = (): Field => ({
  name: 'reason',
  label: t('理由', 'Reason'),
  wide: true,
  hint: t(
    '账本只记录理由的摘要。签署后理由将保存为文件，请妥善保管，并直接交给办案单位。',
    'Only a digest reaches the ledger. Once you sign, the reason is saved as a file. Keep it, and give it to the offices that handle the case.',
  ),
  check: (answer) =>
    new TextEncoder().encode(answer).length > REASON_BYTES_MAX &&
    t('理由过长，请控制在 2,600 字以内。', 'This is too long. Keep it below 8,000 letters.'),
});

/** Salts one form's reason, and saves it with the case's earlier ones once it is signed. */
function privateReason(earlier: Reason[] = [], id?: string) {
  let reason = makeReason('');
  return {
    digest: (text: string) => keepReason((reason = text === reason.text ? reason : makeReason(text))),
    save: async () => saveReasons([...earlier, reason], id),
  };
}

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

/** The `known` rows came from the node, and need no second look. */
async function selectRows({ party, asset, from, to, rows }: Answers, known: string[]): Promise<string[]> {
  const load = (query: Query, most: number) =>
    getAll('/v1/journal', (page: Sheet) => rowsOf<{ id: string }>(page, 'journal').map(({ id }) => id), query, most);
  const ids = new Set(
    party || asset || from || to ? await load({ party, asset, from, to, zone: zone.value }, ROWS_MAX + 1) : [],
  );
  for (const id of rows.split(/[\s,，、]+/).filter(Boolean)) {
    const height = /^(\d+)\./.exec(id)?.[1];
    if (!height || !(known.includes(id) || (await load({ from: height, to: height }, Infinity)).includes(id)))
      throw new Error(t(`没有流水号为 ${id} 的记录。`, `The journal has no row ${id}.`));
    ids.add(id);
  }
  if (!ids.size) throw new Error(t('没有符合条件的流水。', 'No row matches.'));
  if (ids.size > ROWS_MAX)
    throw new Error(
      t('一个案件最多引用 500 条流水，请缩短时段。', 'A case cites at most 500 rows. Choose a shorter period.'),
    );
  return [...ids];
}

export const openCase = (label = t('立案', 'Open a case'), cited: string[] = []): Action =>
  action(label, () => {
    let ids: string[] = [];
    const { digest, save } = privateReason();
    return {
      note: t(
        '案件引用符合全部所填条件的流水，以及另行列出的流水。系统不会通知当事方，但所引流水号会写入账本，交易所、银行等节点运维方可据此推断调查对象。',
        'The case cites the rows that match all you fill in, and any further rows that you name. The parties are not told. But the cited rows go onto the ledger, so whoever runs a node, such as an exchange or a bank, can infer whom you investigate.',
      ),
      fields: [
        reasonField(),
        { name: 'party', kind: 'party', label: t('涉及主体', 'Party'), optional: true },
        { name: 'asset', label: t('资产编码', 'Asset code'), optional: true },
        { name: 'from', kind: 'date', label: t('起始日', 'First day'), optional: true },
        { name: 'to', kind: 'date', label: t('截止日', 'Last day'), optional: true },
        {
          name: 'rows',
          kind: 'long',
          label: t('其他流水号', 'Further rows'),
          initial: cited.join(' '),
          optional: true,
          hint: t('例如 812.0.17.0，以空格分隔。', 'Such as 812.0.17.0, separated by spaces.'),
        },
      ],
      async prepare(answers) {
        ids = await selectRows(answers, cited);
      },
      operations({ reason }) {
        const opening = statement('case-opening', '', digest(reason));
        for (let at = 0; at < ids.length; at += ROWS_PER_VALUE)
          opening.make_statement.values.push({ name: 'rows', value: ids.slice(at, at + ROWS_PER_VALUE).join(' ') });
        return [opening];
      },
      signed: save,
    };
  });

export const closeCase = (found: Case, sector: string, earlier: Reason[]): Action =>
  action(t('结案', 'Close the case'), () => {
    const { digest, save } = privateReason(earlier, found.id);
    return {
      fields: [reasonField()],
      operations: ({ reason }) => [statement('alert-closure', found.id, digest(reason), sector)],
      signed: save,
    };
  });

export const handOver = (found: Case, sector: string, earlier: Reason[]): Action =>
  primary(t('移交主管部门', 'Hand over'), async () => {
    const { digest, save } = privateReason(earlier, found.id);
    return {
      note: t(
        '接收部门将在其“待办”中看到此预警及相关交易，并可冻结资产。交易各方不会得知。',
        'The authority finds the alert and its trades in its inbox, and can freeze the asset. The parties are not told.',
      ),
      fields: [
        { name: 'authority', label: t('接收部门', 'Authority'), choices: await competentAuthorities(found, sector) },
        reasonField(),
      ],
      operations: ({ reason, authority }) => [
        statement('alert-referral', found.id, digest(reason), sector, [authority]),
      ],
      signed: save,
    };
  });
