/** The figures of a comparison: the worse run, and the timelines of both on one axis. */
import type { Drawings } from '../../../../reports/page/render-page.ts';
import { renderSketchPicture } from '../../../../reports/sketch/draw-sketch.ts';
import { rankRun, summariseDrawnRun } from '../../analysis/verdict/index.ts';
import { hasWork, listResultLanes, listStuckGroups } from '../../analysis/answer/index.ts';
import type { StoredResult } from '../../analysis/result/result.ts';
import type { FeatureOptions } from '../../experiments/runner.ts';
import { sketchRuns } from '../../experiments/sketch-runs.ts';
import { asInFile } from './as-written.ts';
import type { Comparison } from './differences.ts';
import type { RunPair } from './sides.ts';
import { SECOND_US } from '../../../model/time.ts';
import { chartSketch, sketchLanes } from '../../../../reports/sketch/counted-timeline.ts';
import { type ComparedCard, drawComparedRuns } from '../../../../reports/sketch/compared-runs.ts';
import { buildComparisonAnswer } from './compare-pair.ts';
import { describePairVerdict, namePair } from './document.ts';
import { readPackageVersion } from '../../engine/package.ts';

/** Repeats the runs of the pair, to sketch them. */
export async function drawComparison(
  comparison: Comparison,
  { a, b, seed }: RunPair,
  files: readonly [a: string, b: string],
  options?: FeatureOptions,
): Promise<Drawings> {
  const scenarios = [a, b].flatMap((entry) =>
    entry?.kind === 'scenario' ? [{ ...entry.scenario, seed }] : [],
  );
  const sketches = [...(await sketchRuns(scenarios, options))];
  const sides = [a, b].map((entry, nth) => ({
    title: `Run ${'AB'[nth]}`,
    note: describeSide(files, comparison, nth),
    entry,
    sketch: entry?.kind === 'scenario' ? sketches.shift() : undefined,
  }));
  const [pictured = null] = (comparison.better === 'a' ? sides.toReversed() : sides).flatMap(
    ({ title, sketch }) => (sketch === undefined ? [] : [{ title, sketch }]),
  );
  const cards = sides.map(({ title, note, entry, sketch }): ComparedCard => {
    if (sketch !== undefined) {
      const { timeline: data, figures, answer, scorecard } = sketch;
      return { title, note, data, figures, answer, result: summariseDrawnRun({ scorecard: scorecard! }) };
    }
    const empty = { title, figures: [], result: '', answer: undefined };
    if (entry?.kind !== 'result') return { ...empty, note: `${note} has no such run.`, data: null };
    const { result } = entry;
    return {
      ...empty,
      ...chartSavedResult(note, result),
      ...(hasWork(result) && { result: summariseDrawnRun(rankRun(result)), answer: result.answer }),
    };
  });
  const answer = buildComparisonAnswer(comparison, files);
  const { figures, ...rest } = drawComparedRuns(cards, comparison.better === 'a' ? 1 : 0, {
    ...describePairVerdict(comparison, answer),
    headline: answer.what_happened,
    provenance: `Simulated with Watership ${readPackageVersion()}: ${namePair(comparison)}`,
  });
  const cluster = pictured && renderSketchPicture(pictured.sketch, pictured.title);
  return { ...rest, figures: { ...figures, 'worse run': cluster } };
}

const SETTINGS_NAMED_MAX = 3;

/** The file of a side, and the settings that distinguish it if there are only a few. */
function describeSide(files: readonly string[], { scenario }: Comparison, nth: number): string {
  const settings = scenario
    .map(asInFile)
    .map(({ path, a, b }) => `${path}: ${String([a, b][nth] ?? 'unset')}`);
  return [files[nth], ...(settings.length <= SETTINGS_NAMED_MAX ? settings : [])].join(', ');
}

function chartSavedResult(
  note: string,
  { series, standstills: stalls = [], duration, ...result }: StoredResult,
): Pick<ComparedCard, 'note' | 'data'> {
  if (series === undefined)
    return { note: `${note} was saved without timelines, by an earlier version.`, data: null };
  const { work, messages } = result;
  const stuck = work === undefined ? [] : listStuckGroups({ work, messages });
  const stuckLane = {
    kind: 'stuck',
    points: stuck.map(({ from, jobs }) => ({ at: from, count: jobs })),
  } as const;
  return {
    note: `${note}, a saved result, drawn without ${result.lanes ? '' : 'faults and '}node states`,
    data: chartSketch({
      endUs: duration * SECOND_US,
      faults: [],
      nodeLanes: [],
      lanes: result.lanes,
      ...sketchLanes([...listResultLanes(series, result), stuckLane]),
      stalls: stalls.map(({ from, until, sentence, cause, queues, clients }) => ({
        fromUs: from * SECOND_US,
        toUs: (until ?? duration) * SECOND_US,
        labels: [sentence, 'stalled'],
        sentence,
        cause,
        queues,
        clients,
      })),
    }),
  };
}
