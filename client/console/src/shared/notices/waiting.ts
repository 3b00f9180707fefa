// What waits for the reader, with the tasks first that its silence would decide.
import { ref } from 'vue';
import { get, getAll, link, type Query, type TablesOf } from '../../frame';

const LISTED_MAX = 6;
/** client/notices/reminders.cc reminds of the same kinds. */
const DECIDED_BY_SILENCE = [
  'accept',
  'check-copy',
  'deposit-ends',
  'judge-answer',
  'refer',
  'ruling',
  'appeal',
  'revoked',
  'reveal',
];
export const ON_DISPUTE_PAGE = ['complaint', 'complained', 'panel', 'opinion', 'ruling', 'refer'];

/** The bell's last count. An open inbox that shows another number reads again. */
export const counted = ref<number>();

interface WaitingTask {
  id: string;
  kind: string;
  kind_zh?: string;
  subject: string;
  sentence: string;
  asset_title?: string;
  asset_title_zh?: string;
  deadline?: string;
}

interface TaskGroup {
  kind: string;
  items: string;
}

export interface Waiting {
  total: number;
  urgent: number;
  tasks: WaitingTask[];
}

export const isUrgent = ({ kind }: { kind: string }) => DECIDED_BY_SILENCE.includes(kind) || kind === 'keys-replaced';
const sum = (groups: TaskGroup[]) => groups.reduce((total, { items }) => total + Number(items), 0);

async function loadPage(kind?: string) {
  // A Chinese answer has the English texts too, so it outlasts a change of language.
  const query = { kind, limit: LISTED_MAX, lang: 'zh' };
  const { tables } = await get<TablesOf<[WaitingTask, TaskGroup]>>('/v1/waiting', query);
  return { tasks: tables[0].rows, groups: tables[1].rows };
}

/** The orders for which the node lists both a complaint and its referral. To the seller they are one task. */
export async function loadReferable(groups: TaskGroup[], query: Query = {}): Promise<string[]> {
  const kinds = ['complained', 'refer'];
  if (!kinds.every((kind) => groups.some((group) => group.kind === kind))) return [];
  const ordersIn = ({ tables }: TablesOf<[WaitingTask]>) => tables[0].rows.map(({ subject }) => subject);
  const [complained, referable] = await Promise.all(
    kinds.map((kind) => getAll('/v1/waiting', ordersIn, { ...query, kind })),
  );
  return complained.filter((order) => referable.includes(order));
}

export async function loadWaiting(): Promise<Waiting> {
  const { tasks, groups } = await loadPage();
  const urgent: WaitingTask[] = [];
  // The node orders by deadline alone, so old tasks may push an urgent one off the first page.
  for (const { kind, items } of groups.filter(isUrgent)) {
    const known = tasks.filter((task) => task.kind === kind);
    urgent.push(...(known.length < Math.min(Number(items), LISTED_MAX) ? (await loadPage(kind)).tasks : known));
  }
  urgent.sort((one, other) => Number(one.deadline) - Number(other.deadline));
  const referable = await loadReferable(groups);
  const others = tasks.filter(
    (task) => !isUrgent(task) && !(task.kind === 'complained' && referable.includes(task.subject)),
  );
  return {
    total: sum(groups) - referable.length,
    urgent: sum(groups.filter(isUrgent)),
    tasks: [...urgent, ...others].slice(0, LISTED_MAX),
  };
}

/** A page with the task's buttons. */
export function waitingLink({ kind, subject }: WaitingTask): string {
  if (ON_DISPUTE_PAGE.includes(kind)) return link('dispute', subject);
  if (subject.startsWith('T-')) return link('tender', subject);
  return subject.startsWith('O-') ? link('order', subject) : link('inbox', '', { kind });
}
