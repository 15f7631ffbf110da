/**
 * Collects the parts of an imported definitions file that are not modelled. The smallest possible part is skipped and
 * reported.
 */
import { isMap, isScalar, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import { DELAYED_MESSAGE, isRoutingType } from '../../rabbitmq/broker/routing/exchange.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { readKeyText, type Origin, type SourceDocument } from '../text/document.ts';
import type { LeftOutPart } from '../model.ts';
import type { Problem, Warning } from '../problem.ts';

/** Maps from which single entries can be left out. */
const divisible = ['arguments', 'definition'];
const essentialEntries: readonly string[] = [
  'x-queue-type',
  'ha-mode',
  'ha-params',
  'x-dead-letter-exchange',
  'dead-letter-exchange',
];
/** Field without which a row has no purpose. */
const emptied = 'definition';

const words: Readonly<Record<string, string>> = {
  vhosts: 'vhost',
  users: 'user',
  permissions: 'permission of',
  topic_permissions: 'topic permission of',
  exchanges: 'exchange',
  queues: 'queue',
  bindings: 'binding',
  policies: 'policy',
  operator_policies: 'operator policy',
  parameters: 'parameter',
};

/** A range of the file's text, with its row and field. */
interface RowRange {
  readonly from: number;
  readonly to: number;
  readonly list: string;
  readonly row: YAMLMap;
  /** Field of the row; absent if the span is the whole row. */
  readonly pair?: Pair;
}

/** Whether an argument or policy key changes the nature of its row. If it has no model, the whole row is left out. */
export function isEssentialEntry(list: string | null, key: string): boolean {
  // Some tools give exchanges and bindings the arguments of their queues, which RabbitMQ ignores there.
  return list !== 'exchanges' && list !== 'bindings' && essentialEntries.includes(key);
}

export class LeftOut {
  readonly parts: LeftOutPart[] = [];
  /** One for each part that RabbitMQ refuses. The others only lack a model. */
  readonly warnings: Warning[] = [];
  /** Reasons why objects are missing that the scenario may name, by kind and name: `queue shop/log`. */
  readonly reasons = new Map<string, string>();
  /** Offsets of the rows and entries that are left out. */
  private readonly rows = new Set<number>();
  private readonly entries = new Set<number>();
  private readonly noted = new Set<string>();

  note(what: string, why: string): void {
    const key = JSON.stringify([what, why]);
    if (this.noted.has(key)) return;
    this.noted.add(key);
    this.parts.push({ what, why });
  }

  /** Notes a field of the rows of a list that the simulator does not know. */
  noteField(list: string, field: string, why: string): void {
    this.note(`"${field}" of ${list}`, why);
  }

  /** Leaves parts with problems out from the next reading on. Returns the problems that remain. */
  add(document: SourceDocument, problems: readonly Problem[]): readonly Problem[] {
    if (problems.length === 0 || document.imported === undefined) return problems;
    const { imported } = document;
    const spans = listSpans(document, imported);
    const found = problems.map((problem) => {
      const at = (imported.lines.lineStarts[problem.line - 1] ?? 0) + problem.column - 1;
      const span = findSpan(spans, at);
      return { problem, span, entry: span?.pair && findEntry(span.list, span.pair, at) };
    });
    // If a whole row is left out, problems of its entries are not reported.
    for (const { problem, span, entry } of found)
      if (span !== undefined && entry === undefined) this.leaveRow(span, problem);
    for (const { problem, span, entry } of found) {
      if (span === undefined || entry === undefined || this.rows.has(getStartOffset(span.row))) continue;
      this.entries.add(getStartOffset(entry.key));
      this.noteProblem(`${readKeyText(entry) ?? ''} of ${nameRow(span.list, span.row)}`, problem);
    }
    return found.flatMap(({ problem, span }) => (span === undefined ? [problem] : []));
  }

  private noteProblem(what: string, problem: Problem): void {
    const known = this.parts.length;
    this.note(what, formatReason(problem));
    if (problem.fault?.kind !== 'refused_value' || this.parts.length === known) return;
    const { file, line, column, excerpt } = problem;
    const message = `RabbitMQ refuses ${what}, so the run leaves it out`;
    this.warnings.push({
      file,
      line,
      column,
      excerpt,
      message,
      hint: formatReason(problem),
      isRefused: true,
    });
  }

  private leaveRow({ list, row }: RowRange, problem: Problem): void {
    if (this.rows.has(getStartOffset(row))) return;
    this.rows.add(getStartOffset(row));
    const name = nameRow(list, row);
    this.noteProblem(name, problem);
    if (list === 'queues' || list === 'exchanges') this.reasons.set(name, problem.message);
  }

  apply(document: SourceDocument): void {
    this.leaveForeignExchanges(document);
    if (this.rows.size + this.entries.size === 0) return;
    eachImported(document, (rows, isImported) => {
      const stays = (row: Node): boolean => {
        if (!isImported(row)) return true;
        return !this.rows.has(getStartOffset(row)) && (!isMap(row) || this.trim(row));
      };
      rows.items = rows.items.filter((row) => stays(row as Node));
    });
  }

  /** Leaves out exchanges of types from plugins, before the schema reports each of perhaps thousands. */
  private leaveForeignExchanges(document: SourceDocument): void {
    eachImported(document, (rows, isImported, list) => {
      if (list !== 'exchanges') return;
      for (const row of rows.items) {
        if (!isMap(row) || !isImported(row)) continue;
        const type: unknown = row.get('type');
        if (typeof type !== 'string' || isRoutingType(type) || type === DELAYED_MESSAGE) continue;
        const why = `the exchange type ${type} is not modelled`;
        this.rows.add(getStartOffset(row));
        this.note(nameRow(list, row), why);
        this.reasons.set(nameRow(list, row), why);
      }
    });
  }

  /** Removes the entries to leave out from a row. Returns false if the row has lost its purpose. */
  private trim(row: YAMLMap): boolean {
    for (const pair of row.items) {
      const field = readKeyText(pair) ?? '';
      if (!divisible.includes(field) || !isMap(pair.value) || pair.value.items.length === 0) continue;
      const { value } = pair;
      value.items = value.items.filter(({ key }) => !this.entries.has(getStartOffset(key)));
      if (field === emptied && value.items.length === 0) return false;
    }
    return true;
  }
}

function formatReason({ message, hint }: Problem): string {
  return hint === undefined ? message : `${message} (${hint})`;
}

type YamlCollection = { items: unknown[] };

function eachImported(
  { yaml, foreign, imported }: SourceDocument,
  visit: (rows: YamlCollection, isImported: (row: Node) => boolean, list: string) => void,
): void {
  const root = yaml.contents;
  if (!isMap(root)) return;
  const isImported = (row: Node): boolean => foreign.get(row)?.origin === imported;
  for (const pair of root.items) {
    const list = readKeyText(pair) ?? '';
    if (list in words && isSeq(pair.value)) visit(pair.value, isImported, list);
  }
}

/** Spans of the imported rows and fields, in the order of the text. A row comes before its fields. */
function listSpans(document: SourceDocument, imported: Origin): readonly RowRange[] {
  const spans: RowRange[] = [];
  eachImported(document, (rows, isImported, list) => {
    for (const row of rows.items) {
      if (!isMap(row) || !isImported(row)) continue;
      const from = getStartOffset(row);
      spans.push({ from, to: from + 1, list, row });
      for (const pair of row.items) {
        if (document.foreign.get(pair.key as Node)?.origin !== imported) continue;
        const to = Math.max(getEndOffset(pair.key), getEndOffset(pair.value));
        spans.push({ from: getStartOffset(pair.key), to, list, row, pair });
      }
    }
  });
  return spans.toSorted((a, b) => a.from - b.from);
}

/** Last span that begins at or before this offset, if it reaches the offset. */
function findSpan(spans: readonly RowRange[], at: number): RowRange | undefined {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (spans[middle]!.from <= at) low = middle + 1;
    else high = middle;
  }
  const span = spans[low - 1];
  return span !== undefined && at < span.to ? span : undefined;
}

/** Entry of `arguments` or `definition` at this offset, if the entry can be left out alone. */
function findEntry(list: string, { key, value }: Pair, at: number): Pair | undefined {
  if (!isMap(value) || !isScalar(key) || !divisible.includes(String(key.value))) return undefined;
  const entry = value.items.find((each) => at >= getStartOffset(each.key) && at < getEndOffset(each.value));
  return entry !== undefined && !isEssentialEntry(list, readKeyText(entry) ?? '') ? entry : undefined;
}

function nameRow(list: string, row: YAMLMap): string {
  const text = (field: string): string => {
    const value: unknown = row.get(field);
    return typeof value === 'string' ? value : '';
  };
  const vhost = text('vhost') || '/';
  const word = words[list] ?? list;
  if (list === 'bindings')
    return `${word} ${formatDisplayName(vhost, text('source'))} to ${text('destination')}`;
  if (list === 'parameters') return `${text('component') || word} ${formatDisplayName(vhost, text('name'))}`;
  if (list.endsWith('permissions')) return `${word} ${text('user')} in ${vhost}`;
  return `${word} ${formatDisplayName(vhost, text('name'))}`;
}

function getStartOffset(node: unknown): number {
  return (node as Node | null)?.range?.[0] ?? -1;
}

function getEndOffset(node: unknown): number {
  return (node as Node | null)?.range?.[1] ?? -1;
}
