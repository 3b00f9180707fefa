// Goal: a buyer sees on every page that a delivery waits, and gets it by e-mail with a browser alone.
// Method: Chromium at a portal, whose mail server is the test's own.
import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { proofread } from './proofreader.mjs';
import { startStage } from './stage.mjs';

const TITLE = '<b>Rain</b>';
const mailServer = createServer((socket) => {
  let lines;
  socket.write('220 ready\r\n');
  const reader = createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => socket.destroy());
  reader.on('line', (line) => {
    if (lines && line !== '.') return void lines.push(line);
    if (lines) mailServer.emit('mail', Buffer.from(lines.slice(lines.indexOf('')).join(''), 'base64').toString());
    lines = line === 'DATA' ? [] : undefined;
    socket.write(lines ? '354 go on\r\n' : '250 ok\r\n');
  });
}).unref();
const mails = on(mailServer, 'mail');
const nextMail = async () => (await mails.next()).value[0];
const click = (page, name) => page.getByRole('button', { name }).click();

let stage, page, order;
before(async () => {
  await once(mailServer.listen(0, '127.0.0.1'), 'listening');
  const smtp = `smtp://127.0.0.1:${mailServer.address().port}`;
  stage = await startStage({
    portal: { toml: `[mail]\nsmtp = "${smtp}"\nfrom = "a@x.invalid"\ninterval_seconds = 1\n` },
  });
  const [owner, seller] = [await stage.play('member', ['owner']), await stage.play('member', ['seller'])];
  const buyer = 'X-PLATFORM-COMPANY';
  const money = { currency: 'CNY', amount: '10000' };
  await stage.play('attempt', ['X-DATA-EXCHANGE', 'grant_role'], { organisation: buyer, role: 'EXCHANGE_MEMBER' });
  await stage.play('do', ['X-SETTLEMENT-BANK', 'issue_money'], { to: buyer, money, reference: 'deposit' });
  const { dataset } = await stage.play('registration', [owner]);
  const asset = await stage.play('asset', [owner], { dataset: { ...dataset, title: { en: TITLE, zh: '茶园降雨量' } } });
  const grant = await stage.play('operate', [owner, asset, seller]);
  order = await stage.play('order', [buyer, await stage.play('listing', [owner, asset, seller, grant])]);
  await stage.play('do', [seller, 'deliver'], { order, delivered: 'ab'.repeat(32) });
  // These end before the delivery's deadline, and fill the node's first page.
  const term = { valid_from_ms: String(Date.now()), valid_until_ms: String(Date.now() + 3_600_000) };
  for (let count = 0; count < 6; count++)
    await stage.play('do', [owner, 'grant_right'], { asset, holder: buyer, right: 'USAGE', actions: ['USE'], ...term });
  page = await stage.open('#/settings/notices', { as: buyer });
});
after(() => stage.close());

test('the bell counts all tasks, and lists the urgent one first', async () => {
  await click(page, 'Your tasks: 7, 1 urgent');
  const first = page.locator('[data-test=bell] li').first();
  assert.match(await first.innerText(), /<b>Rain<\/b>.*If you stay silent/s);
  assert.deepEqual(await proofread(stage, page, 'notices-bell'), []);
  await first.click();
  await page.waitForURL(`**/order/${order}`);
});

test('a subscription begins and ends with a link in a mail', { timeout: 240_000 }, async () => {
  await click(page, 'Your tasks');
  await page.getByRole('link', { name: 'E-mail notices' }).click();
  await click(page, 'Switch on e-mail');
  await stage.sign(page);
  await page.getByLabel('E-mail address').fill('clerk');
  await click(page, 'Send me the link');
  await page.getByText('is not an e-mail address').waitFor();
  await page.getByLabel('E-mail address').fill(' clerk＠buyer。invalid');
  await click(page, 'Send me the link');
  await page.getByText('We have written to clerk@buyer.invalid').waitFor();
  await stage.shot(page, 'notices-asked');

  const [confirmation] = /https:\S+/.exec(await nextMail());
  const phone = await stage.open(confirmation, { language: 'zh', phone: true });
  await click(phone, '确认接收提醒');
  const notice = await nextMail();
  assert(notice.includes(TITLE) && notice.includes(`${stage.url}#/order/${order}`), notice);
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await page.getByText('Notices go to clerk@buyer.invalid').waitFor();

  await phone.goto(/\S+notices\/stop\S+/.exec(notice)[0]);
  await click(phone, '退订');
  await phone.getByText('已退订').waitFor();
  await phone.goto(confirmation);
  await click(phone, '确认接收提醒');
  await phone.getByText('该链接已失效').waitFor();
  await click(page, 'Stop these mails');
  await page.getByLabel('E-mail address').waitFor();
});
