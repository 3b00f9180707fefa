// Why a file or a spreadsheet is registered, by the address of its form.
export type Purpose = 'sell' | 'provide' | 'entrust' | 'make';

export const FORMS = new Map<string, { purpose: Purpose; isSheet: boolean }>([
  ['new', { purpose: 'sell', isSheet: false }],
  ['import', { purpose: 'sell', isSheet: true }],
  ['provide', { purpose: 'provide', isSheet: false }],
  ['provide-table', { purpose: 'provide', isSheet: true }],
  ['entrust', { purpose: 'entrust', isSheet: false }],
  ['entrust-table', { purpose: 'entrust', isSheet: true }],
  ['make', { purpose: 'make', isSheet: false }],
]);
