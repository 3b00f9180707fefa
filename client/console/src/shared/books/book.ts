// The node's tables of a company's books. Pages show and save them, and compute nothing themselves.
import { joinPages, type Book } from '@sanquan/client';
import { get, Problem, t, text, type Query } from '../../frame';

/** With this language the node gives its words in both. */
export const BOTH_LANGUAGES = { lang: 'zh' };

export function loadBook(name: 'month' | 'invoices', query: Query): Promise<Book> {
  const load = (more?: Query) =>
    joinPages((cursor) => get<Book>(`/v1/books/${name}`, { ...query, ...more, ...BOTH_LANGUAGES, cursor }));
  // An older node does not know the parameter.
  return load({ as_issued: 'true' }).catch((error: Error) =>
    error instanceof Problem && error.status === 400 ? load() : Promise.reject(error),
  );
}

export const nameIn = ({ names }: Book, id: string) => text(names[id]) || id;

/** Of a table or a column. */
export const headingOf = ({ name, zh }: { name: string; zh: string }) =>
  t(
    zh,
    name.replaceAll('_', ' ').replace(/\bvat\b|^./g, (letters) => letters.toUpperCase()),
  );
