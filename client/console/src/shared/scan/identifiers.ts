// Finds people's identifiers in the cells of one column. client/inspect/scan/identifiers.cc gives the reason for each rule.
import { bytesOf } from '../sheets/cells';
import { typeOf } from './cell-type';
import { BANK_CARD, cueOf, ID_NUMBER, MOBILE, OTHER } from './cue';
import { CHECKS } from './number-checks';
import { withNarrowForms } from './plain-form';

const CUE_BYTES_MAX = 24;
const WEAK_HITS_MIN = 3;
const GROUPINGS = '44443 44442 44441 4444 6444 64224 684 3384 465 344 335 434 443 38 74'.split(' ');

/** An X can be the 18th digit, and two groups around a point are a decimal. */
function groupedPatterns(grouping: string): string[] {
  let total = 0;
  const groups = [...grouping].map(Number).map((length) => {
    total += length;
    return total === 18 ? `\\d{${length - 1}}(?:x|\\d(?!\\d))` : `\\d{${length}}(?!${total === 17 ? '[\\dx]' : '\\d'})`;
  });
  return [' ', '-', ...(groups.length > 2 ? ['\\.'] : [])].map((gap) => groups.join(gap));
}

const DIGITS = new RegExp(['\\d{17}x', '\\d{11,19}(?!\\d)', ...GROUPINGS.flatMap(groupedPatterns)].join('|'), 'iy');
const CALLING_CODE = /0{0,2}86[) -]{0,2}(?=1\d{0,10}(?!\d))/y;
const CONTINUATION = /(\.0(?!\d)|(?!\.0(?!\d)))([a-z@%]|\.\d|,\d\d$|[ 美]?元)/iy;
const ATTACHMENT = /(?<=[a-z]|^-|[a-z\d][-_=]|[a-z]\/)/iy;
const FRACTION = /(?<=(^|\d)\.)/y;
const LISTED = /(?<=\d )(?!\d{11})/y;
const RUN = /\d+/g;
const EMAIL = /@(?<=(\/\/)?([\w.-]+)@)(?=([\w.-]*[A-Za-z\d]))/g;

function matchAt(pattern: RegExp, text: string, at: number) {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

const isEmail = ([, slashes, name, domain]: string[]) =>
  !slashes && name !== 'git' && /.\.(?!(png|jpe?g|gif|svg|webp)$)[A-Za-z]{2,}$/.test(domain);

function cueBefore(text: string, start: number): number {
  let words = text.slice(Math.max(0, start - CUE_BYTES_MAX), start).replace(/^.*\d/s, '');
  while (bytesOf(words) > CUE_BYTES_MAX) words = words.slice(1);
  return cueOf(words);
}

export class IdentifierTally {
  private readonly hits = CHECKS.map(() => ({ passed: 0, strong: 0, named: 0, failed: 0 }));
  private emails = 0;
  private quantities = 0;

  add(cell: string, type = 'string'): void {
    const isFound = cell.length >= 6 && !type.startsWith('date') && this.addText(withNarrowForms(cell));
    if (!isFound && (type === 'integer' || type === 'number') && cell !== '0') this.quantities++;
  }

  /** In the order of KINDS. A hit counts only where a word names it, or most of its like pass too. */
  counts(heading: string): number[] {
    const cue = cueOf(heading);
    const numbers = this.hits.map(({ passed, strong, named, failed }, kind) => {
      const isSure = kind === ID_NUMBER && strong > failed;
      const isUsual =
        cue !== OTHER && passed > Math.max(failed, this.quantities) && (strong > 0 || passed >= WEAK_HITS_MIN);
      return cue === kind || isSure || isUsual ? passed : named;
    });
    return [...numbers, this.emails];
  }

  private addText(text: string): boolean {
    if (text.includes('@')) for (const parts of text.matchAll(EMAIL)) this.emails += Number(isEmail(parts));
    let isFound = false;
    for (let run = text.length >= 11 && matchAt(RUN, text, 0); run; ) {
      const end = this.addNumber(text, run.index);
      isFound ||= end > 0;
      run = matchAt(RUN, text, end || run.index + run[0].length);
    }
    return isFound;
  }

  /** The end of the identifier that starts there, or 0. */
  private addNumber(text: string, start: number): number {
    const last = text[start - 1];
    if (matchAt(FRACTION, text, start) || (last === ',' && start <= 5 && typeOf(text) === 'number')) return 0;
    const code = matchAt(CALLING_CODE, text, start)?.[0] ?? '';
    const written = matchAt(DIGITS, text, start + code.length)?.[0] ?? '';
    const end = start + code.length + written.length;
    if (!written || matchAt(CONTINUATION, text, end)) return 0;
    const cue = code && last === '+' ? MOBILE : cueBefore(text, start);
    const needsCue =
      [LISTED, ATTACHMENT].some((one) => matchAt(one, text, start)) || (last === '/' && text.startsWith('http'));
    return this.addDigits(written.replace(/[-. ]/g, '').toLowerCase(), cue, needsCue) ? end : 0;
  }

  private addDigits(digits: string, cue: number, needsCue: boolean): boolean {
    const [{ hits }, { length }] = [this, digits];
    for (const [kind, check] of CHECKS.entries()) {
      const likeness = check(digits);
      const isSure = kind === ID_NUMBER && likeness === 'strong';
      if (!likeness || !(cue === kind || isSure || (!needsCue && cue !== OTHER))) continue;
      hits[kind].passed++;
      hits[kind].strong += Number(likeness === 'strong');
      hits[kind].named += Number(cue === kind);
      return true;
    }
    hits[ID_NUMBER].failed += Number((length === 15 || length === 18) && digits[0] !== '9');
    hits[MOBILE].failed += Number(cue !== OTHER && length === 11 && digits[0] !== '0');
    hits[BANK_CARD].failed += Number(cue !== OTHER && length >= 15);
    return false;
  }
}

/** A weak check suffices here, because a doubtful name is better withheld than published. */
export function holdsIdentifier(text: string): boolean {
  const tally = new IdentifierTally();
  for (let turn = 0; turn < WEAK_HITS_MIN; turn++) tally.add(text);
  return tally.counts('').some(Boolean);
}
