// Finds the tables in JSON and JSON Lines, as client/inspect/rows/json_tables.cc does.
import { budget } from '../sheets/workbook-parts';
import { innerName, trimmed, type Counter } from './counter';
import { areHeadings, hasUsualHeading, isSameRow } from './headings';
import { opens, type JsonTokens } from './json-tokens';
import { Layout } from './layout';

const [LOOSE_BYTES_MAX, LOOSE_COST] = [64 << 20, 64];

/** Neighbouring plain values outside the lists of records. */
interface Loose {
  path: string;
  keys: string[];
  values: string[];
}

const pathTo = (path: string, key: string) => (path ? `${path}.${key}` : key);
const isList = ({ path, keys }: Loose) => path !== '' && /^\d{0,7}$/.test(keys[0]);
/** GeoJSON, ArcGIS, Django and Elasticsearch wrap a record's own members. Any other object may have data as its keys. */
const RECORD_PATHS = ['', 'properties', 'attributes', 'fields', '_source'];

export class JsonTables {
  private tables = 0;
  private hasEmptyList = false;
  private loose: Loose[] = [];
  private readonly record: string[] = [];
  private readonly columns = new Map<string, number>();
  private readonly spendLoose = budget(LOOSE_BYTES_MAX);

  constructor(
    private readonly tokens: JsonTokens,
    private readonly counter: Counter,
    private readonly name: string,
  ) {}

  read(): void {
    const { tokens } = this;
    if (tokens.hasSequence()) return this.readList(tokens.next(), tokens.sequence());
    if (tokens.next() === '[') this.readList(tokens.firstInside(), tokens.keys());
    else this.search('', '');
    if (this.tables === 0) this.readLooseTable();
    for (const { path, keys, values } of this.loose)
      values.forEach((value, at) => this.counter.addMargin([`${pathTo(path, keys[at])}: ${value}`]));
    if (tokens.next()) throw new Error('something follows the JSON');
  }

  /** A key may be data, such as a person's name, so tables are only numbered. */
  private nextName = () => innerName(this.name, ++this.tables === 1 ? '' : `#${this.tables}`);
  private endRecord = () => this.counter.addRow(trimmed(this.record.splice(0)));

  private beginRecords(): void {
    this.columns.clear();
    this.counter.begin(this.nextName());
  }

  private put(path: string, value: string, isNamed = true): void {
    const at = this.columns.get(path) ?? this.columns.size;
    if (at === this.columns.size) {
      this.counter.addColumn(isNamed ? path : '');
      if (!isNamed) this.counter.addMargin([path]);
    }
    this.columns.set(path, at);
    this.record[at] = this.record[at] ? `${this.record[at]}; ${value}` : value;
  }

  /** Only the outermost key names the column. The others may be data. */
  private putNested(path: string, value: string): void {
    const [name, ...inner] = path.split('.');
    this.put(name, inner.length ? `${inner.join('.')}: ${value}` : value);
  }

  /** The keys stay in the text, because a word such as "phone" tells what a number is. */
  private value(): string {
    if (!opens(this.tokens.next())) return this.tokens.scalar();
    return Array.from(this.tokens.keys(), (key) => (key && `${key}: `) + this.value()).join('; ');
  }

  private readMember(path: string): void {
    if (this.tokens.next() !== '{' || !RECORD_PATHS.includes(path)) return this.put(path, this.value());
    for (const key of this.tokens.keys()) this.readMember(pathTo(path, key));
  }

  private *lines(items: Generator<string>): Generator<string[]> {
    const names = this.loose.findLast(({ path }) => /(columns|fields|headers)$/.test(path));
    if (names && isList(names)) yield names.values;
    while (!items.next().done)
      yield Array.from(this.tokens.next() === '[' ? this.tokens.keys() : [''], () => this.value());
  }

  private readList(first: string, items: Generator<string>): void {
    if (first === '[') return new Layout(this.counter, this.nextName()).read(this.lines(items));
    this.beginRecords();
    for (const key of items) {
      this.readMember(key);
      this.endRecord();
    }
  }

  private search(path: string, key: string): void {
    const { tokens, loose } = this;
    const inside = tokens.next() === '[' ? tokens.firstInside() : '';
    if (opens(inside) && key !== 'fields' && key !== 'columns') return this.readList(inside, tokens.keys());
    if (opens(tokens.next())) {
      this.hasEmptyList ||= inside === ']' && /^(data|list|rows|items|records|results|features)$/.test(key);
      for (const member of tokens.keys()) this.search(pathTo(path, key), member);
      return;
    }
    if (loose.at(-1)?.path !== path) loose.push({ path, keys: [], values: [] });
    const value = tokens.scalar();
    loose.at(-1)?.keys.push(key);
    loose.at(-1)?.values.push(value);
    this.spendLoose(LOOSE_COST + path.length + key.length + value.length);
  }

  private readLooseColumns(lists: Loose[]): void {
    const names = lists.map(({ path }) => path.slice(path.lastIndexOf('.') + 1));
    const isNested = lists.some(({ path }) => path.includes('.'));
    const isNamed = areHeadings(names) && (!isNested || hasUsualHeading(names));
    for (const name of names) this.counter.addColumn(isNamed ? name : '');
    for (const { path } of lists) this.counter.addMargin([path]);
    for (const row of lists[0].values.keys()) this.counter.addRow(trimmed(lists.map(({ values }) => values[row])));
    this.loose = this.loose.filter((one) => !isList(one));
  }

  /** A document without a list of records holds columns, records under their keys, one record, or pairs. */
  private readLooseTable(): void {
    this.beginRecords();
    const [{ loose }, lists] = [this, this.loose.filter(isList)];
    if (loose.length === 0 || this.hasEmptyList) return;
    if (
      (lists.length > 1 || lists.length === loose.length) &&
      lists.every(({ keys }) => isSameRow(keys, lists[0].keys))
    )
      return this.readLooseColumns(lists);
    const isKeyed =
      2 * loose.filter(({ keys }) => keys[0] === loose.at(-1)?.keys[0]).length > Math.max(loose.length, 2);
    const isRecord = !loose[0].path && areHeadings(loose[0].keys);
    for (const { path, keys, values } of loose.splice(0)) {
      if (isKeyed) this.put('', path);
      const isNamed = isKeyed && keys.some((key) => !this.columns.has(key)) && hasUsualHeading(keys);
      keys.forEach((key, at) => {
        const whole = key ? pathTo(path, key) : path;
        if (isKeyed) this.put(key, values[at], isNamed);
        else if (isRecord && path) this.putNested(whole, values[at]);
        else if (isRecord) this.put(whole, values[at]);
        else this.counter.addRow(trimmed([whole, values[at]]));
      });
      if (isKeyed) this.endRecord();
    }
    this.endRecord();
  }
}
