// The parameters of an API's routes, as its seller's delivery service publishes them.
import { visible } from '../../frame';
import { askSeller, SellerProblem } from '../../shared/downloads/seller';
import { askSigned } from '../../shared/downloads/signed';
import type { Listing } from '../../shared/records/records';

const GUIDES_BYTES_MAX = 256 << 10;
const ITEMS_MAX = 256;

export interface Parameter {
  name: string;
  place: string;
  required: boolean;
  type: string;
  description: string;
  usual: string;
  values: string[];
}

export interface Guide {
  description: string;
  parameters: Parameter[];
  /** What follows `sanquan call LISTING`, quoted for a shell. */
  call: string;
}

// SECURITY: the seller chooses every value, and its type too.
const textOf = (value: unknown) => (typeof value === 'string' ? visible(value) : '');
const itemsOf = (value: unknown): unknown[] => (Array.isArray(value) ? value.slice(0, ITEMS_MAX) : []);
const recordsOf = (value: unknown) => itemsOf(value).map((item) => Object(item) as Record<string, unknown>);

/** SECURITY: people paste the call into a shell. No word may end its quotes, become an option, or name a file with @. */
function callOf(name: string, route: Record<string, unknown>): string {
  const [example, type, body] = [route.example, route.body_type, route.body_example].map(textOf);
  const target = example.split(/[/?]/)[0] === name && /^[\w.~%/?=&-]+$/.test(example) ? example : name;
  // `sanquan call` encodes Chinese by itself, so the example can stay readable.
  const words = [target.replace(/%E[4-9](?:%[89AB][\dA-F]){2}/g, decodeURIComponent)];
  if (/^[\w.+/;= -]+$/.test(type))
    words.push('--header', `Content-Type: ${type}`, '--data', /^[\w{[][^'‘’‚‛\\\n]*$/.test(body) ? body : '@FILE');
  return words.map((word) => (/^[\w./@-]+$/.test(word) ? word : `'${word}'`)).join(' ');
}

function guideOf(name: string, route: Record<string, unknown>): Guide {
  const parameters = recordsOf(route.parameters).map((one) => ({
    name: textOf(one.name),
    place: textOf(one.in),
    required: one.required === true,
    type: textOf(one.type),
    description: textOf(one.description),
    usual: textOf(one.default),
    values: itemsOf(one.values).map(textOf),
  }));
  return { description: textOf(route.description), parameters, call: callOf(name, route) };
}

/** By the routes' names. A member says who it is only if a visitor is refused. */
export async function loadGuides({ id, seller, terms, calls }: Listing): Promise<Map<string, Guide>> {
  const target = `/v1/routes/${encodeURIComponent(terms.asset)}?listing=${encodeURIComponent(id)}`;
  const answer = await askSeller(seller, target).catch((error: unknown) => {
    if (!(error instanceof SellerProblem) || error.code !== 'FORBIDDEN') throw error;
    return askSigned(seller, target);
  });
  if (Number(answer.headers.get('Content-Length') ?? Infinity) > GUIDES_BYTES_MAX) {
    await answer.body?.cancel();
    return new Map();
  }
  const routes = recordsOf((await answer.json())?.routes);
  return new Map(calls?.routes.map(({ name }) => [name, guideOf(name, routes.find((one) => one.name === name) ?? {})]));
}
