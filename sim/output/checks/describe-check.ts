/** Words the checks of a run or of a set of seeds. */
import { type Judgement, type JudgedRun, toFailureFacts } from '../../analysis/checks/expectations.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import { type SeedsExpectation, judgeSeeds } from '../../analysis/checks/judge-seeds.ts';
import {
  identifyCheck,
  type JudgedCheck,
  type SightingSubjects,
} from '../../analysis/checks/judged-check.ts';
import { formatBytes } from '../words/bytes.ts';
import { describeDemand, formatNodes } from './demand-texts.ts';
import { describeCheckRemark } from './remark-texts.ts';
import { createDescriber } from '../words/statement-texts.ts';
import { list, quote, formatMoment, formatNumber, formatSeconds } from '../../text/phrases.ts';
import { formatFlows } from '../words/flow-names.ts';
import { SECOND_US } from '../../time.ts';
import type { LongestOutage } from '../../analysis/result/measured-run.ts';
import { formatOutage } from '../words/outages.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';

/** Remark on an expectation that a single seed cannot answer. */
export const NOT_JUDGED = 'This expectation was not judged because it needs several seeds (try --seeds 20).';

export function describeJudgement(run: JudgedRun): Judgement {
  const checked = run.checked.map(describeCheck);
  const failures = checked
    .filter(({ held }) => !held)
    .map((check) => {
      const { line, ...facts } = toFailureFacts(check);
      const { expected, observed, cause } = check;
      return { line, expected, observed, ...facts, ...(cause !== undefined && { cause }) };
    });
  return { ...run, checked, failures };
}

type DescribedSeedsCheck = CheckedExpectation & Pick<SeedsExpectation, 'judged'>;

/** The expectations that only a set of seeds can answer. */
export function describeSeedChecks(...seeds: Parameters<typeof judgeSeeds>): readonly DescribedSeedsCheck[] {
  return judgeSeeds(...seeds).map((check) => ({ ...describeCheck(check), judged: check.judged }));
}

export function describeCheck(judged: JudgedCheck): CheckedExpectation {
  const { expected, observed, remarks, ...check } = judged;
  const demand = typeof expected === 'string' ? expected : describeDemand(expected);
  return {
    ...check,
    key: identifyCheck(judged),
    expected: check.impliedBy ? `${demand} (${IMPLIED[check.impliedBy]})` : demand,
    observed: typeof observed === 'object' && observed !== null ? describeSighting(observed) : observed,
    ...(remarks && { cause: remarks.map(describeCheckRemark).join(' ') }),
  };
}

const IMPLIED = { default: 'by default', strict: 'strict' };

const SHARES = { all: 'so it does', some: 'only some', none: 'none' };

const describeSighting = createDescriber<SightingSubjects>({
  degraded: (absent) =>
    `degraded: the scenario leaves ${list(absent)} down or cut off. End the fault, or expect "ends: degraded"`,
  outage: describeCheckedOutage,
  deserted: (queue, fromSeconds) =>
    `no consumer for the messages in queue ${quote(queue)} from ${formatMoment(fromSeconds)} to the end`,
  received: (share) => SHARES[share],
  surplus: (flows) => formatFlows(flows),
  neverFinished: () => 'messages that never finished, or timed out',
  atLeast: (size) => `at least ${formatNumber(size)}`,
  bytes: (size) => formatBytes(size),
  hazard: (isShown, causes) =>
    causes.map(({ messages, outcome, rule }) => `${messages} ${outcome} by ${rule}`).join(', ') ||
    (isShown ? 'shown' : 'not shown'),
  broken: (figures) => figures.map(([name, count]) => `${name} = ${count}`).join(', '),
  runEnded: (endUs) => (endUs === null ? 'the run ended before' : `the run ended at ${endUs / SECOND_US} s`),
  partitions: (reports) =>
    reports.map(([node, peers]) => `${node} reports ${peers.join(', ')}`).join('; ') || 'none',
  nodes: formatNodes,
  block: (index) => `outcome ${index + 1}`,
  nearestBlock: (index, missed) => {
    const misses = missed
      .map(describeCheck)
      .map(({ expected, observed }) => `${expected} was ${String(observed)}`);
    return `none; nearest is outcome ${index + 1}: ${misses.join('; ')}`;
  },
  seeds: (seen, of) => (of > 1 ? `${seen} of ${of} seeds` : 'not judged: one seed'),
});

function describeCheckedOutage(outage: LongestOutage): string {
  const length = formatSeconds(outage.seconds);
  if (outage.end !== 'cut_short')
    return outage.end === 'never' ? `${length} and still going on at the end` : length;
  return `${formatOutage(outage)}${isNoticeable(outage) ? ' (a wait had not ended when a client or the run stopped)' : ''}`;
}
