/**
 * Checks the replay, the chart lanes, the cluster status and the traces of a run against its history and journal. The
 * code of `reports/` only supplies the pictures. Not checked: the exact height of a backlog, and lanes that are too
 * long to be drawn in full.
 */
import { buildReplay } from '../../reports/replay/build-replay.ts';
import type { Replay } from '../../reports/replay/replay.ts';
import type { MessageTimelines, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { simulate } from '../../sim/runner/simulate.ts';
import { fateViolations, frameViolations, worstMomentViolations } from './pictures/frames.ts';
import { type ReportLanes, laneViolations } from './pictures/lanes.ts';
import { Truth, type PictureViolation } from './pictures/truth.ts';
import { checkSides, checkTraces } from './pictures/views.ts';

interface Drawn {
  readonly replay?: Replay;
  readonly lanes?: ReportLanes;
  readonly timelines?: MessageTimelines;
  readonly moments?: RunReport['clusterMoments'];
  readonly steps?: RunReport['flow']['kinds'];
}

/**
 * The false statements of the pictures, each with the first moment at which it is false. `run` must have been made
 * with `forReport`. `drawn` replaces the pictures that the run's report would draw.
 */
export function checkPictures(
  scenario: Scenario,
  run: Pick<ReturnType<typeof simulate>, 'history' | 'report'>,
  drawn: Drawn = {},
): readonly PictureViolation[] {
  const report = run.report!('');
  const truth = new Truth(scenario, run.history, report);
  const { replay = buildReplay(report), lanes = report, timelines = report.timelines } = drawn;
  const violations = [
    ...laneViolations(lanes, truth),
    ...(truth.isDrawnInFull(replay.queues) ? frameViolations(replay, truth) : []),
    ...worstMomentViolations(replay, truth),
    ...fateViolations(replay, timelines, truth),
    ...checkSides(drawn.moments ?? report.clusterMoments, truth),
    ...checkTraces(drawn.steps ?? report.flow.kinds, truth),
  ];
  const first = new Map<string, PictureViolation>();
  for (const violation of violations) if (!first.has(violation.claim)) first.set(violation.claim, violation);
  return [...first.values()];
}
