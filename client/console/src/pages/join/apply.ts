// From the answers of a new company to its key and its signed application.
import { createKeyFile, keyAlgorithm, signApplication, type Applicant } from '@sanquan/client';
import { download, t } from '../../frame';
import { officeNames } from '../../frame/offices';
import { checkSuite, connect, openKey } from '../../frame/signing/keys';
import { applicationLink, idForName, isCreditCode, newKey } from '../../shared/accounts/application';
import { loadStanding } from '../../shared/accounts/standing';

export const PASSPHRASE_LENGTH_MIN = 12;

export interface Answers extends Pick<Applicant, 'kind' | 'region'> {
  zh: string;
  en: string;
  code: string;
  passphrase: string;
  again: string;
  /** The text of a key file that the applicant has already. */
  pem: string;
}

const namesIn = ({ zh, en }: Answers) => ({ zh: zh.trim(), en: en.trim() });
const creditCode = ({ code }: Answers) => code.normalize('NFKC').toUpperCase().replace(/[\s-]/g, '');

export function mistakesIn(answers: Answers): Partial<Record<keyof Answers, string | false>> {
  const { region, passphrase, again, pem } = answers;
  const { zh, en } = namesIn(answers);
  const hidden = (name: string) =>
    /\p{C}/u.test(name) &&
    t('名称含有不可见字符，请重新输入。', 'This name holds an invisible character. Type it again.');
  const code = creditCode(answers);
  return {
    zh: zh || en ? hidden(zh) : t('请至少填写一种语言的名称。', 'Give your name in at least one language.'),
    en: hidden(en),
    code:
      code !== '' &&
      !isCreditCode(code) &&
      t('请与营业执照上的 18 位代码核对。', 'Compare this with the 18 characters on your business licence.'),
    region: !region && t('请选择地区。', 'Choose a region.'),
    passphrase:
      !pem &&
      passphrase.length < PASSPHRASE_LENGTH_MIN &&
      t(`口令至少须有 ${PASSPHRASE_LENGTH_MIN} 个字符。`, `Use at least ${PASSPHRASE_LENGTH_MIN} characters.`),
    again: !pem && again !== passphrase && t('两次输入的口令不一致。', 'The two passphrases differ.'),
  };
}

export function saveNewKey(): void {
  if (newKey.value) download(`${newKey.value.id}.pem`, newKey.value.pem);
}

/** Saves a new key as a file, and gives the address of the application. */
export async function apply(answers: Answers): Promise<string> {
  const { kind, region, passphrase, pem } = answers;
  const { zh, en } = namesIn(answers);
  const id = creditCode(answers) || idForName(en || zh);
  if ((await loadStanding(id)).entry) {
    const authority = officeNames('INFORMATISATION_AUTHORITY');
    throw new Error(
      t(
        `已有机构以此名称或代码登记。如是贵方，请用密钥文件登录；没有密钥文件的，请联系${authority}。`,
        `An organisation with this name or code is registered already. If it is you, sign in with your key file. If you have none, ask ${authority}.`,
      ),
    );
  }
  const { chain } = await connect();
  const key = pem
    ? { pem, signer: await openKey(pem, passphrase) }
    : await createKeyFile(passphrase, keyAlgorithm(chain));
  checkSuite(chain, key.signer);
  const name = { zh: zh || undefined, en: en || undefined };
  const application = await signApplication(chain, { id, name, kind, region }, key.signer);
  newKey.value = { id, ...key };
  if (!pem) saveNewKey();
  return applicationLink(application);
}
