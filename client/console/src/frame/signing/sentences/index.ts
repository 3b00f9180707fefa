// Says what a signature means, from the decoded bytes and from records that this page reads itself.
import { encode, type decoded } from '@sanquan/client';
import { fingerprint } from '../../fingerprint';
import { t } from '../../language';
import { me } from '../../state';
import { assetWordings } from './assets';
import { bankWordings } from './bank';
import { customerWordings } from './customers';
import type { Deed, Wording, Wordings } from './deed';
import { editionWordings } from './editions';
import { escrowWordings } from './escrow';
import { governanceWordings } from './governance';
import { hostingWordings } from './hosting';
import { invoiceWordings } from './invoices';
import { marketWordings } from './market';
import { closed, quoted, when } from './marks';
import { meterWordings } from './meters';
import { moneyWordings } from './money';
import { partyWordings } from './parties';
import { preparationDeed } from './preparation';
import type { Reading } from './reading';
import { rightWordings } from './rights';
import { sealedWordings } from './sealed';
import { statementWordings } from './statements';
import { stopWordings } from './stops';
import { belowSum, summed } from './sums';

const LANES = 4; // A batch of a thousand operations must not flood the node.

export interface Meaning {
  sentence: string;
  /** One for each operation. */
  deeds: Deed[];
  /** What stands below the sentence. */
  below: Deed[];
  /** The operations of the drafts that are signed. The signature binds them through their digest. */
  drafted: decoded.Operation[];
}

type Signed = Pick<decoded.TransactionBody, 'sender' | 'cosigners' | 'operations'>;

/** "Lake Weather will sell …", with the deeds that it sums. */
export async function clauseOf(actor: string, operations: decoded.Operation[], outer: Reading) {
  const read = outer.within(actor, operations);
  const drafted = await deedsOf(operations, read);
  const who = actor === me.value?.id ? t('贵方', 'you') : await read.name(actor);
  return { clause: who + t('', ' will ') + summed(operations, drafted), drafted: belowSum(operations, drafted) };
}

const WORDINGS: Wordings = {
  ...partyWordings,
  ...governanceWordings,
  ...moneyWordings,
  ...bankWordings,
  ...invoiceWordings,
  ...assetWordings,
  ...rightWordings,
  ...marketWordings,
  ...editionWordings,
  ...customerWordings,
  ...escrowWordings,
  ...meterWordings,
  ...sealedWordings,
  ...hostingWordings,
  ...stopWordings,
  ...statementWordings,
  async submit_draft({ signers, operations, expires_ms }, read) {
    const [{ clause, drafted }, who] = [await clauseOf(read.actor, operations, read), await read.parties(signers)];
    const end = when(expires_ms);
    return {
      does: t(`请${who}同意：${clause}`, `ask ${who} to agree that ${clause}`),
      notes: [
        t(
          `各方在 ${end} 前全部签署后生效`,
          `It takes effect once everybody has signed, which they can do until ${end}`,
        ),
      ],
      drafted,
    };
  },
  async sign_draft({ draft: id, content }, read) {
    const { submitter, draft, signed = [] } = await read.draft(id);
    // SECURITY: the digest keeps a node from showing one draft and having another signed.
    if (fingerprint(encode('SubmitDraft', draft)) !== content)
      throw new Error(
        t(
          '节点给出的草案与待签内容不符，请勿签名。',
          'The draft that the node shows is not the one that you would sign. Do not sign it.',
        ),
      );
    const { clause, drafted } = await clauseOf(submitter, draft.operations, read);
    const others = await read.parties(draft.signers.filter((one) => one !== read.actor && !signed.includes(one)));
    const effect = others
      ? t(`还须${others}签署后生效`, `It takes effect once it is also signed by ${others}`)
      : t('这是最后一个签名，签署后立即生效', 'This is the last signature, so it takes effect at once');
    return { does: t(`同意：${clause}`, `agree that ${clause}`), notes: [effect], drafted };
  },
  async cancel_draft({ draft: id }, read) {
    const { submitter, draft } = await read.draft(id);
    // A draft must be easy to turn down, also when it names records that are closed to this reader.
    const found = await clauseOf(submitter, draft.operations, read).catch(() => undefined);
    const verb = submitter === read.actor ? t('撤回', 'withdraw') : t('拒绝', 'decline');
    if (found) return t(`${verb}以下草案：${found.clause}`, `${verb} the draft by which ${found.clause}`);
    const who = await read.name(submitter);
    return t(`${verb}${who}提交的草案`, `${verb} a draft of ${who}`);
  },
};

async function deedOf(operation: decoded.Operation, read: Reading): Promise<Deed> {
  const [name, fields] = Object.entries(operation)[0] ?? [];
  const wording = WORDINGS[name as keyof Wordings] as Wording<unknown> | undefined;
  if (!wording)
    throw new Error(
      t('本页面不认识该操作，因此不提供签名。', 'This page does not know the operation, so nothing can be signed.'),
    );
  const worded = await wording(fields, read);
  const deed = typeof worded === 'string' ? { does: worded } : worded;
  const reason = 'reason' in fields && fields.reason && t('理由：', 'Reason: ') + quoted(fields.reason);
  return { ...deed, asset: 'asset' in fields ? fields.asset : undefined, notes: [reason, ...(deed.notes ?? [])] };
}

async function deedsOf(operations: decoded.Operation[], read: Reading, onDeed = () => {}): Promise<Deed[]> {
  const [deeds, queue] = [[] as Deed[], [...operations.entries()].reverse()];
  async function lane() {
    for (let next = queue.pop(); next; next = queue.pop()) {
      deeds[next[0]] = await deedOf(next[1], read);
      onDeed();
    }
  }
  await Promise.all(Array.from({ length: LANES }, lane)).finally(() => queue.splice(0));
  return deeds;
}

/** Fails if a record cannot be read. `onDeed` reports progress. */
export async function meaningOf(body: Signed, outer: Reading, onDeed?: () => void): Promise<Meaning> {
  const { sender, cosigners, operations } = body;
  const read = outer.within(sender, operations);
  const deeds = await deedsOf(operations, read, onDeed);
  const reader = me.value?.id ?? '';
  const agrees = cosigners.includes(reader) ? t('贵方同意：', 'You agree that ') : '';
  const who = sender === reader ? t('贵方', 'You ') : agrees + (await read.name(sender)) + t('', ' will ');
  const drafts = await Promise.all(
    operations.flatMap(({ sign_draft }) => (sign_draft ? read.draft(sign_draft.draft) : [])),
  );
  const whole = sender === reader && !cosigners.length ? await preparationDeed(operations, read) : undefined;
  return {
    sentence: closed(who + (whole?.does ?? summed(operations, deeds))),
    deeds,
    below: whole ? [{ ...whole, isSaid: true }] : belowSum(operations, deeds),
    drafted: drafts.flatMap(({ draft }) => draft.operations),
  };
}
