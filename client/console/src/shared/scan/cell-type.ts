// The type of a cell's text, as in client/inspect/scan/cell_type.cc.
const MISSING = new Set([
  '',
  ...'- -- — / NA N/A n/a #N/A #DIV/0! #VALUE! #REF! #NUM! #NAME? NaN nan NULL null \\N'.split(' '),
]);
const INTEGER = /^[-+]?(?!0\d)(\d{1,3}(,\d{3})+|\d{1,15})$/;
const NUMBER = /^[-+]?(?!0\d|\d*$|e)(\d{1,3}(,\d{3})+|\d*)([.,]\d+)?(e[-+]?\d{1,3})?$/i;
const CALENDAR = /^(\d{4}|\d\d?)[-/.年](\d{4}|\d\d?)[-/.月](\d{4}|\d\d?)日?([ T]\d*:[-\d: .+TZAPMUC]*)?$/;

export const isMonthAndDay = (month: number, day: number) => month >= 1 && month <= 12 && day >= 1 && day <= 31;

export function typeOf(cell: string): string {
  if (INTEGER.test(cell)) return 'integer';
  if (NUMBER.test(cell) || /^-?[iI]nf$/.test(cell)) return 'number';
  if (MISSING.has(cell)) return 'any';
  const parts = CALENDAR.exec(cell);
  if (!parts) return /^(true|false)$/i.test(cell) ? 'boolean' : 'string';
  const [first, second, third] = parts.slice(1, 4).map(Number);
  const isDay =
    first >= 1000
      ? isMonthAndDay(second, third)
      : third >= 1000 && (isMonthAndDay(first, second) || isMonthAndDay(second, first));
  if (!isDay) return 'string';
  return parts[4] ? 'datetime' : 'date';
}

const isWithin = (low: string, high: string) =>
  low === high || low === 'any' || (low === 'integer' && high === 'number') || (low === 'date' && high === 'datetime');

/** The narrowest type that holds both. */
export function commonType(one: string, other: string): string {
  if (isWithin(other, one)) return one;
  return isWithin(one, other) ? other : 'string';
}
