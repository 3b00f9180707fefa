// A real network and a real Chromium for the console's tests. ../README.md lists the environment variables.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { PORTAL_NAME, startPortal } from './portal.mjs';
import { watchReads } from './reads.mjs';

const { env } = process;
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
export const files = resolve(env.SANQUAN_CONSOLE_DIR ?? beside('../dist'));

/** A child process that answers in lines of JSON. */
function converse(program, words, end) {
  const child = spawn(program, words);
  // A portal logs every request, which would bury the test's own output.
  createInterface(child.stderr).on(
    'line',
    (line) => /"event":"request".*"status":20\d/.test(line) || console.error(line),
  );
  const ended = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  process.on('exit', () => end(child));
  return {
    async ask(question) {
      if (question) child.stdin.write(`${JSON.stringify(question)}\n`);
      const answer = JSON.parse((await lines.next()).value ?? assert.fail(`${program} ended`));
      assert.ifError(answer.error);
      return answer;
    },
    close: () => (end(child), ended),
  };
}

/** The headless shell has the same engine without a window's parts, and needs half the processor time. */
function launch() {
  const places = (name) => env.PATH.split(delimiter).map((folder) => join(folder, name));
  const executablePath = env.CHROMIUM ?? ['chromium-headless-shell', 'chromium'].flatMap(places).find(existsSync);
  assert(executablePath, 'install the package chromium-headless-shell, or set CHROMIUM');
  return chromium.launch({
    executablePath,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--no-proxy-server',
      `--host-resolver-rules=MAP ${PORTAL_NAME} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost`,
    ],
  });
}

class Stage {
  faults = [];
  servers = [];

  async start({ validators = 1, forward = false, portal = false, flags = [] }) {
    this.profile = env.SANQUAN_PROFILE;
    if (!this.profile)
      this.ledger = converse('python3', [beside('stage.py'), validators, files, ...flags], (child) =>
        child.stdin.end(),
      );
    this.browser = await launch();
    Object.assign(this, (await this.ledger?.ask())?.value);
    if (portal) this.portal = await startPortal(this, files, portal);
    const isForwarded = !portal && (forward || !this.ledger);
    const front = isForwarded ? await this.launch('console', '--port', '0', '--files', files) : this.portal;
    this.url = front?.url ?? this.nodeUrl;
  }

  /** Runs a command of `sanquan` until the stage closes, and returns the first line that it prints. */
  launch(...words) {
    const all = ['--profile', this.profile, '--json', ...words];
    this.servers.push(converse(join(env.SANQUAN_BIN, 'sanquan'), all, (child) => child.kill()));
    return this.servers.at(-1).ask();
  }

  /** Calls a method of stage.py, which has those of tests/e2e/guarantees/play.py. */
  async play(method, words = [], named = {}) {
    return (await this.ledger.ask([method, words, named])).value;
  }

  async open(address, { as, language = 'en', phone = false } = {}) {
    const viewport = phone ? { width: 390, height: 844 } : { width: 1280, height: 860 };
    const page = await this.browser.newPage({ viewport, ignoreHTTPSErrors: true, reducedMotion: 'reduce' });
    const url = new URL(address, this.url);
    page.on('pageerror', (error) => this.faults.push(error.stack));
    page.on(
      'console',
      (line) =>
        line.type() === 'error' && !line.text().startsWith('Failed to load resource') && this.faults.push(line.text()),
    );
    page.on(
      'request',
      (request) => new URL(request.url()).origin === url.origin || this.faults.push(`asked ${request.url()}`),
    );
    await page.addInitScript(watchReads, Number(env.SANQUAN_DELAY_SEED ?? 0));
    await page.goto(url.href);
    if (language === 'en') await page.getByRole('button', { name: 'English' }).click();
    if (as) await this.signIn(page, as);
    return page;
  }

  /** `who` is an organisation whose key the profile has, or any `{ file, passphrase }`. */
  async signIn(page, who) {
    const keys = join(this.profile, 'keys');
    await page.locator('[data-test=sign-in]').click();
    const dialogue = page.getByRole('dialog');
    await dialogue.locator('[type=file]').setInputFiles(who.file ?? join(keys, `${who}.pem`));
    await dialogue
      .locator('[type=password]')
      .fill(who.passphrase ?? readFileSync(join(keys, 'passphrase'), 'utf8').split('\n')[0]);
    await dialogue.locator('[type=submit]').click();
    await page.locator('[data-test=sign-in]').waitFor({ state: 'detached' });
  }

  /** Confirms the signing dialogue and returns its sentence. Fails with the dialogue's text if it objects. */
  async sign(page) {
    const dialogue = await page.waitForSelector('[data-test=signing]');
    await page.waitForSelector('[data-test=sign]:enabled, [data-test=signing] [role=alert]');
    const sentence = await (await dialogue.$('[data-test=sentence]'))?.innerText();
    await (await dialogue.$('[data-test=sign]'))?.click();
    await page.waitForFunction((box) => !box.isConnected || box.querySelector('[role=alert]'), dialogue);
    assert.equal(await dialogue.evaluate((box) => (box.isConnected ? box.textContent : '')), '');
    return sentence;
  }

  /** Closes the only dialogue. Until it has gone, its texts and inputs would be mistaken for the page's. */
  async dismiss(page) {
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  }

  /** Clicks the button, and returns the path of the file that it downloads. */
  async save(page, button) {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: button }).click(),
    ]);
    const path = join(this.profile, download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  async shot(page, name) {
    if (env.SANQUAN_SHOTS)
      await page.screenshot({ path: join(env.SANQUAN_SHOTS, `${name}.png`), fullPage: true, caret: 'initial' });
  }

  /** Fails if a page threw, broke its Content-Security-Policy or asked another host. */
  async close() {
    await Promise.all([this.browser, ...this.servers, this.ledger].map((part) => part?.close()));
    assert.deepEqual(this.faults, []);
  }
}

/** A node serves the console, or with `forward` the command `sanquan console`, or a `portal` as in portal.mjs. */
export async function startStage(options = {}) {
  const stage = new Stage();
  await stage.start(options).catch((error) => stage.close().then(() => Promise.reject(error)));
  return stage;
}
