/** Says which cases a baseline does not have, and under which name it probably stores them. */
import { formatCounted } from '../../output/words/phrases.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import type { CaseIdentity } from './case-identity.ts';

const NAMED_CASES_MAX = 5;

/** `unused` are the entries of the baseline that no case matched. */
export function describeUnmatchedCases(
  baseline: string,
  cases: readonly CaseIdentity[],
  unused: readonly CaseIdentity[],
): readonly string[] {
  const notes = cases.slice(0, NAMED_CASES_MAX).map((own) => {
    const stored = findProbableEntry(own, unused);
    const advice =
      stored === undefined
        ? 'If it is new, add it with --update'
        : `It is probably stored as ${formatIdentity(stored)}. Scenarios are matched by their path relative to the baseline: restore that path to compare them, or use --update to start afresh`;
    return `nothing was compared for ${formatIdentity(own)}, which is not in ${baseline}. ${advice}`;
  });
  const rest = cases.length - notes.length;
  return rest === 0
    ? notes
    : [...notes, `nothing was compared for ${formatCounted(rest, 'more scenario')} either`];
}

function findProbableEntry(own: CaseIdentity, unused: readonly CaseIdentity[]): CaseIdentity | undefined {
  const candidates = unused.filter(
    ({ file, cell }) => file !== own.file && maskPasswords(cell) === maskPasswords(own.cell),
  );
  const namesakes = candidates.filter(({ file }) => file.split('/').at(-1) === own.file.split('/').at(-1));
  const hasSameContent = ({ fingerprint }: CaseIdentity): boolean =>
    fingerprint !== undefined && fingerprint.structure === own.fingerprint?.structure;
  return namesakes.find(hasSameContent) ?? namesakes[0] ?? candidates.find(hasSameContent);
}

function formatIdentity({ file, cell }: CaseIdentity): string {
  return cell === '' ? file : `${file} [${maskPasswords(cell)}]`;
}
