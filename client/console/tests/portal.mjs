// An exchange's portal under a host name of its own, with TLS, and the `serve` that hosts its members' files.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

/** The browser resolves this name to 127.0.0.1. */
export const PORTAL_NAME = 'exchange.sanquan.test';
const EXCHANGE = 'data-exchange';

const configuration = (host, name) => `url = "https://${PORTAL_NAME}"
listen = "127.0.0.1:0"
tls_certificate = "portal.crt"
tls_key = "portal.key"
private_services = ["127.0.0.1"]
state = "portal"
operator = "${EXCHANGE}"
${host ? `host = "${EXCHANGE}"` : ''}
${name ? `name = "${name.zh}"\nname_en = "${name.en}"` : ''}
`;
// All browsers of a test share one address, and click faster than people.
const LIMITS = '[limits]\nvisitor_requests_per_second = 1000\nmember_requests_per_second = 1000\n';

function makeCertificate(folder) {
  const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout portal.key';
  const name = `-subj /CN=${PORTAL_NAME} -addext subjectAltName=DNS:${PORTAL_NAME}`;
  execFileSync('openssl', `req -x509 ${key} ${name} -out portal.crt`.split(' '), { cwd: folder, stdio: 'pipe' });
  return readFileSync(join(folder, 'portal.crt'));
}

/** Gives an address for `--papers`, because only the browser knows the portal's name and trusts its certificate. */
async function relayTo(portal, host) {
  const relay = createServer((asked, reply) => {
    const sent = request({ ...portal, path: asked.url, method: asked.method, headers: { ...asked.headers, host } });
    sent.on('response', (answer) => answer.pipe(reply.writeHead(answer.statusCode, answer.headers)));
    asked.pipe(sent).on('error', () => reply.destroy());
  });
  await once(relay.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${relay.address().port}`;
}

/** `host` is true, or further options of `serve --host`. `toml` adds tables to the configuration, and may be a function. */
export async function startPortal(stage, files, { host = false, name, toml = '' }) {
  const [ca, file] = [makeCertificate(stage.profile), join(stage.profile, 'portal.toml')];
  const tables = typeof toml === 'function' ? await toml(stage) : toml;
  writeFileSync(file, configuration(host, name) + (tables.includes('[limits]') ? '' : LIMITS) + tables, {
    mode: 0o600,
  });
  const url = new URL((await stage.launch('console', '--portal', file, '--files', files)).url);
  if (host)
    await stage.launch('serve', '--host', '--portal', url.origin, '--as', EXCHANGE, ...(host === true ? [] : host));

  const to = { host: '127.0.0.1', port: url.port, servername: PORTAL_NAME, ca, agent: false };
  async function ask(path, { method, headers, body } = {}) {
    const sent = request({ ...to, path, method, headers: { Host: url.host, ...headers } }).end(body);
    const [answer] = await once(sent, 'response');
    return { status: answer.statusCode, text: await text(answer) };
  }
  const loopback = await relayTo(to, url.host);
  const ownConsole = async () =>
    (await stage.launch('console', '--port=0', '--files', files, '--papers', loopback)).url;
  return { url: url.href, folder: join(stage.profile, 'portal'), ask, loopback, ownConsole };
}

/** Fills in Sell data, without sending it. */
export async function fillSale(seller, file, answers = {}) {
  await seller.page.evaluate(() => (location.hash = '#/products/new'));
  await seller.form.waitFor();
  if (await seller.form.getByLabel('Keywords').isHidden()) await seller.click('More options');
  const usual = { Sector: { option: 'S01' }, 'Kind of data': { option: 'ENTERPRISE_DATA' }, Price: '300' };
  await seller.fill({ 'Data file': file, ...usual, ...answers });
}

/** Registers and uploads a file, and gives the asset's code. */
export async function registerHosted(stage, seller, file, answers) {
  await fillSale(seller, file, answers);
  await seller.submit();
  await seller.sees('Buyers can download');
  return seller.page.url().split('/').pop();
}

/** The offices approve by command, and the seller signs on the product's open page. Gives the listing. */
export async function openListing(stage, seller, code) {
  const approve = (office, subject) => stage.play('cli', ['approve', subject, '--wait', '--as', office]);
  await approve('secrecy-authority', code);
  await approve('sector-authority', code);
  await seller.act('Put it on sale');
  const [{ id }] = (await stage.play('get', [`/v1/market/listings?asset=${code}`])).listings;
  await approve(EXCHANGE, id);
  return id;
}

export async function sellHosted(stage, seller, file, answers) {
  const code = await registerHosted(stage, seller, file, answers);
  return { code, listing: await openListing(stage, seller, code) };
}
