// A sentence is a string in which Unicode's isolates enclose what users wrote. `visible` removes these characters from
// users' text, so a name cannot close its own marks and pose as the sentence around it.
import { date, dateTime, money } from '../../format';
import { locale, t, visible } from '../../language';

const [TITLE, QUOTE, NAME, END] = ['\u2066', '\u2067', '\u2068', '\u2069'];
const KINDS: Record<string, Part['kind']> = { [TITLE]: 'title', [QUOTE]: 'quote', [NAME]: 'name' };
const NEAR_MS = 7 * 86_400_000;

export interface Part {
  kind?: 'name' | 'title' | 'quote';
  text: string;
}

export const named = (name: string) => NAME + visible(name) + END;
export const titled = (title: string) => t('《', '') + TITLE + visible(title) + END + t('》', '');
export const quoted = (words: string) => `“${QUOTE}${visible(words)}${END}”`;

export const partsOf = (sentence: string): Part[] =>
  sentence
    .split(/([\u2066-\u2068][^\u2069]*)\u2069/)
    .map((part, index) => (index % 2 ? { kind: KINDS[part[0]], text: part.slice(1) } : { text: part }));

export const capital = (words: string) => words.charAt(0).toUpperCase() + words.slice(1);
export const listed = (items: string[]) => new Intl.ListFormat(locale()).format(items);

/** The time of day matters only for a moment that is near. */
export const when = (ms: string) => (Math.abs(Number(ms) - Date.now()) < NEAR_MS ? dateTime(ms) : date(ms));
export const until = (ms: string) => (Number(ms) ? t(`，至 ${when(ms)} 止`, ` until ${when(ms)}`) : '');

/** Chinese sets figures off with blanks, but has none beside its punctuation. */
export const closed = (words: string) => t(`${words}。`.replace(/ *([，。；、：（）《》]) */g, '$1'), `${words}.`);

/** A sum as a statement writes it. */
export const sumOf = (value: string) =>
  /^\d+ [A-Z]{3}$/.test(value) ? money(value.slice(0, -4), value.slice(-3)) : quoted(value);
