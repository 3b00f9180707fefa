// Puts a seller's files where its buyers ask for them (docs/reference/delivery-protocol.md#uploads-to-a-host).
import { existsSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { attempt, check } from "../error.js";
import type * as api from "../generated/answers.js";
import { collect, parseJson } from "../http/nodes.js";
import { Editions } from "../trade/editions.js";
import { Listings } from "../trade/listings.js";
import type { Source } from "../trade/seller_requests.js";
import type { Session } from "../trade/session.js";
import { segment, sleep } from "../trade/values.js";
import { fingerprint, withFiles } from "./disk.js";
import { isStopped } from "./edition_folder.js";
import type { NodeSession } from "./node_session.js";
import type { ServedFiles } from "./served_files.js";
import { loadService, PinnedRequests, Service } from "./service.js";

const [PIECE_BYTES_MIN, PIECE_BYTES_FIRST, PIECE_BYTES_MAX] = [1 << 10, 256 << 10, 4 << 20];
const QUICK_MS = 4000;
const POLL_MS = 200;
const CHECKED_BYTES_PER_MS = 1000;

/** A seller has one address. Once that is a host's, buyers ask the host for every asset of that seller. */
export async function hostOf(session: Session, own: api.ServiceAnswer, asset: string): Promise<string | undefined> {
  const { host, hosted_assets } = own;
  if (!host || hosted_assets?.includes(asset)) return host || undefined;
  const listings = await new Listings(session).list(asset);
  check(
    !listings.some(({ seller, status }) => seller === session.organisation && status === "LISTED"),
    "NOT_HOSTED",
    `your buyers ask ${host}, which may not keep ${asset}; first repeat \`sell\` with \`host: "${host}"\``,
  );
  return undefined;
}

/** The source's `seller` is the host. It says how much it has, so an interrupted upload continues. */
export class Upload extends PinnedRequests {
  private pieceBytes = PIECE_BYTES_FIRST;
  private host?: Service;

  constructor(
    private readonly session: Session,
    source: Source,
    private readonly salt = "",
  ) {
    super(session, source);
  }

  run(path: string): Promise<void> {
    return withFiles(async () => {
      const file = await open(path);
      await this.send(file).finally(() => file.close());
    });
  }

  private async send(file: FileHandle): Promise<void> {
    const { size } = await file.stat();
    let offset = await this.patiently(() => this.sendPiece(size, 0, new Uint8Array()));
    for (let furthest = -1, deadline = 0; offset !== undefined; ) {
      const from = offset;
      // The host reads the whole file once more before it confirms it.
      const checkingMs = from === size ? size / CHECKED_BYTES_PER_MS : 0;
      if (from > furthest) [furthest, deadline] = [from, Date.now() + this.session.client.patienceMs + checkingMs];
      else {
        check(
          Date.now() < deadline,
          "TIMEOUT",
          `${this.source.seller} takes nothing more; repeat the call to continue`,
        );
        await sleep(POLL_MS);
      }
      offset = await this.patiently(async () => {
        const piece = Buffer.alloc(Math.min(this.pieceBytes, size - from));
        const { bytesRead } = await file.read(piece, 0, piece.length, from);
        return this.sendPiece(size, from, piece.subarray(0, bytesRead));
      });
    }
  }

  /** How many bytes the host has, or undefined once it has checked and stored all. */
  private async sendPiece(size: number, offset: number, body: Uint8Array): Promise<number | undefined> {
    const [{ seller: host, asset, content }, began] = [this.source, Date.now()];
    const path = `/v1/uploads/${segment(this.session.organisation)}/files/${segment(asset)}/${content}/${size}/${offset}`;
    const headers = async () => ({ ...(await this.signed(this.request(path))).headers, "X-Sanquan-Salt": this.salt });
    this.host ??= await Service.findHost(this.session, host);
    const reply = await collect(this.host.ask({ path, body, headers })).catch((error) => {
      [this.host, this.pieceBytes] = [undefined, Math.max(this.pieceBytes >> 2, PIECE_BYTES_MIN)];
      throw error;
    });
    if (Date.now() - began < QUICK_MS)
      this.pieceBytes = Math.min(Math.max(this.pieceBytes, 4 * body.length), PIECE_BYTES_MAX);
    const { stored, received = "" } = attempt(() => parseJson<{ stored?: unknown; received?: string }>(reply)) ?? {};
    if (stored === true) return undefined;
    check(/^\d{1,15}$/.test(received), "SELLER_ANSWER_INVALID", `${host} does not say how many bytes it has`);
    return Math.min(Number(received), size);
  }
}

/** Names the host of a listed asset, and uploads the registered `file` and every kept edition. */
export async function handToHost(
  session: NodeSession,
  source: Source,
  file: string,
  served?: ServedFiles,
): Promise<void> {
  const { seller: host, asset } = source;
  const own = await loadService(session, session.organisation);
  if (own.host !== host || !own.hosted_assets?.includes(asset))
    await session.client.send([{ host_asset: { asset, host } }], { wait: "sealed" });
  const program = session.program();
  if (program) return program.run(["serve", "upload", asset]);
  const salt = await served?.saltOf(asset);
  for (const { number, content } of (await new Editions(session).list(asset)).filter((one) => !isStopped(one))) {
    check(/^[0-9a-f]{64}$/.test(content), "BAD_ANSWER", "an edition's fingerprint is malformed");
    const kept = served && join(served.folder, "editions", asset, content);
    const upload = new Upload(session, { ...source, content }, salt);
    if (kept && existsSync(kept)) await upload.run(kept);
    else if (content === source.content) {
      // SECURITY: while we waited, the file may have become something that the host must not read.
      check((await fingerprint(file, salt, session.client.chain)) === content, "FILE_CHANGED", `${file} has changed`);
      await upload.run(file);
    } else
      session.warn(
        `edition ${number} of ${asset} is not on this machine; if the host lacks it too, \`publish\` it again`,
      );
  }
}
