// Fills the A4 template of ledger/display/paper.h, whose style and words it shares, for papers that the browser signs.
import { paperStyle, paperWords } from 'virtual:vocabulary';
import { locale, text, visible } from '../../frame/language';
import { element, escaped, META } from './cover';

interface Paper {
  title: string;
  /** Without one, the paper says that nobody has signed it. */
  issuer?: string;
  date: string;
  conclusion: string[];
  /** HTML, whose texts `element` has escaped. */
  body: string[];
  proof: { network: string; profile: string };
  chain: string;
}

const FIGURE = /^-?\D{0,4}[\d,]+(\.\d+)?$/;
const TIME = /^\d{4}-\d\d-\d\d[ \d:]*$/;
const UNBROKEN_BYTES_MAX = 18;

export const paperWord = (name: string) => text(paperWords.get(name));
const elements = (tag: string, lines: string[]) => lines.map((line) => element(tag, visible(line))).join('\n');
const facts = (values: Record<string, string>) =>
  `<dl>${Object.entries(values)
    .map(([name, value]) => element('dt', paperWord(name)) + element('dd', visible(value)))
    .join('\n')}</dl>`;

export const paperList = (title: string, lines: string[]) =>
  lines.length ? `${element('h3', title)}<ul>${elements('li', lines)}</ul>` : '';

const classOf = (cell: string) => (TIME.test(cell) ? 'time' : new Blob([cell]).size > UNBROKEN_BYTES_MAX ? 'long' : '');

/** Leaves out empty columns. The last `totals` rows are totals. */
export function paperTable(title: string, headings: string[], rows: string[][], totals = 0): string {
  if (!rows.length) return '';
  const shown = [...headings.keys()].filter((at) => rows.some((row) => row[at]));
  const isFigure = headings.map((_, at) => rows.every((row) => !row[at] || FIGURE.test(row[at])));
  const cells = (tag: string, row: string[]) =>
    shown
      .map(
        (at) => `<${tag} class="${isFigure[at] ? 'figure' : classOf(row[at])}">${escaped(visible(row[at]))}</${tag}>`,
      )
      .join('');
  const lines = rows.map((row, at) => `<tr${at < rows.length - totals ? '' : ' class=total'}>${cells('td', row)}</tr>`);
  return `${element('h3', title)}<div class=rows><table><thead><tr>${cells('th', headings)}</tr></thead>${lines.join('\n')}</table></div>`;
}

/** The page has no closing tag, so that hidden proofs can follow it. */
export const paperPage = ({ title, issuer, date, conclusion, body, proof, chain }: Paper) =>
  [
    `<!doctype html>\n<html lang="${locale()}">`,
    META,
    `<style>\n${[...paperStyle].map(([selector, rules]) => `${selector} { ${rules} }\n`).join('')}</style>`,
    element('title', title),
    `<header>${element('h1', title)}${facts({ issuer: issuer || paperWord('unsigned'), date })}</header>`,
    `<section class=conclusion>${element('h2', paperWord('conclusion'))}${elements('p', conclusion)}</section>`,
    ...body,
    `<footer>${element('h2', paperWord('verify'))}<ol>${elements('li', ['file', 'verifier', 'drop'].map(paperWord))}</ol>`,
    facts({ network: proof.network, genesis: chain, ...(proof.profile === 'demo' && { note: paperWord('demo') }) }),
    '</footer>\n',
  ].join('\n');
