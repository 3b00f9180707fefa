// Finds people's identifiers in the cells of one column. client/inspect/scan/identifiers.cc gives the reason for each rule.
import { bytesOf } from '../sheets/cells';
import { typeOf } from './cell-type';
import { BANK_CARD, endsWithOtherCue, hasCue, ID_NUMBER, MOBILE, OTHER } from './cue';
import { CHECKS } from './number-checks';
import { withNarrowForms } from './plain-form';

const CUE_BYTES_MAX = 24;
const [WEAK_HITS_MIN, DOUBTFUL_HITS_MIN, CLEAR_ODDS] = [3, 10, 4];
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
const TAX_NUMBER = /(\d{18})\d\d(?!\d)/y;
const CONTINUATION = /@|(\.|,(?=[ -~]{2}$))0*[1-9]/y;
const UNIT_OR_TAIL = /[a-z%]|( |美|\.00)?元(?![\u4000-\u9fff])/iy;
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

const isIdNumber = (digits: string) => CHECKS[ID_NUMBER](digits) === 'strong';

function writtenAt(text: string, at: number): string {
  const head = matchAt(TAX_NUMBER, text, at)?.[1];
  return head && isIdNumber(head) ? head : (matchAt(DIGITS, text, at)?.[0] ?? '');
}

/** Of a list, a code, a link or an amount. */
const isPartOfMore = (text: string, start: number, end: number) =>
  [LISTED, ATTACHMENT].some((one) => matchAt(one, text, start)) ||
  (text[start - 1] === '/' && text.startsWith('http')) ||
  matchAt(UNIT_OR_TAIL, text, end) !== null;

function wordsBefore(text: string, start: number): string {
  let words = text.slice(Math.max(0, start - CUE_BYTES_MAX), start).replace(/^.*\d/s, '');
  while (bytesOf(words) > CUE_BYTES_MAX) words = words.slice(1);
  return words;
}

/** What surrounds a number. */
interface Setting {
  words: string;
  isDialled: boolean;
  isDoubtful: boolean;
  isInText: boolean;
}

export class IdentifierTally {
  private readonly hits = CHECKS.map(() => ({
    passed: 0,
    strong: 0,
    sure: 0,
    inText: 0,
    failed: 0,
    doubtfulPassed: 0,
    doubtfulFailed: 0,
  }));
  private emails = 0;
  private quantities = 0;

  add(cell: string, type = 'string'): void {
    const isFound = cell.length >= 6 && !type.startsWith('date') && this.addText(withNarrowForms(cell), type);
    if (!isFound && (type === 'integer' || type === 'number') && cell !== '0') this.quantities++;
  }

  /** In the order of KINDS. */
  counts(heading: string): number[] {
    const numbers = this.hits.map(({ passed, strong, sure, inText, failed, doubtfulPassed, doubtfulFailed }, kind) => {
      const all = passed + doubtfulPassed;
      const isClear = all >= DOUBTFUL_HITS_MIN && all > CLEAR_ODDS * Math.max(failed + doubtfulFailed, this.quantities);
      if (hasCue(heading, kind) || isClear) return all;
      const isMost = passed > Math.max(failed, this.quantities) && (strong > 0 || passed >= WEAK_HITS_MIN);
      if ((isMost && (inText > 0 || !hasCue(heading, OTHER))) || (kind === ID_NUMBER && strong > failed)) return passed;
      return sure + (kind === MOBILE && strong > 0 && CLEAR_ODDS * inText > failed ? inText : 0);
    });
    return [...numbers, this.emails];
  }

  private addText(text: string, type: string): boolean {
    if (text.includes('@')) for (const parts of text.matchAll(EMAIL)) this.emails += Number(isEmail(parts));
    let isFound = false;
    for (let run = text.length >= 11 && matchAt(RUN, text, 0); run; ) {
      const end = this.addNumber(text, run.index, type);
      isFound ||= end > 0;
      run = matchAt(RUN, text, end || run.index + run[0].length);
    }
    return isFound;
  }

  /** The end of the identifier that starts there, or 0. */
  private addNumber(text: string, start: number, type: string): number {
    const last = text[start - 1];
    if (matchAt(FRACTION, text, start) || (last === ',' && start <= 5 && typeOf(text) === 'number')) return 0;
    const code = matchAt(CALLING_CODE, text, start)?.[0] ?? '';
    const written = writtenAt(text, start + code.length);
    const [digits, end] = [written.replace(/[-. ]/g, '').toLowerCase(), start + code.length + written.length];
    if (!written || (matchAt(CONTINUATION, text, end) && !isIdNumber(digits))) return 0;
    const words = wordsBefore(text, start);
    const isDoubtful = isPartOfMore(text, start, end) || endsWithOtherCue(words);
    const isDialled = code !== '' && last === '+';
    return this.addDigits(digits, { words, isDialled, isDoubtful, isInText: type === 'string' }) ? end : 0;
  }

  private addDigits(digits: string, { words, isDialled, isDoubtful, isInText }: Setting): boolean {
    const [{ hits }, { length }] = [this, digits];
    for (const [kind, check] of CHECKS.entries()) {
      const likeness = check(digits);
      if (!likeness) continue;
      const isSure =
        (kind === ID_NUMBER && likeness === 'strong') || (kind === MOBILE && isDialled) || hasCue(words, kind);
      if (isDoubtful && !isSure) {
        hits[kind].doubtfulPassed++;
        return true;
      }
      hits[kind].passed++;
      hits[kind].strong += Number(likeness === 'strong');
      hits[kind].sure += Number(isSure);
      hits[kind].inText += Number(!isSure && isInText);
      return true;
    }
    const failed = isDoubtful ? 'doubtfulFailed' : 'failed';
    hits[ID_NUMBER][failed] += Number((length === 15 || length === 18) && digits[0] !== '9');
    hits[MOBILE][failed] += Number(length === 11 && digits[0] !== '0');
    hits[BANK_CARD][failed] += Number(length >= 15);
    return false;
  }
}

/** A weak check suffices here, because a doubtful name is better withheld than published. */
export function holdsIdentifier(text: string): boolean {
  const tally = new IdentifierTally();
  for (let turn = 0; turn < WEAK_HITS_MIN; turn++) tally.add(text);
  return tally.counts('').some(Boolean);
}
