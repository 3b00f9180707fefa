// An office's revocation is a stop with the name "revocation/KEY". A product's owner appeals "revocation/grant/ID/PRODUCT".

/** The asset that a stop reaches from elsewhere, if its code follows the stop's own name. */
export const heirOf = (stop: string) => /^(?:[^/]+\/){2,}(\d{6}[0-9A-Z]{12})$/.exec(stop)?.[1];

/** The key of the record whose stops include this revocation. */
export function revocationTarget(stop: string): string {
  const [, kind, ...rest] = stop.split('/');
  return kind === 'grant' && rest[1] ? `asset/${rest[1]}` : [kind, ...rest].join('/');
}

/** A bank's correction of a credit is appealed as a revocation is. */
export const isCorrection = (stop: string) => stop.startsWith('revocation/correction/');
