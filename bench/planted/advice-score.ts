/** Checks the advice for one scenario with its own traffic, and with faults and seeds that the search did not use. */
import { stringify } from 'yaml';
import type { Advice } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { type Change, tryIfValid } from '../../sim/fixes/edits/change.ts';
import { setKeys } from '../../sim/fixes/edits/draft.ts';
import { isWorthSearching } from '../../sim/fixes/measures/needs-fix.ts';
import { reread, toScenarioData } from '../../sim/fixes/edits/reread.ts';
import { listSettingChanges } from '../../sim/fixes/candidates/setting-edits.ts';
import { type Data, readDocument, toData } from '../../sim/scenario/text/document.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { measureDamage } from './damage.ts';
import type { SetupDice } from './dice.ts';
import { listComparedRuns } from '../checker/compared-runs.ts';

export interface AdviceScore {
  /** The label of the run, and its advice. */
  readonly text: string;
  /** The faults in which the change loses more. Null if no setting is advised. */
  readonly harms: readonly string[] | null;
  /**
   * Null without a loss of confirmed messages. `unfixable`: the advice does not end it and does not claim to, and the
   * usual hardening does not end it either.
   */
  readonly loss: 'fixed' | 'unfixable' | 'missed' | null;
  /** Whether the advice is a tested change, or only names one. Null if the run has no damage. */
  readonly prevention: 'tested' | 'named' | 'none' | null;
}

const OTHER_FAULTS = 2;
const EVENTS_MAX = 1_000_000;
/** What an engineer would try against any loss. */
const HARDENING = ['type', 'x-queue-type', 'persistent', 'republish_unconfirmed', 'ack', 'mandatory'];

export function scoreAdvice(scenario: Scenario, dice: SetupDice): AdviceScore {
  const run = simulate(scenario);
  const { answer } = findFix(scenario, run).result;
  const { do_this: advice } = answer;
  const set = advice?.set ?? [];
  const fixed = set.length === 0 ? null : reread(scenario, set.map(parseChange));
  const seed = scenario.seed + dice.between(1, 1_000_000);
  const isRepair = advice?.kind === 'repair';
  const isNamed = `${advice?.sentence} ${advice?.price}`.includes('(not tested)');
  const untested = isNamed ? 'named' : 'none';
  const prevention = set.length > 0 ? 'tested' : untested;
  return {
    text: `${answer.label}. ${[advice?.sentence, advice?.gain, advice?.price, fixed ? '' : advice?.coverage].filter(Boolean).join(' ')}`,
    harms: fixed === null || isRepair ? null : listHarms(scenario, fixed, seed, dice),
    loss: countConfirmedLost(run.result) === 0 ? null : judgeLoss(scenario, fixed, advice, seed),
    prevention: isWorthSearching(run) ? prevention : null,
  };
}

function parseChange(argument: string): Change {
  const [path, text] = parseOverride(argument);
  return { path, value: text === '!unset' ? text : toData(readDocument('', text)) };
}

function runWithSeed(scenario: Scenario | null, seed: number): RunResult | null {
  const result =
    scenario &&
    tryIfValid(
      () => simulate({ ...scenario, limits: { ...scenario.limits, events: EVENTS_MAX } }, { seed }).result,
    );
  return result?.verdict === 'unknown' ? null : result;
}

function countConfirmedLost(result: RunResult): number {
  return measureDamage(result).confirmedLost ?? 0;
}

function judgeLoss(
  scenario: Scenario,
  fixed: Scenario | null,
  advice: Advice | null,
  seed: number,
): AdviceScore['loss'] {
  const keepsAll = (changed: Scenario | null): boolean => {
    const result = runWithSeed(changed, seed);
    return result !== null && countConfirmedLost(result) === 0;
  };
  const claimsEnd = listComparedRuns(advice)[0]?.after.scorecard.lost === 0;
  if (claimsEnd) return keepsAll(fixed) ? 'fixed' : 'missed';
  const hardened = tryIfValid(() => reread(scenario, listSettingChanges(scenario, HARDENING)));
  const result = runWithSeed(hardened, scenario.seed);
  return advice === null || (result !== null && countLost(result) === 0) ? 'missed' : 'unfixable';
}

/** Messages in a queue that stays unavailable are as good as lost. */
function countLost({ work }: RunResult): number {
  return work.groups.reduce(
    (sum, { reason, jobs }) => sum + (reason === 'unreachable' ? jobs : 0),
    work.gone,
  );
}

function listHarms(scenario: Scenario, fixed: Scenario, seed: number, dice: SetupDice): readonly string[] {
  const faults = Array.from({ length: OTHER_FAULTS }, () => drawFault(scenario, dice));
  return [null, ...faults].flatMap((steps) => {
    const after = runWithSeed(replaceSteps(fixed, steps), seed);
    const before = after && countLost(after) > 0 ? runWithSeed(replaceSteps(scenario, steps), seed) : null;
    if (before === null || after === null) return [];
    // Timing moves a few messages, and a cluster that accepts more has more to lose.
    const accepted = ({ work }: RunResult): number => Math.max(1, work.total - work.refused);
    const expected = countLost(before) * Math.max(1, accepted(after) / accepted(before));
    const fault = steps === null ? 'its own fault' : JSON.stringify(steps);
    const isWorse = countLost(after) > 1.1 * expected + Math.max(2, accepted(after) / 100);
    return isWorse
      ? `${countLost(after)} lost instead of ${countLost(before)} with ${fault} and seed ${seed}`
      : [];
  });
}

function replaceSteps(scenario: Scenario, steps: readonly Data[] | null): Scenario | null {
  if (steps === null) return scenario;
  const draft = setKeys(toScenarioData(scenario), { chaos: steps, expect: undefined, matrix: undefined });
  return tryIfValid(() => loadText(scenario.source.file, stringify(draft))[0]!);
}

/** It begins when the scenario's own first step does, because there is work to hit then. */
function drawFault({ nodes, chaos }: Scenario, dice: SetupDice): readonly Data[] {
  const [first] = chaos;
  const atS = Math.ceil(first?.when.kind === 'at' ? first.when.atUs / 1_000_000 : 2);
  const at = `${atS}s`;
  const lastsS = dice.between(10, 100);
  const names = dice.shuffle(
    nodes
      .filter(({ clustered, cluster }) => clustered && cluster === nodes[0]!.cluster)
      .map(({ name }) => name),
  );
  const [node = nodes[0]!.name, ...peers] = names;
  const restart = { at: `${atS + lastsS}s`, start: node };
  return dice.pick<readonly Data[]>([
    [{ at, kill: node }, restart],
    [{ at, power_off: node }, restart],
    [{ at, wipe_disk: node }],
    [{ at, freeze: node, for: `${lastsS}s` }],
    [{ at, rolling_restart: names, downtime: `${dice.between(2, 20)}s`, pause: '10s' }],
    ...(peers.length === 0 ? [] : [peers.map((peer) => ({ at, cut: [node, peer], for: `${lastsS}s` }))]),
  ]);
}
