// Reads words, codes and currencies from the programs' own tables, so that the console and `sanquan` speak alike.
import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const ROOT = new URL('../../../', import.meta.url);
const MODULE = 'virtual:vocabulary';
const TEST_CURRENCY = ['XTS', 18]; // ISO 4217 gives it no exponent, so client/cli/founding/code_lists.cc does.
const STRING = String.raw`\s*((?:"(?:[^"\\]|\\.)*"\s*)+)`;

function read(path: string): string {
  const place = new URL(path, ROOT);
  if (!path.endsWith('/')) return readFileSync(place, 'utf8');
  return readdirSync(place).sort().map((name) => read(path + name)).join('\n');
}

/** The C++ strings at each @ of the pattern, for every match. */
function rows(path: string, pattern: RegExp): string[][] {
  const found = [...read(path).matchAll(new RegExp(pattern.source.replaceAll('@', STRING), 'g'))];
  if (found.length === 0) throw new Error(`${path} has changed its form; adapt plugins/vocabulary.ts`);
  return found.map((match) => match.slice(1).map((literal) => JSON.parse(literal.replace(/"\s+"/g, ''))));
}

function tables(): Record<string, unknown[]> {
  const currencies = read('network-config/codes/currencies.csv').matchAll(/^([A-Z]{3}),\d+,(\d)/gm);
  const bilingual = ([name, en, zh]: string[]) => [name, { en, zh }];
  return {
    words: [...rows('ledger/model/fact_names.cc', /\{@,@\}/), ...rows('client/cli/shell/words.def', /WORD\(@,@\)/)],
    codes: rows('ledger/base/codes/', /CODE\(\w+, \d+,@, \w+,@,@\)/).map(bilingual),
    actors: rows('ledger/model/actors.def', /\nSANQUAN_ACTOR\(@,@,@\)/).map(bilingual),
    subjects: rows('ledger/model/actors.def', /\nSANQUAN_SUBJECT\(@,@,@\)/).map(bilingual),
    headings: rows('client/formats/catalogues/inventory.cc', /\n {4}\{@,@,@\},/).map(([name, term, others]) => [name, [term, name, ...others.split(' ')]]),
    exponents: [TEST_CURRENCY, ...Array.from(currencies, ([, code, exponent]) => [code, Number(exponent)])],
  };
}

export function vocabulary(): Plugin {
  const source = () =>
    Object.entries(tables()).map(([name, entries]) => `export const ${name} = new Map(${JSON.stringify(entries)});`);
  return {
    name: 'sanquan-vocabulary',
    resolveId: (id) => (id === MODULE ? id : undefined),
    load: (id) => (id === MODULE ? source().join('\n') : undefined),
  };
}
