/** The acts of `cluster_partition_handling` in words, each with its reason. */
import type { OutageFact } from '../../analysis/facts/cluster/fact.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { chooseVerb, list } from '../../text/phrases.ts';
import { followsAbort } from '../../analysis/causes/evidence/records/of-brokers.ts';

/** Null unless the outage is a pause or a restart by autoheal. */
export function describeStrategyOutage(
  outage: OutageFact | null,
  { partitions }: History,
  strategy: string | undefined,
): string | null {
  if (outage?.how === 'paused') {
    const lack = nameNeededPeers(strategy);
    return partitions.isPartialPause(outage)
      ? `${outage.node} paused because it detected a partial partition`
      : `${outage.node} paused because it could not see ${lack}`;
  }
  const round = outage && partitions.findRound(outage);
  if (!round) return null;
  const { winner, losers } = round;
  const restart = followsAbort(outage, round)
    ? `Autoheal's winner, ${winner}, was still waiting for ${list(losers)} to stop, and restarted ${chooseVerb(losers, 'it', 'them')} after all`
    : `Autoheal kept ${winner}'s side and restarted ${list(losers)}`;
  if (!partitions.isOverdueRestart(outage)) return restart;
  const loser = losers.length === 1 ? ', which' : `. ${outage.node}`;
  return `${restart}${loser} stayed stopped for a minute because the winner never told it to start`;
}

/** Puts the reason that RabbitMQ logs for an aborted or refused autoheal into a clause. */
export function describeAutohealObstacle(logged: string, timeUs: number, history: History): string {
  const named = new Set(logged.split(' '));
  const nodes = [...history.nodes.all].filter(({ name }) => named.has(name));
  if (nodes.length === 0) return 'the sides had changed since it began';
  const names = nodes.map(({ name }) => name);
  const subject = `${list(names)} ${chooseVerb(names, 'was', 'were')}`;
  const isRestarting = nodes.every(({ outages }) => outages.at(timeUs).some(({ how }) => how === 'autoheal'));
  if (isRestarting) return `${subject} still restarting after an earlier round`;
  return named.has('disconnected:')
    ? `${subject} not yet connected to every other node`
    : `${subject} unreachable`;
}

export function nameNeededPeers(strategy: string | undefined): string {
  return strategy === 'pause_if_all_down' ? 'any of the listed nodes' : 'a majority of the cluster';
}
