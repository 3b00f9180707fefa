// The file that tells the bank a member's account. client/bank/account_file.cc reads it, and computes the same digest.
import { toHex } from '@sanquan/client';
import { fingerprint } from '../../frame/fingerprint';
import { plainAccount } from './custody';
import type { Answers } from '../forms/form';

const SALT_BYTES = 16;
const FILE_BYTES_MAX = 1 << 16;

const digestOf = ({ member, holder, account, branch, salt }: Answers) =>
  fingerprint(['sanquan-account', member, holder, account, branch, salt].join('\n'));

/** Empty for a file of another kind. */
export const digestOfFile = (file: File) =>
  file
    .slice(0, FILE_BYTES_MAX)
    .text()
    .then((text) => digestOf(JSON.parse(text)))
    .catch(() => '');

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
      digest: digestOf({ member, holder, account, branch, salt }),
    };
  };
}
