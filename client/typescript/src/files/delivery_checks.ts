// What protects a buyer beyond the fingerprint. The program compares files with their inspection, promised columns and sample.
import { basename, resolve } from "node:path";
import { check, SanquanError } from "../error.js";
import { type Listing, Listings } from "../trade/listings.js";
import type { Order } from "../trade/orders.js";
import type { NodeSession } from "./node_session.js";

export interface AcceptanceOptions {
  /** Accepts even a file that differs from its signed inspection, its promised columns or its sample. */
  acceptAnyway?: boolean;
}

// A command line has a limited length.
const FILES_PER_RUN = 200;

/** What the command line shows before it asks for the order. */
export function warnOfTerms(session: NodeSession, { id, asset, vat, series, orderPrice, calls }: Listing): void {
  if ((orderPrice ?? calls?.price) && vat?.rate && !vat.included)
    session.warn(
      `${id} has ${vat.rate / 100}% VAT extra: you owe it outside the ledger, and your limit does not count it`,
    );
  if (series?.overdue)
    session.warn(
      `series ${asset} has been overdue since ${series.due?.toISOString()}; ask its seller whether more will come`,
    );
}

function isDescribed({ inspections, raw }: Listing): boolean {
  return Boolean(inspections?.counted ?? (inspections?.promisedColumns.length || raw.about?.has_sample));
}

/** Comes before the acceptance. `folder` is that of the file's series. */
export async function checkDelivery(
  session: NodeSession,
  { order, file, folder }: { order: Order; file: string; folder?: string },
  options: AcceptanceOptions & { inspect?: boolean; overwrite?: boolean; maxSize?: number },
): Promise<void> {
  if (order.status !== "DELIVERED") return;
  const [program, listing] = [
    session.program(),
    order.listing ? await new Listings(session).get(order.listing) : undefined,
  ];
  if (!program) {
    if (listing && isDescribed(listing))
      session.warn(
        `${basename(file)} has the registered fingerprint, but was not inspected: ${session.whyNoProgram()}`,
      );
    return;
  }
  // An archive leaves no deposit to complain about, so the program gets and compares all its editions now.
  const isArchive = listing?.series?.live && listing.plan?.historyMs && !listing.plan.subscription;
  const { overwrite, maxSize } = options;
  const out = folder && isArchive ? { out: resolve(folder), overwrite, "max-size": maxSize } : { out: resolve(file) };
  const flags = { ...out, inspect: true, yes: true, patience: `${Math.ceil(session.client.patienceMs / 1000) || 1}s` };
  const { checked } = await program.run<{ checked?: { differences: string[] } }>(["buy", order.id], flags);
  check(
    options.inspect || options.acceptAnyway || !checked?.differences.length,
    "NOT_AS_DESCRIBED",
    `${file} was not accepted. ${checked?.differences.join(" ")} Unless you call orders.complain("${order.id}", { reason }) ` +
      "before the deadline, the seller is paid. To keep the file, repeat the call with `acceptAnyway: true`.",
  );
}

/** The files are saved already, so a failed comparison must not hide their arrival from the caller. */
export async function warnOfMisdescribed(session: NodeSession, asset: string, files: string[]): Promise<void> {
  if (files.length === 0) return;
  const warn = (why: string) =>
    session.warn(`the data of ${asset} has the registered fingerprint, but was not inspected: ${why}`);
  try {
    const program = session.program();
    if (!program) return warn(session.whyNoProgram());
    for (let first = 0; first < files.length; first += FILES_PER_RUN)
      await program.run(["fetch", asset], {
        check: files.slice(first, first + FILES_PER_RUN).map((one) => resolve(one)),
      });
  } catch (error) {
    if (!(error instanceof SanquanError)) throw error;
    warn(error.message);
  }
}
