// The steps from operations to a receipt: build, try out, collect signatures, send.
import { Transaction, type Client, type Operation } from '@sanquan/client';
import { computed, ref, shallowRef } from 'vue';
import { download, me, t } from '..';
import { credentials } from '../session';
import { connect, registration, type Registration } from './keys';
import { addSeen } from './seen';
import { meaningOf, type Meaning } from './sentences';
import { Reading } from './sentences/reading';
import { showSequel, type ShownSequel } from './sequel';
import type { Receipt, SigningRequest } from './transact';

const FILE_BYTES_MAX = 4 << 20;
const VALIDITY_MS = 9 * 60_000; // A file needs time to reach another signer and come back.

/** `sanquan sign` chooses its own nonce and end, and nothing else may differ. */
const substance = ({ content }: Transaction) => JSON.stringify({ ...content, nonce: '', valid_until_ms: '' });

const takesEffect = ({ code, results }: Receipt) => code === 'OK' && results.some((result) => result.code === 'OK');

export class Signing {
  /** These two are set together, so nothing can be signed that was not put into words. */
  readonly transaction = shallowRef<Transaction>();
  readonly meaning = shallowRef<Meaning>();
  readonly sequel = shallowRef<ShownSequel>();
  readonly progress = ref({ done: 0, of: 0 });
  /** The dry run of independent operations, of which only some would pass. */
  readonly partial = shallowRef<Receipt>();
  readonly refusal = shallowRef<{ receipt: Receipt; recorded: boolean }>();
  private readonly parties = shallowRef<({ id: string } & Registration)[]>([]);
  private client?: Client;
  /** The failure of an earlier attempt that may have taken effect. No later refusal may replace it. */
  private doubt?: unknown;

  constructor(private readonly request: SigningRequest) {}

  /** The key in this browser, if the transaction has a use for it. */
  readonly signer = computed(() =>
    this.parties.value.some(({ id }) => id === me.value?.id) ? credentials.value?.signer : undefined,
  );

  /** Who has yet to sign once the reader has. The node checks the signatures themselves. */
  readonly missing = computed(() => {
    const present = [this.signer.value?.id, ...(this.transaction.value?.signatures ?? []).map(({ key_id }) => key_id)];
    const isPresent = ({ key_id }: { key_id: string }) => present.includes(key_id);
    const hasSigned = ({ organisation, keys, team_keys = [] }: Registration) =>
      team_keys.some((key) => key.signs_alone && isPresent(key)) ||
      [...keys, ...team_keys].filter(isPresent).length >= (organisation.threshold || 1);
    return this.parties.value.filter((party) => !hasSigned(party)).map(({ id }) => id);
  });

  async build(): Promise<void> {
    if (!this.request.document) return;
    const { as, also, mode, operations } = this.request.document;
    const client = await this.connected();
    const read = new Reading(as);
    await addSeen(operations, read, this.counter(operations));
    const built = await client.build(operations as Operation[], {
      sender: as,
      cosigners: also,
      mode,
      validUntilMs: (await client.ledgerTime()) + VALIDITY_MS,
    });
    await this.show(built, read);
    if (!this.signer.value || this.missing.value.length) return;
    const dryRun = await client.as(as, this.signer.value).dryRun(built);
    const receipt = dryRun.receipt as Receipt;
    if (!takesEffect(receipt)) this.refusal.value = { receipt, recorded: false };
    else if (!dryRun.accepted) this.partial.value = receipt;
    else if (this.request.sequel)
      this.sequel.value = await showSequel(client, built, this.request.sequel, receipt.results[0].subject ?? '', read);
  }

  async open(file: File): Promise<void> {
    if (file.size > FILE_BYTES_MAX)
      throw new Error(t('文件过大，不是签名文件。', 'This file is too large to be a transaction.'));
    const opened = Transaction.fromText((await this.connected()).chain, await file.text());
    if (this.transaction.value && substance(opened) !== substance(this.transaction.value)) {
      throw new Error(
        t(
          '该文件的内容与上面显示的不同，未予采用。',
          'This file differs from what is shown above, so it was not used.',
        ),
      );
    }
    await this.show(opened, new Reading(opened.content.sender));
  }

  /** A transaction file needs one signature at least, so without any this saves the input of `sanquan sign`. */
  async save(): Promise<void> {
    const signed = await this.signed();
    if (signed.signatures.length) download('request.tx', signed.toText());
    else download('request.json', JSON.stringify(this.request.document, undefined, 2));
  }

  /** Sending again is safe, because the ledger executes one body once. */
  async send(): Promise<Receipt | undefined> {
    const outcome = await (await this.connected()).submit(await this.signed(), { wait: 'sealed' }).catch((error) => {
      if (error.code === 'TIMEOUT') this.doubt = error;
      throw this.doubt ?? error;
    });
    const receipt = outcome.receipt as Receipt;
    if (!takesEffect(receipt)) return void (this.refusal.value = { receipt, recorded: true });
    // The first transaction stands whatever happens now. A sequel that fails is explained by its own dialogue.
    if (this.request.sequel) this.request.sequel.isDone = await this.sendSequel(receipt).catch(() => false);
    return receipt;
  }

  private async sendSequel({ results: [{ subject = '' }] }: Receipt): Promise<boolean> {
    const [client, signer, sender] = [await this.connected(), this.signer.value, this.request.document?.as];
    if (!this.sequel.value || !signer || !sender) return false;
    const built = await client.build(this.sequel.value.naming(subject), { sender });
    if (!(await client.as(sender, signer).dryRun(built)).accepted) return false;
    return takesEffect((await client.submit(await built.sign(signer), { wait: 'sealed' })).receipt as Receipt);
  }

  private async connected(): Promise<Client> {
    return (this.client ??= await connect());
  }

  private counter({ length }: unknown[]): () => void {
    this.progress.value = { done: 0, of: length };
    return () => void this.progress.value.done++;
  }

  private async show(transaction: Transaction, read: Reading): Promise<void> {
    const { sender, cosigners, operations } = transaction.content;
    const meaning = await meaningOf(transaction.content, read, this.counter(operations));
    this.parties.value = await Promise.all(
      [sender, ...cosigners].map(async (id) => ({ ...(await registration(id)), id })),
    );
    if (transaction.id !== this.transaction.value?.id) this.doubt = undefined;
    this.transaction.value = transaction;
    this.meaning.value = meaning;
  }

  private async signed(): Promise<Transaction> {
    const shown = this.transaction.value!;
    return this.signer.value ? shown.sign(this.signer.value) : shown;
  }
}
