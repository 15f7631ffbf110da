/** The commands of a runbook, each with the time that it took. */
import { formatSeconds } from '../../../text/phrases.ts';
import { toExcerpt } from '../../../text/printable.ts';
import { type Blocks, column, table } from '../../../output/document/blocks.ts';
import type { RunbookStep } from '../runbook/try-runbook.ts';
import { OUTCOME_PHRASES, shortenStepReason } from '../../../output/words/step-outcomes.ts';

const commandColumnsMax = 70;

const statusTexts = {
  read_only: '',
  skipped: 'skipped',
  hangs: 'never finishes',
  not_reached: 'not reached',
};

export function describeRunbook(file: string, steps: readonly RunbookStep[]): Blocks {
  return table(
    [column('text'), column('text'), column('text')],
    steps.map((step) => [
      `${file}:${step.line}`,
      toExcerpt(step.command, commandColumnsMax),
      describeStatus(step),
    ]),
  );
}

function describeStatus({ status, seconds, outcome, reason }: RunbookStep): string {
  const time = formatSeconds(seconds ?? 0);
  const ending =
    outcome === 'failed' || outcome === 'no_effect' ? `${time}, ${OUTCOME_PHRASES[outcome]}` : time;
  const text = status === 'finished' ? ending : statusTexts[status];
  return reason === undefined ? text : `${text}: ${shortenStepReason(reason)}`;
}
