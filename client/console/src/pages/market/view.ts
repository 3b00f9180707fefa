// The market page keeps its period and filters in the address, so that a view can be shared and Back undoes a click.
import { computed, reactive } from 'vue';
import { type Query, go, link, route } from '../../frame';
import { type Period, lastDays, periodIn, periodQuery } from '../../shared/figures/period';

// One computed value per parameter: opening a row must not reload the report.
const parameter = (name: string) => computed(() => route.query[name] ?? '');

export const view = reactive({
  day: parameter('day'),
  from: parameter('from'),
  to: parameter('to'),
  currency: parameter('currency'),
  sector: parameter('sector'),
  party: parameter('party'),
  asset: parameter('asset'),
  kind: parameter('kind'),
  code: parameter('code'),
  row: parameter('row'),
});

export function period(): Period {
  return periodIn({ day: view.day, from: view.from || view.day, to: view.to || view.day }, lastDays(30));
}

export function scope(): Query {
  return { ...periodQuery(period()), sector: view.sector };
}

export function linkTo(changes: Query): string {
  return link('market', '', { ...view, ...changes });
}

export function show(changes: Query): void {
  go('market', '', { ...view, ...changes });
}
