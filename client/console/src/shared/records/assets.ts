// The parts of the node's answers that the asset pages read (docs/QUERIES.md).
import type { Money, Text } from '../../frame';

export interface Share {
  organisation: string;
  basis_points: number;
}

export interface AssetRecord {
  owners: Share[];
  stage: string;
  level: string;
  access: string;
  certificate_until_ms?: string;
}

/** A reader that the stop does not concern sees only its kind, its form and its end. */
export interface Stop {
  stop: string;
  kind: string;
  form?: string;
  until_ms?: string;
  due_ms?: string;
  by?: string;
  reason?: string;
  appeal?: { decide_by_ms: string; by?: string; reason?: string };
  /** Those who decide see every party's open appeal. */
  appeals?: { by?: string; reason?: string }[];
  own_appeal?: { by?: string; reason?: string };
  may_appeal?: boolean;
  decision?: { by: string; reason?: string };
}

/** What the node tells members about an asset or a listing beyond its record. */
export interface Standing {
  effective_status: string;
  blocked_by?: string;
  stops?: Stop[];
}

export interface CopyAndOfficer {
  copy?: { copy_of: string; copy_title: string; owners_consent?: string; authority_decides?: string };
  officer_must_sign?: string;
}

export interface Asset extends Standing, CopyAndOfficer {
  code: string;
  sector: string;
  asset: AssetRecord;
  channel?: string;
  freeze?: { by: string; reason: string; ratified: boolean; until_ms: string };
  dataset: { dataset?: { title?: Text; license?: string; keywords?: string[] } };
  details?: { description?: Text; license_name?: string };
  gone?: boolean;
  revisions?: number;
  /** For an office whose review is open, and for any exchange. `sample` is a digest, or empty. */
  review?: { seller: string; sample: string; file: 'NOT_ASKED' | 'ASKED' | 'REFUSED' | 'AGREED' };
}

/** A payee who is not a party to the trade sees neither its buyer nor its price. */
export interface Trade {
  id: string;
  kind: string;
  time_ms: string;
  buyer?: string;
  price?: Money;
  /** How many calls it paid for. */
  calls?: string;
  paid?: { organisation: string; money: Money }[];
}

/** An asset that the reader may not see has only its code. */
export interface AssetEntry {
  code: string;
  title?: Text;
  asset?: AssetRecord;
  effective_status?: string;
  gone?: boolean;
  derivation?: { inputs?: { asset: string; grant: string }[] };
  trades?: Trade[];
  trades_left_off?: boolean;
  sources_left_off?: boolean;
}

/** A search adds the counts. */
export interface AssetsPage {
  assets: Required<AssetEntry>[];
  total?: number;
  facets?: Record<string, { value: string; count: number }[]>;
}

export interface Provenance {
  nodes: AssetEntry[];
  descendants?: AssetEntry[];
  descendants_left_off?: boolean;
}

export interface HistoryEntry {
  transaction_id: string;
  height: string;
  index: number;
  operation: number;
  time_ms: string;
  kind: string;
  code: string;
  done?: boolean;
  sender?: string;
  details?: Record<string, Record<string, unknown>>;
}

export interface Grant {
  id: string;
  state: string;
  effective_until_ms?: string;
  grant: {
    holder: string;
    grantor: string;
    right: string;
    actions?: string[];
    exclusive?: boolean;
    valid_from_ms: string;
    valid_until_ms: string;
    revoked_ms?: string;
  };
}

export interface Rights {
  at: string;
  state: string;
  owners?: Share[];
  grants: Grant[];
  proof_keys: string[];
  next_cursor?: string;
  stamp: { time_ms: string };
}
