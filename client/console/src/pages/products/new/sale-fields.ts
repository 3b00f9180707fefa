// The questions of the form that sells a file.
import { t } from '../../../frame';
import type { Answers, Field } from '../../../shared/forms/form';
import type { ChosenFile } from '../../../shared/inspection/chosen-file';
import { historyField } from '../../../shared/listings/plan-fields';
import { registrationFields, type Registrant } from '../../../shared/registration/registration';
import { isSeries } from '../../../shared/registration/updates';
import { audienceField } from '../../../shared/selling/audience';
import { rawDataText } from '../../../shared/selling/hosting';
import { sealingFields } from '../../../shared/selling/sealing';
import { termFields } from '../../../shared/selling/terms';
import { hostIn, outletFields, type Outlets } from './outlets';

/** Their defaults suit most sellers. They come last, in this order. */
const FOLDED = 'translation fields keywords from until catalogue identifier publisher media_type sealing'.split(' ');

const isSubscription = ({ updates }: Answers) => isSeries(updates);
export const isForSale = ({ purpose }: Answers) => purpose === 'sell';
export const isJoint = ({ purpose }: Answers) => purpose === 'joint';

const purposeField = (): Field => ({
  name: 'purpose',
  wide: true,
  heading: t('出售条件', 'The offer'),
  label: t('办理事项', 'What to do'),
  choices: [
    { value: 'sell', label: t('登记并出售', 'Register and sell it') },
    { value: 'register', label: t('仅登记，暂不出售', 'Only register it') },
    {
      value: 'joint',
      label: t('与其他所有权人共同登记，之后再定价', 'Register it with other owners, and set a price later'),
    },
  ],
  initial: 'sell',
});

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

export function fileHint({ isLocal, hosts }: Outlets): string | undefined {
  if (hosts.length)
    return t(
      '贵方签署同意代存后才会上传文件；账本只记录其指纹。',
      'The file is uploaded only after you sign for a host. The ledger records only its fingerprint.',
    );
  if (!isLocal) return undefined;
  return t(
    '文件保存在本机，由本机交付；账本只记录其指纹。',
    'The file stays on this computer, which delivers it. The ledger records only its fingerprint.',
  );
}

export function saleFields(
  registrant: Registrant,
  outlets: Outlets,
  chosen: ChosenFile,
  { checkSample, checkHost }: Record<'checkSample' | 'checkHost', Field['check']>,
): Field[] {
  const [file, ...rest] = registrationFields(registrant, chosen);
  const warn = (kind: string) => kind === 'PUBLIC_DATA' && outlets.hosts.length > 0 && rawDataText();
  // Only the first edition could be sealed, and a host seals nothing.
  const maySeal = (answers: Answers) => outlets.isLocal && !hostIn(answers) && !isSubscription(answers);
  const offer: Field[] = [
    ...termFields(),
    { ...historyField(), asked: isSubscription },
    audienceField(),
    ...sealingFields().map((field) => ({ ...field, asked: maySeal })),
    { ...sampleField(checkSample), asked: (answers) => outlets.isLocal || Boolean(hostIn(answers)) },
    ...outletFields(outlets, checkHost),
  ];
  const isOpenness = ({ name }: Field) => name === 'openness';
  const fields: Field[] = [
    { ...file, hint: fileHint(outlets) },
    ...rest
      .filter((field) => !isOpenness(field))
      .map((field) => (field.name === 'source_class' ? { ...field, warn } : field)),
    purposeField(),
    ...rest.filter(isOpenness).map((field) => ({ ...field, asked: (answers: Answers) => !isForSale(answers) })),
    ...offer.map((field) => ({
      ...field,
      asked: (answers: Answers) => isForSale(answers) && (field.asked?.(answers) ?? true),
    })),
  ];
  return withFolding(fields);
}

export function withFolding(fields: Field[]): Field[] {
  return fields
    .map((field) => ({
      ...field,
      folded: FOLDED.includes(field.name),
      ...(field.name === FOLDED[0] && { heading: t('更多选项', 'More options') }),
    }))
    .sort((a, b) => FOLDED.indexOf(a.name) - FOLDED.indexOf(b.name));
}
