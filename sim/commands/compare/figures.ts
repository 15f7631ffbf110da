/** The figures of a comparison: the worse run, and the timelines of both on one axis. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import { renderSketchPicture } from '../../../reports/sketch/draw-sketch.ts';
import { toTimelineKind } from '../../output/report-data/format/result-lanes.ts';
import { rankSavedPair, readSavedAnswer, type SavedResult } from './saved-result.ts';
import type { FeatureOptions } from '../../runner/runner.ts';
import { sketchRuns } from '../../runner/sketch-runs.ts';
import type { Comparison } from './differences.ts';
import type { RunPair } from './sides.ts';
import { SECOND_US } from '../../time.ts';
import { chartSketch, sketchLanes } from '../../../reports/sketch/counted-timeline.ts';
import { type ComparedCard, drawComparedRuns } from '../../../reports/sketch/compared-runs.ts';
import { buildComparisonAnswer } from './compare-pair.ts';
import { describePairVerdict, namePair } from './document.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { summariseDrawnRun } from '../../output/sweep/endings.ts';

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
      ...(result.scorecard && {
        result: summariseDrawnRun(rankSavedPair(result, result)[0]),
        answer: readSavedAnswer(result),
      }),
    };
  });
  const answer = buildComparisonAnswer(comparison, files);
  const { figures, ...rest } = drawComparedRuns(cards, comparison.better === 'a' ? 1 : 0, {
    ...describePairVerdict(comparison, answer),
    headline: answer.sentence,
    provenance: `Simulated with Watership ${readPackageVersion()}: ${namePair(comparison)}`,
  });
  const cluster = pictured && renderSketchPicture(pictured.sketch, pictured.title);
  return { ...rest, figures: { ...figures, 'worse run': cluster } };
}

const SETTINGS_NAMED_MAX = 3;

/** The file of a side, and the settings that distinguish it if there are only a few. */
function describeSide(files: readonly string[], { scenario }: Comparison, nth: number): string {
  const settings = scenario

    .map(({ path, a, b }) => `${path}: ${String([a, b][nth] ?? 'unset')}`);
  return [files[nth], ...(settings.length <= SETTINGS_NAMED_MAX ? settings : [])].join(', ');
}

const DRAWN_SERIES = [
  'lost',
  'dropped',
  'stuck',
  'parked',
  'refused',
  'unconfirmed',
  'duplicates',
  'redelivered',
] as const;

function chartSavedResult(
  note: string,
  { series, duration, lanes, answer }: SavedResult,
): Pick<ComparedCard, 'note' | 'data'> {
  if (series === undefined) return { note: `${note} was saved without timelines.`, data: null };
  const waits = answer.problems.flatMap(({ service, parts = [] }) =>
    parts.map((part) => ({ service, ...part })),
  );
  return {
    note: `${note}, a saved result, drawn without ${lanes ? '' : 'faults and '}node states`,
    data: chartSketch({
      endUs: duration * SECOND_US,
      faults: [],
      nodeLanes: [],
      lanes,
      ...sketchLanes(DRAWN_SERIES.map((name) => ({ kind: toTimelineKind(name), points: series[name] }))),
      waitBars: waits.map(({ service, from, until, text }) => {
        const sentence = `Service "${service}" waited ${text}.`;
        return {
          fromUs: from * SECOND_US,
          toUs: until * SECOND_US,
          labels: [sentence, 'stalled'],
          sentence,
          cause: '',
          queues: [],
          clients: [service],
        };
      }),
    }),
  };
}
