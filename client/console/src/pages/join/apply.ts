// From the answers of an applicant to its new key and its signed application.
import { createKeyFile, keyAlgorithm, signApplication, type Applicant } from '@sanquan/client';
import { download, portal, t } from '../../frame';
import { checkSuite, connect, credentialsOf, openKey } from '../../frame/signing/keys';
import { applicationLink, idForName, isCreditCode, newKey, type Purpose } from '../../shared/accounts/application';
import { passphraseMistakes } from '../../shared/accounts/new-keys';
import { sendPapers, type Papers } from '../../shared/accounts/papers';
import { loadStanding } from '../../shared/accounts/standing';

export interface Answers extends Pick<Applicant, 'kind' | 'region'> {
  zh: string;
  en: string;
  code: string;
  /** The id of an organisation that has lost its keys. */
  registered: string;
  passphrase: string;
  again: string;
  /** The text of a key file that the applicant has already. */
  pem: string;
}

const namesIn = ({ zh, en }: Answers) => ({ zh: zh.trim(), en: en.trim() });
const creditCode = ({ code }: Answers) => code.normalize('NFKC').toUpperCase().replace(/[\s-]/g, '');

export function mistakesIn(answers: Answers, purpose: Purpose): Partial<Record<keyof Answers, string | false>> {
  const { region, registered, pem } = answers;
  const ofKey = pem ? {} : passphraseMistakes(answers);
  if (purpose === 'new_key')
    return { registered: !registered && t('请选择贵方机构。', 'Choose your organisation.'), ...ofKey };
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
    ...ofKey,
  };
}

export function saveNewKey(): void {
  if (newKey.value) download(`${newKey.value.id}.pem`, newKey.value.pem);
}

async function newApplicant(answers: Answers): Promise<Applicant> {
  const { zh, en } = namesIn(answers);
  const id = creditCode(answers) || idForName(en || zh);
  if (!(await loadStanding(id)).entry)
    return { id, name: { zh: zh || undefined, en: en || undefined }, kind: answers.kind, region: answers.region };
  throw new Error(
    t(
      '已有机构以此名称或代码登记。如是贵方，请登录或请管理员邀请；密钥丢失的，请选择本页的“补办密钥”。',
      'An organisation with this name or code is registered already. If it is yours, sign in or ask its administrator for an invitation. Without any key, choose “Replace lost keys” on this page.',
    ),
  );
}

async function registeredApplicant(id: string): Promise<Applicant> {
  const { entry } = await loadStanding(id);
  if (!entry) throw new Error(t('该机构尚未登记。', 'This organisation is not registered yet.'));
  const { name = {}, kind, region } = entry.organisation;
  return { id, name, kind, region };
}

/** Sends the application to the portal, if there is one, saves a new key as a file, and gives the application's address. */
export async function apply(answers: Answers, papers: Papers, purpose: Purpose): Promise<string> {
  const { passphrase, pem } = answers;
  const applicant = await (purpose === 'join' ? newApplicant(answers) : registeredApplicant(answers.registered));
  const { chain } = await connect();
  const key = pem
    ? { pem, signer: await openKey(pem, passphrase) }
    : await createKeyFile(passphrase, keyAlgorithm(chain));
  checkSuite(chain, key.signer);
  const application = await signApplication(chain, applicant, key.signer);
  if (portal.value) await sendPapers(papers, application, purpose, credentialsOf(chain, key.signer));
  newKey.value = { id: applicant.id, ...key };
  if (!pem) saveNewKey();
  return applicationLink(application, purpose);
}
