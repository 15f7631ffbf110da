/** Checks that no loss precedes its publish, and that every view has the times and counts of `series`. */
import { buildReplay } from '../../reports/replay/build-replay.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { BurstSpan } from '../../sim/analysis/result/bursts.ts';
import type { RunResult, SeriesPoint } from '../../sim/analysis/result/result.ts';
import type { RunRecording } from './recording.ts';
import type { Violation } from './violation.ts';

const SECOND_US = 1_000_000;
/** The result lists at most this many events of single messages. */
const EVENTS_MAX = 2_000;
/** A series with bins of 10 s or more has at least this many points, and is at least this long. */
const COARSE = { points: 100, lengthUs: 1_000 * SECOND_US };

const toUs = (seconds: number): number => Math.round(seconds * SECOND_US);
const sum = (spans: readonly BurstSpan[]): number => spans.reduce((all, { count }) => all + count, 0);
const at = (us: number, count: number): BurstSpan => ({ fromUs: us, toUs: us, count });
const toSpans = (points: readonly SeriesPoint[]) => points.map((point) => at(toUs(point.at), point.count));

/** Without a `report`, only the result is checked. */
export function checkBursts(
  recording: RunRecording,
  report?: RunReport,
  result: RunResult = recording.run.result,
): readonly Violation[] {
  return [
    ...checkPublishes(result, recording),
    ...checkResult(result),
    ...(report ? checkViews(report, recording) : []),
  ];
}

function* checkPublishes({ timeline }: RunResult, { messages }: RunRecording): Generator<Violation> {
  const losses = timeline.filter(({ event }) => event === 'message_lost');
  const lostUs = new Map(losses.map((event) => [event['id'], toUs(Number(event['until']))]));
  for (const { client, sequence, publishedUs } of lostUs.size > 0 ? messages : []) {
    const claim = `${client}-${sequence}`;
    const us = lostUs.get(claim) ?? Infinity;
    if (us >= publishedUs) continue;
    yield {
      kind: 'lost before its publish',
      claim,
      problem: `lost at ${us} µs, published at ${publishedUs} µs`,
    };
    return;
  }
}

function selectSeries({ series }: RunResult, outcome: 'lost' | 'duplicated'): readonly BurstSpan[] {
  return toSpans(outcome === 'lost' ? [...series.lost, ...series.unconfirmed] : series.duplicated);
}

function* checkResult(result: RunResult): Generator<Violation> {
  const { timeline, causes, answer, work } = result;
  const events = timeline.filter(({ event }) => event.startsWith('message_'));
  for (const outcome of ['lost', 'duplicated'] as const) {
    const own = events
      .filter(({ event }) => event === `message_${outcome}`)
      .map(({ time, until, count }) => ({
        fromUs: toUs(time),
        toUs: toUs(Number(until)),
        count: Number(count),
      }));
    // Unreachable messages are in the series, but have no event.
    const isWhole = causes.every((cause) => cause.outcome !== 'stuck');
    yield* compare(`timeline: ${outcome}`, own, selectSeries(result, outcome), isWhole);
  }
  const ofWhy = (answer.chain?.bursts ?? []).map(({ from, until, count }) => ({
    fromUs: toUs(from),
    toUs: toUs(until),
    count,
  }));
  yield* compare('why', ofWhy, toSpans([...work.series.gone, ...work.series.repeated]));
}

export function* checkViews(report: RunReport, recording?: RunRecording): Generator<Violation> {
  const { result, timelines } = report;
  for (const outcome of ['lost', 'duplicated'] as const) {
    // What only one of its queues lost is in the series of jobs alone.
    const partial = outcome === 'lost' && result.messages.lost_from_queue > 0 ? result.work.series.gone : [];
    const series = [...selectSeries(result, outcome), ...toSpans(partial)];
    const traced = report.flow.fates
      .filter((fate) => fate.outcome === outcome)
      .map(({ timeUs, untilUs = timeUs, messages }) => ({ fromUs: timeUs, toUs: untilUs, count: messages }));
    yield* compare(`messages tab: ${outcome}`, traced, series);
    const verb = outcome === 'lost' ? / (is|are) lost\b/ : / (is|are) processed again\b/;
    const lines = report.story.filter(({ because, sentence }) => because && verb.test(sentence));
    const jobs = result.work.series[outcome === 'lost' ? 'gone' : 'repeated'];
    yield* compare(`key events: ${outcome}`, lines.map(readKeyEvent), toSpans(jobs));
  }
  const selectLane = (wanted: string, cells = timelines.cells): readonly BurstSpan[] =>
    cells.filter(({ kind }) => kind === wanted).map(({ atUs, count }) => at(atUs, count));
  yield* compare('lane: redelivered', selectLane('redelivered'), toSpans(result.series.redelivered), true);
  yield* checkDuplicateLane(report, recording);
  // The lane counts jobs, so it also has messages that were lost after a delivery.
  const lost = selectLane('lost');
  const undelivered = report.flow.fates
    .filter((fate) => fate.lost !== undefined)
    .map(({ timeUs, untilUs = timeUs, lost: count = 0 }) => ({ fromUs: timeUs, toUs: untilUs, count }));
  yield* compare('lane: lost', undelivered, [...lost, ...selectLane('lost', timelines.further?.cells ?? [])]);
  const fallen = (lost.length === 0 ? [] : buildReplay(report).nodes)
    .flatMap(({ losses }) => losses)
    .flatMap(({ steps, atUs, messages }) => steps?.map((step) => at(...step)) ?? at(atUs, messages));
  yield* compare('replay', fallen, lost, true);
}

/** The lane counts jobs and the series messages, so only their times compare. Two clusters can deliver once each. */
function* checkDuplicateLane(
  { result, timelines, endUs, clusters }: RunReport,
  recording?: RunRecording,
): Generator<Violation> {
  const events = result.timeline.filter(({ event }) => event === 'message_duplicated');
  if (clusters !== undefined || endUs >= COARSE.lengthUs || result.messages.redelivered >= EVENTS_MAX) return;
  for (const { example, queue, atUs } of timelines.cells.filter(({ kind }) => kind === 'duplicated')) {
    const own = events.filter((event) => event['id'] === example && event['queue'] === queue);
    if (own.length === 0) continue;
    // If a delivery went unprocessed, a later one makes the duplicate.
    const copy = recording?.copies.find(
      (each) => each.queue === queue && `${each.message.client}-${each.message.sequence}` === example,
    );
    const later = (copy?.deliveries ?? []).slice(2).map(({ timeUs }) => at(timeUs, 1));
    yield* compare('lane: duplicated', [at(atUs, 1)], [at(toUs(own[0]!.time), 1), ...later]);
  }
}

function readKeyEvent({ timeUs, sentence }: RunReport['story'][number]): BurstSpan {
  const end = /between now and ([\d:]*\d)/.exec(sentence)?.[1];
  const endSeconds = end?.split(':').reduce((all, part) => 60 * all + Number(part), 0);
  const count = Number(/^[\d,]+/.exec(sentence)![0].replaceAll(',', ''));
  return { fromUs: timeUs, toUs: endSeconds === undefined ? timeUs : toUs(endSeconds), count };
}

/** Each shown message needs its own counterpart in `series`, within a second or a bin. `isWhole` leaves none over. */
function* compare(
  claim: string,
  shown: readonly BurstSpan[],
  series: readonly BurstSpan[],
  isWhole = false,
): Generator<Violation> {
  const kind = 'bursts differ from series';
  if (isWhole && sum(shown) !== sum(series))
    yield { kind, claim, problem: `it has ${sum(shown)} of ${sum(series)} messages` };
  const left = series.map(({ fromUs, count }) => ({ us: fromUs, count })).toSorted((a, b) => a.us - b.us);
  const lengthUs = (left.at(-1)?.us ?? 0) - (left[0]?.us ?? 0);
  const isCoarse = left.length >= COARSE.points && lengthUs >= COARSE.lengthUs;
  const slackUs = isCoarse ? lengthUs / COARSE.points : SECOND_US;
  for (const burst of shown.toSorted((a, b) => a.toUs - b.toUs)) {
    let needed = burst.count;
    for (const point of left) {
      if (needed === 0 || point.us > burst.toUs + slackUs) break;
      const taken = point.us >= burst.fromUs - slackUs ? Math.min(needed, point.count) : 0;
      point.count -= taken;
      needed -= taken;
    }
    if (needed === 0) continue;
    const period = `from ${burst.fromUs} µs to ${burst.toUs} µs`;
    yield {
      kind,
      claim,
      problem: `${needed} of its ${burst.count} messages ${period} belong to another time`,
    };
    return;
  }
}
