// Reads words, codes and currencies from the programs' own tables, so that the console and `sanquan` speak alike.
import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { withoutJargon } from '../src/frame/prose';

const ROOT = new URL('../../../', import.meta.url);
const MODULE = 'virtual:vocabulary';
const CODES = 'ledger/base/codes/';
const TEST_CURRENCY = ['XTS', 18]; // ISO 4217 gives it no exponent, so client/cli/founding/code_lists.cc does.

const textOf = (path: string) => readFileSync(new URL(path, ROOT), 'utf8');
const linesOf = (path: string) => textOf(path).split('\n');

/** The rows of a table in ledger/display/words, whose README gives the format. */
function wordRows(table: string): string[][] {
  return linesOf(`ledger/display/words/${table}.tsv`)
    .filter((line) => line && !line.startsWith('#'))
    .map((line) => line.split('\t').map((cell) => (cell === '-' ? '' : cell)));
}

const spellings = (table: string) => wordRows(table).map(([value, others]) => [value, others.split(' ')]);

/**
 * The `count` quoted cells of each row of a .def table. The programs compile these tables, so they stay lists of macros.
 * A row begins a line, and goes on in indented lines.
 */
function quotedCells(paths: string[], macro: string, count: number): string[][] {
  const rows = paths.flatMap((path) => textOf(path).split(/\n(?! )/)).filter((row) => row.startsWith(`${macro}(`));
  if (rows.length === 0) throw new Error(`${paths.join(', ')}: no row begins with ${macro}`);
  return rows.map((row) => {
    const quoted = row
      .replaceAll('\\"', '\\u0022')
      .split('"')
      .filter((_, index) => index % 2 === 1);
    if (quoted.length !== count) throw new Error(`expected ${count} quoted cells in ${row}`);
    return quoted.map((cell): string => withoutJargon(JSON.parse(`"${cell}"`)));
  });
}

const phrases = (paths: string[], macro: string) =>
  quotedCells(paths, macro, 3).map(([name, en, zh]) => [name, { en, zh }]);

function duties() {
  return quotedCells(['node/reports/duties.def'], 'SANQUAN_DUTY', 8).map(([kind, ...cells]) => {
    const [name, en, zh] = cells.slice(-3);
    return [kind, { name, sentence: { en, zh } }];
  });
}

function exponents() {
  const rows = linesOf('network-config/codes/currencies.csv').map((line) => line.split(','));
  return rows.filter(([, , exponent]) => /^\d$/.test(exponent)).map(([code, , exponent]) => [code, Number(exponent)]);
}

function source(): string {
  const codeFiles = readdirSync(new URL(CODES, ROOT))
    .sort()
    .map((name) => CODES + name);
  const maps = {
    words: [...wordRows('facts'), ...wordRows('records')].map((row) => row.map(withoutJargon)),
    codes: phrases(codeFiles, 'SANQUAN_CODE'),
    actors: phrases(['ledger/model/actors.def'], 'SANQUAN_ACTOR'),
    subjects: phrases(['ledger/model/actors.def'], 'SANQUAN_SUBJECT'),
    duties: duties(),
    rightSentences: wordRows('right_proof').map(([name, en, zh]) => [name, { en, zh }]),
    paperWords: wordRows('paper').map(([name, en, zh]) => [name, { en, zh }]),
    paperStyle: wordRows('paper_style'),
    headings: wordRows('inventory_headings').map(([name, term, others]) => [name, [term, name, ...others.split(' ')]]),
    headingParts: wordRows('heading_parts').flatMap(([part, words]) => words.split(' ').map((word) => [word, part])),
    headingPatterns: wordRows('heading_patterns').map(([field, kind, all]) => [
      field,
      { kind, patterns: all.split(' ') },
    ]),
    simplified: wordRows('traditional'),
    accessLevels: spellings('access_levels'),
    invoiceHeadings: spellings('invoice_headings'),
    periods: spellings('periods'),
    mediaTypes: spellings('media_types'),
    exponents: [TEST_CURRENCY, ...exponents()],
  };
  return [
    ...Object.entries(maps).map(([name, entries]) => `export const ${name} = new Map(${JSON.stringify(entries)});`),
    `export const accessQuestions = ${JSON.stringify(wordRows('access_questions').flat())};`,
    `export const officeWords = ${JSON.stringify(wordRows('office_words').flat())};`,
    `export const freeTextFields = ${JSON.stringify(wordRows('free_text').flat())};`,
    `export const placeholders = ${JSON.stringify(wordRows('placeholders').flat())};`,
  ].join('\n');
}

export function vocabulary(): Plugin {
  return {
    name: 'sanquan-vocabulary',
    resolveId: (id) => (id === MODULE ? id : undefined),
    load: (id) => (id === MODULE ? source() : undefined),
  };
}
