/** The figures of a rehearsal: the cluster halfway through or after a failure, and the timeline of its steps. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import type { Html } from '../../../reports/page/markup.ts';
import type { PictureNode } from '../../../reports/replay/cluster-state.ts';
import { renderClusterFigure } from '../../../reports/replay/cluster-picture.ts';
import { renderLanesFigure, type TimelineLanes } from '../../../reports/sections/timelines.ts';
import { formatMoment } from '../../text/phrases.ts';
import type { UpgradeAnswer } from './answer.ts';
import type { UpgradePlan } from './plan.ts';
import type { ServicePeriod } from './service-periods.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { PlannedStep } from './steps.ts';
import { SECOND_US } from '../../time.ts';

export function drawUpgrade({ trial, plan }: UpgradeAnswer): Drawings {
  return {
    figures: {
      cluster: renderCluster(trial, plan),
      rehearsal: trial && renderRehearsalTimeline(trial, plan),
    },
  };
}

/** Without a rehearsal, shows the cluster as it is today. */
function renderCluster(trial: Rehearsal | null, { order, from, to }: UpgradePlan): Html {
  const buildBadge = (version: string) =>
    ({ text: version, tone: version === to ? 'good' : 'unsure' }) as const;
  if (trial === null) {
    const nodes = order.map((name): PictureNode => ({ name, state: 'running', badges: [buildBadge(from)] }));
    const description = 'The cluster before the upgrade, with its nodes in upgrade order.';
    return renderClusterFigure({ description, nodes, cuts: [] }, description);
  }
  const hasFailed = trial.failed_step !== null;
  const atS = hasFailed ? trial.over : findHalfwayS(trial);
  const nodes = Object.entries(trial.served).map(([name, periods]): PictureNode => {
    const current = periods.find((each) => each.from <= atS && atS <= each.until);
    if (current !== undefined) return { name, state: 'running', badges: [buildBadge(current.rabbitmq)] };
    return name in trial.refused
      ? { name, state: 'down', badges: [{ text: 'fails to start', tone: 'bad' }] }
      : { name, state: 'down' };
  });
  const description = `The cluster ${hasFailed ? 'after the last step' : 'during the rehearsal'}, at ${formatMoment(atS)}.`;
  return renderClusterFigure({ description, nodes, cuts: [] }, description);
}

/** The middle of the median restart, when versions are mixed. */
function findHalfwayS({ served, over }: Rehearsal): number {
  const restarts = Object.values(served)
    .flatMap((periods) => periods.slice(1).map(({ from }, nth) => (periods[nth]!.until + from) / 2))
    .toSorted((a, b) => a - b);
  return restarts[Math.floor(restarts.length / 2)] ?? over / 2;
}

function renderRehearsalTimeline(trial: Rehearsal, { strategies, from }: UpgradePlan): Html {
  const endUs = trial.over * SECOND_US;
  const nodes = Object.entries(trial.served);
  const upgrades = nodes.flatMap(([name, periods]) =>
    periods
      .filter(({ rabbitmq }, nth) => rabbitmq !== (periods[nth - 1]?.rabbitmq ?? from))
      .map(
        ({ rabbitmq, from: atS }) =>
          ({ ...toPeriod(atS, atS), label: `${name}: ${rabbitmq}`, tone: 'good' }) as const,
      ),
  );
  return renderLanesFigure({
    label: 'The steps of the rehearsal, and when each node was down',
    endUs,

    nodes: nodes.map(([node, periods]) => ({ node, spans: listStates(periods, trial.over) })),
    lanes: [
      { name: 'Upgraded', spans: upgrades },
      {
        name: 'Steps',
        spans: buildStepSpans(
          strategies.find(({ name }) => name === trial.name)!.steps,
          endUs,
          trial.failed_step,
        ),
      },
    ],
  });
}

function toPeriod(fromS: number, untilS: number): { readonly fromUs: number; readonly toUs: number } {
  return { fromUs: fromS * SECOND_US, toUs: untilS * SECOND_US };
}

function listStates(periods: readonly ServicePeriod[], overS: number) {
  return [
    ...periods.flatMap(({ from, until }, nth) => [
      { ...toPeriod(periods[nth - 1]?.until ?? 0, from), state: 'down' as const },
      { ...toPeriod(from, until), state: 'running' as const },
    ]),
    { ...toPeriod(periods.at(-1)?.until ?? 0, overS), state: 'down' as const },
  ].filter(({ fromUs, toUs }) => toUs > fromUs);
}

/** The steps run back to back, and the last one ends at `endUs`. Steps that are not rehearsed take no time. */
function buildStepSpans(
  steps: readonly PlannedStep[],
  endUs: number,
  failedStep: number | null,
): TimelineLanes['lanes'][number]['spans'] {
  const lengthsUs = steps.map(({ trial }) => trial.reduce((sum, { lastsUs }) => sum + lastsUs, 0));
  return lengthsUs.flatMap((lengthUs, nth) => {
    const fromUs = endUs - lengthsUs.slice(nth).reduce((sum, us) => sum + us, 0);
    const tone = nth + 1 === failedStep ? 'bad' : 'fault';
    return lengthUs === 0 ? [] : [{ fromUs, toUs: fromUs + lengthUs, label: String(nth + 1), tone }];
  });
}
