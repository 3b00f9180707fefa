// Reads from the environment which ways lead to a server: direct, through a web proxy, or one after the other. Node.js only.
// `sanquan` follows the same rule (docs/reference/configuration.md).
import { BlockList, isIP } from "node:net";
import { attempt, check } from "../error.js";

/** Tinyproxy answers a wrong password with 401. */
export const LOGIN_STATUSES = [401, 407];

const OWN_VARIABLE = "SANQUAN_PROXY";
const SHARED_VARIABLES = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "http_proxy", "HTTP_PROXY"];
const PROXY_URL = /^(?:http:\/\/)?(?:([^/]*)@)?([\w.-]+|\[[0-9a-f:.]+\])(?::(\d{1,5}))?\/?$/i;
const FORM = "http://[USER:PASSWORD@]HOST:PORT";

/** `name` is for messages, and has no credentials. */
export type WebProxy = { host: string; port: number; name: string; authorization?: string };

/** In `order`, undefined is the direct connection. `unused` says why a proxy that is set is not among them. */
export type Ways = { order: (WebProxy | undefined)[]; unused: string };

function parseProxy(variable: string, url: string): WebProxy | undefined {
  const [, credentials, host, port = "80"] = PROXY_URL.exec(url) ?? [];
  if (!host || Number(port) === 0 || Number(port) > 65_535) return undefined;
  const proxy = { host: split(host)[0], port: Number(port), name: `the web proxy ${host}:${port} (${variable})` };
  if (!credentials) return proxy;
  const bytes = Buffer.from(credentials.includes(":") ? credentials : `${credentials}:`)
    .toString("latin1")
    .replace(/%([0-9a-f]{2})/gi, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
  return { ...proxy, authorization: `Basic ${btoa(bytes)}` };
}

/** The host, and the port if there is one. Only brackets let a port follow an IPv6 address. */
function split(address: string): [string, string] {
  const [, host = address, port = ""] = /^(\[.*\]|[^:]*):(\d+)$/.exec(address) ?? [];
  return [host.toLowerCase().replace(/^\*?\.|[[\]]|\.$/g, ""), port];
}

function isWithin(host: string, network: string): boolean {
  const [family, allBits] = isIP(host) === 6 ? (["ipv6", "128"] as const) : (["ipv4", "32"] as const);
  const [[first, bits = allBits], list] = [network.split("/"), new BlockList()];
  attempt(() => list.addSubnet(first, parseInt(bits, 10), family));
  return list.check(host, family);
}

function isListed(address: string, entries: string): boolean {
  const [host, port] = split(address);
  return (entries.match(/[^\s,]+/g) ?? [])
    .map(split)
    .filter(([, onlyPort]) => !onlyPort || onlyPort === port)
    .some(([name]) => name === "*" || (isIP(host) ? isWithin(host, name) : `.${host}`.endsWith(`.${name}`)));
}

/** Throws BAD_PROFILE if SANQUAN_PROXY is malformed. Other programs share the other variables, so those never throw. */
export function waysTo(address: string, environment: Record<string, string | undefined>, isSeller: boolean): Ways {
  const firstSet = (...names: string[]) =>
    names.map((name) => [name, environment[name]?.trim() ?? ""]).find(([, text]) => text) ?? ["", ""];
  const own = firstSet(OWN_VARIABLE)[1];
  const isOff = own.toLowerCase() === "none";
  const [variable, url] = own && !isOff ? [OWN_VARIABLE, own] : firstSet(...SHARED_VARIABLES);
  const unused = (reason: string) => ({
    order: [undefined],
    unused: variable && `the web proxy in ${variable} was not used, because ${reason}`,
  });
  if (isOff) return unused(`${OWN_VARIABLE} is none`);
  if (variable.toLowerCase() === "http_proxy") return unused("that variable is for plain HTTP; set https_proxy too");
  const proxy = parseProxy(variable, url);
  check(proxy || !own, "BAD_PROFILE", `${OWN_VARIABLE} must be none or ${FORM}`);
  if (!proxy) return unused(`it does not have the form ${FORM}`);
  const [listName, exceptions] = firstSet("no_proxy", "NO_PROXY");
  if (isListed(address, exceptions)) return unused(`${listName} exempts this address`);
  if (own) return { order: [proxy], unused: "" };
  if (!isSeller && isListed(address, "localhost 127.0.0.0/8 ::1"))
    return unused(`the node is on this machine; set ${OWN_VARIABLE} to use it all the same`);
  return { order: [undefined, proxy], unused: "" };
}

/** What a proxy's answer to CONNECT means. */
export function explainRefusal({ name, authorization }: WebProxy, status: number): string {
  if (LOGIN_STATUSES.includes(status) && authorization) return `${name} refused the user and password (HTTP ${status})`;
  if (LOGIN_STATUSES.includes(status))
    return `${name} wants a user and password (HTTP ${status}); write them as http://USER:PASSWORD@HOST:PORT`;
  if (status === 403)
    return `${name} forbids this connection (HTTP 403); ask its administrator to allow CONNECT to this host and port`;
  return `${name} did not reach the server (HTTP ${status})`;
}
