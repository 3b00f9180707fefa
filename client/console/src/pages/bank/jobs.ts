// The clerk's jobs, which `sanquan console` runs on the bank's own computer (client/portal/local/local_bank.h).
import type { wire } from '@sanquan/client';
import { computed, ref } from 'vue';
import { count, explain, language, portal, Problem, request, t, transact, visible } from '../../frame';
import { forwarded } from '../../frame/pulse';
import { myId } from '../../shared/records/records';

export interface Plan {
  operations: wire.Operation[];
}
type JobLine<T> = Partial<Record<'ask' | 'reply' | 'progress' | 'code' | 'detail', string>> & { done?: T };

const PIECE_BYTES = 1 << 20;
const FILE_BYTES_MAX = 64 << 20;
const OPERATIONS_MAX = 1000;
const WEIGHT_MAX = 3000;

/** SECURITY: the bank's own files must never be sent to a portal or a node. */
export const isOwnComputer = computed(() => Boolean(forwarded.value) && !portal.value);
export const progress = ref('');

/** The library's sentences may end with a clause for the command line. */
export const withoutCommand = (sentence: string) =>
  sentence.replace(/([.;:] |[。；：])[^.;:。；：]*sanquan bank .*/, t('。', '.'));

const silence = () =>
  new Error(t('本机的控制台程序没有应答。', 'The console program on this computer does not answer.'));

async function tell(path: string, body: BodyInit): Promise<Response> {
  // Under the page's own policy, a browser may hide the Origin that the console insists on.
  const options = { method: 'POST', body, referrerPolicy: 'same-origin' } as const;
  const answer = isOwnComputer.value ? await fetch(path, options).catch(() => undefined) : undefined;
  if (answer?.status === 403)
    throw new Error(
      t(
        '只有启动控制台程序的用户才能使用银行的文件。',
        'Only the user who started the console program can use the bank’s files.',
      ),
    );
  if (!answer?.ok) throw silence();
  return answer;
}

async function reply(path: string, target: string, file: Blob): Promise<unknown> {
  let content = file;
  try {
    if (target.startsWith('/v1/')) content = await (await request('GET', target)).blob();
  } catch (error) {
    return tell(`${path}/refused`, error instanceof Problem ? error.code : '');
  }
  for (; content.size > PIECE_BYTES; content = content.slice(PIECE_BYTES))
    await tell(`${path}/more`, content.slice(0, PIECE_BYTES));
  return tell(`${path}/last`, content);
}

async function* linesOf(answer: Response): AsyncGenerator<string> {
  const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
  try {
    for (let begun = '', piece = await reader.read(); !piece.done; piece = await reader.read()) {
      const lines = piece.value.split('\n');
      lines[0] = begun + lines[0];
      begun = lines.pop()!;
      yield* lines;
    }
  } finally {
    progress.value = '';
    await reader.cancel();
  }
}

export async function runJob<T>(name: string, currency: string, given: object = {}, file = new Blob()): Promise<T> {
  if (file.size > FILE_BYTES_MAX)
    throw new Error(t('文件超过 64 MB，请缩短导出的期间。', 'The file is above 64 MB. Export fewer days.'));
  const body = JSON.stringify({ ...given, bank: myId(), currency, language: language.value });
  for await (const written of linesOf(await tell(`/bank/${name}`, body))) {
    const line: JobLine<T> = JSON.parse(written);
    if (line.done) return line.done;
    if (line.code) throw new Problem(400, line.code, visible(withoutCommand(line.detail ?? '') || explain(line.code)));
    if (line.ask && line.reply) await reply(line.reply, line.ask, file);
    progress.value = line.progress ?? progress.value;
  }
  throw silence();
}

/** As in ledger/model/operations.def. Only lines and signed days come in numbers. */
const weightOf = ({ book_line }: wire.Operation) =>
  book_line ? 2 + 2 * (book_line.meaning?.payouts?.length ?? 0) : 32;

function batchesOf(operations: wire.Operation[]): wire.Operation[][] {
  const batches: wire.Operation[][] = [];
  let room = 0;
  for (const operation of operations) {
    const weight = weightOf(operation);
    if (weight > room || batches.at(-1)?.length === OPERATIONS_MAX) {
      batches.push([]);
      room = WEIGHT_MAX;
    }
    batches.at(-1)?.push(operation);
    room -= weight;
  }
  return batches;
}

/** Whether all of the plan was signed. If not, the next plan continues where this one stopped. */
export async function signPlan({ operations }: Plan): Promise<boolean> {
  const batches = batchesOf(operations);
  for (const [index, batch] of batches.entries()) {
    const [part, parts] = [count(index + 1), count(batches.length)];
    progress.value = t(`第 ${part} 次签名，共 ${parts} 次`, `Signature ${part} of ${parts}`);
    const receipt = await transact(batch);
    progress.value = '';
    if (!receipt) return false;
  }
  return true;
}
