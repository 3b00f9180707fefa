// What an exchange's portal says of itself. It is known before the first page is drawn.
import { shallowRef } from 'vue';

export interface Portal {
  url: string;
  /** What the exchange calls its site. Both are empty unless its settings say so. */
  name?: { zh: string; en: string };
  /** The ids of who runs the portal and of who hosts files, or empty. */
  operator: string;
  host: string;
  email: boolean;
  contact: Partial<Record<'name' | 'phone' | 'email' | 'address' | 'hours', string>>;
  deposit: Partial<Record<'bank' | 'account_name' | 'account_number' | 'note', string>>;
  licence_bytes_max: number;
  application_days: number;
}

/** Absent at a node, and behind the reader's own `sanquan console`. */
export const portal = shallowRef<Portal>();
