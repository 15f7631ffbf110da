/** The timelines of several configurations on one clock, and why each went as it did. For `run` and `compare`. */
import { stackLanes } from '../timeline/stack-lanes.ts';
import { describeOtherSeeds } from '../sweep/other-seeds.ts';
import { describeSeedEndings, summariseDrawnRun } from '../sweep/endings.ts';
import { quoteIfNeeded } from '../sweep/recommendation-words.ts';
import type { DrawnRun } from '../../analysis/sweep/sweep.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { list } from '../../text/phrases.ts';
import { listWhyLines } from '../words/why-lines.ts';
import { type Blocks, item, strong, tint, topic } from './blocks.ts';

export interface DrawnConfiguration {
  readonly name: string;
  readonly drawn: DrawnRun;
  /** The scorecards of all seeds of this configuration. */
  readonly scorecards: readonly Scorecard[];
}

/** Draws a timeline for each configuration, on one time axis. Null if any of the runs has no lanes. */
export function describeStackedRuns(all: readonly DrawnConfiguration[]): Blocks {
  const runs = all.flatMap(({ drawn: { lanes, durationSeconds } }) =>
    lanes ? { lanes, durationSeconds } : [],
  );
  if (runs.length === 0 || runs.length < all.length) return null;
  const stacked = stackLanes(runs);
  const below = all.map(({ name, drawn, scorecards }, nth) => {
    const result = [strong(`${name}:`), { text: summariseDrawnRun(drawn) }];
    const seeds = describeSeedEndings(drawn, scorecards);
    const others = [seeds, describeOtherSeeds(drawn.scorecard, scorecards, { omitted: 'ends' })].filter(
      Boolean,
    );
    return {
      heading:
        scorecards.length > 1
          ? [result, ...others.map((text) => [tint('muted', text)])]
          : [[...result, tint('muted', `(${seeds})`)]],
      lanes: stacked.runs[nth]!,
    };
  });
  return { kind: 'lanes', lanes: stacked.shared, below };
}

/**
 * The "Why" of several configurations. Lines with which all explanations begin are stated once, and configurations with
 * the same explanation share it.
 */
export function explainStackedRuns(all: readonly DrawnConfiguration[]): Blocks {
  const explained = all
    .map(({ name, drawn }) => ({ name, lines: listReasons(drawn) }))
    .filter(({ lines }) => lines.length > 0);
  const alike = [...new Set(explained.map(({ lines }) => lines.join(' ')))].map((text) =>
    explained.filter(({ lines }) => lines.join(' ') === text),
  );
  const first = alike[0]?.[0]!.lines ?? [];
  const isCommon = (line: string, nth: number): boolean =>
    alike.length > 1 && alike.every(([own]) => own!.lines[nth] === line && nth < own!.lines.length - 1);
  const common = first.slice(
    0,
    first.findIndex((line, nth) => !isCommon(line, nth)),
  );
  const texts = alike.map((same) => {
    const subject = same.length === all.length ? 'each' : list(same.map(({ name }) => quoteIfNeeded(name)));
    return [strong(`With ${subject}:`), ` ${same[0]!.lines.slice(common.length).join(' ')}`];
  });
  return topic(
    'Why',
    [common.join(' '), ...texts].map((text) => item(text)),
  );
}

function listReasons({ answer: { chain, why, is_uneventful: isUneventful } }: DrawnRun): readonly string[] {
  if (isUneventful || why === '') return [];
  return chain === undefined ? [why] : listWhyLines({ ...chain, factors: [] }).map(({ text }) => text);
}
