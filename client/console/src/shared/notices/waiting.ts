// What waits for the reader, with the tasks first that its silence would decide.
import { ref } from 'vue';
import { get, link, type TablesOf } from '../../frame';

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

interface Pile {
  kind: string;
  items: string;
}

export interface Waiting {
  total: number;
  urgent: number;
  tasks: WaitingTask[];
}

export const isUrgent = ({ kind }: { kind: string }) => DECIDED_BY_SILENCE.includes(kind) || kind === 'keys-replaced';
const sum = (piles: Pile[]) => piles.reduce((total, { items }) => total + Number(items), 0);

async function loadPage(kind?: string) {
  // A Chinese answer has the English texts too, so it outlasts a change of language.
  const query = { kind, limit: LISTED_MAX, lang: 'zh' };
  const { tables } = await get<TablesOf<[WaitingTask, Pile]>>('/v1/waiting', query);
  return { tasks: tables[0].rows, piles: tables[1].rows };
}

export async function loadWaiting(): Promise<Waiting> {
  const { tasks, piles } = await loadPage();
  const urgent: WaitingTask[] = [];
  // The node orders by deadline alone, so old tasks may push an urgent one off the first page.
  for (const { kind, items } of piles.filter(isUrgent)) {
    const known = tasks.filter((task) => task.kind === kind);
    urgent.push(...(known.length < Math.min(Number(items), LISTED_MAX) ? (await loadPage(kind)).tasks : known));
  }
  urgent.sort((one, other) => Number(one.deadline) - Number(other.deadline));
  return {
    total: sum(piles),
    urgent: sum(piles.filter(isUrgent)),
    tasks: [...urgent, ...tasks.filter((task) => !isUrgent(task))].slice(0, LISTED_MAX),
  };
}

/** A page with the task's buttons. */
export function waitingLink({ kind, subject }: WaitingTask): string {
  if (ON_DISPUTE_PAGE.includes(kind)) return link('dispute', subject);
  return subject.startsWith('O-') ? link('order', subject) : link('inbox', '', { kind });
}
