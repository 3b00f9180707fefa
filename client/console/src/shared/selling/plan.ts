// The terms that a seller entered, until it can sign its listing. The offices may take days, so this browser keeps them.
import type { EditionFile, Vat } from '@sanquan/client';
import { ref } from 'vue';
import { status, type Money } from '../../frame';
import { myId } from '../records/records';

export interface Plan {
  price: Money;
  vat?: Vat;
  termMs: number;
  isPublic: boolean;
  isSealed?: boolean;
  /** Present for a subscription. */
  series?: { historyMs: string; first: EditionFile };
}

const keyOf = (code: string) => `sanquan.sale.${status.value?.chain_id}.${myId()}.${code}`;
const plans = ref<Record<string, Plan | undefined>>({});

export function planOf(code: string): Plan | undefined {
  try {
    return plans.value[keyOf(code)] ?? JSON.parse(localStorage.getItem(keyOf(code)) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** Without a plan, it forgets the earlier one. */
export function keepPlan(code: string, plan?: Plan): void {
  plans.value = { ...plans.value, [keyOf(code)]: plan };
  try {
    if (plan) localStorage.setItem(keyOf(code), JSON.stringify(plan));
    else localStorage.removeItem(keyOf(code));
  } catch {
    // Without storage, the plan lasts for this visit. Later the steps ask for the terms again.
  }
}
