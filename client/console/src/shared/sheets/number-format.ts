// What a workbook's cell shows under its number format, as in client/import/sheets/number_format.cc.
import { HIDDEN } from './cells';

/** The part of a format's code between semicolons. */
class Section {
  comparison = '';
  bound = 0;
  prefix = '';
  /** The literal text since the last place, and in the end the suffix. */
  suffix = '';
  inserts: [places: number, literal: string][] = [];
  places = 0;
  digitsMin = 0;
  percentSigns = 0;
  showsValue = false;
  isForText = false;
  isDate = false;
  isTime = false;
  isElapsed = false;
  followsPoint = false;
  /** Without a place after it, a comma divides by 1,000. */
  followsComma = false;
  scalesAtPoint = false;

  beginValue(): void {
    if (!this.showsValue) this.prefix = this.suffix;
    else if (this.suffix) this.inserts.push([this.places, this.suffix]);
    [this.suffix, this.showsValue] = ['', true];
  }

  take(token: string): void {
    const condition = /^\[([<>=]+)([^\]]+)/.exec(token);
    if (condition) [this.comparison, this.bound] = [condition[1], Number(condition[2])];
    else if (/^\[[hms]+\]/i.test(token)) this.isElapsed = true;
    else if (token.startsWith('[')) this.suffix += /^\[\$([^\]-]*)/.exec(token)?.[1] ?? '';
    else if (/^["\\!]/.test(token)) this.suffix += token[0] === '"' ? token.replaceAll('"', '') : token.slice(1);
    else if (/^(general|G\/通用格式|@)$/i.test(token)) {
      this.beginValue();
      this.isForText ||= token === '@';
    } else if (this.showsValue && /^(e[+-]|\/)/i.test(token)) [this.inserts, this.digitsMin] = [[], 0];
    else if (!/^[_*]/.test(token)) for (const sign of token) this.takeSign(sign);
  }

  takeSign(sign: string): void {
    if ('0#?'.includes(sign)) {
      this.beginValue();
      this.followsComma = false;
      if (this.followsPoint) return;
      this.places++;
      if (sign === '0' || this.digitsMin) this.digitsMin++;
    } else if (sign === '.' && !this.followsPoint) [this.followsPoint, this.scalesAtPoint] = [true, this.followsComma];
    else if (sign === ',' && this.showsValue) this.followsComma = true;
    else if (!this.showsValue && /[yd]/i.test(sign)) this.isDate = true;
    else if (!this.showsValue && /[mhs]/i.test(sign)) this.isTime = true;
    else {
      if (sign === '%') this.percentSigns++;
      this.suffix += sign;
    }
  }

  /** Pads the whole part with zeros, and puts the literals between its digits. */
  placed(number: string): string {
    if (number.includes('e')) return number;
    const [digits, fraction] = number.split('.');
    const whole = digits.padStart(this.digitsMin, '0');
    let [text, from] = ['', 0];
    for (const [places, literal] of this.inserts) {
      // # ##0 groups thousands, whereas 000 000 is a code.
      if (this.digitsMin <= 1 && /^[ ,']+$/.test(literal)) continue;
      const at = Math.max(0, whole.length - (this.places - places));
      [text, from] = [text + whole.slice(from, at) + literal, at];
    }
    return text + whole.slice(from) + (fraction ? `.${fraction}` : '');
  }
}

export interface NumberFormat {
  forNumbers: Section[];
  forText?: Section;
}

const TOKENS = /"[^"]*"?|\[[^\]]*\]?|[\\!_*].?|general|G\/通用格式|(?:e[+-]|\/)[\d#?]*|./gisu;
const CODE_CHARACTERS_MAX = 1024;
const LAST_SERIAL_DAY = 2_958_465; // 9999-12-31
/** Under a format that shows no day, a smaller number is a sum of hours and not a moment in 1900. */
const FIRST_TIMESTAMP_DAY = 367;

function builtInCode(id: number): string {
  const within = (first: number, last: number) => id >= first && id <= last;
  if (id === 46) return '[h]:mm:ss';
  if (within(18, 21) || within(32, 35) || within(45, 47) || within(55, 56)) return 'h:mm';
  if (within(14, 22) || within(27, 36) || within(50, 58)) return 'y-m-d';
  return within(9, 10) ? '0%' : 'General';
}

export function numberFormat(id: number, code?: string): NumberFormat {
  const sections = [new Section()];
  for (const token of (code || builtInCode(id)).slice(0, CODE_CHARACTERS_MAX).match(TOKENS) ?? []) {
    if (token !== ';') sections[sections.length - 1].take(token);
    else if (sections.length < 4) sections.push(new Section());
    else break;
  }
  const last = sections[sections.length - 1];
  if (sections.length < 4 && !last.isForText) return { forNumbers: sections };
  return { forNumbers: sections.length > 1 ? sections.slice(0, -1) : sections, forText: last };
}

export function serialDate(days: number, countsFrom1904 = false): string {
  const seconds = Math.round((days - (countsFrom1904 ? 24_107 : 25_569)) * 86_400);
  return new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ').replace(' 00:00:00', '');
}

/** Spreadsheets keep 15 digits. A larger number has lost some, and keeps its exponent. */
function typed(value: number): string {
  if (Math.abs(value) >= 1e15) return value.toExponential(14);
  const short = String(Number(value.toPrecision(15)));
  const [, sign, first, rest, exponent] = /^(-?)(\d)\.?(\d*)e-(\d+)$/.exec(short) ?? [];
  return exponent ? `${sign}0.${'0'.repeat(Number(exponent) - 1)}${first}${rest}` : short;
}

/** Without conditions, the sections are for positive numbers, negative numbers and zero. */
function sectionFor(value: number, sections: Section[]): Section {
  const holds = ({ comparison, bound }: Section, index: number) =>
    (comparison || [sections.length === 2 ? '>=' : '>', '<'][Math.min(index, 1)]).includes(
      '<=>'[Math.sign(value - bound) + 1],
    );
  return sections.find(holds) ?? sections[sections.length - 1];
}

function isDuration(days: number, section: Section): boolean {
  if (section.isElapsed) return Math.abs(days) <= LAST_SERIAL_DAY;
  return section.isTime && !section.isDate && days >= 1 && days < FIRST_TIMESTAMP_DAY;
}

/** "36:00:00", or "00:01:02.500" if the format shows parts of a second. */
function duration(days: number, { showsValue }: Section): string {
  const seconds = Math.abs(days) * 86_400;
  const milliseconds = showsValue ? Math.round(seconds * 1000) : Math.round(seconds) * 1000;
  const hours = String(Math.floor(milliseconds / 3_600_000)).padStart(2, '0');
  const rest = new Date(milliseconds % 3_600_000).toISOString().slice(13, showsValue ? 23 : 19);
  return (days < 0 ? '-' : '') + hours + rest;
}

export function shownNumber(stored: string, format: NumberFormat, countsFrom1904: boolean): string {
  const value = Number(stored);
  if (!Number.isFinite(value)) return stored;
  const section = sectionFor(value, format.forNumbers);
  if (isDuration(value, section)) return duration(value, section);
  if (section.isDate || section.isTime || section.isElapsed) {
    if (value < 0 || value > LAST_SERIAL_DAY) return typed(value);
    const date = serialDate(value, countsFrom1904);
    return section.isDate || value >= 1 ? date : date.slice(11) || '00:00:00';
  }
  // Accountants write a dash for zero, and brackets for a minus.
  const [prefix, suffix] = [section.prefix, section.suffix].map((text) =>
    value > 0 ? text : text.replace(/[-()]/g, ''),
  );
  if (!section.showsValue) return suffix.trim() || (value === 0 ? '0' : HIDDEN);
  if ((section.followsComma || section.scalesAtPoint) && value !== 0) return `#SCALED(${typed(value)})!`;
  return (
    (value < 0 ? '-' : '') + prefix + section.placed(typed(Math.abs(value) * 100 ** section.percentSigns)) + suffix
  );
}

export function shownText(text: string, { forText }: NumberFormat): string {
  if (!forText || !text) return text;
  return forText.showsValue ? forText.prefix + text + forText.suffix : forText.suffix.trim() || HIDDEN;
}
