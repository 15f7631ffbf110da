/** `Recover` and `Avoid`: the way out of a bad ending. */
import type { FirstStep, RecoveryStep } from '../analysis/result/recovery.ts';
import { type Blocks, code, command, details, field, paragraph } from './blocks.ts';

/** A longer command would be wrapped, and then could not be copied. */
const INLINE_COMMAND_MAX = 50;

export function describeRecovery(plan: FirstStep | undefined): Blocks {
  if (plan === undefined) return null;
  const { sentence, steps, outcome = '', avoid } = plan;
  const items = steps?.map(formatStep) ?? [sentence];
  return [
    items.length === 1
      ? field('Recover', items[0]!)
      : field('Recover', '', { kind: 'list', isNumbered: true, items }),
    field('', outcome),
    field('Avoid', avoid?.sentence ?? ''),
  ];
}

function formatStep({
  sentence,
  commands: [first, second],
  is_irreversible: isIrreversible,
}: RecoveryStep): string {
  const isShort = first !== undefined && second === undefined && first.text.length <= INLINE_COMMAND_MAX;
  return isShort && !isIrreversible ? `${sentence.slice(0, -1)}: ${first.text}` : sentence;
}

/** For `--details` and pages. The plan must have the full names of its nodes. */
export function describeRunbook(plan: FirstStep | undefined): Blocks {
  return (
    plan?.steps &&
    details(
      { title: 'Recovery, step by step', summary: 'the commands, and how to see that each has finished' },
      plan.steps.map(({ sentence, commands, done_when: doneWhen }, nth) =>
        field(
          `Step ${nth + 1}`,
          sentence,
          code(commands.map(({ node, text }) => `${text} # on ${node}`)),
          paragraph(`Done when ${doneWhen}.`),
        ),
      ),
      command('Rehearse', plan.command ?? ''),
      command('Mistake', plan.avoid?.command ?? ''),
    )
  );
}
