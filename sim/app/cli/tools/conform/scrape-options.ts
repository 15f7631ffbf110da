/** The options of `export --format openmetrics`: how often nodes are scraped, and when the run begins. */
import { parseQuantity, time } from '../../../../scenario/units.ts';
import type { ParsedArguments } from '../../command.ts';
import { UsageError } from '../../../shared/errors.ts';
import { readTextOption } from '../../options.ts';
import { INTERVALS_MS } from '../../../../tools/conform/export/export-run.ts';

const dateWithZone = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Throws UsageError if an option is wrong, or if the export has another format. */
export function readScrapeOptions(
  format: string,
  options: ParsedArguments['options'],
): { readonly intervalMs: number; readonly startMs: number | undefined } {
  if (format !== 'openmetrics')
    for (const name of ['interval', 'start'])
      if (readTextOption(options, name) !== null)
        throw new UsageError(`--${name} needs --format openmetrics`);
  const interval = readTextOption(options, 'interval') ?? '15s';
  const intervalUs = parseQuantity(time, interval);
  if (
    intervalUs === undefined ||
    intervalUs / 1_000 < INTERVALS_MS.least ||
    intervalUs / 1_000 > INTERVALS_MS.most
  )
    throw new UsageError(`--interval must be a duration from 100ms to 1h, such as 15s, not "${interval}"`);
  const start = readTextOption(options, 'start');
  const startMs = start === null ? null : parseInstant(start);
  if (startMs === undefined)
    throw new UsageError(
      `--start must be a date with a time and a time zone, such as 2026-01-31T12:00:00Z, not "${start}"`,
    );
  return { intervalMs: intervalUs / 1_000, startMs: startMs ?? undefined };
}

/** Milliseconds since 1970. Undefined: the text is no date with time and zone, or the date does not exist. */
function parseInstant(text: string): number | undefined {
  const [, date = ''] = dateWithZone.exec(text) ?? [];
  const instant = Date.parse(text);
  const day = Date.parse(`${date}T00:00:00Z`);
  if (date === '' || Number.isNaN(instant) || Number.isNaN(day)) return undefined;
  // JavaScript takes 31 February for a day in March.
  return new Date(day).toISOString().startsWith(date) && instant >= 0 ? instant : undefined;
}
