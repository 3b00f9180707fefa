// How much some digits look like an ID number, a mobile number or a bank card, as in client/inspect/scan/number_checks.cc.
import { isMonthAndDay } from './cell-type';

type Likeness = false | 'weak' | 'strong';

function checkIdNumber(digits: string): Likeness {
  if (!/^(1[1-5]|2[1-3]|3[1-7]|4[1-6]|5[0-4]|6[1-5]|71|8[1-3])(.{13}|.{4}(19|20).{10})$/.test(digits)) return false;
  const isDayAt = (at: number) => isMonthAndDay(Number(digits.slice(at, at + 2)), Number(digits.slice(at + 2, at + 4)));
  if (digits.length === 15) return isDayAt(8) && 'weak';
  if (!isDayAt(10)) return false;
  const sum = [...digits].reduce((total, digit) => total * 2 + (digit === 'x' ? 10 : Number(digit)), 0);
  // Excel keeps 15 digits, which still give the county and the birthday.
  return sum % 11 === 1 ? 'strong' : digits.endsWith('000') && 'weak';
}

const checkMobile = (digits: string): Likeness =>
  /^1[3-9]\d{9}$/.test(digits) && (digits.endsWith('00000') ? 'weak' : 'strong');

function checkBankCard(digits: string): Likeness {
  if (!/^(3[47]\d{13}|2[2-7]\d{14}|(35|4\d|[56][0-5]|95)\d{14,})$/.test(digits)) return false;
  const terms = [...digits].reverse().map((digit, place) => Number(digit) * (1 + (place % 2)));
  return terms.reduce((sum, term) => sum + (term > 9 ? term - 9 : term), 0) % 10 === 0 && 'weak';
}

export const CHECKS = [checkIdNumber, checkMobile, checkBankCard];
