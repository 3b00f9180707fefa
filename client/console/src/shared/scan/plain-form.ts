// Other spellings of numbers and dates, as in client/inspect/scan/plain_form.cc.
const MONTHS = 'january february march april may june july august september october november december'.split(' ');
const GROUPED = /^(-?\d{1,3}([. '])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/;
const THREE_WORDS = /^[- ,.]*([^- ,.]+)[- ,.]+([^- ,.]+)[- ,.]+(\d{4})([- ,.].*)?$/;

function narrow(wide: string): string {
  if (wide >= '\uff01') return String.fromCharCode(wide.charCodeAt(0) - 0xfee0);
  return wide.trim() ? '-' : ' ';
}

export const withNarrowForms = (text: string) => text.replace(/[\uff01-\uff5e\u3000\u2010-\u2015\xa0]/g, narrow);

export function plainForm(cell: string): string {
  const text = withNarrowForms(cell);
  const [, whole, mark, fraction] = GROUPED.exec(text) ?? [];
  if (whole) return whole.replaceAll(mark, '') + (fraction ? `.${fraction}` : '');
  const [, first = '', second = '', year, rest = ''] = THREE_WORDS.exec(text) ?? [];
  const [day, name] = /^\d/.test(first) ? [first, second] : [second, first];
  const month = name.length >= 3 && MONTHS.findIndex((one) => one.startsWith(name.toLowerCase())) + 1;
  return month ? `${year}-${month}-${day}${rest}` : text;
}
