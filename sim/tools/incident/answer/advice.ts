/** What to do about an incident now. It is given facts only: a guess must never lead anyone to restart a node. */
import { REHEARSE_RESTART } from '../../../catalog/rules/instructions.ts';
import { chooseTerm } from '../../../catalog/versions/old-releases/needs.ts';
import { list } from '../../../text/phrases.ts';
import type { LoggedFact } from '../evidence/evidence.ts';
import type { LastNodeState, OpenMatters, OpenSplitBrain } from '../faults/open-matters.ts';

/** Empty if all is well again. */
export function advise({ missing, split, alarms }: OpenMatters, release: string | undefined): string {
  const names = (...states: LastNodeState[]): string =>
    list(missing.flatMap(({ node, state }) => (states.includes(state) ? node : [])).toSorted());
  const failed = names('failed');
  const ended = names('ended', 'failed');
  const waiting = names('waiting');
  const lost = names('unknown');
  const vanishing = names('looping');
  return [
    vanishing &&
      `Look for "BOOT FAILED" or a kill in the logs of ${vanishing}; on Kubernetes, use "kubectl logs --previous".`,
    ended &&
      `Start ${ended}, unless "${chooseTerm(release, 'rabbitmq-diagnostics check_running')}" shows that this has been done.`,
    failed && `The last start of ${failed} failed, so fix that error first.`,
    (waiting || lost) && 'Check "rabbitmqctl cluster_status".',
    waiting && `The partition handling starts ${waiting} again by itself once the other nodes are reachable.`,
    lost &&
      `If it does not list ${lost} as running, read the log and check the host there, and test port 25672 in both directions.`,
    split.sides.length > 1 && adviseOnSplit(split),
    ...alarms.map(({ node, resource }) =>
      resource === 'memory'
        ? `If the alarm is still on, let consumers drain the queues on ${node}, or add memory.`
        : `If the alarm is still on, free disk space on ${node}, but not in its data directory.`,
    ),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Where to look for the cause of an incident that is over; empty if the logs leave no question. */
export function suggestFollowUp(facts: readonly LoggedFact[]): string {
  const has = (...kinds: LoggedFact['kind'][]): boolean => facts.some(({ kind }) => kinds.includes(kind));
  if (has('unclean_end', 'killed'))
    return 'Look for the cause in "dmesg -T", the journal and "erl_crash.dump" on the host, or in "kubectl describe pod".';
  return has('timed_out', 'disconnected', 'partition_reported') && !has('stop_requested')
    ? 'Check "rabbitmqctl cluster_status", and the network and host metrics of these nodes for that time.'
    : '';
}

function adviseOnSplit({ sides, hasAutoheal }: OpenSplitBrain): string {
  const named = sides.map((side) => list(side)).join(' | ');
  const next = hasAutoheal
    ? 'Autoheal is on, and restarts the losing side by itself once every member is reachable. If the partitions remain, look for a member that is down, and for later "Autoheal" lines in the logs of all nodes.'
    : REHEARSE_RESTART;
  return `Check whether "rabbitmqctl cluster_status" still lists partitions (${named}). ${next}`;
}
