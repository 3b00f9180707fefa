// The terms that a seller entered, until its listing is on sale. The offices may take days, so they belong to the company.
import type { EditionFile, Vat } from '@sanquan/client';
import { chainId, type Money } from '../../frame';
import { dropSale, loadSales, saveSale } from '../papers/sales';
import { myId } from '../records/records';

export interface Plan {
  price: Money;
  vat?: Vat;
  termMs: number;
  isPublic: boolean;
  isSealed?: boolean;
  /** Present for a subscription. */
  series?: { historyMs: string; first?: EditionFile };
  /** For a product whose file a provider must confirm. */
  desensitising?: { provider: string; tool: string; tool_version: string };
  /** Only this browser has it, because nothing at this address could keep it for the company. */
  isLocal?: boolean;
}

const keyOf = (code: string) => `sanquan.sale.${chainId.value}.${myId()}.${code}`;

function localPlan(code: string): Plan | undefined {
  try {
    return JSON.parse(localStorage.getItem(keyOf(code)) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

function keepLocally(code: string, plan?: Plan): void {
  try {
    if (plan) localStorage.setItem(keyOf(code), JSON.stringify(plan));
    else localStorage.removeItem(keyOf(code));
  } catch {
    // Without storage, the product's page asks for the terms again.
  }
}

/** Resolves to whether colleagues can see it. Otherwise this browser keeps it, and tries again at the next read. */
export async function keepPlan(code: string, plan: Plan): Promise<boolean> {
  keepLocally(code, plan);
  const isShared = await saveSale(code, plan).catch(() => false);
  if (isShared) keepLocally(code);
  return isShared;
}

/** Earlier releases kept every plan in the browser. Such a plan passes to the company, unless a colleague has entered one. */
export async function loadPlan(code: string): Promise<Plan | undefined> {
  const local = localPlan(code);
  const all = await loadSales<Plan>().catch(() => undefined);
  return all?.[code] ?? (local && { ...local, isLocal: !(all && (await keepPlan(code, local))) });
}

export async function dropPlan(code: string): Promise<void> {
  keepLocally(code);
  await dropSale(code).catch(() => undefined); // A key that may not sell leaves this to a colleague.
}
