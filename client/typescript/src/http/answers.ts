// Short names for the types that are generated from docs/openapi.yaml.
import type { components, paths } from "../generated/api.js";

type Json<Call> = Call extends { responses: { 200: { content: { "application/json": infer Body } } } } ? Body : never;

export type Schemas = components["schemas"];
/** The answer to a GET, such as `Answer<"/v1/assets/{code}">`. */
export type Answer<Path extends keyof paths> = Json<paths[Path]["get"]>;
export type Status = Answer<"/v1/status">;
export type DryRun = Json<paths["/v1/transactions:dry-run"]["post"]>;
export type Prepared = Json<paths["/v1/transactions:prepare"]["post"]>;
export type Outcome = Schemas["Outcome"];
export type Problem = Schemas["Problem"];
export type Tables = Schemas["Tables"];
export type Row = Schemas["Table"]["rows"][number];
export type LedgerEvent =
  | { type: "block"; data: Schemas["BlockEvent"] }
  | { type: "alarm"; data: Schemas["AlarmEvent"] };
