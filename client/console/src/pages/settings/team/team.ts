// What an administrator does to the team. An invitation and its reply are links, and neither holds a secret.
import {
  hidesBrowserKeys,
  keyId,
  keyRegistration,
  openBrowserKey,
  type PublicKey,
  type Signer,
  type wire,
} from '@sanquan/client';
import { go, link, status, t, transact, visible, type Money, type Person, type Power } from '../../../frame';
import { holdsOffice } from '../../../frame/header/menu';
import { powersIn } from '../../../frame/powers';
import { makeKeptKey, signInKept, waitingKey } from '../../../frame/signing/kept-keys';
import { connect, keyState } from '../../../frame/signing/keys';
import { myId } from '../../../shared/records/records';
import { keeping } from './commitments';

export type Terms = Pick<wire.AddTeamKey, 'label' | 'powers' | 'daily'>;

/** What the dialogue for a key's terms starts with, and what it does with the answers. */
export interface Editing {
  title: string;
  note?: string;
  label?: string;
  powers: Power[];
  daily?: Money[];
  /** Whoever sits at a browser can use the key that it keeps, so only a key file is offered this power. */
  mayAdminister?: boolean;
  /** The id of a key that came from elsewhere, whose check code must be typed. */
  unchecked?: string;
  /** Gives nothing if the ledger did not take the terms. */
  save(terms: Terms): Promise<unknown>;
}

export const keepingNote = () =>
  hidesBrowserKeys(status.value)
    ? t(
        '密钥保存在本浏览器中，任何网页都无法将其导出。能使用本浏览器的人都能用它签名；清除网站数据会将其删除。',
        'This browser keeps the key, and no page can export it. Whoever uses this browser can sign with it, and clearing the site’s data deletes it.',
      )
    : t(
        '密钥保存在本浏览器中，但浏览器无法阻止此类密钥被导出：本网站和能使用本浏览器的人都能复制它。其权限和限额仍由账本把关。',
        'This browser keeps the key, but cannot protect this kind from export: this site, and whoever uses this browser, could copy it. Its limits still hold on the ledger.',
      );

export const keyName = ({ label, kind }: Partial<Person>) =>
  visible(label ?? '') ||
  (kind === 'DELIVERY' ? t('交付服务', 'Delivery service') : t('机构密钥', 'Organisation’s key'));

export async function replyLink(organisation: string, signer: Signer, place: 'file' | 'browser'): Promise<string> {
  const { possession } = await keyRegistration((await connect()).chain, organisation, signer);
  const { algorithm, key } = signer.publicKey;
  return link('settings', `team/${organisation}`, { reply: [algorithm, key, possession, place].join('.') });
}

/** The ledger checks the proof of possession, which names the network and the organisation. */
export function admitting(pasted: string): Editing {
  const [, organisation, algorithm, key, possession, place] =
    /#\/(?:settings\/)?team\/([\w-]+)\?reply=(ED25519|ECDSA_P256|SM2)\.((?:[0-9a-f]{2}){32,65})\.((?:[0-9a-f]{2}){60,72})\.(file|browser)/.exec(
      pasted.replace(/\s/g, ''),
    ) ?? [];
  if (organisation !== myId())
    throw new Error(
      t(
        '此链接不完整，或不是对贵方邀请的回复。请同事生成密钥后重新复制链接。',
        'This link is incomplete, or is no reply to your invitation. Ask your colleague to make a key and copy the link again.',
      ),
    );
  const publicKey = { algorithm, key } as PublicKey;
  return {
    title: t('添加同事', 'Add a colleague'),
    powers: [],
    mayAdminister: place === 'file',
    unchecked: keyId(publicKey),
    async save(terms) {
      const receipt = await transact([{ add_team_key: { key: { key: publicKey, possession }, ...terms } }]);
      if (receipt) go('settings', 'team');
      return receipt;
    },
  };
}

export const everydayKey = (): Editing => ({
  title: t('生成日常密钥', 'Make an everyday key'),
  note: keepingNote(),
  label: t('日常业务', 'Everyday work'),
  powers: holdsOffice() ? ['decide'] : ['spend', 'sell', 'publish'],
  async save(terms) {
    const waiting = await waitingKey(myId());
    const kept = waiting && (await keyState(waiting.id)) === 'unknown' ? waiting : await makeKeptKey(myId());
    const key = await keyRegistration((await connect()).chain, myId(), openBrowserKey(kept.key));
    const receipt = await transact([{ add_team_key: { key, ...terms } }]);
    if (receipt) await signInKept(kept);
    return receipt;
  },
});

export const changing = ({ key_id, label, powers, daily }: Person): Editing => ({
  title: t('修改权限', 'Change powers'),
  label,
  powers: powersIn(powers),
  daily,
  mayAdminister: powersIn(powers).includes('administer'),
  save: (terms) => transact([{ change_team_key: { key_id, ...terms } }]),
});

/** The reason is fixed, because people would write a name into it. */
export const remove = ({ key_id }: Person, kept: string[] = []) =>
  transact([...keeping(kept), { revoke_key: { key_id, reason: t('移出团队', 'Removed from the team') } }]);
