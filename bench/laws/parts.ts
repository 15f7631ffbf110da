/** Parts: the parts of a wait add up to it, and the timers and faults that they name decide their lengths. */
import type { ChainSetting } from '../../sim/analysis/result/chain.ts';
import type { LanePeriod } from '../../sim/analysis/result/lanes.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { WaitPart } from '../../sim/analysis/result/wait-parts.ts';
import type { Violation } from '../checker/violation.ts';
import { runBystanders } from './bystander.ts';
import { halve, listSharedPaths } from './halve-timer.ts';
import { type AnswerLaw, joinLaws } from './law.ts';
import {
  formatPeriod,
  LONG_WAIT_SECONDS,
  measureSeconds,
  type DividedWait,
  listDividedWaits,
} from './long-waits.ts';
import type { AnswerTrial } from './trial.ts';

/** The tolerance for comparing times, which the JSON rounds. */
const ROUNDING_SECONDS = 0.002;
/** A part must shrink by at least this share, because any change shifts later races, and so moves it a little. */
const SHRINKAGE_MIN = 0.1;

const checkSums: AnswerLaw = ({ result }) => {
  const waits = listDividedWaits(result);
  return waits.length === 0 ? null : waits.flatMap((wait) => [...checkSum(wait)]);
};

function* checkSum(wait: DividedWait): Generator<Violation> {
  const { service, parts, recorded_seconds: recordedSeconds } = wait;
  const claim = `${service} waited ${formatPeriod(wait)}`;
  const beginnings = [...parts.map(({ from }) => from), wait.until];
  const ends = [wait.from, ...parts.map(({ until }) => until)];
  if (
    ends.some((end, nth) => !isSameTime(end, beginnings[nth]!)) ||
    parts.some((part) => measureSeconds(part) < 0)
  )
    yield {
      kind: 'parts not consecutive',
      claim,
      problem: `they last ${parts.map(formatPeriod).join(', ')}`,
    };
  if (recordedSeconds < 0 || recordedSeconds > measureSeconds(wait) + ROUNDING_SECONDS)
    yield { kind: 'recorded time', claim, problem: `the records cannot explain ${recordedSeconds} s of it` };
}

function isSameTime(a: number, b: number): boolean {
  return Math.abs(a - b) <= ROUNDING_SECONDS;
}

interface NamedTimer {
  readonly wait: DividedWait;
  readonly part: WaitPart;
  readonly setting: ChainSetting;
}

/**
 * Checks that halving each named timer shortens its part. Only its longest part is tried, because services often share
 * a part.
 */
const checkTimers: AnswerLaw = (trial) => {
  const named = listDividedWaits(trial.result)
    .flatMap((wait) =>
      wait.parts.flatMap((part) => part.settings.map((setting) => ({ wait, part, setting }))),
    )
    .filter(({ part, setting }) => measureSeconds(part) >= LONG_WAIT_SECONDS && setting.path !== null)
    .toSorted((a, b) => measureSeconds(a.part) - measureSeconds(b.part));
  const outcomes = [...new Map(named.map((each) => [each.setting.path, each])).values()].map((each) =>
    tryHalf(trial, each),
  );
  if (outcomes.length === 0) return null;
  const violations = outcomes.flat();
  trial.tallies.push({
    name: 'halved timers that shortened their part',
    trials: outcomes.length,
    failures: violations.length,
  });
  return violations;
};

/**
 * Reruns with the timer halved. A timer that cannot be halved is a violation, because a user could not try it either.
 */
function tryHalf(trial: AnswerTrial, { wait, part, setting }: NamedTimer): readonly Violation[] {
  const claim = `${wait.service} waited ${formatPeriod(part)} for ${setting.path}: ${setting.value}`;
  const value = halve(setting.value);
  const paths = listSharedPaths(setting.path!, wait.workloads);
  const result =
    trial.runChanged(paths.map((path) => ({ path, value }))) ??
    trial.runChanged([{ path: setting.path!, value }]);
  if (result === null)
    return [{ kind: 'timer not halved', claim, problem: `${value} gives no complete run` }];
  const after = findCounterpart(wait, part, result);
  if (after === undefined || measureSeconds(after) <= measureSeconds(part) * (1 - SHRINKAGE_MIN)) return [];
  return [
    { kind: `idle timer: ${part.kind}`, claim, problem: `with ${value}, it is ${formatPeriod(after)}` },
  ];
}

/** The same part in another run: the one of its kind, or else one that has only changed its kind. */
function findCounterpart(wait: DividedWait, part: WaitPart, result: RunResult): WaitPart | undefined {
  const { parts = [] } =
    listDividedWaits(result).find((each) => each.service === wait.service && overlaps(each, wait)) ?? {};
  const isAlike = ({ kind }: WaitPart): boolean => kind === part.kind;
  const slackSeconds = measureSeconds(part) * SHRINKAGE_MIN;
  return (
    parts.filter(isAlike)[wait.parts.filter(isAlike).indexOf(part)] ??
    parts.find(({ from, until }) => Math.abs(from - part.from) + Math.abs(until - part.until) < slackSeconds)
  );
}

function overlaps(a: LanePeriod, b: LanePeriod): boolean {
  return a.from < b.until && b.from < a.until;
}

/** Checks that no part of a long wait names the fault that the law Bystander adds. */
const checkFaults: AnswerLaw = (trial) => {
  if (listDividedWaits(trial.result).length === 0) return null;
  return runBystanders(trial).flatMap(({ step, line, result }) =>
    listDividedWaits(result)
      .filter((wait) => measureSeconds(wait) >= LONG_WAIT_SECONDS)
      .filter(({ parts }) => parts.some(({ fault }) => fault?.line === line))
      .map(({ service }) => ({
        kind: 'harmless fault in a part',
        claim: `${service} waited for ${JSON.stringify(step)}`,
        problem: 'the wait is as long without it',
      })),
  );
};

export const checkParts = joinLaws(checkSums, checkTimers, checkFaults);
