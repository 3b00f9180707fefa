// Reads a proof of a right as client/cli/proofs/right_reading.cc does: what is proven, and what is only a node's word.
import type { VerifiedVoucher, wire } from '@sanquan/client';
import { rightSentences } from 'virtual:vocabulary';
import { dateTime, money, zone } from '../../frame/format';
import { explain, t, text, visible, word, type Text } from '../../frame/language';
import type { PaperSigner } from './seal';

type Fact = VerifiedVoucher['fact'];
export type RightClaim = NonNullable<ReturnType<typeof rightClaim>>;

const CLAIM = /^1 ([0-9A-Z]{18}) ([0-9A-Z-]{1,64}) ([A-Z_]+) (G-[0-9a-f]+|OWNER|OPEN|NONE)((?: \d+ \d+){3,2048})$/;
const FILES = /^(?:-|([0-9a-f]{64})) (\d+)((?: [0-9a-f]{64}){0,1000})$/;
const UNDECIDED = 2 ** 64;
const STOPS = ['SUBJECT_FROZEN', 'ASSET_SUSPENDED', 'ASSET_OBJECTED'];

export const rightWords = (name: string, ...values: unknown[]) =>
  text(rightSentences.get(name)).replace(/\{(\d)\}/g, (_, place: string) => String(values[Number(place)]));

const when = (ms: string | number = 0) => (Number(ms) >= UNDECIDED ? rightWords('undecided') : dateTime(ms));

function refuseIf(isContradicted: boolean): void {
  if (isContradicted)
    throw Object.assign(new Error('the enclosed records contradict the conclusion'), { code: 'PROOF_INVALID' });
}

/** The question and a node's answer. Nothing for any other kind of page. */
export function rightClaim(page: string, signer?: PaperSigner) {
  const written = /data-right="([^"]*)/.exec(page)?.[1];
  if (written === undefined) return undefined;
  const [, asset, holder, code, basis, numbers] = CLAIM.exec(written) ?? [];
  // Earlier proofs lack this attribute.
  const [, content = '', term, given] = FILES.exec(/data-files="([^"]*)/.exec(page)?.[1] ?? '- 0') ?? [];
  if (!numbers || !term || (basis === 'NONE' && code !== 'NO_RIGHT'))
    throw Object.assign(new Error('the conclusion is malformed'), { code: 'BAD_ENCODING' });
  const [edition, height, time, until, others, hidden, ...stops] = numbers.trim().split(' ').map(Number);
  const files = { content, term: Number(term), delivered: given.split(' ').slice(1) };
  return {
    ...files,
    signer,
    asset,
    holder,
    code,
    basis,
    edition,
    height,
    time,
    until,
    others,
    hidden,
    stops,
    saysYes: code === 'OK',
  };
}

function codeByRecord(grant: wire.GrantRecord, time: number, isOperator: boolean): string {
  if (Number(grant.revoked_ms)) return 'GRANT_REVOKED';
  if (time < Number(grant.valid_from_ms)) return 'GRANT_NOT_YET_VALID';
  if (time >= Number(grant.valid_until_ms)) return 'GRANT_EXPIRED';
  return isOperator || grant.actions?.includes('USE') ? 'OK' : 'ACTION_NOT_OF_RIGHT';
}

/** SECURITY: anybody may choose any name, so the id stands beside it, and a name cannot close its quotation marks. */
const named = (name: Text | undefined, id: string) =>
  text(name) ? rightWords('party', text(name).replaceAll('”', "'"), id) : id;

class RightReader {
  readonly proven: string[] = [];
  readonly unproven: string[] = [];
  isSupported = false;
  private isStopped = false;
  /** The rules give it the file without the action USE. */
  private isOperator = false;
  private readonly claim: RightClaim;
  private readonly facts: Fact[];

  constructor(claim: RightClaim, facts: Fact[]) {
    this.claim = claim;
    this.facts = facts;
  }

  private fact = (key: string) => this.facts.find((fact) => fact.key === key);
  private held = (key: string) => this.fact(key)?.value;
  private prove = (name: string, ...values: unknown[]) => this.proven.push(rightWords(name, ...values));
  private allege = (name: string, ...values: unknown[]) => this.unproven.push(rightWords(name, ...values));

  private money({ amount = '0', currency = '' }: wire.Money = {}): string {
    const record = this.held(`currency/${currency}`) as wire.CurrencyRecord | undefined;
    return record ? money(amount, currency, record.exponent) : `${visible(currency)} ?`;
  }

  /** Returns the moment up to which the records are proven to stand. */
  readMoment(): number {
    const { height, time } = this.claim;
    let [blockMs, isLast] = [Infinity, false];
    for (const fact of this.facts) {
      if (fact.kind !== 'checkpoint') refuseIf(Number(fact.at) !== height);
      else if (Number(fact.height) === height) blockMs = Number(fact.time_ms);
      else {
        isLast = true;
        refuseIf(Number(fact.height) !== height + 1 || Number(fact.time_ms) <= time);
      }
    }
    refuseIf(blockMs > time);
    this.prove('block', height, when(blockMs));
    if (isLast) this.prove('last_block');
    else if (blockMs !== time) this.allege('unchanged');
    return isLast ? time : blockMs;
  }

  readSigner({ basis: { fact }, isLimited, keyId }: PaperSigner): void {
    // SECURITY: with an older voucher, a revoked key could speak about later blocks.
    refuseIf(Number(fact.height) < this.claim.height);
    this.prove(isLimited ? 'signed_limited_key' : 'signed_key', keyId, when(fact.time_ms));
  }

  readData(): void {
    const { asset, holder, basis, code, time, saysYes } = this.claim;
    const record = this.held(`asset/${asset}`) as wire.AssetRecord | undefined;
    const isOwner = record?.owners?.some(({ organisation }) => organisation === holder);
    refuseIf(!record || basis === (isOwner ? 'NONE' : 'OWNER'));
    this.prove(isOwner ? 'owner' : 'not_owner');
    this.isSupported ||= saysYes && basis === 'OWNER';
    if (this.fact(`right/${asset}/${holder}`)?.kind === 'absent-at') {
      this.prove('never');
      refuseIf(basis.startsWith('G-'));
      this.isSupported ||= basis === 'NONE';
    }
    const edition = this.held(`edition/${asset}/${this.claim.edition}`) as wire.EditionRecord | undefined;
    if (edition) {
      this.prove('edition', edition.number, edition.content);
      refuseIf(!!this.claim.content && this.claim.content !== edition.content);
      refuseIf(saysYes && edition.status !== 'EDITION_PUBLISHED');
      if (edition.status === 'EDITION_STOPPED') {
        this.prove('edition_stop', when(edition.stop?.time_ms));
        this.isSupported ||= code === 'EDITION_STOPPED';
      }
    } else if (this.claim.edition === 1) this.prove('content', record?.content);
    const freeze = this.held(`freeze/asset/${asset}`) as wire.FreezeRecord | undefined;
    if (freeze) this.prove('freeze', when(freeze.since_ms));
    for (const stop of (this.held(`stops/asset/${asset}`) as wire.StopsRecord | undefined)?.stops ?? []) {
      this.prove('stop', when(stop.from_ms), when(stop.until_ms));
      this.isStopped ||= Number(stop.from_ms) <= time && time < Number(stop.until_ms);
    }
    this.isSupported ||= this.isStopped && STOPS.includes(code);
  }

  readGrant(id: string): void {
    const { asset, holder, basis, code, time, until, saysYes } = this.claim;
    const grant = (this.held(`grant/${id}`) ?? {}) as wire.GrantRecord;
    refuseIf(grant.asset !== asset || grant.holder !== holder || basis === 'NONE');
    const actions = grant.actions?.map((action) => t(word(action), action)).join(t('、', ', '));
    this.prove('grant', id, when(grant.valid_from_ms), when(grant.valid_until_ms), actions);
    for (const rule of grant.constraints ?? [])
      this.prove('condition', visible([rule.left_operand, rule.operator, rule.right_operand?.join(',')].join(' ')));
    this.prove(Number(grant.revoked_ms) ? 'revoked' : 'not_revoked', when(grant.revoked_ms));
    if (grant.order) this.readPayments(grant.order);
    if (id !== basis) return;
    this.isOperator = saysYes && grant.right === 'OPERATION_MANAGEMENT';
    const own = codeByRecord(grant, time, this.isOperator);
    const hasGained = own === 'GRANT_EXPIRED' && time < until;
    refuseIf(saysYes && own !== 'OK' && !hasGained);
    this.isSupported ||= own === code && !(saysYes && this.isStopped);
  }

  private readPayments(id: string): void {
    const order = this.held(`order/${id}`) as wire.OrderRecord | undefined;
    const refund = this.held(`refund/${id}`) as wire.RefundRecord | undefined;
    const deposit = this.held(`deposit/${id}`) as wire.DepositRecord | undefined;
    if (order?.price) this.prove('price', id, this.money(order.price));
    if (refund) this.prove('refund', this.money(refund.refunded), when(refund.refunded_ms));
    if (Number(deposit?.refunded?.amount)) this.prove('returned', this.money(deposit?.refunded));
  }

  readNodesWord(): void {
    const { saysYes, stops, until, others, hidden, basis, term, delivered } = this.claim;
    this.allege(saysYes ? 'nothing_against' : 'nothing_for');
    for (let at = 0; at < stops.length; at += 2) this.allege('clock', when(stops[at]), when(stops[at + 1]));
    if (until) this.allege('gained', when(until));
    if (term && !this.held(`grant/${basis}`)) this.allege('term', when(term));
    for (const fingerprint of delivered) this.allege('delivered', fingerprint);
    if (others) this.allege('others', others);
    if (hidden) this.allege('hidden', hidden);
    if (basis.startsWith('G-')) this.allege('complete');
  }

  sentence(): string {
    const { asset, holder, edition, content, basis, code, time, saysYes } = this.claim;
    const party = named((this.held(`organisation/${holder}`) as wire.OrganisationRecord | undefined)?.name, holder);
    const title = named((this.held(`dataset/${asset}`) as wire.DatasetRecord | undefined)?.dataset?.title, asset);
    const file = content ? rightWords('file', title, content) : title;
    const data = edition ? rightWords('subject', title, edition) : file;
    const byGrant = this.isOperator ? 'OPERATOR' : 'GRANT';
    const way = basis.startsWith('G-') ? byGrant : basis;
    const reason = (content && rightWords(`file_${code}`)) || rightWords(saysYes ? way : code) || explain(code);
    return rightWords(saysYes ? 'yes' : 'no', `${dateTime(time)} ${zone.value}`, party, data) + t('', ' ') + reason;
  }
}

/** Throws when the facts are of another moment or party, or contradict the claim. */
export function readRight(claim: RightClaim, facts: Fact[]) {
  const reader = new RightReader(claim, facts);
  const provenMs = reader.readMoment();
  reader.readData();
  for (const { key } of facts) if (key?.startsWith('grant/')) reader.readGrant(key.slice('grant/'.length));
  const { signer } = claim;
  if (signer) reader.readSigner(signer);
  reader.readNodesWord();
  const { proven, unproven, isSupported } = reader;
  const whose = signer ? 'signed_' : '';
  const titles = { proven: rightWords('proven'), unproven: rightWords(`${whose}unproven`) };
  const issuer = signer ? named(signer.name, signer.id) : '';
  const standing = rightWords(whose + (isSupported ? 'supported' : 'unsupported'), when(provenMs));
  return { sentence: reader.sentence(), isSupported, standing, proven, unproven, titles, issuer };
}
