// The questions of the form that sells a file.
import { parseMoney, t } from '../../frame';
import { daysField, priceField, type Answers, type Field } from '../../shared/forms/form';
import type { ChosenFile } from '../../shared/inspection/chosen-file';
import { historyField } from '../../shared/listings/plan-fields';
import { vatFields } from '../../shared/listings/vat';
import { registrationFields, type Registrant } from '../../shared/registration/registration';
import { isSeries } from '../../shared/registration/updates';
import { audienceField } from '../../shared/selling/audience';
import { rawDataText } from '../../shared/selling/hosting';
import { sealingFields } from '../../shared/selling/sealing';
import { hostIn, outletFields, type Outlets } from './outlets';

/** The form answers these itself. */
const IMPLIED = ['translation', 'access', 'catalogue', 'publisher', 'media_type'];

/** The seller's own grant must outlast the term, and usually lasts ten years at most. */
const TERM_DAYS_MAX = 3600;

const isSubscription = ({ updates }: Answers) => isSeries(updates);

function termFields(): Field[] {
  const price = priceField('CNY');
  return [
    { ...audienceField(), heading: t('出售条件', 'The offer') },
    {
      ...price,
      check: (answer) =>
        parseMoney(answer)?.amount === '0'
          ? t('价格须大于零。', 'The price must be above zero.')
          : (price.check?.(answer) ?? false),
    },
    daysField('term', t('买方使用期', 'Licence term'), 90, TERM_DAYS_MAX),
    ...vatFields(),
    { ...historyField(), asked: isSubscription },
  ];
}

const sampleField = (check: Field['check']): Field => ({
  name: 'sample',
  wide: true,
  label: t('样例', 'Sample'),
  choices: [
    { value: 'none', label: t('不提供样例', 'No sample') },
    { value: '5', label: t('文件的前 5 行', 'The file’s first 5 rows') },
    { value: '20', label: t('文件的前 20 行', 'The file’s first 20 rows') },
    { value: 'own', label: t('另选一份文件', 'Another file') },
  ],
  initial: 'none',
  hint: t('任何人均可免费查看样例，贵方可随时撤回。', 'Anybody can read it for free, until you withdraw it.'),
  check,
});

function fileHint({ isLocal, hosts }: Outlets): string | undefined {
  if (hosts.length)
    return t(
      '贵方签署同意托管后才会上传文件；账本只记录其指纹。',
      'The file is uploaded only after you sign for a host. The ledger records only its fingerprint.',
    );
  if (!isLocal) return undefined;
  return t(
    '文件保存在本机，由本机交付给买方；账本只记录其指纹。',
    'The file stays on this computer, which delivers it to buyers. The ledger records only its fingerprint.',
  );
}

export function saleFields(
  registrant: Registrant,
  outlets: Outlets,
  chosen: ChosenFile,
  { checkSample, checkHost }: Record<'checkSample' | 'checkHost', Field['check']>,
): Field[] {
  const [file, ...rest] = registrationFields(registrant, chosen).filter(({ name }) => !IMPLIED.includes(name));
  const warn = (kind: string) => kind === 'PUBLIC_DATA' && outlets.hosts.length > 0 && rawDataText();
  // Only the first edition could be sealed, and a host seals nothing.
  const maySeal = (answers: Answers) => outlets.isLocal && !hostIn(answers) && !isSubscription(answers);
  return [
    { ...file, hint: fileHint(outlets) },
    ...rest.map((field) => (field.name === 'source_class' ? { ...field, warn } : field)),
    ...termFields(),
    ...sealingFields().map((field) => ({ ...field, asked: maySeal })),
    { ...sampleField(checkSample), asked: (answers) => outlets.isLocal || Boolean(hostIn(answers)) },
    ...outletFields(outlets, checkHost),
  ];
}
