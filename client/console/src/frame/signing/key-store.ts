// The employees' keys that this browser keeps for this address.
import type { BrowserKey } from '@sanquan/client';
import { t } from '../language';

const STORE = 'keys';

export interface KeptKey {
  id: string;
  /** One address may serve another network later. */
  chain: string;
  organisation: string;
  /** Absent until the key has signed in. */
  label?: string;
  key: BrowserKey;
}

function inStore<T>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open('sanquan-keys');
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: 'id' });
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      try {
        const transaction = opening.result.transaction(STORE, mode, { durability: 'strict' });
        const request = act(transaction.objectStore(STORE));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = () => reject(transaction.error);
      } catch (error) {
        reject(error);
      }
      opening.result.close();
    };
  });
}

export async function keptKeys(chain?: string): Promise<KeptKey[]> {
  const all = await inStore<KeptKey[]>('readonly', (store) => store.getAll()).catch(() => []);
  return all.filter((kept) => kept.chain === chain);
}

export async function keepKey(kept: KeptKey): Promise<void> {
  await inStore('readwrite', (store) => store.put(kept)).catch((cause) => {
    throw new Error(
      t(
        '本浏览器无法保存密钥。请允许本网站存储数据，或改用密钥文件。',
        'This browser cannot keep a key. Allow this site to store data, or use a key file.',
      ),
      { cause },
    );
  });
}

/** Only for keys that have ended, so a failure does no harm. */
export const forgetKey = (id: string) => inStore('readwrite', (store) => store.delete(id)).catch(() => undefined);
