/** Suggests a known word for an unknown one, if the two are similar enough. */
import { countEdits } from '../../catalog/rules/suggestions.ts';

/** Maximum length of a word to compare. Longer words are not typing mistakes. */
const longestWord = 80;

/** Returns `did you mean "x"?`, or undefined if no candidate is similar. */
export function didYouMean(word: string, candidates: Iterable<string>): string | undefined {
  return formatSuggestion(findMeantWord(word, [...candidates]));
}

export function formatSuggestion(meant: string | undefined): string | undefined {
  return meant === undefined ? undefined : `did you mean "${meant}"?`;
}

export function findMeantWord(word: string, candidates: readonly string[]): string | undefined {
  return findMisspelling(word, candidates) ?? findBySharedWords(word, candidates);
}

/** The closest candidate, if at most a third of the letters differ. Case and word separators are ignored. */
export function findMisspelling(word: string, candidates: Iterable<string>): string | undefined {
  if (word.length > longestWord) return undefined;
  let best: string | undefined;
  // In a word of one or two letters, every typing mistake gives another word, so no mistake is accepted.
  let bestDistance = (word.length < 3 ? 0 : Math.floor(word.length / 3)) + 1;
  const written = normaliseWord(word);
  for (const candidate of candidates) {
    // The margin of 3 allows for underscores that camel case leaves out.
    if (candidate === word || Math.abs(candidate.length - word.length) >= bestDistance + 3) continue;
    const distance = countEdits(written, normaliseWord(candidate));
    if (distance < bestDistance) {
      bestDistance = distance;
      best = candidate;
    }
  }
  return best;
}

/** Minimum number of letters that two names must share. Shorter matches (`at`, `on`) are chance. */
const fewestShared = 3;
const shortestStem = 4;
/** Minimum share of the written letters that must match. */
const leastShare = 0.4;

/** Finds a candidate with fewer or more words, such as `prefetch` for `prefetch_count`. Most common letters win. */
function findBySharedWords(word: string, candidates: readonly string[]): string | undefined {
  if (word.length > longestWord) return undefined;
  const written = splitWords(word);
  let best: string | undefined;
  let mostShared = fewestShared - 1;
  for (const candidate of candidates) {
    const known = splitWords(candidate);
    const [fewer, more] = written.length < known.length ? [written, known] : [known, written];
    const shared = fewer.join('').length;
    if (candidate === word || shared <= mostShared || shared < written.join('').length * leastShare) continue;
    // If the written name has more words than the candidate, the words must be equal, because similar words would match
    // by chance.
    const same = written.length > known.length ? (one: string, other: string) => one === other : sameStem;
    if (!fewer.every((one) => more.some((other) => same(one, other)))) continue;
    mostShared = shared;
    best = candidate;
  }
  return best;
}

export function splitWords(text: string): readonly string[] {
  return normaliseWord(text)
    .split('_')
    .filter((each) => each !== '');
}

/** Whether two words have the same stem: `policy` and `policies`, `sync` and `synchronised`. */
function sameStem(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  const stem = short.replace(/y$/, '');
  return short === long || (stem.length >= shortestStem && long.startsWith(stem));
}

/** Whether two names differ at most in the way in which their words are joined. */
export function sameName(one: string, other: string): boolean {
  return normaliseWord(one) === normaliseWord(other);
}

/** Writes a name in lower case with underscores: `apply-to`, `auto_delete` and `autoDelete` do not differ in this. */
function normaliseWord(word: string): string {
  return word
    .normalize('NFKC')
    .replaceAll(/(?<=[a-z0-9])(?=[A-Z])/g, '_')
    .toLowerCase()
    .replaceAll(/[-. ]/g, '_');
}
