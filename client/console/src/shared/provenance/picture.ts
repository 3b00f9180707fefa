// Lays out a provenance answer in linear time: sources on the left, products and buyers on the right.
import type { api } from '@sanquan/client';

export const BOX = { width: 230, height: 58 };
const STEP = { x: 380, y: 74 };
const MARGIN = 20;

export interface Box {
  id: string;
  role: 'subject' | 'source' | 'product' | 'buyer';
  /** For a buyer, the asset that it paid for. */
  entry: api.ProvenanceNode;
  buyer?: string;
  trades: api.Trade[];
  refunds: api.Trade[];
  x: number;
  y: number;
}

/** A grant or a payment between two boxes, of which `inner` is nearer to the subject. */
export interface Arrow {
  inner: Box;
  outer: Box;
}

export interface Picture {
  boxes: Box[];
  arrows: Arrow[];
  width: number;
  height: number;
}

function groupBy<T, K>(items: T[], keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item)) ?? [];
    group.push(item);
    groups.set(keyOf(item), group);
  }
  return groups;
}

function assetBox(entry: api.ProvenanceNode, role: Box['role']): Box {
  return { id: entry.code, role, entry, trades: entry.trades ?? [], refunds: entry.refunds ?? [], x: 0, y: 0 };
}

// A buyer gets a box beside each asset that it paid for, so that payments never cross.
function payments(inner: Box): Arrow[] {
  const refunds = groupBy(inner.refunds, (refund) => refund.buyer ?? '');
  return [...groupBy(inner.trades, (trade) => trade.buyer ?? '')].map(([buyer, trades]) => ({
    inner,
    outer: { ...inner, id: `${inner.id}/${buyer}`, role: 'buyer', buyer, trades, refunds: refunds.get(buyer) ?? [] },
  }));
}

function derivations(boxes: Box[]): { source: Box; product: Box }[] {
  const byCode = new Map(boxes.map((box) => [box.id, box]));
  return boxes.flatMap((product) =>
    (product.entry.derivation?.inputs ?? []).flatMap((input) => {
      const source = byCode.get(input.asset);
      return source ? [{ source, product }] : [];
    }),
  );
}

// Each box hangs from the last of its inner neighbours to be reached, so that every arrow leads outwards.
function spanningTree(subject: Box, arrows: Arrow[]): Map<Box, Box[]> {
  const outgoing = groupBy(arrows, (arrow) => arrow.inner);
  const waiting = groupBy(arrows, (arrow) => arrow.outer);
  const tree = new Map<Box, Box[]>([[subject, []]]);
  for (const [box, children] of tree) {
    for (const { outer } of outgoing.get(box) ?? []) {
      waiting.get(outer)?.pop();
      if (waiting.get(outer)?.length === 0 && !tree.has(outer)) {
        children.push(outer);
        tree.set(outer, []);
      }
    }
  }
  return tree;
}

/** Places one side around the subject, which stays at (0, 0), and returns its boxes in reading order. */
function placeSide(subject: Box, arrows: Arrow[], direction: 1 | -1): Box[] {
  const tree = spanningTree(subject, arrows);
  const placed: Box[] = [];
  let rows = 0;
  const place = (box: Box, column: number): void => {
    const first = rows;
    placed.push(box);
    for (const child of tree.get(box) ?? []) place(child, column + direction);
    rows = Math.max(rows, first + 1);
    box.x = column * STEP.x;
    box.y = ((first + rows - 1) / 2) * STEP.y;
  };
  place(subject, 0);
  const middle = subject.y;
  for (const box of placed) box.y -= middle;
  return placed.slice(1);
}

/** The subject is the first box. */
export function makePicture(answer: api.Provenance): Picture {
  const upstream = answer.nodes.map((entry, index) => assetBox(entry, index === 0 ? 'subject' : 'source'));
  const subject = upstream[0];
  if (!subject) return { boxes: [], arrows: [], width: 0, height: 0 };
  const downstream = [subject, ...(answer.descendants ?? []).map((entry) => assetBox(entry, 'product'))];
  const left = derivations(upstream).map(({ source, product }) => ({ inner: product, outer: source }));
  const right = [
    ...derivations(downstream).map(({ source, product }) => ({ inner: source, outer: product })),
    ...downstream.flatMap(payments),
  ];
  const boxes = [subject, ...placeSide(subject, left, -1), ...placeSide(subject, right, 1)];
  const corner = { x: Math.min(...boxes.map((box) => box.x)), y: Math.min(...boxes.map((box) => box.y)) };
  for (const box of boxes) {
    box.x += MARGIN - corner.x;
    box.y += MARGIN - corner.y;
  }
  return {
    boxes,
    arrows: [...left, ...right],
    width: Math.max(...boxes.map((box) => box.x)) + BOX.width + MARGIN,
    height: Math.max(...boxes.map((box) => box.y)) + BOX.height + MARGIN,
  };
}

/** The SVG path of an arrow. It curves near the inner box, which leaves a level stretch for the label. */
export function pathOf({ inner, outer }: Arrow): string {
  const isLeft = outer.role === 'source';
  const [near, far] = isLeft ? [inner.x, outer.x + BOX.width] : [inner.x + BOX.width, outer.x];
  const out = (distance: number): number => near + (isLeft ? -distance : distance);
  // Payments have a lane of their own, because they run against the grants.
  const middle = BOX.height / 2 + (outer.role === 'buyer' ? 12 : 0);
  const [from, to] = [inner.y + middle, outer.y + middle];
  return ['M', near, from, 'H', out(10), 'C', out(40), from, out(20), to, out(50), to, 'H', far].join(' ');
}
