// Goal: products, plans, renewals and the buttons of editions are right in the cases that series.test.mjs does not play.
// Method: the console's modules run without a browser, and a table of answers stands in for the node.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test, { after, beforeEach } from 'node:test';
import { openModules } from './modules.mjs';

const DAY_MS = 86_400_000;
const ASSET = '530000S01000000001';
let answers;
const modules = await openModules(`
  ${[
    'clock',
    'format',
    'language',
    'ledger',
    'load',
    'names',
    'portal',
    'powers',
    'route',
    'rules',
    'series',
    'state',
    'download',
    'signing/transact',
  ]
    .map((name) => `export * from './${name}';`)
    .join('')}
  export { askSignIn } from './session';`);
after(modules.close);
await import('vue'); // It would take the stand-ins below for a real page.
Object.assign(globalThis, {
  document: { documentElement: {} },
  location: { hash: '' },
  addEventListener() {},
  fetch: async (target) => {
    if (target.startsWith('/v1/statements?')) return Response.json({ statements: [] });
    const found = answers[decodeURIComponent(target)] ?? answers[target.split('?')[0]];
    return Response.json(found ?? { code: 'NOT_FOUND' }, { status: found ? 200 : 404 });
  },
});
const frame = await modules.load('frame/index');
const { productsOf } = await modules.load('shared/listings/products');
const { planActions, changeNote } = await modules.load('shared/listings/plan-actions');
const { loadRenewal } = await modules.load('shared/listings/renewal');
const { editionActions, seriesActions } = await modules.load('shared/editions/actions');
const { loadSeries } = await modules.load('shared/editions/series');
const { taskActions, taskLink } = await modules.load('pages/inbox/tasks');

const signIn = (id, ...roles) => (frame.me.value = { id, roles });
const labels = (actions) => actions.map(({ label }) => label).join(', ');
const record = (key, value) => ({ [`/v1/records?key=${key}`]: { records: [{ record: value }] } });
const inDays = (days) => String(Date.now() + days * DAY_MS);

beforeEach(() => {
  answers = {};
  frame.language.value = 'en';
  frame.status.value = { rules: 4, time_ms: String(Date.now()) };
  signIn('X-SELLER');
});

test('a product stands once in the shop, also when its plans are on two pages', () => {
  const offer = (id, asset, days, more) => ({ id, asset, seller: 'A', licence_term_ms: days, about: {}, ...more });
  const [trial, year] = [offer('trial', 'rain', 7, { about: { plan: { trial: true } } }), offer('year', 'rain', 365)];
  const [month, rival, wind] = [
    offer('month', 'rain', 30),
    offer('rival', 'rain', 9, { seller: 'B' }),
    offer('wind', 'wind', 9),
  ];
  const all = [trial, wind, year, rival, month];
  const ids = (page, allOf) => productsOf(page, allOf).map((plans) => plans.map(({ id }) => id).join());
  const allOf = (asset) => all.filter((one) => one.asset === asset);
  assert.deepEqual(ids(all), ['month,year,trial', 'wind', 'rival']);
  assert.deepEqual(ids(all.slice(0, 2), allOf), ['month,year,trial', 'wind']);
  assert.deepEqual(ids(all.slice(2), allOf), ['rival']);
});

test('frequencies, plans and dates have words', () => {
  assert.deepEqual(['R/P1D', 'R/PT5M', 'R/P2W', '', 'R/P1DT1H'].map(frame.frequencyText), [
    'daily',
    'every 5 minutes',
    'every 2 weeks',
    'irregularly',
    'as registered',
  ]);
  assert.deepEqual(['Year', '包月', 'Gold'].map(frame.planKey), ['year', 'month', 'Gold']);
  assert.deepEqual(['a-2026-12-27.csv', 'a_20261227.csv', 'a-2026-02-30.csv', '120261227.csv'].map(frame.dateInName), [
    '2026-12-27',
    '2026-12-27',
    undefined,
    undefined,
  ]);
  assert.match(changeNote(0), /^No licence is running/);
  assert.match(changeNote(12), /12 customers run on unchanged.*private offers lapse/);
});

const model = (plan = { name: 'month', subscription: true }, price = { currency: 'CNY', amount: '30000' }) => ({
  id: 'L-1',
  status: 'LISTED',
  effective_status: 'LISTED',
  terms: {
    asset: ASSET,
    grant: 'G-1',
    mode: 'TRADE_MODE',
    price,
    constraints: [],
    licence_term_ms: String(30 * DAY_MS),
  },
  about: { plan, series: { live: true, approved: true } },
});
const formOf = (label, listing = model()) =>
  planActions(listing, [listing])
    .find((one) => one.label === label)
    .open();
const mistake = (form, name, answer) => form.fields.find((field) => field.name === name).check(answer);

test('a plan fits into the seller’s right, and has a name of its own', async () => {
  answers = record('grant/G-1', { valid_until_ms: inDays(500) });
  const form = await formOf('Add a plan');
  assert.match(mistake(form, 'term', '501'), /Extend the offer first/);
  assert.match(mistake(form, 'name', '包月'), /A plan has this name/);
  assert.match(mistake(form, 'price', '0'), /above zero/);
  const [{ create_listing: year }] = form.operations({ name: 'Year', price: '3000', term: '365', history: '0' });
  assert.deepEqual([year.plan.name, year.plan.subscription, year.plan.replaces], ['year', true, undefined]);
  assert.equal(Math.round((year.valid_until_ms - Date.now()) / DAY_MS), 500 - 365 - 60);
  const [{ create_listing: trial }] = (await formOf('Add a trial')).operations({ name: 'Trial', price: '', term: '7' });
  assert.deepEqual([trial.mode, trial.price, trial.plan.trial], ['AUTHORISE_MODE', undefined, true]);
});

test('a new price must differ, a private one must be lower, and a free trial has neither', async () => {
  assert.match(mistake(await formOf('Change the price'), 'price', '300'), /present price/);
  assert.match(mistake(await formOf('Make a private offer'), 'price', '300'), /¥299.99 at most/);
  assert.equal(labels(planActions(model({ trial: true }, null), [])), 'Extend the offer');
  assert.deepEqual(planActions({ ...model(), status: 'DELISTED' }, []), []);
});

test('an operator extends an offer only within its right', async () => {
  const listing = model();
  const withRight = (days) => ({
    '/v1/market/listings/L-1': { listing, about: listing.about },
    [`/v1/assets/${ASSET}`]: { asset: { owners: [{ organisation: 'X-OWNER' }] } },
    ...record('grant/G-1', { asset: ASSET, valid_until_ms: inDays(days) }),
  });
  answers = withRight(100);
  await assert.rejects(formOf('Extend the offer'), /Ask the owners/);
  answers = withRight(900);
  const [{ create_listing: longer }] = (await formOf('Extend the offer')).operations();
  assert.deepEqual([longer.plan.replaces, longer.grant, longer.price.amount], ['L-1', 'G-1', '30000']);
});

test('a renewal finds the one that is under way, and passes over a cancelled one', async () => {
  const plan = { subscription: true };
  const holding = { running: true, renews: 'O-1', listing: 'L-1', subscription: true, until_ms: '9' };
  const order = (id, status) => ({ [`/v1/market/orders/${id}`]: { order: { id, status } } });
  answers = {
    '/v1/holdings': { holdings: [holding] },
    ...record('reference/X-B/order/renew-O-1', { subject: 'O-2' }),
    ...order('O-2', 'FUNDED'),
  };
  assert.equal((await loadRenewal(model(), 'X-B', plan)).order, 'O-2');
  Object.assign(answers, order('O-2', 'REFUNDED'));
  const next = { reference: 'renew-O-1-2', renews: 'O-1', untilMs: '9', order: undefined };
  assert.deepEqual(await loadRenewal(model(), 'X-B', plan), next);
  assert.equal(await loadRenewal(model(), 'X-B', { ...plan, trial: true }), undefined);
  assert.equal(await loadRenewal(model(), 'X-B', {}), undefined);
  answers['/v1/market/listings/L-1'] = { listing: model() };
  assert.equal(await loadRenewal({ ...model(), id: 'L-2', seller: 'X-RIVAL' }, 'X-B', plan), undefined);
  holding.subscription = false;
  assert.deepEqual(await loadRenewal(model(), 'X-B', plan), { ...next, renews: undefined });
  holding.running = false;
  assert.equal(await loadRenewal(model(), 'X-B', plan), undefined);
});

test('an edition is downloaded under whichever running licence includes it', async () => {
  const licence = (id, days) => ({ grant: `G-${id}`, order: `O-${id}`, until_ms: inDays(days) });
  const page = (id, ...included) => ({
    [`/v1/assets/${ASSET}/editions?newest=true&limit=10&grant=G-${id}`]: {
      editions: [3, 2, 1].map((number) => ({ number, included: included.includes(number) ? 'OK' : 'no' })),
    },
  });
  const licences = [licence(0, -1), licence(1, 5), licence(2, 9)];
  answers = { '/v1/holdings': { holdings: [{ licences }] }, ...page(1, 2), ...page(2, 3) };
  const { editions } = await loadSeries(ASSET, []);
  assert.deepEqual(
    editions.map(({ order }) => order),
    ['O-2', 'O-1', undefined],
  );
});

test('each reader has its own buttons for an edition', () => {
  const series = { live: true, approved: true, editions: 2, publishers: [{ organisation: 'X-JOB' }], reviewers: [] };
  const of = (changes) => ({ asset: ASSET, owners: ['X-SELLER'], series: { ...series, ...changes } });
  const stopped = (stop) => ({ status: 'EDITION_STOPPED', stop: { by: 'X-OFFICE', ...stop } });
  const [waiting, appealed] = [
    { status: 'EDITION_WAITING', awaits: ['SECRECY_AUTHORITY'] },
    stopped({ appealed_ms: '1' }),
  ];
  for (const [reader, edition, expected, changes] of [
    [['X-BUYER'], {}, ''],
    [['X-JOB'], {}, 'Correct, Withdraw'],
    [['X-SELLER'], { replaced_by: 3 }, ''],
    [['X-SELLER'], { withdrawn_ms: '1' }, 'Correct'],
    [['X-SELLER'], {}, 'Correct', { live: false }],
    [['X-SELLER'], stopped(), 'Appeal, Correct'],
    [['X-SELLER'], appealed, 'Correct'],
    [['X-OFFICE', 'secrecy-authority'], waiting, 'Approve, Stop'],
    [['X-OFFICE', 'secrecy-authority'], {}, '', { live: false }],
    [['X-OFFICE', 'secrecy-authority'], appealed, 'Lift the stop'],
    [['X-OFFICE', 'sector-authority/S01'], waiting, 'Stop'],
    [['X-OFFICE', 'sector-authority/S02'], waiting, ''],
    [['X-LEADER', 'leading-group'], stopped(), ''],
    [['X-LEADER', 'leading-group'], appealed, 'Lift the stop, Uphold the stop'],
    [['X-LEADER', 'leading-group'], stopped({ appealed_ms: '1', upheld_by: 'X-LEADER' }), ''],
  ]) {
    signIn(...reader);
    const shown = editionActions(of(changes), { number: 2, status: 'EDITION_PUBLISHED', awaits: [], ...edition });
    assert.equal(labels(shown), expected, JSON.stringify([reader, edition, changes]));
  }
  signIn('X-SELLER');
  assert.equal(labels(seriesActions(of({ live: false }))), 'Make it a series');
  assert.equal(labels(seriesActions(of({ approved: false }))), 'Allow a publisher');
  signIn('X-OFFICE', 'secrecy-authority');
  assert.equal(labels(seriesActions(of({ reviewers: ['SECRECY_AUTHORITY'] }))), 'Stop reviewing each edition');
});

test('a file that others rely on becomes a series only with its sector’s authority', async () => {
  const [become] = seriesActions({ asset: ASSET, owners: ['X-SELLER'], series: { live: false } });
  for (const [code, signers] of [
    ['OK', ['X-SELLER']],
    ['SIGNATURE_REQUIRED', ['X-SELLER', 'X-OFFICE']],
  ]) {
    answers = {
      '/v1/transactions:dry-run': { receipt: { results: [{ code }] } },
      ...record('sector/S01', { lead: 'X-OFFICE' }),
    };
    assert.deepEqual((await become.open()).signers(), signers);
  }
});

test('every reminder about a holding or a series leads to a page of its own', () => {
  const table = readFileSync(new URL('../../../node/reports/duties.def', import.meta.url), 'utf8');
  const rows = /"holding-ends".*"undeliverable"/s.exec(table)[0];
  const kinds = ['holding-ends', ...[...rows.matchAll(/^SANQUAN_DUTY\(\w+, "([\w-]+)"/gm)].map(([, kind]) => kind)];
  for (const kind of kinds) {
    const subject = kind.includes('edition') ? `edition/${ASSET}/7` : 'O-1';
    const task = { kind, subject, asset: ASSET, command: '' };
    assert(taskLink({ ...task, asset: undefined }), kind);
    assert(Array.isArray(taskActions(task)));
  }
  const [approval] = taskActions({ kind: 'review-edition', subject: `edition/${ASSET}/7`, asset: ASSET, command: '' });
  assert.equal(approval.open().operations()[0].change_edition.edition, 7);
});
