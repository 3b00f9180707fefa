// Goal: the client gets through web proxies and slow links with its pins intact, and says why when it cannot.
// Method: scripted TLS servers stand behind a proxy on loopback. Their published port hangs up, so only the proxy leads to them.
import assert from "node:assert/strict";
import { createServer as createProxy } from "node:http";
import { connect, createServer } from "node:net";
import { test } from "node:test";
import { inspect } from "node:util";
import { parseConfig } from "../dist/files/config_file.js";
import { Nodes } from "../dist/http/nodes.js";
import { waysTo } from "../dist/http/web_proxy.js";
import { Client } from "../dist/index.js";
import { pinnedFetch } from "../dist/node.js";
import { apiAt, CASES, CHAIN, listen, PAID, PEM, PIN, serve } from "./scripted.mjs";

async function behindProxy(script, variable = "SANQUAN_PROXY", credentials = "%E6%9D%8E:p%40ss@") {
  const server = await serve(...script);
  const way = { seen: server.seen, tunnels: 0, direct: 0, isSilent: false };
  const proxy = createProxy().on("connect", ({ headers }, near) => {
    way.tunnels++;
    near.on("error", () => undefined);
    if (headers["proxy-authorization"] !== `Basic ${Buffer.from("李:p@ss").toString("base64")}`)
      return near.end("HTTP/1.1 407 Who\r\n\r\n");
    near.write("HTTP/1.1 200 OK\r\n\r\n");
    const far = connect(Number(server.address.split(":")[1]), "127.0.0.1").unref();
    return near.pipe(far.on("error", () => near.destroy())).pipe(near);
  });
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) process.env[name] = "";
  process.env[variable] = `http://${credentials}${await listen(proxy)}`;
  const firewall = createServer((socket) => {
    way.direct++;
    if (!way.isSilent) socket.destroy();
  });
  return Object.assign(way, { address: await listen(firewall) });
}

function reader(address, identity = { pin: PIN }) {
  const url = `https://${address}`;
  return new Client({ chain: CHAIN, nodes: [url], fetch: pinnedFetch([{ url, ...identity }]) });
}

/** Sends ten bytes a second, and hangs up after `count` of them. */
const trickle = (count, length) => (_request, response) => {
  let sent = 0;
  response.writeHead(200, { ...PAID, "Content-Length": length });
  const timer = setInterval(() => (sent++ < count ? response.write("x") : response.destroy()), 100);
  response.on("close", () => clearInterval(timer));
};

test("the environment chooses the ways", () => {
  for (const [address, environment, order, unused] of CASES.ways) {
    const ways = waysTo(address, environment, false);
    assert.equal(ways.order.map((way) => way?.name.split(" ")[3] ?? "direct").join(" "), order);
    assert.match(ways.unused, new RegExp(unused || "^$"));
  }
  for (const [address, NO_PROXY, isExempt] of CASES.exceptions)
    assert.equal(waysTo(address, { SANQUAN_PROXY: "gate", NO_PROXY }, true).unused !== "", isExempt, NO_PROXY);
  assert.throws(() => waysTo("far:1", { SANQUAN_PROXY: "socks5://gate" }, true), { code: "BAD_PROFILE" });
});

test("reads and events pass, and the password stays at the proxy", async () => {
  const way = await behindProxy([
    [200, { height: "7" }],
    [200, Buffer.from('event: block\ndata: {"height":"1"}\n\n')],
  ]);
  assert.equal((await reader(way.address).status()).height, "7");
  const events = reader(way.address, { ca: PEM }).events({ after: 0, onRetry: assert.ifError });
  assert.equal((await events.next()).value.data.height, "1");
  await events.return();
  assert.deepEqual([way.tunnels, way.direct, way.seen[0].headers["proxy-authorization"]], [2, 0, undefined]);
});

test("an impostor in the tunnel receives nothing", async () => {
  const { address, seen } = await behindProxy([[200, {}]]);
  await assert.rejects(reader(address, { pin: "00" }).status(), { code: "WRONG_SERVER", message: /inspects TLS/ });
  await assert.rejects(reader(address, {}).status(), { code: "UNREACHABLE" });
  assert.deepEqual(seen, []);
});

test("a silent direct way is tried once", async () => {
  const way = Object.assign(await behindProxy([[200, "rain", PAID]], "https_proxy"), { isSilent: true });
  for (const api of [apiAt(way.address), apiAt(way.address)]) assert.equal((await api.call("stations")).json(), "rain");
  assert.equal(way.direct, 1);
});

test("a wrong password is named and not repeated", async () => {
  const way = await behindProxy([[200, {}]], "https_proxy", "li:secret@");
  const error = await apiAt(way.address, 300)
    .call("stations")
    .catch((failure) => failure);
  assert.match(error.message, /direct connection failed.*refused the user and password/);
  assert.doesNotMatch(inspect(error, { depth: 9 }), /secret|Basic/);
  assert.deepEqual([error.code, error.callId, way.tunnels], ["SELLER_UNREACHABLE", undefined, 1]);
});

test("an unused proxy is named", async () => {
  const { address } = await behindProxy([[200, {}]], "http_proxy");
  await assert.rejects(reader(address).status(), /http_proxy was not used/);
  await assert.rejects(apiAt(address, 0).call("stations"), /http_proxy was not used/);
});

test("a slow answer outlasts the limit on silence", async () => {
  const url = `https://${(await serve(trickle(25, 25))).address}`;
  assert.equal((await new Nodes([url], pinnedFetch([{ url, pin: PIN }])).ask({ path: "/", idleMs: 2000 })).length, 25);
});

test("a paid answer is fetched again after late cuts", async () => {
  const { address, seen } = await serve(trickle(20, 25), trickle(20, 25), [200, "rain", PAID]);
  const api = apiAt(address, 1900);
  const { id } = await api.call("stations");
  assert.deepEqual([seen.map(({ headers }) => headers["x-sanquan-call"]), api.callsLeft], [[id, id, id], 99]);
});

test("hidden mistakes in a configuration are named", () => {
  for (const [encoding, text, cause, isHarmless] of CASES.configurations) {
    for (const isForServe of [true, false]) {
      const parse = () => parseConfig("f", Buffer.from(text, encoding), { isForServe });
      if (cause && (isForServe || !isHarmless)) assert.throws(parse, new RegExp(cause));
      else assert(parse().a);
    }
  }
});
