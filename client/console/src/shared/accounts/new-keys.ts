// What every new key needs: a passphrase for its file, and a code by which two people know that they mean the same key.
import { t } from '../../frame';

const PASSPHRASE_LENGTH_MIN = 12;
const CHECK_CODE_LENGTH = 16;

export const passphraseHint = () =>
  t(`至少 ${PASSPHRASE_LENGTH_MIN} 个字符。`, `At least ${PASSPHRASE_LENGTH_MIN} characters.`);

export const passphraseMistakes = ({ passphrase, again }: { passphrase: string; again: string }) => ({
  passphrase:
    passphrase.length < PASSPHRASE_LENGTH_MIN &&
    t(`口令至少须有 ${PASSPHRASE_LENGTH_MIN} 个字符。`, `Use at least ${PASSPHRASE_LENGTH_MIN} characters.`),
  again: again !== passphrase && t('两次输入的口令不一致。', 'The two passphrases differ.'),
});

export const checkCode = (keyId: string) => keyId.slice(0, CHECK_CODE_LENGTH).replace(/.{4}\B/g, '$& ');

/** SECURITY: whoever approves a key types its code and is not shown it, so a swapped link does not pass at a glance. */
export const checkCodeMistake = (typed: string, keyId: string) =>
  checkCode(typed.normalize('NFKC').toLowerCase().replace(/[\s-]/g, '')) !== checkCode(keyId) &&
  t('核对码与此密钥不符，请再次向对方核实。', 'This is not the check code of this key. Ask for it again.');
