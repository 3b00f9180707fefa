// An office's revocation is a stop with the name "revocation/KEY". A product's owner appeals "revocation/grant/ID/PRODUCT".

/** The key of the record whose stops include this revocation. */
export function revocationTarget(stop: string): string {
  const [, kind, ...rest] = stop.split('/');
  return kind === 'grant' && rest[1] ? `asset/${rest[1]}` : [kind, ...rest].join('/');
}

/** A bank's correction of a credit is appealed as a revocation is. */
export const isCorrection = (stop: string) => stop.startsWith('revocation/correction/');
