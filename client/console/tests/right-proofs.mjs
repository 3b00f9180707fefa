// Proofs of a right through a licence's life. `sanquan verify` and the page must read each file, edited ones too, alike.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const DAY_MS = 86_400_000;
const VOUCHER = /data-voucher="([^"]*)"/g;
const contents = (html) => [...html.matchAll(VOUCHER)].map(([, base64]) => atob(base64)).join('');

export async function rightProofs(t, stage, page, verdict, { owner, seller, buyer, asset, order }) {
  const file = join(stage.profile, 'right.html');
  const cli = (...words) => stage.play('cli', words, { check: false });
  const act = (as, operation, fields) => stage.play('do', [as, operation], fields);

  /** Nothing when both refuse the file. */
  async function read(html) {
    writeFileSync(file, html);
    const { right } = JSON.parse((await cli('--json', 'verify', file)).stdout);
    const shown = await verdict(page, Buffer.from(html));
    assert(shown.includes(right?.sentence ?? 'Not verified'), shown);
    if (!right) return undefined;
    assert.equal(shown.includes('support this reason'), right.supported);
    for (const part of ['proven', 'unproven']) {
      const expected = right[part].map((line) => line.replaceAll('CNY ', '¥'));
      assert.deepEqual(await page.locator(`.${part} li`).allInnerTexts(), expected);
    }
    return { ...right, html, outcome: [right.claimed.code, right.supported] };
  }
  async function trace(holder, words = [], as = owner) {
    await stage.play('cli', ['trace', asset, '--holder', holder, ...words, '-o', file, '--as', as]);
    return read(readFileSync(file, 'utf8'));
  }
  const friend = await stage.play('member', ['friend']);
  const grant = (from, until) =>
    act(owner, 'grant_right', {
      asset,
      holder: friend,
      right: 'USAGE',
      actions: ['USE'],
      valid_from_ms: String(from),
      valid_until_ms: String(until),
    });

  await t.test('a proof of a right names no other customer', async () => {
    const none = await trace(friend);
    assert.deepEqual(none.outcome, ['NO_RIGHT', false]);
    assert.match(none.unproven.join(), /would name a third party: 1/);
    assert(!contents(none.html).includes(`${asset}/${buyer}`));
    assert.match((await cli('trace', asset, '--holder', buyer, '--as', friend)).stderr, /FORBIDDEN/);
    assert.match((await cli('trace', asset, '--holder', 'X-MISSPELT', '--as', owner)).stderr, /NOT_FOUND/);
    assert.match((await cli('trace', asset, '--holder', buyer, '--at', 'tomorrow', '--as', owner)).stderr, /future/);
    assert.match((await trace(owner)).sentence, /could use .* It was registered as an owner/);
  });

  await t.test('it follows the term and the revocation, and cannot be edited into its opposite', async () => {
    await grant(Date.now() + DAY_MS, Date.now() + 2 * DAY_MS);
    const early = await trace(friend);
    assert.deepEqual(early.outcome, ['GRANT_NOT_YET_VALID', true]);
    await act(owner, 'revoke_right', { grant: early.claimed.basis, reason: 'too late' });
    await grant(Date.now() - 1000, Date.now() + DAY_MS);
    const running = await trace(friend, ['--at', 'today'], friend);
    assert.deepEqual(running.outcome, ['OK', true]);
    await act(owner, 'revoke_right', { grant: running.claimed.basis, reason: 'no longer wanted' });
    const ended = await trace(friend);
    assert.deepEqual(ended.outcome, ['GRANT_REVOKED', true]);
    const past = await trace(friend, ['--at', running.at]);
    assert.deepEqual(past.outcome, ['OK', true]);

    const denied = ended.html.replace(' GRANT_REVOKED ', ' OK ');
    for (const edited of [
      denied,
      past.html.replace(` ${past.time_ms} `, ` ${ended.time_ms} `),
      past.html.replace(` ${friend} OK `, ` ${buyer} OK `),
      past.html.replace('data-right="1', 'data-right="2'),
      past.html + ended.html,
    ])
      assert.equal(await read(edited), undefined);
    const stripped = denied.replace(VOUCHER, (whole, base64) => (atob(base64).includes('grant/G-') ? '' : whole));
    assert.deepEqual((await read(stripped)).outcome, ['OK', false]);

    await stage.play('cli', ['prove', 'rights', asset, friend, '--at', 'today', '--html', '-o', file, '--as', owner]);
    assert.match((await cli('verify', file)).stdout, /does not prove a right[^]*revoked_by[^]*checkpoint/);
  });

  await t.test('it shows refunds and stops', async () => {
    await act(seller, 'refund_order', {
      order,
      money: { currency: 'CNY', amount: '1000' },
      reference: 'gap',
      reason: 'a gap',
    });
    await act('X-SECRECY-AUTHORITY', 'freeze', {
      subject: `asset/${asset}`,
      reason: 'a leak',
      evidence: 'cd'.repeat(32),
      expires_ms: String(Date.now() + 1_800_000),
    });
    const frozen = await trace(buyer);
    assert.deepEqual(frozen.outcome, ['SUBJECT_FROZEN', true]);
    assert.match(frozen.proven.join(), /was stopped from .* for CNY 100.00.* CNY 10.00 of that had been refunded/);
    assert.match(frozen.unproven.join(), /stood still/);
    await stage.shot(page, 'right');
  });

  await t.test('an owner proves all grants, and a page without a voucher is not called altered', async () => {
    const folder = join(stage.profile, 'rights');
    await stage.play('cli', ['prove', 'rights', asset, '-o', folder, '--as', owner]);
    assert.equal(readdirSync(folder).filter((name) => name.startsWith('grant_')).length, 4);
    assert.equal(await read('<!doctype html><h1>December</h1>'), undefined);
    assert.match(await page.innerText('article'), /encloses no voucher/);
    assert.match((await cli('verify', file)).stderr, /encloses no voucher/);
  });
}
