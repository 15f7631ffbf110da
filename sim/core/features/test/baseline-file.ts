/** The baseline file: metrics and trace hashes, one line per run, so that a code review shows what changed. */
import { existsSync, readFileSync } from 'node:fs';
import { parseJsonFile } from '../../inputs/json-file.ts';
import { isMissingFile } from '../../inputs/text-file.ts';
import { bursts, fingerprint, type ReadonlyDeep, storedSettings } from './report.ts';
import { storedFaults, storedScorecard } from './stored-scorecard.ts';
import { storedFlows, storedResilience } from './stored-setup.ts';
import { isTolerance } from './tolerance.ts';
import path from 'node:path';
import * as z from 'zod';
import { concealCookie } from '../../scenario/redaction/cookies.ts';
import { findTypedPath, resolveStoredPath } from '../../scenario/files/user-path.ts';
import { addedFaultKinds } from '../../scenario/results.ts';
import { storedProblem, storedService } from './stored-problems.ts';

const run = z.strictObject({
  seed: z.int(),
  trace_hash: z.string(),
  /** Metrics by name. Counts that were zero are absent. */
  figures: z.record(z.string(), z.number().nullable()),
  /** Absent if no message was affected, and in baselines of earlier versions. */
  bursts: bursts.optional(),
  /** Absent in baselines of earlier versions. */
  scorecard: storedScorecard.optional(),
  faults: storedFaults.optional(),
  /** Absent if a limit ended the run, and in baselines of 2.8.0 and earlier. */
  problems: z.array(storedProblem).optional(),
});

const entry = z.strictObject({
  /** Scenario file, relative to the folder of the baseline, with `/` between folders. */
  file: z.string(),
  /** Cell of the matrix: `key=value key=value`; empty without a matrix. */
  cell: z.string(),
  /** Its position, from 1, among the cells that differ only in a secret. Absent if there is no other. */
  variant: z.int().optional(),
  /** Absent in baselines of earlier versions. */
  fingerprint: fingerprint.optional(),
  /** Tells which corrections the figures include. A partial update keeps entries of earlier versions, without it. */
  revision: z.int().optional(),
  runs: z.array(run),
  /** Absent in baselines of earlier versions. */
  flows: storedFlows.optional(),
  /** Absent in baselines of 2.8.0 and earlier. */
  services: z.array(storedService).optional(),
  /** Only under `survives`. */
  resilience: storedResilience.optional(),
  /** The worst of each cell's seeds. Absent in baselines of 2.4.0 and earlier. */
  cells: z
    .array(
      z.strictObject({
        fault: z.enum(addedFaultKinds),
        node: z.string().nullable(),
        scorecard: storedScorecard,
      }),
    )
    .optional(),
  /** These two only explain a failure. Absent in baselines of earlier versions. `risks` has their names in `allow`. */
  settings: storedSettings.optional(),
  risks: z.array(z.string()).optional(),
});

const content = z.strictObject({
  watership_baseline: z.literal(1),
  version: z.string(),
  /** Names of all metrics that this version knew, zero or not. */
  figures: z.array(z.string()),
  tolerances: z.record(z.string(), z.string().refine(isTolerance, 'expected an amount such as 5% or 3')),
  entries: z.array(entry),
});

export type BaselineRun = ReadonlyDeep<z.infer<typeof run>>;
export type BaselineEntry = ReadonlyDeep<z.infer<typeof entry>>;
export type BaselineContent = Omit<ReadonlyDeep<z.infer<typeof content>>, 'watership_baseline'>;

/** Reads a baseline; null if the file does not exist. Throws UsageError if the file is not a baseline. */
export function readBaseline(file: string): BaselineContent | null {
  if (isMissingFile(file)) return null;
  return migrateBaseline(file, parseJsonFile(file, 'baseline', content));
}

/** Gives the files and cells of a baseline the names that they have today. */
function migrateBaseline(file: string, stored: BaselineContent): BaselineContent {
  const entries = respellFiles(file, stored.entries);
  return { ...stored, entries: entries.map((each) => ({ ...each, cell: renameCell(file, each) })) };
}

/** Earlier releases stored a path as it was typed, and so could store a file twice. Then the name on disk wins. */
function respellFiles(baseline: string, entries: readonly BaselineEntry[]): readonly BaselineEntry[] {
  const stored = new Set(entries.map(({ file }) => file));
  return entries.flatMap((each) => {
    const file = resolveStoredPath(each.file, path.dirname(baseline));
    return file !== each.file && stored.has(file) ? [] : { ...each, file };
  });
}

/** Earlier releases named a cell after its Erlang cookie. */
function renameCell(baseline: string, stored: BaselineEntry): string {
  if (!stored.cell.includes('cookie') || !entryFileExists(baseline, stored)) return stored.cell;
  const text = readFileSync(path.resolve(path.dirname(baseline), stored.file), 'utf8');
  return stored.cell.replaceAll(/(?<=\.cookie=|"cookie":")[^\s"]+/g, (cookie) =>
    concealCookie(cookie, { text }),
  );
}

export function formatBaseline({ version, figures: metrics, tolerances, entries }: BaselineContent): string {
  const lines = [
    '{',
    ` "watership_baseline": 1,`,
    ` "version": ${JSON.stringify(version)},`,
    ` "figures": ${JSON.stringify(metrics)},`,
    ` "tolerances": ${JSON.stringify(tolerances)},`,
    ` "entries": [`,
  ];
  entries.forEach(
    (
      {
        file,
        cell,
        variant,
        fingerprint: hashes,
        revision,
        runs,
        flows,
        services,
        resilience,
        cells,
        settings,
        risks,
      },
      nth,
    ) => {
      const position = variant === undefined ? '' : `, "variant": ${variant}`;
      lines.push(
        `  { "file": ${JSON.stringify(file)}, "cell": ${JSON.stringify(cell)}${position}, "runs": [`,
      );
      runs.forEach((run, index) =>
        lines.push(`   ${JSON.stringify(run)}${index + 1 < runs.length ? ',' : ''}`),
      );
      const rest = [
        ...(flows === undefined ? [] : [`, "flows": ${formatFlowLines(flows)}`]),
        ...(services === undefined ? [] : [`, "services": ${formatRows(services)}`]),
        ...(resilience === undefined ? [] : [`,\n  "resilience": ${JSON.stringify(resilience)}`]),
        ...(cells === undefined ? [] : [`,\n  "cells": ${formatRows(cells)}`]),
        ...(settings === undefined
          ? []
          : [`,\n  "settings": ${JSON.stringify(settings, null, 1).replaceAll('\n', '\n  ')}`]),
        ...(risks === undefined ? [] : [`, "risks": ${JSON.stringify(risks)}`]),
        ...(revision === undefined ? [] : [`, "revision": ${revision}`]),
        ...(hashes === undefined ? [] : [`, "fingerprint": ${JSON.stringify(hashes)} `]),
      ].join('');
      lines.push(`  ]${rest}}${nth + 1 < entries.length ? ',' : ''}`);
    },
  );
  return `${[...lines, ' ]', '}'].join('\n')}\n`;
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

/** Returns a test of whether the file of an entry is below one of the folders. */
export function createFolderTest(
  baseline: string,
  folders: readonly string[],
): (entry: BaselineEntry) => boolean {
  const resolve = (name: string): string => path.resolve(path.dirname(baseline), name);
  const roots = folders.map((folder) => path.join(resolve(toBaselineName(baseline, folder)), path.sep));
  return ({ file }) => roots.some((root) => resolve(file).startsWith(root));
}
