/** The picture of a matrix or of many seeds: a run of each configuration, on one time axis. */
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { findOnlyChoice } from './answer.ts';
import type { DrawnExamples } from './examples.ts';
import { type CardsPictureWords, drawCardsPicture } from '../picture/cards-picture.ts';
import { listAssumedLines } from '../../sim/output/words/assumed.ts';
import { alignRuns } from '../views/align-runs.ts';
import { frameOpening } from '../views/scene.ts';
import { describeOtherSeeds, listSeeds } from '../../sim/output/sweep/other-seeds.ts';
import { summariseScorecards } from '../../sim/output/scorecard/scorecard-words.ts';
import type { SetConclusion } from '../../sim/output/comparison/answer-of-sweep.ts';

const CAVEATS_MAX = 2;

/** A matrix with several cases has a `conclusion` on all of them. */
export function drawSweepPicture(
  report: SweepReport,
  examples: DrawnExamples,
  conclusion: SetConclusion = report.answer,
): string {
  const scenes = alignRuns(examples.map(({ sketch }) => sketch.timeline)).map(frameOpening);
  return drawCardsPicture(scenes, describeSweepPicture(report, examples, conclusion));
}

/** All of the picture but its lanes, which a page draws at its own zoom. */
export function describeSweepPicture(
  report: SweepReport,
  examples: DrawnExamples,
  conclusion: SetConclusion,
): CardsPictureWords {
  const { cells, answer, names, version } = report;
  const taken = findOnlyChoice(report);
  const { label, tone, text, headline = text } = describeVerdict(conclusion);
  const seeds = Math.max(...cells.map(({ runs }) => runs));
  const provenance = [
    `Simulated with Watership ${version}: ${names.join(', ')}`,
    `RabbitMQ ${[...new Set(examples.map(({ sketch }) => sketch.rabbitmq))].join(', ')}`,
    ...(examples.length < cells.length
      ? [`${examples.length} of ${formatCounted(cells.length, 'configuration')}`]
      : []),
    ...(seeds > 1
      ? [
          cells.length > 1
            ? `${formatCounted(seeds, 'seed')} each`
            : `the worst of ${formatCounted(seeds, 'seed')}`,
        ]
      : []),
  ].join(', ');
  const cards = examples.map(({ cell, sketch: { seed, scorecard } }) => ({
    name: cells[cell]!.name,
    seed,
    isTaken: cell === taken,
    figures: scorecard === undefined ? '' : summariseScorecards([scorecard]),
    worse: describeOtherSeeds(scorecard, cells[cell]!.scorecards, { seeds: listSeeds(cells[cell]!) }),
  }));
  const remarks = [...listAssumedLines(answer), ...answer.caveats].slice(0, CAVEATS_MAX);
  return { label, tone, headline, provenance, cards, remarks };
}
