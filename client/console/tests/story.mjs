// A small market with something on every page. Names and titles hold no ids, so any id on a page is the console's fault.
const [AUTHORITY, EXCHANGE, BANK] = ['X-INFORMATISATION-AUTHORITY', 'X-DATA-EXCHANGE', 'X-SETTLEMENT-BANK'];
const [SELLER, BUYER, LEADER] = ['X-LAKE-WEATHER', 'X-LAKE-FERRY', 'X-LEADING-GROUP-1'];
const PANEL = ['X-SECRECY-AUTHORITY', 'X-CYBER-SECURITY-AUTHORITY', 'X-PLATFORM-COMPANY'];
export const cast = {
  seller: SELLER,
  buyer: BUYER,
  authority: AUTHORITY,
  exchange: EXCHANGE,
  bank: BANK,
  leader: LEADER,
};

const yuan = (amount) => ({ currency: 'CNY', amount: String(amount * 100) });
const inMinutes = (minutes) => String(Date.now() + minutes * 60_000);
const evidence = 'ab'.repeat(32);

export class Story {
  constructor(stage) {
    this.stage = stage;
  }

  act = (signers, operation, fields) => this.stage.play('do', [signers, operation], fields);
  cli = async (words, named) => JSON.parse((await this.stage.play('cli', ['--json', ...words], named)).stdout);
  attest = (signer, form, fields, values = {}) =>
    this.act(signer, 'make_statement', {
      form,
      evidence,
      values: Object.entries(values).map(([name, value]) => ({ name, value })),
      ...fields,
    });

  async join(id, zh, en, kind = 'ENTERPRISE') {
    const keys = [(await this.cli(['key', 'new', id])).registration];
    const organisation = { id, name: { zh, en }, kind, region: '530000', keys, threshold: 1 };
    await this.act(AUTHORITY, 'register_organisation', organisation);
    await this.act(EXCHANGE, 'grant_role', { organisation: id, role: 'EXCHANGE_MEMBER' });
    await this.act(BANK, 'issue_money', { to: id, money: yuan(200_000), reference: `transfer${id.length}` });
  }

  async register(zh, en) {
    const fields = await this.stage.play('registration', [SELLER]);
    Object.assign(fields.dataset, { title: { zh, en }, publisher: 'Lake Weather', keywords: ['field:day', 'lake'] });
    return { asset: await this.act(SELLER, 'register_asset', fields), content: fields.content };
  }

  async list(asset) {
    const grant = await this.stage.play('operate', [SELLER, asset, SELLER]);
    const listing = await this.stage.play('listing', [SELLER, asset, SELLER, grant], {
      price: yuan(5000),
      split: [
        { part: 'EXCHANGE_FEE', organisation: EXCHANGE, basis_points: 300 },
        { part: 'OWNER', organisation: SELLER, basis_points: 9700 },
      ],
      constraints: [{ left_operand: 'count', operator: 'lteq', right_operand: ['20'] }],
    });
    await this.attest(SELLER, 'public-listing', { subject: `asset/${asset}` }, { public: 'yes' });
    return { grant, listing };
  }

  async trade(listing, content) {
    const place = () => this.stage.play('order', [BUYER, listing], { price: yuan(5000) });
    const [settled, disputed, funded] = [await place(), await place(), await place()];
    for (const order of [settled, disputed]) await this.act(SELLER, 'deliver', { order, delivered: content });
    await this.act(BUYER, 'accept_delivery', { order: settled, received: content });
    await this.act(EXCHANGE, 'settle_order', { order: settled });
    await this.act(BUYER, 'complain', { order: disputed, reason: 'May is missing.', evidence });
    const subject = `order/${disputed}`;
    await this.attest(EXCHANGE, 'dispute-panel', { subject, addressees: PANEL.toSorted() });
    const opinion = await this.attest(PANEL[0], 'dispute-opinion', { subject }, { refund_basis_points: '3000' });
    return { settled, disputed, funded, opinion };
  }

  /** A sale that returns to the former owner raises an alert, and the authority acts. */
  async supervise(asset) {
    for (const [seller, buyer, price] of [
      [SELLER, BUYER, yuan(1200)],
      [BUYER, SELLER, yuan(9800)],
    ])
      await this.act([seller, buyer], 'trade_ownership', { asset, seller, buyer, price, client_reference: 'sale' });
    const subject = `asset/${asset}`;
    const inspection = await this.attest(AUTHORITY, 'inspection', { subject }, { summary: 'Yearly visit' });
    const finding = await this.attest(AUTHORITY, 'finding', { answers: inspection }, { summary: 'Logs are missing' });
    await this.act(AUTHORITY, 'freeze', { subject, reason: 'A round trip', evidence, expires_ms: inMinutes(30) });
    const { tables } = await this.stage.play('get', ['/v1/alert-cases']);
    return { finding, alert: tables[0].rows[0].id };
  }

  /** The id of a transaction in which the policy refuses a listing. */
  async refuse(asset, grant) {
    const offer = await this.stage.play('offer', [SELLER, asset, SELLER, grant], {
      price: yuan(150_000),
      split: [{ part: 'OWNER', organisation: SELLER, basis_points: 10_000 }],
    });
    const stdin = JSON.stringify({ as: SELLER, operations: [{ create_listing: offer }] });
    return (await this.cli(['submit', '--file', '-', '--wait', 'final'], { stdin, check: false })).id;
  }
}

/** Plays the story on a network with the policy set, and returns the ids of what it made. */
export async function tellStory(stage) {
  const story = new Story(stage);
  await story.join(SELLER, '滇池气象服务有限公司', 'Lake Weather');
  await story.join(BUYER, '滇池轮渡有限公司', 'Lake Ferry');
  const { asset, content } = await story.register('每日降雨量', 'Daily rainfall');
  const { asset: frozen } = await story.register('湖面风速', 'Wind on the lake');
  const { asset: fresh } = await story.register('逐时水位', 'Hourly water level');
  for (const code of [asset, frozen]) await stage.play('certify', [code]);
  const { grant, listing } = await story.list(asset);
  const [deposit, addressees] = [{ amount: '800000 CNY' }, [BANK]];
  await story.attest(BUYER, 'deposit-notice', { subject: `organisation/${BUYER}`, addressees }, deposit);
  const proposal = await story.act(LEADER, 'submit_proposal', {
    reference: 'quality',
    reason: 'Buyers ask for it.',
    voting_ends_ms: inMinutes(30),
    set_rule_row: { row: { table: 'label', key: 'hiking', title: { zh: '徒步', en: 'Hiking' } } },
  });
  return {
    ...{ asset, frozen, fresh, grant, listing, proposal },
    ...(await story.trade(listing, content)),
    ...(await story.supervise(frozen)),
    refusal: await story.refuse(asset, grant),
  };
}
