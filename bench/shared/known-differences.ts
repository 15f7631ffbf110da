/** Compares the differences that a task found with those in `known-differences.yaml`, so that it fails only on news. */
import { readFileSync } from 'node:fs';
import process, { stdout } from 'node:process';
import { parse } from 'yaml';
import * as z from 'zod';

const FILE = 'bench/known-differences.yaml';

const entrySchema = z.strictObject({
  reason: z.string().min(1),
  cases: z.record(z.string(), z.array(z.string()).min(1)),
});
const fileSchema = z.record(z.enum(['answers', 'conformance', 'pairs']), z.array(entrySchema));

type KnownByTask = z.infer<typeof fileSchema>;

/** Each case that ran, also one without a difference. */
type FoundDifferences = ReadonlyMap<string, readonly string[]>;

interface NewsOptions {
  /** The cases ran with other seeds or fewer checks than by default, so a known difference need not show. */
  readonly isVaried?: boolean;
}

export function readKnownDifferences(text = readFileSync(FILE, 'utf8')): KnownByTask {
  return fileSchema.parse(parse(text));
}

export function listNews(
  entries: readonly z.infer<typeof entrySchema>[],
  found: FoundDifferences,
  { isVaried = false }: NewsOptions = {},
): readonly { readonly kind: 'new' | 'gone'; readonly name: string; readonly difference: string }[] {
  return [...found].flatMap(([name, differences]) => {
    const known = entries.flatMap(({ cases }) => cases[name] ?? []);
    const added = [...new Set(differences)].filter((each) => !known.includes(each));
    const gone = isVaried ? [] : known.filter((each) => !differences.includes(each));
    return [
      ...added.map((difference) => ({ kind: 'new' as const, name, difference })),
      ...gone.map((difference) => ({ kind: 'gone' as const, name, difference })),
    ];
  });
}

/** Prints the news, and sets the exit code if there is any. */
export function failOnNews(task: keyof KnownByTask, found: FoundDifferences, options?: NewsOptions): void {
  const news = listNews(readKnownDifferences()[task], found, options);
  for (const { kind, name, difference } of news)
    stdout.write(`${kind.toUpperCase()} in ${name}: ${difference}\n`);
  if (news.length === 0) return void stdout.write(`No differences beyond those in ${FILE}.\n`);
  stdout.write(`Fix what is new, or add it to ${FILE} with its reason. Delete there what has gone.\n`);
  process.exitCode = 1;
}
