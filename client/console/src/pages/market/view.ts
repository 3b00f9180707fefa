// The market page keeps its day and filters in the address, so that a view can be shared and Back undoes a click.
import { computed, reactive } from 'vue';
import { type Query, go, isoDay, link, route, zone } from '../../frame';

// One computed value per parameter: opening a row must not reload the report.
const parameter = (name: string) => computed(() => route.query[name] ?? '');

export const view = reactive({
  day: parameter('day'),
  sector: parameter('sector'),
  party: parameter('party'),
  asset: parameter('asset'),
  kind: parameter('kind'),
  code: parameter('code'),
  row: parameter('row'),
});

/** The chosen day, or '' for the whole ledger. */
export function day(): string {
  return view.day === 'all' ? '' : view.day || isoDay(Date.now());
}

export function scope(): Query {
  return { day: day(), zone: zone.value, sector: view.sector };
}

export function linkTo(changes: Query): string {
  return link('market', '', { ...view, ...changes });
}

export function show(changes: Query): void {
  go('market', '', { ...view, ...changes });
}
