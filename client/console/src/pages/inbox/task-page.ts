// A page of the node's tasks, in which a complaint and its referral make one row.
import { get, type Query, type TablesOf } from '../../frame';
import { loadReferable } from '../../shared/notices/waiting';
import type { Kind, Task } from './tasks';

export type TaskPage = TablesOf<[Task, Kind & { items: string; late: string }]>;

export async function loadTaskPage(path: string, query: Query): Promise<TaskPage> {
  const page = await get<TaskPage>(path, query);
  const [tasks, piles] = page.tables;
  const referable = await loadReferable(piles.rows, { q: query.q, sector: query.sector, late: query.late });
  const isPaired = (task: Task, kind: string) => task.kind === kind && referable.includes(task.subject);
  tasks.rows = tasks.rows
    .filter((task) => !isPaired(task, 'refer'))
    .map((task) => ({ ...task, mayRefer: isPaired(task, 'complained') }));
  piles.rows = piles.rows
    .map((pile) => (pile.kind === 'refer' ? { ...pile, items: String(Number(pile.items) - referable.length) } : pile))
    .filter(({ items }) => Number(items) > 0);
  return page;
}
