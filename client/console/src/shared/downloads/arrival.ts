// The downloads of this tab, by order, by order and edition, or by asset for a new owner.
// They go on while the reader looks at other pages.
import { type api, SanquanError, type decoded, type Source } from '@sanquan/client';
import { mediaTypes } from 'virtual:vocabulary';
import { shallowReactive, watch } from 'vue';
import { download, errorText, explain, me, Problem, revision, t, text } from '../../frame';
import { openHasher } from '../../frame/fingerprint';
import { remember } from '../orders/notes';
import { loadContact, loadOrderView } from '../orders/view';
import { loadEdition } from '../records/editions';
import { keepSalt } from '../forms/salt';
import { checkDescription } from './description-check';
import { cleanedContent, ownersSource, sourceOf } from './entitlement';
import { openSpool } from './spool';
import { probe, Transfer, type FileSource } from './transfer';

/** A file that no order leads to. It is saved under the name of the edition `named`, or else under `name` or its dataset's. */
export type NamedSource = FileSource & { named?: api.Edition; name?: string };

export interface Arrival {
  state: 'running' | 'stopped' | 'saved' | 'wrong';
  name?: string;
  received?: number;
  size?: number;
  failure?: string;
  /** What arrived instead of the registered file. It is the evidence of a complaint. */
  wrong?: { fingerprint: string; file: Blob };
  /** How the saved file differs from its inspection or sample. Absent if this browser could not tell. */
  differences?: string[];
}

const PROGRESS_MS = 100;

export const arrivals = shallowReactive(new Map<string, Arrival>());
const unfinished = new Map<string, Transfer>();
const running = new Map<string, AbortController>();

/** SECURITY: the seller chooses the identifier, so it names the file only if it ends like a known data format. */
function fileName(dataset: Partial<decoded.Dataset> | undefined, asset: string): string {
  const { identifier = '', title, media_type = '' } = dataset ?? {};
  const ending = /\.(\w+)$/.exec(identifier)?.[1].toLowerCase() ?? '';
  const isData = [...mediaTypes.values()].some((spellings) => spellings.includes(ending));
  const name = isData ? identifier : `${text(title) || asset}.${mediaTypes.get(media_type)?.[0] ?? 'data'}`;
  return name.replace(/[\p{C}/\\]/gu, '_');
}

/** Numbered as `sanquan fetch` numbers a folder, so that a correction sorts behind what it corrects. */
function editionName(
  dataset: Partial<decoded.Dataset> | undefined,
  { asset, number, original, name }: api.Edition,
): string {
  const place = String(original || number).padStart(6, '0') + (original && original !== number ? `.${number}` : '');
  return `${place}-${fileName(dataset && { ...dataset, identifier: name || dataset.identifier }, asset)}`;
}

function discard(order: string): void {
  void unfinished.get(order)?.spool.discard();
  unfinished.delete(order);
}

/** `edition` names the file. An order of a series is delivered one without asking for it. */
async function findSource(id: string): Promise<{ source?: Source; edition?: api.Edition }> {
  if (!id.startsWith('O-'))
    return {
      source: await ownersSource(id).then(
        (found) => found ?? Promise.reject(new Error(explain('OWNER_HAS_NO_DOWNLOAD'))),
      ),
    };
  const [orderId, asked] = id.split('/');
  const { order, ordered_content, holding } = await loadOrderView(orderId);
  const number = Number(asked) || holding?.edition;
  const edition = number ? await loadEdition(order.asset, number) : undefined;
  const content = asked ? edition?.content : ((await cleanedContent(order)) ?? ordered_content);
  if (!content) throw new Error(explain('ACCESS_NO_CONTENT'));
  const beforePaying = () => probe(order.seller, order.asset, content);
  const source = await sourceOf(order, content, beforePaying, asked ? number : undefined);
  return { source, edition: edition?.content === content ? edition : undefined };
}

async function receive(
  id: string,
  signal: AbortSignal,
  show: (news: Partial<Arrival>) => void,
  given?: NamedSource,
): Promise<void> {
  const { source, edition } = given ? { source: given, edition: given.named } : await findSource(id);
  if (!source) return void arrivals.delete(id);
  const [{ content }, { dataset }] = [source, await loadContact(source)];
  const entry = given?.name ? { ...dataset, identifier: given.name } : dataset;
  const name = edition ? editionName(entry, edition) : fileName(entry, source.asset);
  const transfer = unfinished.get(id) ?? new Transfer(await openHasher(), await openSpool());
  unfinished.set(id, transfer);
  let shownMs = 0;
  const fingerprint = await transfer.run(source, signal, () => {
    if (Date.now() - shownMs < PROGRESS_MS) return;
    shownMs = Date.now();
    show({ name, received: transfer.held, size: transfer.size });
  });
  const file = await transfer.spool.finish();
  unfinished.delete(id);
  remember('use', id);
  if (fingerprint !== content) return show({ state: 'wrong', name, wrong: { fingerprint, file } });
  if (transfer.salt) keepSalt(content, transfer.salt);
  download(name, file);
  const order = /^O-[^/]+$/.test(id) ? id : undefined;
  const differences = await checkDescription(file, source, order, signal).catch(() => undefined);
  if (differences) remember('differs', id, differences.join(t('', ' ')));
  remember('checked', id, content);
  show({ state: 'saved', name, size: file.size, differences });
}

function failureText(error: unknown): string {
  return error instanceof DOMException && error.name === 'QuotaExceededError'
    ? t(
        '浏览器可用的存储空间不足。请清理磁盘，或退出无痕模式后重试。',
        'The browser has too little room for the file. Free some disk space, or leave private browsing, and try again.',
      )
    : errorText(error);
}

/** Downloads the order's file, or the `source`, checks it and saves it. After a stop, it continues where it was. */
export async function fetchFile(order: string, source?: NamedSource): Promise<void> {
  if (running.has(order)) return;
  const stop = new AbortController();
  running.set(order, stop);
  const earlier = unfinished.get(order);
  const arrival = shallowReactive<Arrival>({ state: 'running', received: earlier?.held, size: earlier?.size });
  const show = (news: Partial<Arrival>) => void Object.assign(arrival, news);
  arrivals.set(order, arrival);
  try {
    await receive(order, stop.signal, show, source);
  } catch (error) {
    const code = error instanceof Problem || error instanceof SanquanError ? error.code : '';
    if (code === 'USE_SPENT') remember('use', order);
    if (!stop.signal.aborted && (!code || code === 'SELLER_ANSWER_INVALID')) discard(order);
    show({ state: 'stopped', failure: stop.signal.aborted ? '' : failureText(error) });
  }
  running.delete(order);
  revision.value++; // The service has recorded its delivery.
}

export const stopFile = (order: string) => running.get(order)?.abort();

watch(
  () => me.value?.id,
  () => {
    [...running.keys()].forEach(stopFile);
    [...unfinished.keys()].forEach(discard);
    arrivals.clear();
  },
);
// A reload would lose the bytes that have arrived, so the browser asks first.
addEventListener('beforeunload', (event) => running.size && event.preventDefault());
