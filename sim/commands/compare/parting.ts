/** Finds the record at which two runs part. Only hashes of the first run are kept, so it is then repeated. */
import { rules } from '../../catalog/rules/registry.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

/** Record of the journal, as `--trace` writes it. */
export type TraceRecord = Readonly<Record<string, string | number | boolean>>;

export interface Parting {
  /** Number of the record, counted from 1, the formation of the cluster included. */
  readonly record: number;
  /** Last records before this one, which are the same in both runs. */
  readonly before: readonly TraceRecord[];
  /** Records that differ; null if that run has no more records. */
  readonly a: TraceRecord | null;
  readonly b: TraceRecord | null;
}

export type RunTraced = (onLine: (line: string) => void) => Promise<ScenarioRun>;

const recordsBefore = 4;

export async function compareRuns(
  runA: RunTraced,
  runB: RunTraced,
): Promise<{ readonly a: ScenarioRun; readonly b: ScenarioRun; readonly parting: Parting | null }> {
  const marks: number[] = [];
  const a = await runA((line) => void marks.push(hashRecord(line)));
  const before: string[] = [];
  let count = 0;
  const different: string[] = [];
  const b = await runB((line) => {
    if (different.length > 0) return;
    if (marks[count] !== hashRecord(line)) different.push(line);
    else {
      count += 1;
      before.push(line);
      if (before.length > recordsBefore) before.shift();
    }
  });
  if (different.length === 0 && count === marks.length) return { a, b, parting: null };
  const lineOfA = count < marks.length ? await readNthLine(runA, count) : null;
  const sides = { a: parseOptionalRecord(lineOfA), b: parseOptionalRecord(different[0] ?? null) };
  return { a, b, parting: { record: count + 1, before: before.map(parseRecord), ...sides } };
}

/** Error that ends a run as soon as the wanted record was read. */
class Enough extends Error {}

async function readNthLine(run: RunTraced, index: number): Promise<string | null> {
  let count = 0;
  let found: string | null = null;
  try {
    await run((line) => {
      if (count === index) {
        found = line;
        throw new Enough();
      }
      count += 1;
    });
  } catch (error) {
    if (!(error instanceof Enough)) throw error;
  }
  return found;
}

function parseOptionalRecord(line: string | null): TraceRecord | null {
  return line === null ? null : parseRecord(line);
}

/** Parses a line of the journal. Rules are indexes there, and are replaced by their IDs. */
function parseRecord(line: string): TraceRecord {
  const record = JSON.parse(line) as TraceRecord;
  const id = typeof record.rule === 'number' ? rules[record.rule]?.id : undefined;
  return id === undefined ? record : { ...record, rule: id };
}

/** Returns the hash of a record in 32 bits (FNV-1a), without its line in the scenario file. */
function hashRecord(record: string): number {
  const text = record.replace(/,"line":\d+/, '');
  let mark = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1) {
    mark ^= text.charCodeAt(index);
    mark = Math.imul(mark, 0x01000193);
  }
  return mark >>> 0;
}
