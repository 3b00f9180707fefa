// The answer to a paid call: its headers, its links, and its body once it is unpacked.
import { promisify } from "node:util";
import { gunzip, inflate, inflateRaw } from "node:zlib";
import { SanquanError } from "../error.js";
import { ANSWER_BYTES_MAX, retryAfterMs } from "../http/nodes.js";
import type { CallRequest } from "./request.js";

/** What the seller's service said. */
export interface CallAnswer {
  id: string;
  status: number;
  contentType: string;
  headers: Headers;
  /** The Link header by relation, such as `next` (RFC 8288). `call` takes a link that begins with a slash. */
  links: Record<string, string | undefined>;
  /** How long the service asks you to wait. */
  retryAfterMs?: number;
  body: Uint8Array;
  /** A status of 2xx is charged, once for each id; a 3xx or 4xx is free. */
  charged: boolean;
  /** This is the stored answer of an earlier attempt. */
  repeated: boolean;
  text(): string;
  json<T = unknown>(): T;
}

export const ANSWER_HEADER = "X-Sanquan-Answer";

const LINK = /<([^<>]*)>((?:"(?:[^"\\]|\\.)*"|[^",<])*)/g;
const LINK_PARAMETER = /;\s*([\w*-]+)\s*=\s*("(?:[^"\\]|\\.)*"|[^;\s]*)/g;
const ZLIB_METHOD = 8;

function parseLinks(header: string): CallAnswer["links"] {
  const pairs = [...header.matchAll(LINK)].flatMap(([, target, parameters]) => {
    const relations = [...parameters.toLowerCase().matchAll(LINK_PARAMETER)].find(([, name]) => name === "rel")?.[2];
    return (relations?.match(/[^\s"]+/g) ?? []).map((relation) => [relation, target]);
  });
  return Object.fromEntries(pairs.reverse()); // the first link of a relation counts
}

/** Undoes gzip and deflate, and corrects `headers`. Any other encoding, and a range of bytes, stay as they came. */
async function unpack(packed: Uint8Array, headers: Headers): Promise<Uint8Array> {
  const encoding = headers.get("Content-Encoding")?.toLowerCase() ?? "";
  const isPart = headers.get("Content-Range")?.startsWith("bytes");
  if (!["gzip", "x-gzip", "deflate"].includes(encoding) || packed.length === 0 || isPart) return packed;
  // Some servers leave out the wrapper of deflate (RFC 9110 section 8.4.1.2).
  const inflateEither = (packed[0] & 0x0f) === ZLIB_METHOD ? inflate : inflateRaw;
  const undo = encoding === "deflate" ? promisify(inflateEither) : promisify(gunzip);
  const body = await undo(packed, { maxOutputLength: ANSWER_BYTES_MAX }).catch((cause) => {
    const fault = cause instanceof RangeError ? "unpacks to more than 64 MiB" : `is not valid ${encoding}`;
    const message = `the answer ${fault}; \`raw: true\` gives its bytes as they are`;
    throw new SanquanError("SELLER_ANSWER_INVALID", message, { cause });
  });
  headers.delete("Content-Encoding");
  headers.set("Content-Length", String(body.length));
  return new Uint8Array(body);
}

export async function readAnswer(
  { id, raw }: CallRequest,
  status: number,
  headers: Headers,
  bytes: Uint8Array,
): Promise<CallAnswer> {
  const body = raw ? bytes : await unpack(bytes, headers);
  const text = () => new TextDecoder().decode(body);
  return {
    id,
    status,
    contentType: headers.get("Content-Type") ?? "",
    headers,
    links: parseLinks(headers.get("Link") ?? ""),
    retryAfterMs: retryAfterMs(headers),
    body,
    charged: headers.get(ANSWER_HEADER) !== "free",
    repeated: headers.get(ANSWER_HEADER) === "repeated",
    text,
    json: () => JSON.parse(text()),
  };
}
