/** `watership explain WORD...`: the hazards, scenarios and rules that mention all the words, best first. */
import { formatNumber } from '../../text/phrases.ts';
import { hazards, rules } from '../../catalog/rules/registry.ts';
import { type Blocks, column, command, field, section, table } from '../../output/document/blocks.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { findMisspelling } from '../../scenario/text/suggest.ts';
import { readBuiltInScenarios, summarizeScenario } from './built-in-scenarios.ts';
import { describeScenarioFile } from './list-scenarios.ts';
import { splitWords } from './search-words.ts';

interface SearchEntry {
  /** The id or the file to pass to the next command. */
  readonly key: string;
  readonly summary: string;
  /** Words count more here than in `body`. */
  readonly title: string;
  readonly body: string;
  /** Words count least here. */
  readonly source?: string;
}

const BEST_MATCHES = 5;

/** The words of a question that say nothing about its topic. */
const FILLER_WORDS: ReadonlySet<string> = new Set(
  'a an the is are was were do does did not no my of in on to with and after when why how what'.split(' '),
);

const hazardEntries = hazards.map(({ id, title, conditions, outcome, preventedBy }): SearchEntry => ({
  key: id,
  summary: title,
  title,
  body: `${conditions} ${outcome} ${preventedBy}`,
}));
const ruleEntries = rules.map(({ id, title, statement }): SearchEntry => ({
  key: id,
  summary: title,
  title,
  body: statement,
}));

/** True if a hazard or a rule has exactly this word, such as the name of a setting. */
export function isCatalogWord(word: string): boolean {
  return [...hazardEntries, ...ruleEntries].some(({ title, body }) =>
    `${title} ${body}`.toLowerCase().replaceAll('-', '_').split(/\W/).includes(word),
  );
}

/** Throws UsageError if nothing matches. */
export function describeMatches(words: readonly string[], showsAll: boolean): Blocks {
  const stems = words
    .flatMap(splitWords)
    .filter((word) => !FILLER_WORDS.has(word))
    .map(stem);
  const scenarioEntries = readBuiltInScenarios((text) => stems.every((each) => text.includes(each))).map(
    (scenario): SearchEntry => ({
      key: scenario.file,
      summary: summarizeScenario(scenario),
      title: `${scenario.pathInPackage} ${scenario.name}`,
      body: scenario.description,
      source: scenario.text,
    }),
  );
  const sections = [
    { heading: 'Hazards', matches: rankMatches(hazardEntries, stems), list: listIds, next: 'explain' },
    { heading: 'Scenarios', matches: rankMatches(scenarioEntries, stems), list: listFiles, next: 'run' },
    { heading: 'Rules', matches: rankMatches(ruleEntries, stems), list: listIds, next: 'explain' },
  ].filter(({ matches }) => matches.length > 0);
  const [first] = sections;
  if (first === undefined)
    throw new UsageError(
      `no hazard, scenario or rule mentions ${words.map((word) => `"${word}"`).join(' and ')}`,
      suggestWords(words),
    );
  const isCut = !showsAll && sections.some(({ matches }) => matches.length > BEST_MATCHES);
  return [
    sections.map(({ heading, matches, list }) => {
      const shown = showsAll ? matches : matches.slice(0, BEST_MATCHES);
      const count =
        shown.length < matches.length ? ` (${shown.length} of ${formatNumber(matches.length)})` : '';
      return section(heading + count, list(shown));
    }),
    command('Next', formatCommandLine([first.next, first.matches[0]!.key])),
    isCut && field('More', '--all prints every match'),
  ];
}

/** The entries in which each stem begins a word. Matches in the title come first, then those in the body. */
function rankMatches(entries: readonly SearchEntry[], stems: readonly string[]): readonly SearchEntry[] {
  if (stems.length === 0) return [];
  return entries
    .flatMap((entry) => {
      const title = splitWords(entry.title);
      const all = [...title, ...splitWords(entry.body)];
      const counts = stems.map((each) => all.filter((word) => word.startsWith(each)).length);
      const inTitle = stems.filter((each) => title.some((word) => word.startsWith(each))).length;
      const inBody = counts.filter((count) => count > 0).length;
      const source = inBody < stems.length ? splitWords(entry.source ?? '') : [];
      const hasAll = stems.every(
        (each, nth) => counts[nth]! > 0 || source.some((word) => word.startsWith(each)),
      );
      return hasAll ? [{ entry, score: inTitle + inBody, rarest: Math.min(...counts) }] : [];
    })
    .toSorted((a, b) => b.score - a.score || b.rarest - a.rarest)
    .map(({ entry }) => entry);
}

/** Drops a common English ending, so that `policies` finds `policy` and `mirroring` finds `mirror`. */
function stem(word: string): string {
  return word.replace(/(?<=\p{L}{4})(?:ies|ing|e[ds]?|y|(?<!s)s)$/u, '');
}

function suggestWords(words: readonly string[]): string | undefined {
  const known = new Set(
    [...hazardEntries, ...ruleEntries].flatMap(({ title, body }) => splitWords(`${title} ${body}`)),
  );
  const written = words.flatMap(splitWords);
  const meant = written
    .map((word) => (known.has(word) ? word : (findMisspelling(word, known) ?? word)))
    .join(' ');
  if (meant !== written.join(' ')) return `did you mean "${meant}"?`;
  return words.length > 1 ? 'try fewer words' : undefined;
}

function listIds(entries: readonly SearchEntry[]): Blocks {
  const rows = entries.map(({ key, summary }) => [key, summary]);
  return { ...table([{ ...column('text'), characters: 10 }, column('prose')], rows), isChoice: true };
}

function listFiles(entries: readonly SearchEntry[]): Blocks {
  return entries.map(({ key, summary }) => describeScenarioFile(key, summary));
}
