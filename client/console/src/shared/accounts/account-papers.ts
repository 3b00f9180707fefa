// Whether a member's bank has the file of its payout account. Without that file, the bank leaves its payouts out.
import { t } from '../../frame';
import { loadKeeper, loadPapers, readPaper, type Paper } from '../papers/papers';
import { myId } from '../records/records';
import { digestOfFile } from './account-file';
import { loadCustody } from './custody';

export const loadAccountPaper = async (bank: string, digest: string): Promise<Paper | undefined> =>
  (await loadPapers(`account/${bank}`)).find(
    ({ sender, name, status }) => sender === myId() && name === digest && status !== 'withdrawn',
  );

export async function readAccount(paper: Paper): Promise<Record<'holder' | 'account' | 'branch', string>> {
  const file = await readPaper(paper);
  // SECURITY: the keeper could show a familiar number in place of the one that was signed.
  if ((await digestOfFile(file)) !== paper.name)
    throw new Error(t('保存的账户信息与签署的不符。', 'The stored account differs from the one that was signed.'));
  return JSON.parse(await file.text());
}

export const lackingAccountText = () =>
  t(
    '银行尚未通过门户收妥贵方的收款账户，收妥后才能汇款。',
    'The bank has not taken your account through the portal, and cannot pay without it.',
  );

/** The currencies in which the bank refused the reader's account, or a first payout waits for an account that was never sent. */
export async function loadStalledCurrencies(): Promise<string[]> {
  if ((await loadKeeper())?.place !== 'portal') return [];
  const { registrations, payouts } = await loadCustody({ party: myId() });
  const stalled = [];
  for (const { bank, account, currency } of registrations) {
    if (!bank || !account) continue;
    const paper = await loadAccountPaper(bank, account);
    const own = payouts.filter((one) => one.currency === currency && one.bank === bank);
    // A bank that has paid before got the file in another way.
    const isFirst = own.some(({ status }) => status === 'requested') && !own.some(({ file }) => Number(file));
    if (paper ? paper.status === 'refused' : isFirst) stalled.push(currency);
  }
  return stalled;
}
