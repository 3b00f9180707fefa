// A month's charts have one step for each of its days, however few of them had trades.
import { dateTime, isoDay } from '../../frame';
import { type Figures, getNet, REPORT_PATH, type Step, type Turnover, turnoverIn } from '../../shared/figures/figures';
import { type Period, periodQuery } from '../../shared/figures/period';

const DAY_MS = 86_400_000;

/** The node takes finer steps when the trades span less than five days. Medians do not add up, so those days are asked for. */
async function loadTradedDays({ steps, report, currency }: Figures): Promise<Map<string, Turnover>> {
  const days = new Map<string, Turnover>(steps.map((step) => [isoDay(Number(step.start)), step]));
  if (steps[0].unit === 'day') return days;
  const last = [...days.keys()].at(-1);
  for (const day of days.keys()) {
    // Only the last day can have had trades since the report's height.
    const query = { ...periodQuery({ from: day, to: day }), top: 0, at: day === last ? report.height : undefined };
    const sheet = days.size === 1 ? report : await getNet(REPORT_PATH, query);
    days.set(day, turnoverIn(sheet, 'totals', currency)[0]);
  }
  return days;
}

export async function loadDays(figures: Figures, { from, to }: Period): Promise<Step[]> {
  if (!figures.steps.length) return [];
  const traded = await loadTradedDays(figures);
  const [day, time] = dateTime(figures.steps[0].start).split(' ');
  // Noon on the reader's clock stays within its day when summer time begins or ends.
  const noon = Number(figures.steps[0].start) - Date.parse(`${day}T${time}Z`) + Date.parse(`${from}T12:00Z`);
  return Array.from({ length: Number(to.slice(-2)) }, (_, index): Step => {
    const start = noon + index * DAY_MS;
    const turnover = traded.get(isoDay(start)) ?? { currency: figures.currency, trades: '0', value: '0' };
    return { ...turnover, start: String(start), end: String(start + DAY_MS), unit: 'day' };
  });
}
