// How the statements about a case hold their reason. ledger/model/case_reason.h says the same.
import { t } from './language';

export const SALTED_MARK = 'salted-';
export const isSalted = (value = '') => /^salted-[0-9a-f]{64}$/.test(value);

export const reasonText = (value: string) =>
  isSalted(value) ? t('（理由由该单位保管）', '(the reason is kept by that office)') : value;
