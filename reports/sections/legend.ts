/** The legend of the time axis. It lists only what the charts show. */
import type { NodeState } from '../../sim/analysis/result/result.ts';
import { REPLICA_WORDS } from '../data/replica-words.ts';
import { type Html, html } from '../page/markup.ts';
import { colour } from '../page/palette.ts';
import * as fills from '../page/patterns.ts';
import type { ChartData } from '../views/chart-data.ts';
import { isInSync } from '../views/queues.ts';
import type { ChartScene } from '../views/scene.ts';
import { listPhases, type TimeAxis } from '../views/time-row.ts';
import { findDrawnState } from '../views/nodes.ts';
import { DISRUPTED_FILL } from '../views/run-lanes.ts';
import { listStateLabels } from '../../sim/output/words/lane-names.ts';

/** A fill with its meaning, or false for an entry that does not apply. */
export type LegendEntry = readonly [fill: string, label: string] | false;

export function renderLegend(
  entries: readonly LegendEntry[],
  phases: readonly PhaseName[] = [],
  note = '',
): Html {
  return html`<ul class="legend" aria-label="Legend">
    ${entries.map(
      (entry) =>
        entry &&
        html`<li>
          <svg width="18" height="12" aria-hidden="true">
            <rect width="18" height="12" rx="2" fill="${entry[0]}" /></svg
          >${entry[1]}
        </li>`,
    )}
    ${phases.map((phase) => html`<li class="phase ${phase}">${PHASE_WORDS[phase]}</li>`)}
    ${note !== '' && html`<li>${note}</li>`}
  </ul>`;
}

export function listClusterEntries({
  faults,
  nodeLanes,
  fastForwarded = [],
}: Pick<TimeAxis, 'faults' | 'fastForwarded'> & Pick<ChartData, 'nodeLanes'>): readonly LegendEntry[] {
  const spans = nodeLanes.flatMap((lane) => lane.spans);
  const states = Object.keys(fills.NODE_FILLS) as readonly NodeState[];
  const conditions = new Set(
    spans.flatMap((span) => (findDrawnState(span) === undefined ? span.troubles! : [])),
  );
  return [
    faults.some(({ fromUs, toUs }) => toUs > fromUs) && [colour('faultGround'), 'fault in effect'],
    ...states.map((state): LegendEntry => {
      const own = spans.filter((span) => findDrawnState(span) === state);
      // A node that is still stopping has the fill of a stopped one, but no initiator yet.
      const names = own.filter((span) => span.state === state).map((span) => listStateLabels(span)[0]);
      return own.length > 0 && [fills.NODE_FILLS[state].fill, [...new Set(names)].join(' / ') || state];
    }),
    conditions.size > 0 && [fills.IMPAIRED_FILL.fill, [...conditions].join(' / ')],
    fastForwarded.length > 0 && [fills.FAST_FORWARDED_FILL, 'fast-forwarded'],
  ];
}

/** A short period in the lane of a leader has no room for its name. */
function toDisruptionEntry(scenes: readonly ChartScene[]): LegendEntry {
  const periods = scenes.flatMap(({ lanes }) => lanes?.leaders ?? []).flatMap((lane) => lane.periods);
  const states = new Set(periods.filter((period) => !period.is_healthy).map(({ state }) => state));
  const names = [...states].map((state) => (state === 'none' ? 'no leader' : state));
  return names.length > 0 && [DISRUPTED_FILL.fill, names.join(' / ')];
}

/** The entries for the faults, the nodes and the leaders of all these runs. */
export function listNodeEntries(scenes: readonly ChartScene[]): readonly LegendEntry[] {
  return [
    ...listClusterEntries({
      faults: scenes.flatMap(({ faults }) => faults),
      nodeLanes: scenes.flatMap(({ nodeLanes }) => nodeLanes),
      fastForwarded: scenes.flatMap(({ fastForwarded }) => fastForwarded),
    }),
    toDisruptionEntry(scenes),
  ];
}

export function listQueueEntries(scene: ChartScene): readonly LegendEntry[] {
  const { queueLanes, depth } = scene;
  const replicas = (isSynchronised: boolean): string => {
    const lanes = queueLanes.filter(({ mirrors }) =>
      mirrors.some((span) => isInSync(span) === isSynchronised),
    );
    return [...new Set(lanes.map(({ type }) => REPLICA_WORDS[type]))].join(' or ');
  };
  const isUnavailable =
    depth.some(({ points }) => points.some(({ ready }) => ready === null)) ||
    queueLanes.some(({ leaders }) => leaders.some(({ view }) => view?.length === 0));
  return [
    queueLanes.length > 0 && [fills.LEADER_FILL.fill, 'leader'],
    toDisruptionEntry([scene]),
    replicas(true) !== '' && [fills.SYNCHRONISED_FILL.fill, `${replicas(true)}, synchronised`],
    replicas(false) !== '' && [fills.UNSYNCHRONISED_FILL.fill, `${replicas(false)}, not synchronised`],
    isUnavailable && [fills.UNREADABLE_FILL.fill, 'queue unavailable'],
  ];
}

const PHASE_WORDS = { settle: 'scenario ends', drain: 'queues are drained' } as const;

type PhaseName = keyof typeof PHASE_WORDS;

/** The broken lines of the axis. The rows of messages carry their colour in their own titles. */
export function listPhaseEntries(...axes: readonly TimeAxis[]): readonly PhaseName[] {
  return [...new Set(axes.flatMap(listPhases).map(({ name }) => name))];
}
