// Short names for the types that are generated from docs/openapi.yaml.
import type * as api from "../generated/answers.js";
import type { components, paths } from "../generated/api.js";

type Json<Call> = Call extends { responses: { 200: { content: { "application/json": infer Body } } } } ? Body : never;

/** `T` where the question, or a check, has made sure of members that the document calls optional. */
export type Having<T, Member extends keyof T> = T & Required<Pick<T, Member>>;
/** `T` with a closer type for a member that the document leaves open. */
export type Retyped<T, Member extends keyof T, Type> = Omit<T, Member> & Record<Member, Type>;
/** An entry of /v1/records whose key says which record it holds. */
export type EntryOf<T> = Retyped<api.RecordEntry, "record", T>;
export type RecordsOf<T> = Retyped<api.RecordPage, "records", EntryOf<T>[]>;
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

// Released programs may import these names.
export type RawDeposit = api.Deposit;
export type RawEdition = api.Edition;
export type RawEditionPage = api.EditionPage;
export type RawHolding = api.Holding;
export type RawMeter = api.Meter;
export type RawSeries = api.Series;
export type RawTariff = { statement: Pick<api.StatementEntry["statement"], "signer" | "terms"> };
