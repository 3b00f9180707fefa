// Reads the records that a sentence names, each once. The caller's own data never enters a sentence.
import type { api, decoded, RecordsOf } from '@sanquan/client';
import { errorText, t, text } from '../../language';
import { get, post, Problem } from '../../ledger';
import { findRow, loadRules } from '../../rules';
import { me } from '../../state';
import { loadTariffs } from '../../tariffs';
import { listed, named, titled } from './marks';

export type AssetAnswer = api.Asset;
export type Listing = api.Listing & Pick<api.ListingAbout, 'first_fee' | 'vat'>;

/** A record is out of reach, so nobody can say what a signature would mean. */
export class Unreadable extends Error {
  constructor(what: string, cause: unknown) {
    const words = t(
      `本页面无法读取所涉${what}，不能说明签名的含义，因此不提供签名。`,
      `This page cannot read the ${what} that this concerns, so it cannot say what you would sign. Nothing can be signed. `,
    );
    super(words + errorText(cause), { cause });
  }
}

const statusOf = (error: unknown) =>
  error instanceof Unreadable && error.cause instanceof Problem ? error.cause.status : undefined;

/** Turns a refusal with one of these statuses into another answer. */
export const unless =
  <T>(statuses: number[], instead: () => T) =>
  (error: unknown): T => {
    if (statuses.includes(statusOf(error) ?? 0)) return instead();
    throw error;
  };

export class Reading {
  constructor(
    /** Who does the operations. */
    readonly actor: string,
    /** They may name what others among them create. */
    readonly operations: decoded.Operation[] = [],
    private readonly answers = new Map<string, Promise<unknown>>(),
  ) {}

  /** For the operations of a draft, which its submitter does. */
  within = (actor: string, operations: decoded.Operation[]) =>
    new Reading(actor, [...this.operations, ...operations], this.answers);

  private once<T>(what: string, key: string, load: () => Promise<T>): Promise<T> {
    if (!this.answers.has(key))
      this.answers.set(
        key,
        load().catch((cause) => Promise.reject(new Unreadable(what, cause))),
      );
    return this.answers.get(key) as Promise<T>;
  }

  get<T>(what: string, prefix: string, id: string): Promise<T> {
    const path = prefix + encodeURIComponent(id);
    // Without an id, or with one that ends in a slash, the node would answer with a list.
    return this.once(what, path, () => (/[^/]$/.test(id) ? get<T>(path) : Promise.reject(missing())));
  }

  record = async <T>(what: string, key: string) =>
    (await this.get<RecordsOf<T>>(what, '/v1/records?key=', key)).records[0].record;

  /** Some authorities may end a record that they may not read. The facts of a dry run tell them what it is. */
  tryOut = (what: string, operation: decoded.Operation) =>
    this.once(what, JSON.stringify(operation), async () => {
      const dryRun = await post<api.DryRun>('/v1/transactions:dry-run', {
        sender: this.actor,
        operations: [operation],
      });
      const [{ code, facts = [] }] = dryRun.receipt.results;
      if (code !== 'OK') throw Object.assign(new Error(code), { code });
      return Object.fromEntries(facts.map(({ name, value }) => [name, value]));
    });

  async name(id: string): Promise<string> {
    const fresh = () => this.operations.find((one) => one.register_organisation?.id === id)?.register_organisation;
    const reading = this.get<api.Organisation>(t('机构', 'organisation'), '/v1/organisations/', id);
    const { organisation } = await (fresh()
      ? reading.catch(unless([404], () => ({ organisation: fresh()! })))
      : reading);
    return named(text(organisation.name) || id);
  }

  async party(id: string): Promise<string> {
    if (id !== me.value?.id) return this.name(id);
    return id === this.actor ? t('本方', 'yourself') : t('贵方', 'you');
  }

  parties = async (ids: string[]) => listed(await Promise.all(ids.map((id) => this.party(id))));

  account = async (id: string) =>
    id === me.value?.id
      ? t('贵方账户', 'your account')
      : t(`${await this.name(id)}的账户`, `the account of ${await this.name(id)}`);

  asset = (code: string) => this.get<AssetAnswer>(t('数据资产', 'asset'), '/v1/assets/', code);

  /** Codes count upwards within a region and a sector, so a transaction can name an asset that it registers. */
  async title(code: string): Promise<string> {
    const fresh = this.operations
      .flatMap((one) => one.register_asset ?? one.aggregate_assets?.output ?? [])
      .filter(({ region, sector }) => code.startsWith(region + sector));
    const known = this.asset(code).then(({ dataset }) => titled(text(dataset.dataset.title)));
    if (!fresh.length) return known;
    const one = t('本次登记的一项资产', 'one of the assets that this registers');
    return known.catch(unless([404], () => (fresh.length > 1 ? one : titled(text(fresh[0].dataset?.title)))));
  }

  async sector(code: string): Promise<string> {
    const fresh = this.operations.find((one) => one.approve_pilot_sector?.code === code)?.approve_pilot_sector;
    const reading = this.record<api.SectorRecord>(t('行业', 'sector'), `sector/${code}`);
    return named(text((await (fresh ? reading.catch(unless([404], () => fresh)) : reading)).name));
  }

  /** The ledger keeps a listing's calls, its plan and its demand for sealing apart from the other terms that its seller signed. */
  async listing(id: string): Promise<Listing> {
    const { listing, about } = await this.get<api.ListingAnswer>(t('挂牌', 'listing'), '/v1/market/listings/', id);
    return {
      ...listing,
      first_fee: about?.first_fee,
      vat: about?.vat,
      terms: {
        ...listing.terms,
        calls: listing.calls,
        plan: about?.plan,
        sealed_only: about?.sealed_required ?? false,
      },
    };
  }

  async edition(code: string, number: number): Promise<api.EditionRecord> {
    const prefix = `/v1/assets/${encodeURIComponent(code)}/editions/`;
    return (await this.get<api.EditionAnswer>(t('版次', 'edition'), prefix, String(number))).edition;
  }

  orderAnswer = (id: string) => this.get<api.OrderAnswer>(t('订单', 'order'), '/v1/market/orders/', id);

  draft = async (id: string) => (await this.get<api.DraftAnswer>(t('草案', 'draft'), '/v1/drafts/', id)).draft;

  grant = (id: string) => this.record<api.GrantRecord>(t('授权', 'grant'), `grant/${id}`);

  statement = async (id: string) =>
    (await this.get<api.SignedStatement>(t('声明', 'statement'), '/v1/statements/', id)).statement;

  /** They only add a warning, so a signature does not depend on them. */
  tariffs = () => this.once(t('收费标准', 'tariff'), 'tariffs', loadTariffs).catch(() => ({}));

  /** Afterwards `findRow` knows every form. */
  forms = () => this.once(t('表单', 'form'), 'forms', () => loadRules('form'));

  async formTitle(key: string): Promise<string> {
    await this.forms();
    const row = findRow('form', key);
    if (!row) throw new Unreadable(t('表单', 'form'), missing());
    return text(row.title);
  }
}

const missing = () => new Error(t('账本中没有这条记录。', 'The ledger has no such record.'));
