/**
 * Reporter for long lists: one character for each case (`.` passed, `x` failed, `?` inconclusive, `!` could not run,
 * `-` skipped), then the same end as `default`.
 */
import { tint } from '../../../../output/document/blocks.ts';
import type { TextTone } from '../../../../output/document/document.ts';
import { paintText } from '../../../../output/document/terminal/lines.ts';
import { chooseCaseTone, describeTestRun } from '../../../../commands/test/document.ts';
import { statuses } from '../../../../commands/test/wording.ts';
import { BUG_NOTICE } from '../../../shared/errors.ts';
import type { MakeReporter } from '../reporter.ts';

const charactersALine = 80;

export const makeDot: MakeReporter = ({ write, print, paint }) => {
  let column = 0;
  const put = (character: string, tone: TextTone): void => {
    write(paintText([tint(tone, character)], paint));
    column += 1;
    if (column % charactersALine === 0) write('\n');
  };
  return {
    fileInvalid: () => put('!', 'bad'),
    caseEnded: (_, report) => put(statuses[report.status].dot, chooseCaseTone(report)),
    ended: (report, durations) => {
      if (column % charactersALine !== 0) write('\n');
      print(describeTestRun(report, durations, BUG_NOTICE));
    },
  };
};
