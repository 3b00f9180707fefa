// The parts of the node's answers that the asset pages read (docs/reference/queries.md).
import type { api, Having } from '@sanquan/client';

/** What the node tells members about an asset or a listing beyond its record. */
export type Standing = Pick<api.Asset, 'effective_status' | 'blocked_by' | 'stops'>;

export type CopyAndOfficer = Pick<api.Asset, 'copy' | 'officer_must_sign'>;

export type Rights = Having<api.RightsPage, 'state'>;
