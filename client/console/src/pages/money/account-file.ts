// The file that tells the bank a member's account. client/bank/account_file.cc reads it, and computes the same digest.
import { toHex } from '@sanquan/client';
import { fingerprint } from '../../frame/fingerprint';
import { plainAccount } from '../../shared/accounts/custody';
import type { Answers } from '../../shared/forms/form';

const SALT_BYTES = 16;

/** The salt lasts as long as the form, so the same answers give the same file after a cancelled signature. */
export function accountFileMaker(member: string, currency: string, onlyBank: string) {
  const salt = toHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES)));
  return ({ holder, ...typed }: Answers) => {
    const [bank, account] = [typed.bank || onlyBank, plainAccount(typed.account)];
    const branch = typed.branch
      .replace(/[\p{C}\s]+/gu, ' ')
      .trim()
      .normalize('NFC');
    return {
      bank,
      content: `${JSON.stringify({ member, bank, currency, holder, account, branch, salt })}\n`,
      digest: fingerprint(['sanquan-account', member, holder, account, branch, salt].join('\n')),
    };
  };
}
