// Rule rows: forms, requirements and code lists. The console knows none of them in advance.
import type { api, decoded } from '@sanquan/client';
import { actors } from 'virtual:vocabulary';
import { shallowReactive } from 'vue';
import { locale, t, text, visible, word } from './language';
import { get, Problem } from './ledger';

export type Rule = api.RuleRowEntry;

const tables = shallowReactive(new Map<string, Rule[]>());
const asked = new Set<string>();

/** A ledger with rules version 1 has no rows. */
export async function loadRules(table: string): Promise<Rule[]> {
  asked.add(table);
  const { rows } = await get<api.RuleRows>(`/v1/rules/${encodeURIComponent(table)}`).catch((error) =>
    error instanceof Problem && error.status === 404 ? { rows: [] } : Promise.reject(error),
  );
  tables.set(table, rows);
  return rows;
}

export const loadRowsInForce = async (table: string) =>
  (await loadRules(table)).filter(({ status }) => status === 'in-force').map(({ row }) => row);

/** Answers with nothing at first, and updates its callers when the table arrives. */
export function rowsOf(table: string): decoded.RuleRow[] {
  if (!asked.has(table)) loadRules(table).catch(() => asked.delete(table));
  return (tables.get(table) ?? []).filter(({ status }) => status !== 'pending').map(({ row }) => row);
}

export const findRow = (table: string, key: string) => rowsOf(table).find((row) => row.key === key);

export const rowTitle = (table: string, key: string) => text(findRow(table, key)?.title) || visible(key);

function actorName(actor: string, fields: decoded.Form['fields']): string {
  const [name, argument] = actor.split(/(?<=:)/);
  const field = text(fields.find((one) => one.name === argument)?.title);
  const shown = () =>
    name === 'provider:'
      ? word(argument).toLowerCase()
      : `“${/^(holder|named):/.test(name) ? rowTitle('form', argument) : field || word(argument)}”`;
  return text(actors.get(name)).replace(/ \{\} (?=\p{Script=Han})|\{\}/u, shown) || visible(actor);
}

/** Says who a form means by words such as "office+holder:monitoring-delegation". */
export const actorsText = (any: string[] = [], fields: decoded.Form['fields'] = []) =>
  new Intl.ListFormat(locale(), { type: 'disjunction' }).format(
    any.map((all) =>
      all
        .split('+')
        .map((actor) => actorName(actor, fields))
        .join(t('，且为', ' that is also ')),
    ),
  );
