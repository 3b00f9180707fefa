// The references by which a repeated refund is recognised. The console uses them too.

/**
 * Every program writes the first spelling. An earlier release of the command line wrote the second.
 * `part` is in minor units. Without it, all that is left goes back.
 */
export function refundReferences(order: string, part?: { amount: string; currency: string }): string[] {
  if (!part) return [`refund-${order}-rest`];
  return [`refund-${order}-${part.amount}`, `refund-${order}-${part.amount}${part.currency}`];
}
