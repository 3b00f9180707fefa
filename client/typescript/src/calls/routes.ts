// The parameters of a listing's routes, which the seller's service publishes free of charge.
import { check } from "../error.js";
import { PinnedRequests } from "../files/service.js";
import type { CallRoute } from "../generated/decoded.js";
import type { Listing } from "../trade/listings.js";
import type { Session } from "../trade/session.js";
import type { PathValue } from "./request.js";

export interface Parameter {
  name: string;
  /** "path", "query", "header" or "body". */
  place: string;
  required: boolean;
  type: string;
  description: string;
  example: string;
  default: string;
  /** The allowed ones, if they are few. */
  values: string[];
}

/** A route with what its seller says of it. */
export interface DescribedRoute extends CallRoute {
  description: string;
  /** `call` takes it as it is. */
  example: string;
  bodyType: string;
  bodyExample: string;
  /** Path parameters come first, in their order. */
  parameters: Parameter[];
}

type Raw = Record<string, unknown>;

const text = (value: unknown) => (typeof value === "string" ? value : "");
const listed = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const objects = (value: unknown) => listed(value).filter((one): one is Raw => one instanceof Object);

function describe(route: CallRoute, raw: Raw = {}): DescribedRoute {
  return {
    ...route,
    description: text(raw.description),
    example: text(raw.example),
    bodyType: text(raw.body_type),
    bodyExample: text(raw.body_example),
    parameters: objects(raw.parameters).map((one) => ({
      name: text(one.name),
      place: text(one.in),
      required: one.required === true,
      type: text(one.type),
      description: text(one.description),
      example: text(one.example),
      default: text(one.default),
      values: listed(one.values).filter((value) => typeof value === "string"),
    })),
  };
}

/** Only the ledger says which routes are sold. */
export async function loadRoutes(session: Session, { id, seller, asset, calls }: Listing): Promise<DescribedRoute[]> {
  check(calls, "CALLS_NOT_OFFERED", `${id} sells no calls; \`buy\` downloads its file`);
  const published = await new PinnedRequests(session, { seller, asset, content: "" }).loadRoutes(id);
  const byName = new Map(objects(published.routes).map((one) => [one.name, one]));
  return calls.routes.map((route) => describe(route, byName.get(route.name)));
}

export function inPathOrder(routes: DescribedRoute[], route: string, values: Record<string, PathValue>): PathValue[] {
  const parameters = routes.find(({ name }) => name === route)?.parameters ?? [];
  const names = parameters.filter(({ place }) => place === "path").map(({ name }) => name);
  check(
    names.length === Object.keys(values).length && names.every((name) => Object.hasOwn(values, name)),
    "BAD_REQUEST",
    `the path of ${route} takes ${names.join(", ") || "no named value"}`,
  );
  return names.map((name) => values[name]);
}
