/**
 * Moved: if the event with which a part of a wait ends comes earlier, so does the end of that part. The time that this
 * frees leaves the wait, or goes to another named obstacle. The law reads results only, so it can judge another release.
 */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { WaitPart } from '../../../sim/analysis/result/wait-parts.ts';
import { findWorkloadName } from '../../../sim/analysis/result/client-names.ts';
import { listWaiting, toLaneWait } from '../../../sim/analysis/result/waits.ts';
import { getOrInsert } from '../../../sim/kernel/get-or-insert.ts';
import { formatIncident } from '../incidents/incident.ts';
import type { LawFindings } from '../laws.ts';
import {
  type DividedWait,
  formatPeriod,
  listLongWaits,
  LONG_WAIT_SECONDS,
  measureSeconds,
} from '../long-waits.ts';
import type { AnswerTrial, Tally } from '../trial.ts';
import { type EventMove, moveEvent } from './moves.ts';

/** Runs the text of a scenario. Null if it is invalid. */
export type RunText = (text: string) => RunResult | null;

/** The end must move by this share of the part, because any change shifts later races a little. */
const MOVED_SHARE_MIN = 0.1;
/** These parts end with the run or its traffic, so they only name an obstacle through their fault. */
const OPEN_ENDS: ReadonlySet<string> = new Set(['run_ended', 'traffic_ended', 'no_heartbeat']);

export function checkMoved(trial: Pick<AnswerTrial, 'scenario' | 'readData'>, run: RunText): LawFindings {
  const data = trial.readData();
  const result = run(formatIncident(data));
  if (result === null || result.scorecard.isIncomplete) return { applied: [], violations: [], tallies: [] };
  const reruns = new Map<string, RunResult | null>();
  const findProblem = (wait: DividedWait, part: WaitPart): string | null => {
    const move = moveEvent(data, trial.scenario, wait, part);
    if (move === null) return 'no key of the scenario moves that event';
    const text = formatIncident(move.data);
    const rerun = getOrInsert(reruns, text, () => run(text));
    if (rerun === null || rerun.scorecard.isIncomplete) return `${move.label} gives no complete run`;
    const left = describeLeft(rerun, wait, part, move);
    return left && `with ${move.label}, ${left}`;
  };
  const parts = listAllDivided(result).flatMap((wait) =>
    wait.parts.filter(endsWithEvent).map((part) => ({ wait, part })),
  );
  const violations = parts.flatMap(({ wait, part }) => {
    const problem = findProblem(wait, part);
    const claim = `${wait.service} waited ${formatPeriod(part)} ${part.text}`;
    return problem === null ? [] : { law: 'moved', kind: part.kind, claim, problem };
  });
  return {
    applied: parts.length > 0 ? ['moved'] : [],
    violations,
    tallies: [
      { name: 'parts that moved with their event', trials: parts.length, failures: violations.length },
      countExplainedSeconds(result),
      countEndedSeconds(result),
    ],
  };
}

function endsWithEvent(part: WaitPart): boolean {
  const hasEvent = !OPEN_ENDS.has(part.kind) && part.kind !== 'unknown' && part.kind !== 'obstacle';
  return hasEvent && measureSeconds(part) >= LONG_WAIT_SECONDS;
}

/** The longest wait of each service, and its further ones. */
function listAllDivided({ answer, services }: RunResult): readonly DividedWait[] {
  return answer.problems.flatMap(({ service, parts, end, recorded_seconds: seconds = 0 }) => {
    const node = services?.nodes.find(({ name }) => name === service);
    if (parts === undefined || node === undefined) return [];
    const period = { from: parts[0]!.from, until: parts.at(-1)!.until };
    return {
      ...period,
      service,
      workloads: node.workloads,
      end: end ?? ('recovered' as const),
      parts,
      recorded_seconds: seconds,
    };
  });
}

/** What the service still waits for just before the part's former end. Null if it works, or another obstacle has taken over. */
function describeLeft(rerun: RunResult, wait: DividedWait, part: WaitPart, move: EventMove): string | null {
  const time = part.until - Math.min(MOVED_SHARE_MIN * measureSeconds(part), move.seconds / 2);
  // A run that ends sooner cuts an endless wait short.
  const lasts = ({ from, until, end }: Pick<DividedWait, 'from' | 'until' | 'end'>): boolean =>
    from < time && (time < until || end === 'never');
  const divided = listAllDivided(rerun).find((each) => each.service === wait.service && lasts(each));
  if (divided === undefined) {
    const isWaiting = rerun.waits
      .filter((each) => !each.isIdle && !each.isPause)
      .filter((each) => listWaiting(each).some((name) => wait.workloads.includes(findWorkloadName(name))))
      .map(toLaneWait)
      .some((each) => lasts(each) && each.from < part.from + measureSeconds(part) / 2);
    return isWaiting ? 'it still waits then, and the answer does not say for what' : null;
  }
  // A timer can expire again, and then ends a later part.
  const isAlike = (each: WaitPart): boolean => nameEvent(each) === nameEvent(part);
  const isSameEvent = (other: WaitPart): boolean =>
    isAlike(other) &&
    divided.parts.filter(isAlike).indexOf(other) <= wait.parts.filter(isAlike).indexOf(part);
  // A repair has freed nothing if the service goes on waiting for the same fault, whenever it comes.
  const isSameOpenEnd = ({ fault }: WaitPart): boolean =>
    move.isRepair &&
    wait.end !== 'recovered' &&
    wait.parts.slice(wait.parts.indexOf(part)).every((each) => each === part || OPEN_ENDS.has(each.kind)) &&
    (fault?.line ?? part.fault?.line) === part.fault?.line;
  const now = divided.parts.findLast(({ from }) => from < time)!;
  // A part without an event may just be the same obstacle, unless it has another fault or was there before.
  const isVague =
    now.kind === 'unknown' ||
    (now.kind === 'obstacle' &&
      now.fault?.line === part.fault?.line &&
      !wait.parts.some(({ text }) => text === now.text));
  const isOther = OPEN_ENDS.has(now.kind) ? !isSameOpenEnd(now) : !isVague && !isSameEvent(now);
  return isOther ? null : `it waits ${formatPeriod(now)} ${now.text}`;
}

/** The text without its count of rounds. */
function nameEvent({ text, rounds }: WaitPart): string {
  return rounds === undefined ? text : text.slice(0, text.lastIndexOf(' ('));
}

/** The seconds of the long waits, and how many of them no record explains. */
function countExplainedSeconds(result: RunResult): Tally {
  const waits = listLongWaits(result).map((wait) => {
    const problem = result.answer.problems.find(({ key }) => key === `wait:${wait.service}`);
    return { seconds: measureSeconds(wait), recorded: problem?.recorded_seconds ?? 0 };
  });
  return {
    name: 'seconds of long waits that records explain',
    trials: Math.round(waits.reduce((sum, { seconds }) => sum + seconds, 0)),
    failures: Math.round(waits.reduce((sum, { seconds, recorded }) => sum + seconds - recorded, 0)),
  };
}

/** The seconds of the parts, and how many of them have a recorded reason but no event that ends them. */
function countEndedSeconds(result: RunResult): Tally {
  const parts = listAllDivided(result).flatMap((wait) => wait.parts);
  const sum = (some: readonly WaitPart[]): number =>
    Math.round(some.reduce((all, part) => all + measureSeconds(part), 0));
  return {
    name: 'seconds outside the parts that only give a reason',
    trials: sum(parts),
    failures: sum(parts.filter(({ kind }) => kind === 'obstacle')),
  };
}
