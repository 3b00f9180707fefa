// The invented market of the manual's screenshots. Its companies are those of the guides, and its texts are in both languages.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cast, Story } from './story.mjs';

const { seller: WEATHER, buyer: FERRY } = cast;
const TEA = 'X-HILL-TEA';
const COMPANIES = [
  [WEATHER, '湖区气象', 'Lake Weather'],
  [FERRY, '湖区轮渡', 'Lake Ferry'],
  [TEA, '山地茶业', 'Hill Tea'],
];
// Each has its seller, its terms, and then its title and description in each language. The shop shows the last one first.
const ON_SALE = {
  soil: [
    TEA,
    '--sector S02 --price 1200.00:CNY --term 365d',
    ['Soil moisture in tea gardens', '茶园土壤墒情'],
    ['Readings from 40 gardens, at three depths.', '40 个茶园、三个土层深度的含水量。'],
  ],
  water: [
    WEATHER,
    '--sector S12 --price 2400.00:CNY --term 365d',
    ['Lake water quality', '湖泊水质监测'],
    ['Oxygen, nitrogen and clarity at twelve buoys.', '12 个浮标站的溶解氧、总氮和透明度。'],
  ],
  freight: [
    FERRY,
    '--sector S06 --price 800.00:CNY --term 180d',
    ['Freight across the lake', '湖区货运量'],
    ['Tonnage by route and kind of goods.', '按航线和货类统计的运量。'],
  ],
  leaves: [
    TEA,
    '--sector S02 --price 180.00:CNY --term 30d --updates weekly',
    ['Fresh tea leaf prices', '茶叶鲜叶收购价'],
    ['Purchase prices by grade, from six markets.', '六个交易市场各等级鲜叶的收购价。'],
  ],
  passengers: [
    FERRY,
    '--sector S01 --price 300.00:CNY --term 30d --updates daily',
    ['Ferry passengers', '轮渡客运量'],
    ['Boardings at each pier, hour by hour.', '各码头逐小时的登船人次。'],
  ],
  rain: [
    WEATHER,
    '--sector S01 --price 500.00:CNY --term 90d',
    ['Daily rainfall', '每日降雨量'],
    ['A year of readings from the stations around the lake.', '环湖各气象站全年的逐日观测数据。'],
  ],
};
const IN_REVIEW = {
  wind: [
    WEATHER,
    '--sector S06 --price 600.00:CNY --term 90d',
    ['Wind on the lake', '湖面风速'],
    ['Wind speeds along the ferry routes.', '各轮渡航线沿线的风速。'],
  ],
  fog: [
    WEATHER,
    '--sector S06 --price 200.00:CNY --term 90d',
    ['Days of fog', '雾日统计'],
    ['Visibility at each pier.', '各码头的能见度。'],
  ],
  harvest: [
    TEA,
    '--sector S02 --price 900.00:CNY --term 90d',
    ['Spring tea harvest', '春茶产量'],
    ['Yields by garden.', '各茶园的产量。'],
  ],
};

const dayOf = (daysAgo) => new Date(Date.now() + (8 - 24 * daysAgo) * 3_600_000).toISOString().slice(0, 10);

function makeTable(name) {
  const row = (_, n) => [dayOf(365 - Math.floor(n / 8)), 101 + (n % 8), ((n * 37) % 190) / 10];
  return [`day,station,${name}`, ...Array.from({ length: 8 * 365 }, row), ''].join('\n');
}

export class Showcase extends Story {
  /** The asset's code of each product. */
  codes = {};

  run = (who, ...words) => this.stage.play('cli', [...words, '--as', who]);
  path = (name) => join(this.stage.profile, `${name}.csv`);

  async offer(name, [seller, terms, title, description]) {
    writeFileSync(this.path(name), makeTable(name));
    const words = `${terms} --vat 6% --public`.split(' ');
    for (const [option, [en, zh]] of Object.entries({ title, description }))
      words.push(`--${option}`, en, `--${option}-zh`, zh);
    const { stdout } = await this.run(seller, 'sell', this.path(name), ...words);
    [this.codes[name]] = /530000S\w+/.exec(stdout);
  }

  async approve(name) {
    for (const office of ['secrecy-authority', 'sector-authority'])
      await this.run(office, 'approve', this.codes[name], '--wait');
  }

  async stock() {
    for (const company of COMPANIES) await this.join(...company);
    for (const [name, product] of Object.entries(ON_SALE)) await this.offer(name, product);
    for (const [name, [seller]] of Object.entries(ON_SALE)) {
      await this.approve(name);
      await this.run(seller, 'sell', this.path(name), '--host', cast.exchange);
      const { listings } = await this.stage.play('get', [`/v1/market/listings?asset=${this.codes[name]}`]);
      await this.run(cast.exchange, 'approve', listings[0].id);
    }
    await this.run(TEA, 'buy', 'Daily rainfall', '--yes', '-o', this.path('bought'));
  }

  /** Deadlines last only seconds here, so these tasks are soon overdue. */
  async askForReviews() {
    for (const [name, product] of Object.entries(IN_REVIEW)) await this.offer(name, product);
  }

  /** An asset returns to its first owner at a far higher price. */
  async raiseAlerts() {
    for (const [seller, buyer, amount] of [
      [TEA, FERRY, '5000'],
      [FERRY, TEA, '800000'],
    ]) {
      const sale = { asset: this.codes.soil, seller, buyer, price: { currency: 'CNY', amount } };
      await this.act([seller, buyer], 'trade_ownership', { ...sale, client_reference: 'sale' });
    }
  }

  async openCustody() {
    const account = '--account 5300000000000001 --holder 数据市场存管专户 --branch 湖区支行 --balance 600000.00:CNY';
    await this.run(cast.bank, 'bank', 'open', ...account.split(' '));
  }
}

export const makeBankStatement = (reference) =>
  `交易日期,交易金额,余额,对方户名,对方账号,附言
${dayOf(0)},2000.00,602000.00,湖区轮渡,6222000011112222,${reference}
${dayOf(0)},80.00,602080.00,湖畔客栈,6222000099998888,
`;
