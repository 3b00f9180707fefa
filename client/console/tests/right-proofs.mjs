// Proofs of a right through a licence's life. `sanquan verify` and the page must read each file, edited ones too, alike.
// The console's form must save the same conclusion and the same records as `sanquan trace`.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { proofForm } from './right-form.mjs';
import { files } from './stage.mjs';

const DAY_MS = 86_400_000;
const VOUCHER = /data-voucher="([^"]*)"/g;
const unsealed = (html) => html.replace(/<div hidden data-seal=.*\n/, '');
const contents = (html) => [...html.matchAll(VOUCHER)].map(([, base64]) => atob(base64)).join('');
/** The lines about the block and the key are left out, because an empty block may come between two questions. */
const substance = ({ claimed, edition, supported, proven, unproven }) => ({
  claimed,
  edition,
  supported,
  lines: [...proven, ...unproven].filter((line) => !/\b(block|key)\b/.test(line)),
});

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
    assert.equal(shown.includes('is unsigned'), !right.signed);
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
  const form = await proofForm(stage, asset, owner);
  /** Asks the command line and the form, and returns the form's proof. */
  async function traceBoth(holder, edition) {
    const expected = await trace(holder, ['--at', 'today', ...(edition ? ['--edition', edition] : [])]);
    await form.fill(holder, edition && { Edition: edition });
    const made = await read(await form.save());
    assert.deepEqual(substance(made), substance(expected));
    return made;
  }
  const friend = await stage.play('member', ['friend']);
  const grant = (from, until, holder = friend) =>
    act(owner, 'grant_right', {
      asset,
      holder,
      right: 'USAGE',
      actions: ['USE'],
      valid_from_ms: String(from),
      valid_until_ms: String(until),
    });

  await t.test('a proof of a right names no other customer', async () => {
    for (const none of [await trace(friend), await traceBoth(friend)]) {
      assert.deepEqual(none.outcome, ['NO_RIGHT', false]);
      assert.match(none.unproven.join(), /would name a third party: 1/);
      assert(!contents(none.html).includes(`${asset}/${buyer}`));
    }
    assert.match((await cli('trace', asset, '--holder', buyer, '--as', friend)).stderr, /FORBIDDEN/);
    assert.match((await cli('trace', asset, '--holder', 'X-MISSPELT', '--as', owner)).stderr, /NOT_FOUND/);
    assert.match((await cli('trace', asset, '--holder', buyer, '--at', 'tomorrow', '--as', owner)).stderr, /future/);
    assert.match((await traceBoth(owner)).sentence, /could use .* It was registered as an owner/);
  });

  await t.test('the form says what to do, and saves nothing that does not verify', async () => {
    assert.match(await form.refusal('X-MISSPELT'), /Choose one from the list/);
    assert.match(await form.refusal(buyer, { Day: '2999-01-01' }), /Choose today or an earlier day/);
    assert.match(await form.refusal(buyer, { Day: '1960-01-01' }), /had not begun then. Choose a later day/);
    assert.match(await form.refusal(buyer, { Edition: '1.5' }), /Enter the edition’s number/);
    // A node that names the wrong basis, and one whose words would leave their attribute.
    for (const way of [{ basis: 'OWNER' }, { basis: 'OPEN 1 1 1 0 0 0"><p x="' }]) {
      await form.page.route('**/v1/rights?*', async (route) => {
        const json = await (await route.fetch()).json();
        Object.assign(json.use.ways[0], way);
        await route.fulfill({ json });
      });
      assert.match(await form.refusal(buyer), /did not verify, so nothing was saved. Try again/);
      await form.page.unrouteAll();
    }
    const stranger = await proofForm(stage, asset, friend);
    assert.match(await stranger.refusal(buyer), /Ask one of them/);
    await stranger.page.close();
  });

  await t.test('a holder’s row fills the form, and the file is in the reader’s language', async () => {
    await form.page.getByRole('button', { name: '中文' }).click();
    await form.page.getByRole('row', { name: buyer }).getByRole('button', { name: '出具证明' }).click();
    const html = await form.save('签署并保存');
    await form.page.getByRole('button', { name: 'English' }).click();
    assert.match(html, />[^<]*可以使用[^<]*其持有的许可当时有效/);
    assert(!html.includes('<img'));
    assert.deepEqual(substance(await read(html)), substance(await trace(buyer)));
    const offline = await stage.open(pathToFileURL(join(files, 'verify.html')));
    await offline.fill('#anchor', (await stage.play('get', ['/v1/status'])).chain_id);
    assert.match(
      await verdict(offline, Buffer.from(html)),
      RegExp(`Verified[^]*${owner}\\) signed this proof[^]*${buyer}\\) could use`),
    );
    await offline.close();
    assert.equal((await traceBoth(buyer, '7')).claimed.code, 'EDITION_UNKNOWN');
  });

  await t.test('it follows the term and the revocation, and cannot be edited into its opposite', async () => {
    await grant(Date.now() + DAY_MS, Date.now() + 2 * DAY_MS);
    const early = await traceBoth(friend);
    assert.deepEqual(early.outcome, ['GRANT_NOT_YET_VALID', true]);
    await act(owner, 'revoke_right', { grant: early.claimed.basis, reason: 'too late' });
    await grant(Date.now() - 1000, Date.now() + DAY_MS);
    const running = await trace(friend, ['--at', 'today'], friend);
    assert.deepEqual(running.outcome, ['OK', true]);
    await act(owner, 'revoke_right', { grant: running.claimed.basis, reason: 'no longer wanted' });
    const ended = await trace(friend);
    assert.deepEqual(ended.outcome, ['GRANT_REVOKED', true]);
    assert.deepEqual((await traceBoth(friend)).outcome, ended.outcome);
    const past = await trace(friend, ['--at', running.at]);
    assert.deepEqual(past.outcome, ['OK', true]);

    assert.deepEqual([running.signer, past.signer], [friend, owner]);
    for (const edited of [
      past.html.replace('could use', 'could not use'),
      past.html.replace('data-right', 'data-wrong'),
      `${past.html}<p>`,
      unsealed(past.html) + ended.html.slice(unsealed(ended.html).length),
    ])
      assert.equal(await read(edited), undefined);

    // Without its seal, only the records stand against an edit.
    for (const proof of [past, ended]) proof.html = unsealed(proof.html);
    assert.equal((await read(past.html)).signed, false);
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

  await t.test('it follows a licence that ran out', async () => {
    const former = await stage.play('member', ['former']);
    await grant(Date.now() - 1000, Date.now() + 3000, former);
    const deadline = Date.now() + 30_000;
    while ((await trace(former)).claimed.could_use) assert(Date.now() < deadline);
    assert.deepEqual((await traceBoth(former)).outcome, ['GRANT_EXPIRED', true]);
  });

  await t.test('it shows refunds and stops', async () => {
    await act(seller, 'refund_order', {
      order,
      money: { currency: 'CNY', amount: '1000' },
      reference: 'gap',
      reason: 'a gap',
    });
    assert.match((await traceBoth(buyer)).proven.join(), /CNY 10.00 of that had been refunded/);
    const freeze = (subject) =>
      act('X-SECRECY-AUTHORITY', 'freeze', {
        subject,
        reason: 'a leak',
        evidence: 'cd'.repeat(32),
        expires_ms: String(Date.now() + 1_800_000),
      });
    await freeze(`asset/${asset}`);
    const frozen = await trace(buyer);
    assert.deepEqual(frozen.outcome, ['SUBJECT_FROZEN', true]);
    assert.match(frozen.proven.join(), /was stopped from .* for CNY 100.00.* CNY 10.00 of that had been refunded/);
    assert.match(frozen.unproven.join(), /stood still/);
    await stage.shot(page, 'right');

    // The key after the asset's stop now names another party.
    await freeze(`organisation/${friend}`);
    const guarded = await traceBoth(buyer);
    assert.equal(guarded.claimed.code, 'SUBJECT_FROZEN');
    assert(!contents(guarded.html).includes(`freeze/organisation/${friend}`));
  });

  await t.test('an owner proves all grants, and a page without a voucher is not called altered', async () => {
    const folder = join(stage.profile, 'rights');
    await stage.play('cli', ['prove', 'rights', asset, '-o', folder, '--as', owner]);
    assert.equal(readdirSync(folder).filter((name) => name.startsWith('grant_')).length, 5);
    assert.equal(await read('<!doctype html><h1>December</h1>'), undefined);
    assert.match(await page.innerText('article'), /encloses no voucher/);
    assert.match((await cli('verify', file)).stderr, /encloses no voucher/);
  });
}
