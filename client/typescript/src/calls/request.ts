// Turns a route, its path values and the caller's options into what a paid call sends (docs/reference/call-protocol.md).
import { randomBytes } from "node:crypto";
import { utf8 } from "../bytes.js";
import { attempt, check } from "../error.js";
import type { Query } from "../http/nodes.js";

export type PathValue = string | number | bigint;

export interface CallOptions {
  /** The values of the route's path parameters, in their order or by name. */
  path?: PathValue[] | Record<string, PathValue>;
  query?: Query;
  /** For a POST route: a value to send as JSON, or a `body` with its `contentType`. */
  json?: unknown;
  body?: Uint8Array | string;
  contentType?: string;
  accept?: string;
  /** Those that reach the service, such as If-None-Match, Range and Prefer. */
  headers?: Record<string, string>;
  /** The same id gets the same answer and is paid once, also in a later program. */
  id?: string;
  /** Leaves a compressed answer as it came. */
  raw?: boolean;
}

/** /ROUTE/VALUE?QUERY. The values are plain text, while the query stays encoded as the service wrote it. */
export type CallLink = { route: string; values: string[]; query: string };

export type CallRequest = {
  id: string;
  link: string;
  body?: Uint8Array;
  headers: Record<string, string>;
  raw: boolean;
};

export const PROTOCOL_HEADER = "X-Sanquan-Protocol";

const BODY_BYTES_MAX = 256 << 10;
const VALIDATORS = ["If-Match", "If-Modified-Since", "If-None-Match", "If-Range", "If-Unmodified-Since"];
const PASSED_HEADERS = ["Accept", "Accept-Encoding", ...VALIDATORS, "Prefer", "Range", "Range-Unit"];
const NOT_A_VALUE = /^\.*$|^ | $|[/\\;?#\p{Cc}\p{Cs}]|%[0-9A-Za-z]/u;

function decoded(text: string): string {
  return attempt(() => decodeURIComponent(text)) ?? text;
}

export function parseLink(text: string): CallLink {
  const [path, ...query] = text.split("?");
  const [route, ...values] = path.replace(/^\//, "").split("/").map(decoded);
  return { route, values, query: query.join("?").replaceAll("#", "%23") };
}

/** Parameters of the same name are replaced. */
export function withQuery(link: CallLink, query: Query): CallLink {
  const kept = link.query.split("&").filter((pair) => pair && !Object.hasOwn(query, decoded(pair.split("=")[0])));
  const added = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : `${encodeURIComponent(name)}=${encodeURIComponent(String(value))}`,
  );
  return { ...link, query: [...kept, ...added].join("&") };
}

/** Throws BAD_REQUEST for a value that could lead to another path. */
export function linkText({ route, values, query }: CallLink): string {
  for (const value of values) {
    check(
      !NOT_A_VALUE.test(value),
      "BAD_REQUEST",
      `${JSON.stringify(value.slice(0, 200))} cannot stand in a path: a value is not empty or only dots, ` +
        "has no blank at an end, and holds no / \\ ; ? #, control character or percent escape",
    );
  }
  return `/${[route, ...values].map(encodeURIComponent).join("/")}${query && "?"}${query}`;
}

/** Refuses a header that `serve` would drop, because the caller would pay for an answer that ignores it. */
function callHeaders({ accept = "*/*", headers: given }: CallOptions): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [written, value] of Object.entries({ Accept: accept, ...given })) {
    const name = PASSED_HEADERS.find((one) => one.toLowerCase() === written.toLowerCase());
    check(name, "BAD_REQUEST", `"${written}" does not reach the seller's service; ${PASSED_HEADERS.join(", ")} do`);
    check(
      typeof value === "string" && /^[\t -~]*$/.test(value),
      "BAD_REQUEST",
      `${name} must be one line of ASCII text`,
    );
    headers[name] = value;
  }
  // A part of a compressed answer cannot be unpacked.
  return { ...(!headers.Range && { "Accept-Encoding": "gzip" }), ...headers, [PROTOCOL_HEADER]: "2" };
}

export function makeRequest(method: string, link: CallLink, options: CallOptions): CallRequest {
  const { id = randomBytes(16).toString("hex"), json, raw = false } = options;
  check(/^[!-~]{1,128}$/.test(id), "BAD_REQUEST", "an id has 1 to 128 visible ASCII characters");
  const { body = "", contentType = "application/octet-stream" } =
    json === undefined ? options : { body: JSON.stringify(json), contentType: "application/json" };
  check(/^[ -~]*$/.test(contentType), "BAD_REQUEST", "a media type has only ASCII characters");
  const [bytes, isPost] = [typeof body === "string" ? utf8(body) : body, method === "POST"];
  check(
    bytes.length <= (isPost ? BODY_BYTES_MAX : 0),
    "BAD_REQUEST",
    "only a POST route takes a body, of at most 256 KiB",
  );
  const headers = { ...callHeaders(options), "X-Sanquan-Call": id, ...(isPost && { "Content-Type": contentType }) };
  return { id, link: linkText(link), body: isPost ? bytes : undefined, headers, raw };
}
