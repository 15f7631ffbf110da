/** `watership explain 3.12.7`: the known bugs of a release. */
import { capitalise, list } from '../../text/phrases.ts';
import {
  describeFixCondition,
  findFlaggedFixes,
  findKnownBugs,
} from '../../catalog/versions/find-known-bugs.ts';
import { BUG_FEATURES, type KnownBug, NOTES_READ } from '../../catalog/versions/known-bugs.ts';
import { type Blocks, field, group, section } from '../../output/document/blocks.ts';
import { compareReleases } from '../../catalog/versions/versions.ts';
import { ADDITIONS } from '../../catalog/versions/old-releases/additions.ts';
import { findArrival, isOldRelease } from '../../catalog/versions/old-releases/releases.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

export function describeReleaseBugs(release: string, showsAll: boolean): Blocks {
  const { likely, later } = findKnownBugs(release);
  const flagged = findFlaggedFixes(release);
  const { from, to } = NOTES_READ;
  const isCovered = compareReleases(release, from) >= 0 && compareReleases(release, to) < 0;
  const beyond = isOldRelease(release)
    ? ', and a search of older ones for mirroring, partitions and confirms'
    : ', which do not cover this release';
  return [
    section(
      `Known bugs that can lose, duplicate or stall messages in RabbitMQ ${release}`,
      likely.length === 0
        ? field('None', 'The list has no fix for this series after this release.')
        : likely.map(describeBug),
    ),
    flagged.length > 0 &&
      section('Still present in an upgraded cluster that lacks a feature flag', flagged.map(describeBug)),
    showsAll && section('Fixed in later series, and possibly present in this one', later.map(describeBug)),
    ADDITIONS.some(({ since }) => findArrival(since, release) !== undefined) &&
      section(
        `What RabbitMQ ${release} lacks`,
        [...groupBy(ADDITIONS, ({ since }) => findArrival(since, release))]
          .flatMap(([first, rows]) => (first === undefined ? [] : { first, rows }))
          .toSorted((a, b) => compareReleases(`${a.first}.0`, `${b.first}.0`))
          .map(({ first, rows }) => field(first, `added ${list(rows.map(({ name }) => name))}`)),
      ),
    group(
      field(
        'Source',
        `The release notes of ${from} to ${to}${isCovered ? '' : beyond}. Numbers refer to github.com/rabbitmq/rabbitmq-server. A bug is simulated only if a rule is named.`,
      ),
      !showsAll &&
        later.length > 0 &&
        field('More', `--all adds ${later.length} from later series, which may be present too`),
    ),
  ];
}

function describeBug(bug: KnownBug): Blocks {
  const { features, fixedIn, reference, symptom, since, rule } = bug;
  const first = since === undefined ? 'the first affected release is unknown' : `present since ${since}`;
  const modelled = rule === undefined ? '' : ` Rule ${rule}.`;
  const about = capitalise(list(features.map((each) => BUG_FEATURES[each])));
  return field(
    reference.replace('rabbitmq/', ''),
    `${about}: ${symptom}. Fixed in ${list(fixedIn)}${describeFixCondition(bug)}; ${first}.${modelled}`,
  );
}
