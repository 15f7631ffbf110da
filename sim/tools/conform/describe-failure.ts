/** The first lines of a comparison that failed: why, and what to do. */
import { type Blocks, paragraph, tint } from '../../output/document/blocks.ts';
import { chooseVerb, formatCounted, list } from '../../text/phrases.ts';
import type { SeedsComparison } from './compare-with-seeds.ts';

const ADVICE =
  'Do not rely on the simulation of this scenario. Record it again on an idle machine, and if the difference remains, report it with the recording from --out.';

export function describeFailedComparison({ matches, evidence, agrees }: SeedsComparison): Blocks {
  if (matches === null)
    return paragraph([
      tint('unsure', 'NOT MATCHED'),
      '  The recording has no scorecards, so no seed can match its runs. Record the scenario again with --out.',
    ]);
  const unmatched = matches.real.flatMap(({ matched }, index) => (matched ? [] : String(index + 1)));
  const reason =
    unmatched.length > 0
      ? `None of ${formatCounted(evidence.length, 'seed')} matches the real ${chooseVerb(unmatched, 'run', 'runs')} ${list(unmatched)}.`
      : `The real cluster and the simulation differ in ${agrees ? 'their alerts' : 'the rows that are marked below'}.`;
  return paragraph([tint('bad', 'DIFFERS'), `  ${reason} ${ADVICE}`]);
}
