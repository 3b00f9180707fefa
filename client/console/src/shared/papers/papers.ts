// Files that travel with a task. The ledger has only their fingerprints.
import { ref } from 'vue';
import { download, errorText, me, Problem, sizeText, t } from '../../frame';
import { askKeeper, loadKeeper } from './keeper';

export { loadKeeper, type Keeper } from './keeper';

export type Topic = `${'order' | 'account'}/${string}`;

export interface Paper {
  topic: Topic;
  sender: string;
  /** The digest by which the ledger knows it. */
  name: string;
  file: string;
  type: string;
  bytes: number;
  note: string;
  status: 'waiting' | 'taken' | 'refused' | 'withdrawn';
  reason: string;
  /** False once the content is erased. */
  kept: boolean;
  received_ms: string;
  expires_ms: string;
  opened: { organisation: string; time_ms: string }[];
}

const FILE_NAME_LETTERS_MAX = 60;
const REASON_LETTERS_MAX = 200;
/** With these codes the bank's program finds fault with the file itself. */
const BAD_ACCOUNT = ['ACCOUNT_UNREGISTERED', 'BAD_ENCODING', 'BAD_TEXT', 'CUSTODY_UNKNOWN'];

/** Papers make no block, so lists follow this page's own changes by this count. */
const changes = ref(0);

const pathOf = ({ topic, sender, name }: Paper) => `${topic}/${sender}/${name}`;
const lettersOf = (text: string) => [...text.replace(/[\p{C}\s]+/gu, ' ').normalize('NFC')];

async function change(...request: Parameters<typeof askKeeper>): Promise<Paper> {
  const paper: Paper = await (await askKeeper(...request)).json();
  changes.value++;
  return paper;
}

/** Oldest first, and empty for a reader who may see none. `open` leaves out those that were taken. */
export async function loadPapers(topic: Topic, { open = false } = {}): Promise<Paper[]> {
  void changes.value;
  if (!(await loadKeeper())) return [];
  try {
    return (await (await askKeeper(topic, undefined, open ? { open: '1' } : {})).json()).papers;
  } catch (error) {
    if (error instanceof Problem && error.status === 403) return [];
    throw error;
  }
}

/** Sending the same file again is harmless. Without a keeper, nothing is sent. */
export async function sendPaper(topic: Topic, file: File, note = ''): Promise<Paper | undefined> {
  const keeper = await loadKeeper();
  if (!keeper) return undefined;
  const most = sizeText(keeper.bytes_max);
  if (file.size > keeper.bytes_max) throw new Error(t(`文件不能超过 ${most}。`, `The file can have ${most} at most.`));
  const name = lettersOf(file.name).slice(-FILE_NAME_LETTERS_MAX).join('').trim();
  return change(topic, new Uint8Array(await file.arrayBuffer()), { file: name, note });
}

export const withdrawPaper = (paper: Paper) => change(`${pathOf(paper)}/withdraw`, '');

/** The sender will see who has opened it. */
export async function readPaper(paper: Paper): Promise<File> {
  const content = new Uint8Array(await (await askKeeper(pathOf(paper))).arrayBuffer());
  // SECURITY: the keeper could swap evidence. An account file is checked by the bank's program.
  if (paper.topic.startsWith('order/')) {
    const hasher = await (await import('../../frame/fingerprint')).openHasher();
    hasher.update(content);
    if (hasher.finish() !== paper.name)
      throw new Error(
        t(
          '文件与其指纹不符，请提交方重新发送。',
          'The file does not match its fingerprint. Ask its sender for it again.',
        ),
      );
  }
  return new File([content], paper.file, { type: paper.type });
}

export const savePaper = async (paper: Paper) => download(paper.file, await readPaper(paper));

/** Gives each account file to the bank's `take`, and tells its sender the result. `again` includes those taken earlier. */
export async function collectAccounts(take: (file: File) => Promise<unknown>, { again = false } = {}) {
  const results: { paper: Paper; refusal?: string }[] = [];
  for (const paper of await loadPapers(`account/${me.value?.id}`, { open: !again })) {
    if (!paper.kept) continue;
    const refusal = await take(await readPaper(paper)).then(
      () => undefined,
      (error: unknown) => {
        if (error instanceof Problem && BAD_ACCOUNT.includes(error.code)) return errorText(error);
        throw error;
      },
    );
    // An account that was taken and has since been replaced is refused too, which is no news.
    if (refusal && paper.status !== 'waiting') continue;
    const reason = lettersOf(refusal ?? '').slice(0, REASON_LETTERS_MAX);
    const answer = `${pathOf(paper)}/${refusal ? 'refuse' : 'take'}`;
    results.push({ paper: paper.status === 'taken' ? paper : await change(answer, reason.join('').trim()), refusal });
  }
  return results;
}
