// Reads a paged route to its end. Where it cannot tell how the pages go on, it throws rather than end early.
import { setTimeout as pause } from "node:timers/promises";
import { attempt, check, SanquanError } from "../error.js";
import type { Query } from "../http/nodes.js";
import { type Duration, durationMs } from "../trade/values.js";
import type { CallAnswer } from "./answer.js";
import { type CallLink, type CallOptions, linkText, parseLink, PROTOCOL_HEADER, withQuery } from "./request.js";

export interface PageOptions extends Pick<CallOptions, "path" | "query" | "json" | "headers" | "id"> {
  /** Gives the next page's link, or the query parameters that change for it. No value, also for every parameter, ends the pages. */
  nextPage?: (page: CallAnswer) => string | Record<string, Query[string] | null> | null | undefined;
  /** How long to wait for each page if the service sends Retry-After. Two minutes by default. */
  wait?: Duration;
}

const NEXT_LINKS = ["next", "next_url", "nextLink", "@odata.nextLink", "links/next", "_links/next", "paging/next"];
const SIGNS_OF_MORE = ["next_page", "next_cursor", "nextCursor", "next_page_token", "nextPageToken", "has_more"];
const REDIRECTS_MAX = 5;
const ADVICE = "pass `nextPage` to say how the pages go on";

function member(value: unknown, name: string): unknown {
  return (value as Record<string, unknown> | undefined)?.[name];
}

/** A link, a sign of further pages such as a cursor, or nothing. */
function statedNext({ links, headers, json }: CallAnswer, isFirst: boolean): unknown {
  if (links.next) return links.next;
  const document = attempt(json);
  for (const names of [...NEXT_LINKS, ...SIGNS_OF_MORE]) {
    const found = names.split("/").reduce(member, document);
    if (found !== undefined) return member(found, "href") === undefined ? found : member(found, "href");
  }
  check(
    headers.has(PROTOCOL_HEADER) || !isFirst,
    "UNSUPPORTED",
    `the seller's \`sanquan serve\` is too old to pass a link to the next page; ${ADVICE}`,
  );
  return headers.get("X-Next-Cursor") || headers.get("X-Next-Page");
}

export class Pager {
  constructor(
    private readonly call: (link: CallLink, number: number) => Promise<CallAnswer>,
    private readonly routes: string[],
    private readonly options: PageOptions,
  ) {}

  async *read(first: CallLink): AsyncGenerator<CallAnswer> {
    const seen = new Set<string>();
    for (let link: CallLink | undefined = first, redirects = 0; link; ) {
      const text = linkText(link);
      check(
        !seen.has(text) && redirects <= REDIRECTS_MAX,
        "SELLER_ANSWER_INVALID",
        `the pages run in a circle at ${text}`,
      );
      const page = await this.whenReady(link, seen.add(text).size);
      const [{ status }, location] = [page, page.headers.get("Location")];
      if (page.charged) {
        yield page;
        [link, redirects] = [this.after(link, page, seen.size === 1), 0];
      } else if (status < 400 && location) {
        [link, redirects] = [this.resolve(link, location), redirects + 1];
      } else {
        const said = JSON.stringify(page.text().slice(0, 200));
        throw new SanquanError("CALL_FAILED", `the service answered ${text} with HTTP ${status}: ${said}`, { status });
      }
    }
  }

  private async whenReady(link: CallLink, number: number): Promise<CallAnswer> {
    for (const deadline = performance.now() + durationMs(this.options.wait ?? "2m"); ; ) {
      try {
        return await this.call(link, number);
      } catch (error) {
        const { retryAfterMs = Infinity } = error as SanquanError;
        if (performance.now() + retryAfterMs > deadline) throw error;
        await pause(Math.max(retryAfterMs, 250));
      }
    }
  }

  private after(link: CallLink, page: CallAnswer, isFirst: boolean): CallLink | undefined {
    const { nextPage } = this.options;
    const step = nextPage ? nextPage(page) : statedNext(page, isFirst);
    if (!step) return undefined;
    if (!nextPage || typeof step !== "object")
      return this.resolve(link, typeof step === "string" ? step : JSON.stringify(step));
    const changes = Object.entries(step).map(([name, value]) => [name, value ?? undefined]);
    return changes.some(([, value = ""]) => value !== "") ? withQuery(link, Object.fromEntries(changes)) : undefined;
  }

  private resolve(current: CallLink, text: string): CallLink {
    const link = parseLink(text.split("#")[0]);
    const end = link.values.filter(Boolean).at(-1) ?? link.route;
    const isSold = text.startsWith("/") && this.routes.includes(link.route);
    if (isSold && (link.route === current.route || end !== current.route)) return link;
    // A link in a body may have the service's own path, as /stations/17/readings for the route `readings`. Only its query is used.
    check(
      link.query && ["", current.route, current.values.at(-1)].includes(end),
      "CALL_ROUTE_UNKNOWN",
      `more pages follow, but ${JSON.stringify(text.slice(0, 200))} is not a link to a sold route; ${ADVICE}`,
    );
    return { ...current, query: link.query };
  }
}
