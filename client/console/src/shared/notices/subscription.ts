// The reader's subscription to the portal's mail, and the key with which the portal reads for its organisation.
import { get, me, portal, post, Problem, t, useLoad } from '../../frame';

export interface Notices {
  reader: { registered: boolean; algorithm: string; key: string; possession: string };
  subscription?: { address: string; confirmed: boolean };
}

export const useNotices = () =>
  useLoad(async () => (me.value && portal.value?.email ? await get<Notices>('/portal/notices') : undefined));

/** The portal words its own refusals for people, whereas the codes' sentences speak of nodes. */
export async function changeNotices(path: '' | '/leave' | '/confirm' | '/stop', body: object = {}): Promise<void> {
  try {
    await post(`/portal/notices${path}`, body);
  } catch (cause) {
    if (!(cause instanceof Problem)) throw cause;
    const expired = t('该链接已失效，请登录后重新申请。', 'This link has expired. Sign in and ask for a new one.');
    throw new Error(cause.code === 'NOT_FOUND' ? expired : cause.detail || cause.message, { cause });
  }
}
