/** The parameters of a question that choose rows and columns: `columns`, `sort`, `page` and `name`. */
import { compilePattern, PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { type HttpResponse, badRequest, ok, Refused } from './answers.ts';
import type { ApiObject } from './rows.ts';

const PAGE_SIZE = 100;
const PAGE_SIZE_MAX = 500;

/** An answer with the asked columns only, sorted, and page by page if `page` is given. */
export function respondWithList(rows: readonly ApiObject[], query: URLSearchParams): HttpResponse {
  const sorted = sortRows(rows, query);
  const columns = parseColumns(query);
  const shown = (some: readonly ApiObject[]): readonly ApiObject[] =>
    some.map((row) => pickColumns(row, columns));
  if (!query.has('page')) return ok(shown(sorted));
  const page = readWholeNumber(query, 'page', 1);
  const pageSize = readWholeNumber(query, 'page_size', PAGE_SIZE);
  if (page < 1 || pageSize < 1 || pageSize > PAGE_SIZE_MAX)
    return badRequest(
      `Invalid pagination parameters: page number ${page}, page size ${pageSize}`,
      'invalid_pagination_parameters',
    );
  const chosen = sorted.filter(createNameFilter(query));
  const pages = Math.ceil(chosen.length / pageSize);
  if (page > Math.max(pages, 1))
    return badRequest(
      `Page out of range, page: ${page} page size: ${pageSize}, len: ${chosen.length}`,
      'page_out_of_range',
    );
  const items = shown(chosen.slice((page - 1) * pageSize, page * pageSize));
  return ok({
    total_count: rows.length,
    filtered_count: chosen.length,
    item_count: items.length,
    page,
    page_count: pages,
    page_size: pageSize,
    items,
  });
}

export function respondWithRow(row: ApiObject, query: URLSearchParams): HttpResponse {
  return ok(pickColumns(row, parseColumns(query)));
}

function readWholeNumber(query: URLSearchParams, name: string, otherwise: number): number {
  const text = query.get(name) ?? String(otherwise);
  if (!/^-?\d+$/.test(text)) throw new Refused(badRequest('Pagination parameters are invalid'));
  return Number(text);
}

/** A filter for the names of rows: a part of the name, or a regular expression. Case does not count. */
function createNameFilter(query: URLSearchParams): (row: ApiObject) => boolean {
  const wanted = query.get('name') ?? '';
  if (query.get('use_regex') !== 'true')
    return ({ name }) => String(name).toLowerCase().includes(wanted.toLowerCase());
  try {
    const pattern = compilePattern(`(?i)${wanted}`);
    return ({ name }) => pattern.matches(String(name));
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    throw new Refused(badRequest(`invalid regular expression: ${error.message}`));
  }
}

// --- order --------------------------------------------------------------------------------------------------------

function sortRows(rows: readonly ApiObject[], query: URLSearchParams): readonly ApiObject[] {
  const column = query.get('sort');
  const byName = rows.toSorted(
    (a, b) => compareValues(a['vhost'], b['vhost']) || compareValues(a['name'], b['name']),
  );
  const path = column?.split('.') ?? [];
  const sorted =
    column === null
      ? byName
      : byName.toSorted((a, b) => compareValues(readValue(a, path), readValue(b, path)));
  return query.get('sort_reverse') === 'true' ? sorted.toReversed() : sorted;
}

/** Compares values by their code units, so that the order is the same on every machine. Missing values come first. */
function compareValues(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  const first = sortKey(a);
  const second = sortKey(b);
  if (first === second) return 0;
  return first < second ? -1 : 1;
}

function sortKey(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}

function readValue(value: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>((inner, key) => (isMap(inner) ? inner[key] : undefined), value);
}

// --- columns ------------------------------------------------------------------------------------------------------

function parseColumns(query: URLSearchParams): readonly (readonly string[])[] {
  const columns = query.get('columns') ?? '';
  return columns === '' ? [] : columns.split(',').map((column) => column.split('.'));
}

/** The row with these columns. A column such as `arguments.x-queue-type` keeps its place in the row. */
function pickColumns(row: ApiObject, columns: readonly (readonly string[])[]): ApiObject {
  if (columns.length === 0) return row;
  const chosen: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(row)) {
    const inner = columns.filter(([first]) => first === key).map((column) => column.slice(1));
    if (inner.length === 0) continue;
    chosen[key] =
      isMap(value) && inner.every((column) => column.length > 0) ? pickColumns(value, inner) : value;
  }
  return chosen;
}

function isMap(value: unknown): value is ApiObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
