/** A result as `compare` reads it from a file, and its place among other runs. */
import { scoreCounters } from '../../analysis/result/counter-scorecard.ts';
import type { RunAnswer } from '../../analysis/result/answer.ts';
import { findRunHits } from '../../analysis/result/hit-services.ts';
import { type JobOutcomeCounts, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { JsonResult, JsonScorecard } from '../../analysis/result/json-result.ts';
import type { RankedRun } from '../../analysis/sweep/ranked-run.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { readHeadlineName } from '../../output/words/headline-kinds.ts';

type UnmeasuredField = 'scorecard' | 'series' | 'availability';

/** A part that the file lacks was not measured, and is not compared. */
export type SavedResult = Omit<JsonResult, UnmeasuredField> & Partial<Pick<JsonResult, UnmeasuredField>>;

/** A result without a scorecard is judged by the broker's counters, and so is the one that it is compared with. */
export function rankSavedPair(a: SavedResult, b: SavedResult): readonly [RankedRun, RankedRun] {
  return a.scorecard && b.scorecard
    ? [rankSaved(a, a.scorecard), rankSaved(b, b.scorecard)]
    : [rankSaved(a, scoreCounters(a)), rankSaved(b, scoreCounters(b))];
}

function rankSaved(result: SavedResult, saved: JsonScorecard): RankedRun {
  const { seed, verdict, headline, expectations, nodes, timeline, services, availability } = result;
  const { total, processed: _, redelivered, absent_nodes, at_stake, is_incomplete, ...columns } = saved;
  const scorecard: Scorecard = {
    ...columns,
    absentNodes: absent_nodes,
    atStake: at_stake,
    isIncomplete: is_incomplete === true,
  };
  const { lost, dropped, stuck, outage } = scorecard;
  const counts: Partial<JobOutcomeCounts> = scorecard;
  const jobs = Object.fromEntries(jobOutcomes.map((name) => [name, counts[name] ?? 0])) as JobOutcomeCounts;
  return {
    seed,
    verdict: verdict === 'unchecked' ? 'passed' : verdict,
    problem: readHeadlineName(headline.kind),
    work: { jobs: total, gone: lost + dropped, unfinished: stuck, acknowledgedEarly: 0, discarded: dropped },
    latencySeconds: availability?.end_to_end_latency_max ?? 0,
    jobs,
    metrics: { messages: jobs, redelivered, outage },
    scorecard,
    waitSeconds: outage.seconds,
    withoutConfirm: availability?.longest_without_confirm ?? null,
    withoutDelivery: availability?.longest_without_delivery ?? null,
    endsPartitioned: Object.values(nodes).some(({ partitions }) => partitions.length > 0),
    hasReacted: timeline.some(({ event }) => event === 'nodedown' || event === 'queue_promoted'),
    isGreen: headline.gravity === 'good',
    failedExpectations: expectations.failed,
    hits: findRunHits(services),
  };
}

/** As much of the answer as a file keeps. */
export function readSavedAnswer({ seed, headline, answer }: SavedResult): RunAnswer {
  const { label, sentence, gravity } = headline;
  const chain = answer.problems.find((problem) => problem.chain)?.chain;
  const why = chain?.map(({ text }) => text).join(' ') ?? answer.why ?? '';
  const unsaved = { problems: [], faults: [], hazard: '', rule: '', do_this: null, caveats: [] };
  return { seed, label, sentence, statements: [{ text: sentence }], gravity, why, ...unsaved };
}
