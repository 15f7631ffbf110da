/** Words one step of a recovery plan, with its "Done when": what to look for, and the commands that show it. */
import type { RecoveryStep } from '../../analysis/result/recovery.ts';
import type { PlannedMove, RecoverySite } from '../../fixes/recovery/plan.ts';
import type { DoneWhen } from '../../scenario/rehearsal.ts';
import { formatNounWithNames, list, quote, quoteFew } from '../../text/phrases.ts';
import { describeMove } from './moves.ts';

export function describeRecoveryStep(
  { move, commands, doneWhen, checks: { nodes, lines }, isIrreversible }: PlannedMove,
  site: RecoverySite,
): RecoveryStep {
  const { instruction, notes = [] } = describeMove(move, site);
  const outcome =
    describeCondition(doneWhen, site) + ('forSeconds' in doneWhen ? ` for ${doneWhen.forSeconds} s` : '');
  return {
    move: move.kind,
    sentence: `${instruction}.${isIrreversible ? ' This cannot be undone.' : ''}`,
    notes,
    commands,
    done_when: lines.length === 0 ? outcome : `${outcome} (run ${list(lines.map(quote))} on ${list(nodes)})`,
    check_commands: nodes.flatMap((node) => lines.map((text) => ({ node, text }))),
    check_outcome: outcome,
    is_irreversible: isIrreversible,
  };
}

function describeCondition(condition: DoneWhen, { listsOnlineMembers }: RecoverySite): string {
  switch (condition.kind) {
    case 'succeeded':
      return 'each command has succeeded';
    case 'external':
      return describeExternalCondition(condition);
    case 'running':
      return 'the check succeeds';
    case 'store_started':
      return 'the check prints true';
    case 'joined':
      return `the status has ${list([condition.node, ...condition.peers].toSorted())} running, and no partition`;
    case 'forgotten':
      return `the status no longer lists ${list(condition.peers)}`;
    case 'steady':
      return 'running nodes and partitions stay the same';
    case 'no_alarm':
      return `no ${condition.resource} alarm is left on ${list(condition.nodes)}`;
    case 'connected':
      return `the new connections of ${quoteFew(condition.clients, 'clients')} stay open`;
    case 'empty':
      return `the list shows 0 messages in ${nameAwaitedQueues(condition.queues)}`;
    case 'replicated': {
      const role = condition.type === 'quorum' ? 'follower' : 'replica';
      const relation = listsOnlineMembers ? 'online for' : `a ${role} of`;
      return `${condition.node} is ${relation} ${nameAwaitedQueues(condition.queues)}`;
    }
    case 'synchronised':
      return `both columns have the same mirrors for ${nameAwaitedQueues(condition.queues)}`;
    case 'declared':
      return 'the new entries are listed';
  }
}

function describeExternalCondition(condition: Extract<DoneWhen, { kind: 'external' }>): string {
  switch (condition.awaits) {
    case 'response':
      return 'it responds again';
    case 'listener':
      return 'it accepts connections';
    case 'no_publishers':
      return `no publisher is connected to ${list(condition.nodes)}`;
    case 'empty_classic_queues':
      return `every classic queue on ${list(condition.nodes)} stays at 0 messages`;
  }
}

function nameAwaitedQueues(queues: readonly { readonly key: string }[]): string {
  return formatNounWithNames(
    'queue',
    queues.map(({ key }) => key),
  );
}
