// The node's tables of a company's books. Pages show and save them, and compute nothing themselves.
import { joinPages, type Book } from '@sanquan/client';
import { get, t, text, type Query } from '../../frame';

/** With this language the node gives its words in both. */
export const BOTH_LANGUAGES = { lang: 'zh' };

export const loadBook = (name: 'month' | 'invoices', query: Query) =>
  joinPages((cursor) => get<Book>(`/v1/books/${name}`, { ...query, ...BOTH_LANGUAGES, cursor }));

export const nameIn = ({ names }: Book, id: string) => text(names[id]) || id;

/** Of a table or a column. */
export const headingOf = ({ name, zh }: { name: string; zh: string }) =>
  t(
    zh,
    name.replaceAll('_', ' ').replace(/\bvat\b|^./g, (letters) => letters.toUpperCase()),
  );
