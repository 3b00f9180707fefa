// What waits beside the node's list of tasks: open alerts, and the portal's applications, lost keys and payout accounts.
import { count, errorText, link, may, partyName, t, text, type Text } from '../../frame';
import { lacksHistory } from '../../frame/ledger';
import { isOffice } from '../../frame/offices';
import { isSupervisor } from '../../frame/roles';
import { lackingAccountText, loadStalledCurrencies } from '../accounts/account-papers';
import { applicationLink } from '../accounts/application';
import { loadOpenApplications } from '../accounts/open-applications';
import { countsOf, loadCases, ruleName } from '../alerts/cases';
import { loadPapers } from '../papers/papers';
import { myId } from '../records/records';

const KINDS = ['join', 'new_key', 'account-sent', 'account-lacking', 'alerts'] as const;
export const isErrand = (kind: string) => KINDS.some((one) => one === kind);

export interface Errand {
  id: string;
  kind: (typeof KINDS)[number];
  /** An organisation's id, and its name if the register may lack it. */
  party: string;
  name?: Text;
  address: string;
  receivedMs?: string;
  /** All open alerts of one rule make one errand, which has no party. */
  open?: { rule: string; alerts: string };
}

export const errandTitle = ({ name, party, open }: Errand) =>
  open ? `${ruleName(open.rule)} · ${count(open.alerts)}` : text(name) || partyName(party);

export const errandWords = (kind: Errand['kind']) =>
  ({
    join: {
      name: t('申请加入', 'Wants to join'),
      sentence: t('请查看申请材料并作出决定。', 'Read its papers, and decide the application.'),
    },
    new_key: {
      name: t('补办密钥', 'Lost keys'),
      sentence: t(
        '有人申请更换该机构的全部密钥，请核实身份。',
        'Somebody asks to replace all its keys. Check who it is.',
      ),
    },
    'account-sent': {
      name: t('收款账户待收取', 'New payout account'),
      sentence: t('该会员已送来收款账户，收取后即可汇款。', 'Take in this member’s account, so that you can pay it.'),
    },
    'account-lacking': { name: t('请补交收款账户', 'Account missing'), sentence: lackingAccountText() },
    alerts: {
      name: t('待处理的预警', 'Open alerts'),
      sentence: t('请核查相关交易，然后结案或移交。', 'Read the trades, then close each alert or hand it over.'),
    },
  })[kind];

const applications = async (): Promise<Errand[]> =>
  (await loadOpenApplications()).map(({ id, purpose, application, received_ms }) => ({
    id,
    kind: purpose,
    party: application.organisation.id,
    // SECURITY: whoever claims an organisation's keys must not choose the name under which the office sees it.
    name: purpose === 'join' ? application.organisation.name : undefined,
    address: applicationLink(application, purpose),
    receivedMs: received_ms,
  }));

async function sentAccounts(): Promise<Errand[]> {
  if (!isOffice('SETTLEMENT_BANK') || !may('decide')) return [];
  const address = link('bank', 'payouts');
  return (await loadPapers(`account/${myId()}`, { open: true }))
    .filter(({ status }) => status === 'waiting')
    .map(({ name, sender, received_ms }) => ({
      id: name,
      kind: 'account-sent',
      party: sender,
      address,
      receivedMs: received_ms,
    }));
}

async function lackingAccounts(): Promise<Errand[]> {
  if (isOffice('SETTLEMENT_BANK') || !(may('administer') || may('payout'))) return [];
  return (await loadStalledCurrencies()).map((id) => ({
    id,
    kind: 'account-lacking',
    party: myId(),
    address: link('finance'),
  }));
}

async function openAlerts(): Promise<Errand[]> {
  if (!isSupervisor.value) return [];
  // A node without the early blocks never has alerts, and the page of alerts says so.
  const sheet = await loadCases({ status: 'open', limit: 1 }).catch((error: unknown) => {
    if (!lacksHistory(error)) throw error;
    return undefined;
  });
  return countsOf(sheet)
    .filter(({ status }) => status === 'open')
    .map((open) => ({
      id: open.rule,
      kind: 'alerts',
      party: '',
      address: link('alert', '', { rule: open.rule, currency: 'all' }),
      open,
    }));
}

/** A source that fails hides no other, and none of the node's tasks. */
export async function loadErrands(): Promise<{ errands: Errand[]; failure: string }> {
  const answers = await Promise.all(
    [applications, sentAccounts, lackingAccounts, openAlerts].map((load) => load().catch(errorText)),
  );
  return {
    errands: answers.flatMap((answer) => (typeof answer === 'string' ? [] : answer)),
    failure: answers.find((answer) => typeof answer === 'string') ?? '',
  };
}
