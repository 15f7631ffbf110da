/** The line that names the known bugs of a release. */
import {
  type BrokerUse,
  describeFixCondition,
  findFix,
  findKnownBugs,
  findRelevantBugs,
  isAlwaysSimulated,
  isPatchRelease,
  listUsedFeatures,
} from '../../catalog/versions/find-known-bugs.ts';
import { KNOWN_BUGS, type KnownBug } from '../../catalog/versions/known-bugs.ts';
import { formatCounted } from '../../text/phrases.ts';
import { compareReleases } from '../../catalog/versions/versions.ts';
import { isOldRelease, toFirstRelease } from '../../catalog/versions/old-releases/releases.ts';
import type { RunResult } from '../../analysis/result/result.ts';

const BUGS_NAMED_MAX = 2;
const CAN_BE_MET = 'that such a setup and failure can meet';

/** Empty for a modelled series without a patch number, and if no bug concerns the setup. `simulated` has rule ids. */
export function describeKnownBugs(
  stated: string | undefined,
  use: BrokerUse,
  simulated: readonly string[] = [],
): readonly string[] {
  const release = toFirstRelease(stated ?? '');
  if (!isPatchRelease(release)) return [];
  const bugs = findRelevantBugs(release, use).filter(
    (bug) => !isAlwaysSimulated(bug) && !simulated.includes(bug.rule ?? ''),
  );
  return describeBugs(stated!, bugs, isOldRelease(release) ? CAN_BE_MET : 'in the features used here');
}

/** A scenario that crashes a queue does not say what made it crash. The candidates, the earliest fix first. */
export function describeCrashingBugs(release: string, use: BrokerUse): readonly string[] {
  const used = listUsedFeatures(use);
  const { likely, later } = findKnownBugs(release);
  const bugs = [...likely, ...later]
    .filter(({ features, crashesQueue }) => crashesQueue && features.every((each) => used.has(each)))
    .toSorted((a, b) => compareReleases(findFix(a, release)!, findFix(b, release)!));
  return describeBugs(release, bugs, 'that can crash a queue');
}

function describeBugs(release: string, bugs: readonly KnownBug[], which: string): readonly string[] {
  if (bugs.length === 0) return [];
  const named = bugs
    .slice(0, BUGS_NAMED_MAX)
    .map(
      (bug) =>
        `${bug.symptom} (fixed in ${findFix(bug, toFirstRelease(release))}${describeFixCondition(bug)})`,
    );
  const more = bugs.length > named.length ? `; and ${bugs.length - named.length} more` : '';
  return [
    `Not simulated: RabbitMQ ${release} may have ${formatCounted(bugs.length, 'known bug')} ${which}: ${named.join('; ')}${more}. See "watership explain ${release}".`,
  ];
}

/** One sentence for each old release among the results. */
export function describeBugsOfResults(
  results: readonly Pick<RunResult, 'release' | 'known_bugs'>[],
): readonly string[] {
  return [...new Set(results.flatMap(({ release }) => release ?? []))].flatMap((release) => {
    const met = new Set(results.flatMap((each) => (each.release === release ? (each.known_bugs ?? []) : [])));
    const bugs = KNOWN_BUGS.filter((bug) => met.has(bug.reference) && !isAlwaysSimulated(bug));
    return describeBugs(release, bugs, CAN_BE_MET);
  });
}
