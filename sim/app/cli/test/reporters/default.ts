/** Reporter for people: a line for each case as it ends, then everything that failed, then the sums. */
import { describeCase, describeInvalidFile, describeTestRun } from '../../../../commands/test/document.ts';
import { isGood } from '../../../../commands/test/wording.ts';
import { BUG_NOTICE } from '../../../shared/errors.ts';
import type { MakeReporter } from '../reporter.ts';

export const makeDefault: MakeReporter = ({ print, quiet }) => ({
  fileInvalid: (file) => print(describeInvalidFile(file)),
  caseEnded: (file, report, durations) => {
    if (!quiet || !isGood(report)) print(describeCase(file, report, durations));
  },
  ended: (report, durations) => print(describeTestRun(report, durations, BUG_NOTICE)),
});
