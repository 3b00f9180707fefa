// Chinese and English. Both texts stand side by side at each use, so neither can be forgotten.
import type { api } from '@sanquan/client';
import { codes, words } from 'virtual:vocabulary';
import { watchEffect } from 'vue';
import { forPeople, PLAIN_SENTENCES } from './prose';
import { setting } from './setting';

export type Text = Partial<api.Text>;

export const language = setting('language', ['zh', 'en']);
export const t = (chinese: string, english: string): string => (language.value === 'zh' ? chinese : english);
export const locale = () => t('zh-CN', 'en-GB');
watchEffect(() => (document.documentElement.lang = locale()));

/** Replaces the characters with which a user's text could reorder the sentence around it. */
export const visible = (written: string) => written.replace(/\p{Bidi_Control}/gu, '\ufffd');

/** A name or title in the reader's language, or in the only one that it has. */
export const text = (both?: Text | null) => visible(t(both?.zh ?? '', both?.en ?? '') || both?.zh || both?.en || '');

const ENUM_PREFIX = /^(ASSET|LISTING|DRAFT|STEP|PROPOSAL|TENDER|OBJECTION|AGREEMENT)_/;
const ENGLISH = new Map(
  Object.entries({
    eq: 'equals',
    neq: 'is not',
    gt: 'more than',
    gteq: 'at least',
    lt: 'less than',
    lteq: 'at most',
    isAnyOf: 'only',
    isNoneOf: 'not',
    basis_points: 'Share',
    owners_basis_points: "Owners' share",
    acceptance_ms_max: 'Longest time to accept',
  }),
);

/** The name of a field, an operation or an enumeration's value, for people. */
export function word(name = ''): string {
  const stem = name.replace(/_ms$/, '').replace(ENUM_PREFIX, '');
  if (language.value === 'zh') {
    if (name.endsWith('basis_points')) return name.startsWith('owners') ? '所有权人分成' : '比例';
    // The table's word is also the name of one of the modes, and a transaction has a mode too.
    if (name === 'mode') return '方式';
    const forms = [name, stem, stem.toUpperCase().replaceAll('-', '_')];
    return (
      forms
        .map((form) => words.get(form))
        .find(Boolean)
        ?.replace('（毫秒）', '') ?? name
    );
  }
  if (/\d/.test(name)) return name;
  const spaced = stem
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[_-]/g, ' ')
    .toLowerCase();
  return ENGLISH.get(name) ?? spaced.charAt(0).toUpperCase() + spaced.slice(1);
}

/** The sentence of docs/reference/codes.md for a code, without its advice for the command line. */
export function explain(code: string): string {
  const plain = PLAIN_SENTENCES[code];
  return plain ? t(...plain) : forPeople(text(codes.get(code))) || code;
}

/** What to tell the reader about anything thrown. */
export function errorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return 'code' in error && codes.has(String(error.code)) && error.name !== 'Problem'
    ? explain(String(error.code))
    : error.message;
}
