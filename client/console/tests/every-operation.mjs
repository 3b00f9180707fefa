// An example of every operation, made from the wire format's own tables, so that a new operation is never left out.
import { ENUMS, MESSAGES } from '../../typescript/dist/generated/tables.js';

const DAY_MS = 86_400_000;
const CHOICES = ['change', 'message', 'channel'];
const PARTIES =
  /^(id|organisation|owner|objector|holder|member|bank|customer|host|lead|winner|to|from|broker|seller|buyer|exchange|accused|signers|bodies|addressees|responsible_officer)$/;

function valueOf({ name, type }, known) {
  if (type in ENUMS) return ENUMS[type][1][0];
  if (type === 'Money') return { currency: 'CNY', amount: '500000' };
  if (type === 'Text') return { zh: '湖水', en: 'Lake water' };
  if (type === 'Constraint') return { left_operand: 'count', operator: 'lteq', right_operand: ['5'] };
  if (type in MESSAGES) return exampleOf(type, known);
  if (type === 'bool') return true;
  if (type === 'bytes') return 'ab'.repeat(32);
  if (type === 'uint32') return name.endsWith('basis_points') ? 2500 : 2;
  if (type.endsWith('int64'))
    return String(name.endsWith('_ms') ? 90 * DAY_MS + (/term|notice/.test(name) ? 0 : Date.now()) : 7);
  return known[name] ?? (PARTIES.test(name) ? known.party : '湖边');
}

function exampleOf(type, known) {
  const fields = MESSAGES[type].filter((field) => field.type !== 'Operation');
  return Object.fromEntries(
    fields.map((field) => [field.name, field.list ? [valueOf(field, known)] : valueOf(field, known)]),
  );
}

/** An operation that chooses among several changes or proposals appears once for each. */
function variantsOf(type, example) {
  const actions = type === 'SubmitProposal' ? MESSAGES[type].filter((field) => field.type in MESSAGES) : [];
  const bare = { ...example, ...Object.fromEntries(actions.map(({ name }) => [name, undefined])) };
  if (actions.length) return actions.map(({ name }) => ({ ...bare, [name]: example[name] }));
  const choice = MESSAGES[type].find((field) => CHOICES.includes(field.name) && field.type in ENUMS);
  return choice ? ENUMS[choice.type].slice(1).map(([value]) => ({ ...example, [choice.name]: value })) : [example];
}

/** `known` has the values of text fields by their names, and `special` has fields by operation. */
export const everyOperation = (known, special) =>
  MESSAGES.Operation.flatMap(({ name, type }) =>
    variantsOf(type, { ...exampleOf(type, known), ...special[name] }).map((fields) => ({ [name]: fields })),
  );
