// A company's unfinished sales, which the keeper of papers holds so that a colleague can continue them.
import { me } from '../../frame';
import { askKeeper, loadKeeper } from './keeper';

const topic = () => `sale/${me.value?.id}`;

/** Undefined without a keeper. */
export async function loadSales<T>(): Promise<Record<string, T> | undefined> {
  if (!(await loadKeeper())) return undefined;
  const { papers }: { papers: { name: string; terms: T }[] } = await (await askKeeper(topic())).json();
  return Object.fromEntries(papers.map(({ name, terms }) => [name, terms]));
}

/** False without a keeper. */
export async function saveSale(name: string, terms: object): Promise<boolean> {
  if (!(await loadKeeper())) return false;
  await askKeeper(topic(), JSON.stringify(terms), { name });
  return true;
}

export async function dropSale(name: string): Promise<void> {
  if (await loadKeeper()) await askKeeper(`${topic()}/${me.value?.id}/${name}/withdraw`, '');
}
