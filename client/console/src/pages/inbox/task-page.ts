// A page of the node's tasks, in which a complaint and its referral make one row.
import { get, type Query, type TablesOf } from '../../frame';
import { loadReferable } from '../../shared/notices/waiting';
import type { Kind, Task } from './tasks';

export type TaskPage = TablesOf<[Task, Kind & { items: string; late: string }]>;

export async function loadTaskPage(path: string, query: Query): Promise<TaskPage> {
  const page = await get<TaskPage>(path, query);
  const [tasks, groups] = page.tables;
  const referable = await loadReferable(groups.rows, { q: query.q, sector: query.sector, late: query.late });
  const isPaired = (task: Task, kind: string) => task.kind === kind && referable.includes(task.subject);
  tasks.rows = tasks.rows
    .filter((task) => !isPaired(task, 'refer'))
    .map((task) => ({ ...task, mayRefer: isPaired(task, 'complained') }));
  groups.rows = groups.rows
    .map((group) =>
      group.kind === 'refer' ? { ...group, items: String(Number(group.items) - referable.length) } : group,
    )
    .filter(({ items }) => Number(items) > 0);
  return page;
}
