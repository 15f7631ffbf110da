/** Describes the further runs in which a fix was tested, each with the commands that repeat it. */
import type { OtherRuns } from '../../analysis/result/other-runs.ts';
import { capitalise } from '../../text/phrases.ts';
import { type Blocks, code, details, field } from './blocks.ts';
import { summariseScorecards } from '../scorecard/scorecard-words.ts';

/** For `--details` and pages. */
export function describeEachOtherRun({ runs }: OtherRuns): Blocks {
  return details(
    { title: 'Other runs of the fix', summary: 'their figures and commands' },
    runs.map(({ fault, is_light: isLight, before, after }, nth) =>
      field(
        `Run ${nth + 1}`,
        `${capitalise(fault)}${isLight ? ', in light traffic' : ''}. As written: ${summariseScorecards([before.scorecard])}. Fixed: ${summariseScorecards([after.scorecard])}.`,
        before.command !== '' && code([before.command, after.command], 'sh'),
      ),
    ),
  );
}
