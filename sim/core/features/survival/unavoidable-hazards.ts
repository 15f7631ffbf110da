/** The hazards that `accept` names. Each is recognised by its recorded cause, so it covers no other damage of a run. */
import type { CitedHazard } from '../../../model/catalog/rules/hazard-id.ts';
import type { Impact } from '../../analysis/impacts/impact.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { outlastsClients } from '../../analysis/stalls/client-endings.ts';
import type { ScenarioRun } from '../../experiments/engine-types.ts';
import { type UnavoidableHazardName, unavoidableHazardNames } from '../../scenario/results.ts';

interface UnavoidableHazard {
  /** What happens, and what a user can do about it. */
  readonly advice: string;
  readonly explains?: (impact: Impact, run: ScenarioRun) => boolean;
}

export const unavoidableHazards: Readonly<Record<UnavoidableHazardName, UnavoidableHazard>> = {
  mnesia_split_brain: {
    advice:
      'With Mnesia, a node that returns from a freeze or a partition may stay partitioned under any strategy. Alert on partitions and restart that node, or move to Khepri.',
    explains: (impact, run) => isUnhandledSplit(impact) || isStrandedBySplit(impact, run),
  },
  stalled_quorum_consumer: {
    advice:
      'A consumer of a quorum queue may get no further deliveries after its node lost the connection to the leader. That was simulated, but never seen on a real cluster. Try a prefetch of at most 32.',
    explains: (impact) => hasOnlyCauses(impact, ['deliveriesLost']),
  },
  stalled_stream_client: {
    advice:
      'After two nodes were disconnected, a stream may stop delivering or confirming to their clients, including shovels. Reconnect a client that makes no progress.',
    explains: (impact) => hasOnlyCauses(impact, ['forgottenByStream', 'writerMoved', 'writer_of_the_past']),
  },
  too_few_nodes: {
    advice: 'With fewer than three nodes, no majority is left to take over. Use three nodes.',
  },
};

/** The races that a pausing strategy or autoheal can lose. `ignore` does not try, so it is not among them. */
const SPLIT_RACES: readonly CitedHazard[] = ['HAZ-60', 'HAZ-61', 'HAZ-64', 'HAZ-78'];

function isUnhandledSplit({ stall }: Impact): boolean {
  return (
    (stall?.kind === 'partitioned' || stall?.kind === 'cluster_split') && SPLIT_RACES.includes(stall.hazard)
  );
}

/** The clients of a mirrored queue wait for the other side of such a split. */
function isStrandedBySplit(impact: Impact, { impacts }: ScenarioRun): boolean {
  return impacts.some(isUnhandledSplit) && hasOnlyCauses(impact, ['onOtherSide', 'mirrorNeverConfirms']);
}

function hasOnlyCauses({ causes }: Impact, kinds: readonly string[]): boolean {
  return causes.length > 0 && causes.every(({ kind }) => kinds.includes(kind));
}

/** The hazards that together explain all of a column. Empty if any part of it has another cause. */
export function findColumnHazards(
  run: ScenarioRun,
  column: ScorecardColumn,
): readonly UnavoidableHazardName[] {
  const names = listLastingImpacts(run, column).map((impact) =>
    unavoidableHazardNames.find((name) => unavoidableHazards[name].explains?.(impact, run)),
  );
  return names.every((name) => name !== undefined) ? [...new Set(names)] : [];
}

/** Empty for other columns, so that no name accepts a lost message. */
function listLastingImpacts({ impacts, result }: ScenarioRun, column: ScorecardColumn): readonly Impact[] {
  if (column === 'ends' || column === 'stuck' || column === 'unconfirmed')
    return impacts.filter((impact) => impact.column === column);
  const isOfClients =
    column === 'not_recovered' || (column === 'outage' && result.scorecard.outage.end === 'never');
  return isOfClients
    ? impacts.filter(({ stall }) => stall && outlastsClients(stall, stall.until === null))
    : [];
}
