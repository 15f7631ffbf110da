/** What to do about an incident now. It is given facts only: a guess must never lead anyone to restart a node. */
import { list } from '../../analysis/words/phrases.ts';
import type { Absence, LoggedFact } from './evidence.ts';
import type { NameShortener } from './fault-words.ts';

/** `sides`: those of a split-brain that Mnesia reported and no restart has ended. Empty if all is well again. */
export function advise(
  facts: readonly LoggedFact[],
  absences: readonly Absence[],
  sides: readonly (readonly string[])[],
  short: NameShortener,
): string {
  const selectNodes = (source: readonly LoggedFact[], kind: LoggedFact['kind'], role: 'node' | 'peer') =>
    new Set(source.filter((fact) => fact.kind === kind).map((fact) => fact[role]));
  const removed = selectNodes(facts, 'member_removed', 'peer');
  const missing = absences.filter(({ node, back }) => back === null && !removed.has(node));
  const lastOwn = (node: string): LoggedFact['kind'] | undefined =>
    facts.findLast(
      ({ kind, node: by }) =>
        by === node &&
        ['paused', 'autoheal_restart', 'killed', 'unclean_end', 'stop_requested', 'started'].includes(kind),
    )?.kind;
  const managed = new Set([
    ...selectNodes(facts, 'paused', 'node'),
    ...selectNodes(facts, 'autoheal_restart', 'node'),
  ]);
  const hasEnded = ({ node }: Absence): boolean =>
    !managed.has(node) && (lastOwn(node) ?? 'started') !== 'started';
  const names = (some: readonly Absence[]): string => list(some.map(({ node }) => short(node)).toSorted());
  const ended = names(missing.filter(hasEnded));
  const waiting = names(missing.filter(({ node }) => managed.has(node)));
  const lost = names(missing.filter((each) => !managed.has(each.node) && !hasEnded(each)));
  return [
    ended && `Start ${ended}, unless "rabbitmq-diagnostics check_running" shows that this has been done.`,
    (waiting || lost) && 'Check "rabbitmqctl cluster_status".',
    waiting && `The partition handling starts ${waiting} again by itself once the other nodes are reachable.`,
    lost &&
      `If it does not list ${lost} as running, read the log and check the host there, and test port 25672 in both directions.`,
    sides.length > 1 && adviseOnSplit(sides, short),
    ...adviseOnAlarms(facts, absences, short),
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

function adviseOnSplit(sides: readonly (readonly string[])[], short: NameShortener): string {
  const named = sides.map((side) => list(side.map(short))).join(' | ');
  return `If "rabbitmqctl cluster_status" still lists partitions, keep the side that you trust most (${named}) and restart RabbitMQ on the other nodes. Whatever only they hold is lost for good.`;
}

function adviseOnAlarms(
  facts: readonly LoggedFact[],
  absences: readonly Absence[],
  short: NameShortener,
): readonly string[] {
  const latest = new Map<string, LoggedFact>();
  for (const fact of facts)
    if (fact.kind.startsWith('alarm')) latest.set(`${fact.peer} ${fact.detail}`, fact);
  return [...latest.values()]
    .filter(
      ({ kind, peer, fromMs }) =>
        kind === 'alarm_set' && !absences.some(({ node, since }) => node === peer && since.toMs > fromMs),
    )
    .map(({ peer, detail }) =>
      detail === 'memory'
        ? `If the alarm is still on, let consumers drain the queues on ${short(peer)}, or add memory.`
        : `If the alarm is still on, free disk space on ${short(peer)}, but not in its data directory.`,
    );
}
