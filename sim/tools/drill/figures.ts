/** The figures of a drill: the application after its worst failover, and all failovers on one time axis. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import type { Html } from '../../../reports/page/markup.ts';
import { renderClusterFigure } from '../../../reports/replay/cluster-picture.ts';
import { renderLanesFigure } from '../../../reports/sections/timelines.ts';
import { formatSeconds } from '../../text/phrases.ts';
import type { DrillResult, FailoverResult } from './drill.ts';
import { SECOND_US } from '../../time.ts';

/** A shorter fault has no room for a label. */
const LABELLED_MIN_S = 5;
const WORST_FIRST: readonly FailoverResult['outcome'][] = ['not_recovered', 'inconclusive', 'recovered'];

export function drawDrill(result: DrillResult): Drawings {
  const tested = result.failovers.filter(({ outcome }) => outcome !== 'skipped');
  const [worst] = tested.toSorted(
    (a, b) =>
      WORST_FIRST.indexOf(a.outcome) - WORST_FIRST.indexOf(b.outcome) || (b.back_s ?? 0) - (a.back_s ?? 0),
  );
  if (worst === undefined) return {};
  return { figures: { 'worst failover': renderFinalState(worst), failovers: renderFailoverLanes(tested) } };
}

function renderFinalState({ title, outcome, back_s: seconds, nodes }: FailoverResult): Html {
  const status = {
    recovered: { text: `recovered in ${formatSeconds(seconds ?? 0)}`, tone: 'good' },
    not_recovered: { text: 'not recovered', tone: 'stalled' },
    inconclusive: { text: 'inconclusive', tone: 'unsure' },
    skipped: { text: 'skipped', tone: 'unsure' },
  } as const;
  const caption = `After the ${outcome === 'recovered' ? 'slowest ' : ''}failover: ${title}.`;
  return renderClusterFigure(
    {
      description: `${caption} Your application: ${status[outcome].text}.`,
      nodes: nodes.map(({ name, state }) => ({ name, state, role: 'running' })),
      cuts: [],
      clients: [
        {
          name: 'your application',
          kind: 'client',
          nodes: nodes.filter(({ connected }) => connected).map(({ name }) => name),
          status: status[outcome],
        },
      ],
    },
    caption,
  );
}

/** Each failover ran on its own cluster, so each lane starts at its first fault. */
function renderFailoverLanes(failovers: readonly FailoverResult[]): Html {
  const lanes = failovers.map(({ name, outcome, rounds }) => ({
    name,
    spans: rounds.flatMap(({ fault_s: faultS, healthy_s: healthyS, end_s: endS, recovered }, nth) => {
      const span = (fromS: number, toS: number) => ({ fromUs: fromS * SECOND_US, toUs: toS * SECOND_US });
      const failure =
        outcome === 'inconclusive'
          ? ({ label: 'cluster did not recover', tone: 'unsure' } as const)
          : ({ label: 'not recovered', tone: 'stalled' } as const);
      return [
        {
          ...span(faultS, healthyS),
          label: healthyS - faultS < LABELLED_MIN_S ? '' : 'fault',
          tone: 'fault',
        } as const,
        ...(endS > healthyS
          ? [{ ...span(healthyS, endS), ...(recovered ? { ...failure, label: '' } : failure) }]
          : []),
        ...(outcome === 'recovered' && nth === rounds.length - 1
          ? [{ ...span(endS, endS), label: 'recovered', tone: 'good' } as const]
          : []),
      ];
    }),
  }));
  return renderLanesFigure({
    label: 'Each failover, from its first fault',
    endUs: 1.02 * Math.max(...lanes.flatMap(({ spans }) => spans.map(({ toUs }) => toUs))),
    faults: [{ fromUs: 0, toUs: 0, label: 'Each failover starts on a fresh cluster' }],
    lanes,
    legend: [
      { label: 'fault, until the cluster is healthy', tone: 'fault' },
      { label: 'application not working', tone: 'stalled' },
      { label: 'recovered', tone: 'good' },
    ],
  });
}
