// The questions of the form that sells a file.
import { parseMoney, t } from '../../frame';
import { daysField, priceField, type Answers, type Field } from '../../shared/forms/form';
import { historyField } from '../../shared/listings/plan-fields';
import { registrationFields, type Registrant } from '../../shared/registration/registration';
import { isSeries } from '../../shared/registration/updates';
import { audienceField } from '../../shared/selling/audience';
import { addressField, canDeliver } from '../../shared/selling/delivery';
import { sealingFields } from '../../shared/selling/sealing';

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

export function saleFields(
  registrant: Registrant,
  { hasService, checkSample }: { hasService: boolean; checkSample: Field['check'] },
): Field[] {
  const [file, ...rest] = registrationFields(registrant).filter(({ name }) => !IMPLIED.includes(name));
  if (!canDeliver.value) return [file, ...rest, ...termFields()];
  const hint = t(
    '文件保存在本机，由本机交付给买方；账本只记录其指纹。',
    'The file stays on this computer, which delivers it to buyers. The ledger records only its fingerprint.',
  );
  const delivery = hasService ? [] : [{ ...addressField(), heading: t('交付', 'Delivery'), wide: true }];
  // Only the first edition could be sealed.
  const sealing = sealingFields().map((field) => ({ ...field, asked: (answers: Answers) => !isSubscription(answers) }));
  return [{ ...file, hint }, ...rest, ...termFields(), ...sealing, sampleField(checkSample), ...delivery];
}
