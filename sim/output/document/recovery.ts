/** `Recover` and `Avoid`: the way out of a bad ending. */
import type { RecoveryCommand, RecoveryPlan } from '../../analysis/result/recovery.ts';
import { formatDefinition } from '../words/definitions.ts';
import { type Blocks, code, command, details, field, paragraph, prose, topic } from './blocks.ts';

export function describeRecovery(plan: RecoveryPlan | undefined): Blocks {
  if (plan === undefined) return null;
  const { steps, outcome, avoid } = plan;
  const items = steps.map(({ sentence }) => sentence);
  return topic(
    'Recover',
    items.length === 1 ? prose(items[0]!) : { kind: 'list', isNumbered: true, items },
    prose(outcome),
    avoid && prose(`Avoid: ${avoid.sentence}`),
  );
}

function describeCommands(commands: readonly RecoveryCommand[]): Blocks {
  return code(commands.map(({ node, text }) => `${text} # on ${node}`));
}

/** For `--details` and pages. The plan must have the full names of its nodes. */
export function describeRunbook(plan: RecoveryPlan | undefined): Blocks {
  return (
    plan &&
    details(
      { title: 'Recovery, step by step', summary: 'the commands, and how to see that each has finished' },
      plan.steps.map(({ sentence, notes, commands, check_commands: checks, check_outcome: outcome }, nth) =>
        field(
          `Step ${nth + 1}`,
          [sentence, ...notes].join(' '),
          describeCommands(commands),
          paragraph(`Done when ${outcome}${checks.length > 0 ? ':' : '.'}`),
          describeCommands(checks),
        ),
      ),
      field('Discards', plan.discards?.map(formatDefinition).join(', ') ?? ''),
      command('Rehearse', plan.command),
      command('Mistake', plan.avoid?.command ?? ''),
    )
  );
}
