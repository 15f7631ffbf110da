/** Reads the JSON files that Watership itself wrote: baselines, reports and shards. */
import type * as z from 'zod';
import { tryParseJson } from '../scenario/text/json.ts';
import { readText } from './text-file.ts';
import { UsageError } from './usage-error.ts';

/** Largest file that is read, in bytes. It has room for tens of thousands of runs. */
const bytesMax = 500_000_000;

/** Throws UsageError, which says what is wrong and where. */
export function parseJsonFile<T>(file: string, kind: string, schema: z.ZodType<T>): T {
  const data = tryParseJson(readText(file, bytesMax));
  if (data === null)
    throw new UsageError(`${file} is not a Watership ${kind}: it is not valid JSON, or it is truncated`);
  const parsed = schema.safeParse(data);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const at = issue === undefined || issue.path.length === 0 ? '' : ` at ${issue.path.map(String).join('.')}`;
  throw new UsageError(`${file} is not a Watership ${kind}: ${issue?.message ?? 'unexpected content'}${at}`);
}
