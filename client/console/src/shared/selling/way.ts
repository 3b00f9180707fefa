// The node's answer about an asset's way from its registration to a sale.
import type { api, RawSale } from '@sanquan/client';

export type Step = api.SaleStep;

/** The answer of /v1/assets/{code}/steps. */
export type Way = RawSale;
