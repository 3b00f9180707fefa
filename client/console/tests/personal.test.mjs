// Goal: personal data leaves neither names nor a guessable fingerprint, and a withdrawal of consent reaches its holders.
// Method: a clinic registers a file in a browser. Its desensitising, its sale and the withdrawal are played by command.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { zipSync } from 'fflate';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { fillSale } from './portal.mjs';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';
import { cast, Story } from './story.mjs';

const [CLINIC, PROVIDER, SECRECY] = ['X-CLINIC', 'X-MASKING', 'X-SECRECY-AUTHORITY'];
const [PAPER, CLEANED] = ['ab'.repeat(32), 'cd'.repeat(32)];
const VISITS = fileOf(
  'Wang Fang.zip',
  zipSync({
    'visits.csv': Buffer.from('ward,phone,nights\nEast,13912966274,2\nWest,13903411852,5\n'),
    'Wang Fang.pdf': Buffer.from('%PDF'),
  }),
);
const findings = [];
let stage, story, clinic, asset, salt, content;

const read = async ({ page }, name) => findings.push(...(await proofread(stage, page, `personal-${name}`)));
const inDays = (days) => String(Date.now() + days * 86_400_000);

async function register(clerk) {
  await fillSale(clerk, VISITS, { 'Kind of data': { option: 'PERSONAL_DATA' }, Title: 'Visits' });
  await clerk.sees('Not read in full: Wang Fang.pdf');
  await stage.shot(clerk.page, 'personal-form');
  const [saved] = await Promise.all([clerk.page.waitForEvent('download'), clerk.submit()]);
  assert.equal(saved.suggestedFilename(), 'Wang Fang.zip.salt');
  return readFileSync(await saved.path(), 'utf8').trim();
}

async function desensitise() {
  const [subject, valid_until_ms] = [`asset/${asset}`, inDays(300)];
  await story.join(PROVIDER, '脱敏公司', 'Masking');
  const role = { role: 'SERVICE_PROVIDER', provider_kind: 'DESENSITISING', valid_until_ms };
  await story.act(cast.authority, 'grant_role', { organisation: PROVIDER, ...role });
  await story.attest(cast.authority, 'staff-credential', { subject: `organisation/${PROVIDER}` }, { staff: PAPER });
  await story.attest(PROVIDER, 'staff-assignment', { subject }, { staff: PAPER });
  await stage.play('certify', [asset]);
  const right = { right: 'OPERATION_MANAGEMENT', actions: ['AGGREGATE', 'PROCESS', 'LIST', 'PRICE', 'SUBLICENSE'] };
  const term = { valid_from_ms: inDays(-0.001), valid_until_ms };
  const grant = await story.act(CLINIC, 'grant_right', { asset, holder: CLINIC, ...right, ...term });
  await story.act(CLINIC, 'license_asset', { asset, grant });
  await story.act(CLINIC, 'declare_stage_not_needed', { asset, stage: 'AGGREGATED', reason: 'one source' });
  const method = { kind: 'STEP_DESENSITISING', tool: 'sieve', tool_version: '1', standard: 'GBT-37964-2019' };
  const steps = [{ ...method, operator: PROVIDER, input: content, output: CLEANED }];
  await story.act([CLINIC, PROVIDER], 'process_asset', { asset, grant, steps });
  await story.act(SECRECY, 'record_review', { asset, kind: 'SECRECY', passed: true, evidence: PAPER, valid_until_ms });
  return grant;
}

async function sellAndWithdraw(grant) {
  const consent = await story.attest(
    CLINIC,
    'consent',
    { subject: `asset/${asset}` },
    { person: PAPER, account: PROVIDER },
  );
  const split = [{ part: 'OWNER', organisation: CLINIC, basis_points: 10_000 }];
  const listing = await stage.play('listing', [CLINIC, asset, CLINIC, grant], { split });
  const order = await stage.play('order', [cast.buyer, listing]);
  await story.act(CLINIC, 'deliver', { order, delivered: CLEANED });
  await story.act(cast.buyer, 'accept_delivery', { order, received: CLEANED });
  await story.act(cast.exchange, 'settle_order', { order });
  await story.attest(PROVIDER, 'consent-withdrawal', { answers: consent });
}

before(async () => {
  stage = await startStage({ forward: true, flags: ['--policy', 'yunnan'] });
  story = new Story(stage);
  await story.join(CLINIC, '湖滨诊所', 'Lake Clinic');
  await story.join(cast.buyer, '滇池轮渡有限公司', 'Lake Ferry');
  clinic = await openConsoleAs(stage, CLINIC);
});
after(() => stage.close());

test('the fingerprint is salted, and no request has a name or the plain fingerprint', async () => {
  const sent = [];
  clinic.page.on('request', (one) => sent.push(one.url(), one.postData()));
  salt = await register(clinic);
  await clinic.sees('Inside the file');
  asset = clinic.page.url().split('/').pop();
  const entry = await stage.play('get', [`/v1/assets/${asset}`]);
  const { inspections } = await stage.play('get', [`/v1/assets/${asset}/inspections`]);
  const hashed = (prefix) => createHash('sha256').update(prefix, 'hex').update(VISITS.buffer).digest('hex');
  content = entry.asset.content;
  assert.deepEqual([salt.length, content], [64, hashed(salt)]);
  assert.doesNotMatch(JSON.stringify([sent, entry, inspections]), new RegExp(`${hashed('')}|${salt}|Wang.Fang|nights`));
  await clinic.sees('Not read in full');
  await clinic.sees('so they are numbered');
  await read(clinic, 'registered');
});

test('a seller’s own computer takes a salted edition only with its salt', async () => {
  const url = new URL(`/delivery/${CLINIC}/editions/${asset}/${content}/${VISITS.buffer.length}/0`, stage.url);
  for (const [given, code] of [
    ['', 'WRONG_CONTENT'],
    ['ab', 'BAD_REQUEST'],
    [salt, undefined],
  ]) {
    const headers = { Origin: url.origin, 'X-Sanquan-Salt': given };
    assert.equal((await (await fetch(url, { method: 'POST', headers, body: VISITS.buffer })).json()).code, code);
  }
});

test('an office counts the file with its salt, and with no other', async () => {
  const office = await openConsoleAs(stage, SECRECY, { address: `#/asset/${asset}` });
  await office.click('Inspect the file');
  await office.fill({ 'Data file': VISITS, Salt: PAPER });
  await office.click('Continue');
  await office.sees('do not give the registered fingerprint');
  await stage.shot(office.page, 'personal-office');
  await office.submit({ Salt: salt });
  await office.page.context().close();
});

test('after a withdrawal, the buyer sees why its licence is barred, and confirms its deletion', async () => {
  await sellAndWithdraw(await desensitise());
  const buyer = await openConsoleAs(stage, cast.buyer, { address: '#/purchases/licences' });
  await buyer.sees('A person has withdrawn consent');
  await read(buyer, 'licences');
  await buyer.visit('purchases');
  await buyer.sees('A person has withdrawn consent');
  assert.doesNotMatch(await buyer.main.innerText(), /Running|no end/);
  await buyer.visit('inbox?kind=delete-copy');
  await buyer.sees('Delete the copies');
  await read(buyer, 'task');
  await buyer.act('Confirm the deletion', {});
  await clinic.visit(`trace/${asset}`);
  await clinic.page
    .locator('[data-test=deletions]')
    .getByText(/^Confirmed/)
    .waitFor();
  await read(clinic, 'trace');
});

test('these pages read well in both languages, and on a phone', () => assert.deepEqual(findings, []));
