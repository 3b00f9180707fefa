// Goal: a seller's mistakes are caught before an upload, and buyers and offices can prove a false count.
// Method: one series is sold in a browser. Its seller then signs a lie by command.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { fillSale, openListing } from './portal.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { cast, Story } from './story.mjs';

const table = (headings, row) =>
  fileOf('shops.csv', [headings, ...Array.from({ length: 12 }, (_, n) => row(n)), ''].join('\n'));
const FIRST = table('shop,电话,kg', (n) => `Dali ${n},${13912966274 + n},${n % 4 ? n : ''}`);
const SECOND = table('shop,电话,tonnes', (n) => `Dali ${n},${13912966274 + n},0.${n}`);
const PEOPLE = table(
  '王芳,女,昆明,650102197202243774,13912966274',
  () => '李强,男,大理,50010319610216084X,13903411852',
);
let stage, seller, code, listing;

const card = ({ page }) => page.locator('[data-test=inspection]').first();
const signed = async () => (await stage.play('get', [`/v1/assets/${code}/inspections`])).inspections;
const readsWell = async ({ page }, name) => assert.deepEqual(await proofread(stage, page, name), []);

function watchUploads() {
  const sent = [];
  seller.page.on('request', (request) => /delivery\/.*\/[\da-f]{64}/.test(request.url()) && sent.push(request.url()));
  return sent;
}

before(async () => {
  stage = await startStage({ forward: true });
  const story = new Story(stage);
  await story.join(cast.seller, '丽江茶业有限公司', 'Hill Tea');
  await story.join(cast.buyer, '滇池轮渡有限公司', 'Lake Ferry');
  seller = await openConsoleAs(stage, cast.seller);
});
after(() => stage.close());

test('identifiers stop a sale until they are explained, and a person never becomes the fields', async () => {
  await fillSale(seller, PEOPLE, { Updates: { option: 'R/P1D' } });
  await seller.sees('The column “#4” holds 13 ID numbers.');
  assert.equal(await seller.form.getByLabel('Fields').inputValue(), '');
  await seller.fill({ 'Kind of data': { option: 'PERSONAL_DATA' } });
  assert.equal(await seller.form.getByLabel('is not personal').count(), 0);

  await fillSale(seller, FIRST, { Sample: { option: 'own' } });
  await seller.sees('The column “电话” holds 12 mobile numbers.');
  await seller.form.locator('[type=file]').last().setInputFiles(PEOPLE);
  await seller.click('Continue');
  await seller.sees('This is required.');
  await seller.sees('Anybody can read a sample, so choose another.');
  await stage.shot(seller.page, 'inspection-form');
  await seller.fill({ Sample: { option: '5' }, 'Why “电话”': 'shop hotlines' });
  await seller.sees('Dali 4');
  await seller.click('Continue');
  await seller.page
    .locator('[data-test=signing]')
    .getByText(/is not personal: .*shop hotlines/)
    .first()
    .waitFor();
  await stage.shot(seller.page, 'inspection-signing');
  await stage.sign(seller.page);
  await card(seller).getByText('shop hotlines').waitFor();
  code = seller.page.url().split('/').pop();
  listing = await openListing(stage, seller, code);

  const visitor = await openConsoleAs(stage, undefined, { address: `#/product/${listing}` });
  assert.match(await card(visitor).innerText(), /Rows\s+12.*shop hotlines.*kg\s+Whole number\s+3 \(25%\).*Promised/s);
  await readsWell(visitor, 'inspection-product');
});

test('an edition that breaks the promise is not uploaded, until the promise changes', async () => {
  const uploads = watchUploads();
  await seller.page.evaluate((to) => (location.hash = to), `#/product/${listing}`);
  await seller.click('Publish an edition');
  await seller.fill({ 'Data file': fileOf('shops.csv', '<html><h1>502 Bad Gateway</h1></html>') });
  await seller.click('Continue');
  await seller.sees('so it is held back');
  await seller.fill({ 'Data file': table('shop,电话,kg', (n) => `Dali ${n},650102197202243774,1`) });
  await seller.sees('The column “电话” holds 12 ID numbers.');
  await seller.fill({ 'Data file': SECOND });
  await seller.sees('The file lacks these columns: kg.');
  await seller.click('Continue');
  await seller.sees('or say why the columns change');
  await stage.shot(seller.page, 'inspection-edition');
  assert.deepEqual(uploads, []);
  await seller.submit({ 'Why the columns change': 'We weigh in tonnes now' });
  await card(seller).getByText('We weigh in tonnes now').waitFor();
  assert.notDeepEqual(uploads, []);
  assert.deepEqual((await signed()).seller.explanations, { 电话: 'shop hotlines' });
});

test('a false count leads the buyer to a complaint, and an office outweighs it', async () => {
  const { statement } = await stage.play('get', [`/v1/statements/${(await signed()).seller.statement}`]);
  const values = statement.terms.values.map((one) => (one.name === 'rows' ? { ...one, value: '5000' } : one));
  const operations = [{ make_statement: { form: 'data-inspection', subject: `asset/${code}`, values } }];
  await stage.play('cli', ['submit', '--file', '-', '--wait', 'final'], {
    stdin: JSON.stringify({ as: cast.seller, operations }),
  });

  const buyer = await openConsoleAs(stage, cast.buyer, {
    address: `#/product/${listing}`,
  });
  await buyer.act('Subscribe');
  await buyer.sees('The number of rows is 12, not 5,000.');
  await buyer.sees('Accept anyway');
  assert.equal(await buyer.page.getByRole('button', { name: 'Accept and pay' }).count(), 0);
  await stage.shot(buyer.page, 'inspection-order');
  await buyer.act('Complain', {});

  const office = await openConsoleAs(stage, 'X-SECRECY-AUTHORITY', { address: `#/asset/${code}` });
  await office.act('Inspect the file', { 'Data file': SECOND });
  await office.sees('An office contradicts the seller’s counts');
  assert.match(await card(office).innerText(), /Rows\s+12.*not 5,000.*shop hotlines/s);
  assert.deepEqual((await signed()).office.explanations, {});
  await readsWell(office, 'inspection-office');
});
