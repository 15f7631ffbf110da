/** What the commands of a run printed. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { formatMoment, formatTimes } from '../../../text/phrases.ts';
import { OUTCOME_PHRASES } from '../../../output/words/step-outcomes.ts';
import { type Blocks, code, paragraph, section } from '../../../output/document/blocks.ts';

/** Also lists the other steps that did not take effect. Repetitions with the same output are shown once. */
export function describeCommands({ steps = [] }: RunResult): Blocks {
  const shown = steps.filter(({ output, outcome }) => output !== undefined || outcome !== 'took_effect');
  const alike = groupBy(shown, (step) => JSON.stringify({ ...step, time: 0 }));
  const entries = [...alike.values()].map((own) => {
    const { time, step, outcome, reason = '', output, exit_code: exitCode } = own[0]!;
    const exit = exitCode ? ` with exit code ${exitCode}` : '';
    const times = own.length > 1 ? `, ${formatTimes(own.length)}` : '';
    return [
      paragraph(`${formatMoment(time)}  ${step}: ${OUTCOME_PHRASES[outcome]}${exit}${times}`),
      code(
        (output || reason)
          .trim()
          .replaceAll('\t', '  ')
          .replaceAll(/^(?=.)/gm, '  '),
      ),
    ];
  });
  return entries.length === 0 ? [] : section('Output of steps', entries);
}
