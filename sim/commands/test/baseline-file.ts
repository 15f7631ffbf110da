/** The baseline file: metrics and trace hashes, one line per run, so that a code review shows what changed. */
import { existsSync, readFileSync } from 'node:fs';
import { parseJsonFile } from '../../inputs/json-file.ts';
import { isMissingFile } from '../../inputs/text-file.ts';
import { bursts, fingerprint, type ReadonlyDeep, storedSettings } from './report.ts';
import { storedFaults, storedScorecard } from './stored-scorecard.ts';
import { storedFlows, storedResilience, storedSafeguards } from './stored-setup.ts';
import { baselineMetrics, isTolerance, type Tolerances } from './tolerance.ts';
import { formerBaseline, migrateBaseline } from './migrate-baseline.ts';
import { scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import path from 'node:path';
import * as z from 'zod';

import { findTypedPath, resolveStoredPath } from '../../scenario/files/user-path.ts';
import { addedFaultKinds } from '../../scenario/results.ts';
import { storedProblem, storedService } from './stored-problems.ts';
import { inferSafeguards } from './migrate-safeguards.ts';
import { messageStages } from '../../analysis/result/message-stage.ts';

const run = z.strictObject({
  seed: z.int(),
  trace_hash: z.string(),
  /** Metrics by name. Counts that were zero are absent. */
  figures: z.record(z.string(), z.number().nullable()),
  /** Absent if no message was affected. */
  bursts: bursts.optional(),
  scorecard: storedScorecard,
  faults: storedFaults.optional(),
  /** Absent if a limit ended the run. */
  problems: z.array(storedProblem).optional(),
});

/** An optional part that is absent is unknown, and is not compared. */
const entry = z.strictObject({
  /** Scenario file, relative to the folder of the baseline, with `/` between folders. */
  file: z.string(),
  /** Cell of the matrix: `key=value key=value`; empty without a matrix. */
  cell: z.string(),
  /** Its position, from 1, among the cells that differ only in a secret. Absent if there is no other. */
  variant: z.int().optional(),
  /** The release that recorded it; null if that is not known. Absent if it is the release of the file. */
  version: z.string().nullable().optional(),
  /** The metrics and columns that this release did not record. Absent if there are none. */
  unknown: z
    .strictObject({ figures: z.array(z.string()), columns: z.array(z.enum(scorecardColumns)) })
    .optional(),
  fingerprint: fingerprint.optional(),
  runs: z.array(run),
  /** The runs in which a fault was aimed at a stage of a message. */
  stages: z
    .array(
      z.strictObject({
        step: z.int(),
        at: z.number(),
        stage: z.enum(messageStages),
        client: z.string(),
        scorecard: storedScorecard,
      }),
    )
    .optional(),
  flows: storedFlows.optional(),
  services: z.array(storedService).optional(),
  /** Only under `survives`. */
  resilience: storedResilience.optional(),
  /** The worst of each cell's seeds. */
  cells: z
    .array(
      z.strictObject({
        fault: z.enum(addedFaultKinds),
        node: z.string().nullable(),
        scorecard: storedScorecard,
      }),
    )
    .optional(),
  settings: storedSettings.optional(),
  safeguards: storedSafeguards.optional(),
  /** The names of its risks, as `accept` takes them. */
  risks: z.array(z.string()).optional(),
});

const content = z.strictObject({
  watership_baseline: z.literal(2),
  version: z.string(),
  /** Names of all metrics that this version knew, zero or not. */
  figures: z.array(z.string()),
  tolerances: z.record(z.string(), z.string().refine(isTolerance, 'expected an amount such as 5% or 3')),
  entries: z.array(entry),
});

export type BaselineRun = ReadonlyDeep<z.infer<typeof run>>;
type StoredEntry = ReadonlyDeep<z.infer<typeof entry>>;

export interface BaselineEntry extends StoredEntry {
  readonly version: string | null;
  readonly unknown: NonNullable<StoredEntry['unknown']>;
}

export interface BaselineContent {
  readonly tolerances: Tolerances;
  readonly entries: readonly BaselineEntry[];
}

/** Reads a baseline; null if the file does not exist. Throws UsageError if the file is not a baseline. */
export function readBaseline(file: string): BaselineContent | null {
  if (isMissingFile(file)) return null;
  const migrated = formerBaseline
    .transform((former) => migrateBaseline(former, (name) => readScenario(file, name)))
    .pipe(content);
  const stored = parseJsonFile(
    file,
    'baseline',
    z.discriminatedUnion('watership_baseline', [content, migrated]),
  );
  const laterMetrics = baselineMetrics.filter((metric) => !stored.figures.includes(metric));
  const entries = stored.entries.map(
    ({ version = stored.version, unknown = { figures: [], columns: [] }, ...rest }): BaselineEntry => ({
      ...rest,
      safeguards: rest.safeguards ?? inferSafeguards(rest),
      version,
      unknown: { ...unknown, figures: [...new Set([...unknown.figures, ...laterMetrics])] },
    }),
  );
  return { tolerances: stored.tolerances, entries: respellFiles(file, entries) };
}

function readScenario(baseline: string, name: string): string | null {
  const folder = path.dirname(baseline);
  const file = path.resolve(folder, resolveStoredPath(name, folder));
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}

/** Gives each file the letter case that it has on disk. If that name is stored too, its entry wins. */
function respellFiles(baseline: string, entries: readonly BaselineEntry[]): readonly BaselineEntry[] {
  const stored = new Set(entries.map(({ file }) => file));
  return entries.flatMap((each) => {
    const file = resolveStoredPath(each.file, path.dirname(baseline));
    return file !== each.file && stored.has(file) ? [] : { ...each, file };
  });
}

/** `version` is the release that writes the file. */
export function formatBaseline({ tolerances, entries }: BaselineContent, version: string): string {
  const lines = [
    '{',
    ` "watership_baseline": 2,`,
    ` "version": ${JSON.stringify(version)},`,
    ` "figures": ${JSON.stringify(baselineMetrics)},`,
    ` "tolerances": ${JSON.stringify(tolerances)},`,
    ` "entries": [${entries.map((each) => `\n  ${formatEntry(each, version)}`).join(',')}`,
    ' ]',
    '}',
  ];
  return `${lines.join('\n')}\n`;
}

function formatEntry(stored: BaselineEntry, versionOfFile: string): string {
  const { version, unknown, flows, services, cells, settings } = stored;
  const hasUnknown = unknown.figures.length + unknown.columns.length > 0;
  const name = { file: stored.file, cell: stored.cell, variant: stored.variant };
  const parts = {
    version: version === versionOfFile ? undefined : JSON.stringify(version),
    unknown: hasUnknown ? JSON.stringify(unknown) : undefined,
    runs: formatRows(stored.runs),
    stages: stored.stages && formatRows(stored.stages),
    flows: flows && formatFlowLines(flows),
    services: services && formatRows(services),
    resilience: JSON.stringify(stored.resilience),
    cells: cells && formatRows(cells),
    settings: settings && JSON.stringify(settings, null, 1).replaceAll('\n', '\n  '),
    safeguards: JSON.stringify(stored.safeguards),
    risks: JSON.stringify(stored.risks),
    fingerprint: JSON.stringify(stored.fingerprint),
  };
  const heading = Object.entries(name).flatMap(([key, value]) =>
    value === undefined ? [] : `"${key}": ${JSON.stringify(value)}`,
  );
  const body = Object.entries(parts).flatMap(([key, json]) =>
    json === undefined ? [] : `"${key}": ${json}`,
  );
  return `{ ${[heading.join(', '), ...body].join(',\n  ')} }`;
}

function formatFlowLines({ published, consumers }: NonNullable<BaselineEntry['flows']>): string {
  return `{ "published": ${JSON.stringify(published)}, "consumers": ${formatRows(consumers)} }`;
}

/** An array with a line for each row. */
function formatRows(rows: readonly object[]): string {
  return `[${rows.map((row) => `\n   ${JSON.stringify(row)}`).join(',')}\n  ]`;
}

/** Returns the name that a baseline has for a file. `file` is relative to the current folder. */
export function toBaselineName(baseline: string, file: string): string {
  // The name of the current folder may also be as it was typed.
  const locate = (typed: string): string => findTypedPath(path.resolve(typed)) ?? typed;
  return path.relative(locate(path.dirname(baseline)), locate(file)).replaceAll(path.sep, '/');
}

export function entryFileExists(baseline: string, { file }: BaselineEntry): boolean {
  return existsSync(path.resolve(path.dirname(path.resolve(baseline)), file));
}

/** The reverse of `toBaselineName`. */
export function locateEntry(baseline: string, { file }: BaselineEntry): string {
  return path.join(path.dirname(baseline), file).replaceAll(path.sep, '/');
}
