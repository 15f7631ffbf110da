/** Something that a generated scenario assumes, and how the scenario marks it. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { list } from '../../../text/phrases.ts';
import { toPrintable } from '../../../text/printable.ts';

export interface Guess {
  readonly kind:
    | 'version'
    | 'nodes'
    | 'queues'
    | 'clients'
    | 'declarations'
    | 'script'
    | 'env_example'
    | 'refused'
    | 'not_read'
    | 'boot';
  /** The guess with its reason. */
  readonly sentence: string;
  /** The guess as a noun phrase, for `assumed`. */
  readonly entry: string;
}

export function citeLine({ file, line }: FindingLocation): string {
  return toPrintable(`${file}:${line}`);
}

/** `places` has the file or line of each source, by its description. */
export function describeUnreadSources(places: ReadonlyMap<string, string>): readonly Guess[] {
  // They share one entry, which keeps the line beside a verdict short.
  const entry = `no effect of what was not read: ${list([...places.keys()])}`;
  return [...places].map(([what, place]) => ({
    kind: 'not_read',
    entry,
    sentence: `Seen, but not read: ${what} (${place}).`,
  }));
}

/** Adds `assumed` to the text of a generated scenario. */
export function markGuesses(
  text: string,
  entries: readonly string[],
  remarks: readonly string[] = [],
): string {
  if (entries.length === 0) return text;
  const lines = [
    '',
    '# Every verdict repeats these guesses. Remove each one once you have checked or corrected it below.',
    'assumed:',
    ...[...new Set(entries)].map((entry) => `  - ${formatEntry(entry)}`),
    ...remarks.map((remark) => `# ${toPrintable(remark)}`),
  ];
  return text.replace(/^(?=rabbitmq:|nodes:)/m, () => `${lines.join('\n')}\n\n`);
}

/** Single quotes keep the quoted names in an entry readable. */
function formatEntry(entry: string): string {
  return `'${toPrintable(entry).replaceAll("'", "''")}'`;
}
