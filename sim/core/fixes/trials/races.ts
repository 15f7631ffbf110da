/**
 * Under `pause_minority` and `autoheal`, a cluster can lose a race and stay split. These cases look for that with
 * little traffic, and with fixed seeds.
 */
import { measureScorecard, describeFaultLengths } from '../../analysis/verdict/index.ts';
import { thinTraffic } from '../../experiments/aim-variations.ts';
import { findMainFault, resizeFault, describeOwnRun } from '../../experiments/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../../model/time.ts';
import { setKeys } from '../edits/draft.ts';
import { loadDraft } from './other-failures.ts';
import { toWrittenForm } from '../edits/sites.ts';
import { CASE_SEED, type Trial, type TrialCase, type Trials } from './trials.ts';

type RaceLength = readonly [ticktimes: number, plusSeconds: number];

const RACES = {
  /** So many runs nearly always show a race that is lost one time in four. */
  asWritten: 10,
  /** Nodes detect a silent peer within 1.25 times net_ticktime, and then take some seconds to react. */
  reacting: [
    [1, 2],
    [1.125, 2],
    [1.25, 0],
    [1.25, 8],
  ],
} as const;

const OPEN_END = { settle: undefined, limits: undefined };

export interface RaceCase extends TrialCase {
  /** A noun phrase. */
  readonly fault: string;
}

export function listRaces({
  scenario,
}: Trials): Readonly<Record<'written' | 'reacting', readonly RaceCase[]>> {
  const main = findMainFault(scenario);
  const { fault: noun } = describeOwnRun(scenario);
  const toUs = ([ticktimes, plusSeconds]: RaceLength): number =>
    Math.round(ticktimes * scenario.netTicktimeUs) + plusSeconds * SECOND_US;
  let seed = CASE_SEED;
  const name = (us: number): string => describeFaultLengths(noun, [us / SECOND_US]);
  const reacting = RACES.reacting.map(toUs).flatMap((us) => {
    if (main?.isSilent !== true) return [];
    const resized = us === main.lastsUs ? { changes: [] } : resizeFault(scenario, main, us);
    return resized === null
      ? []
      : { fault: name(us), changes: resized.changes, seed: seed++, stage: stageRace };
  });
  return {
    reacting,
    written: Array.from({ length: RACES.asWritten }, () => ({
      fault: `${main === null ? 'the same fault' : name(main.lastsUs)} (another seed)`,
      changes: [],
      seed: seed++,
      stage: stageRace,
    })),
  };
}

/** The run goes on until the cluster is quiet, so that a slow recovery does not pass for none. */
function openEnd(scenario: Scenario): Scenario {
  const written = toWrittenForm(scenario);
  const isCutOff = Object.keys(OPEN_END).some((key) => key in written);
  return (isCutOff ? loadDraft(scenario, setKeys(written, OPEN_END)) : null) ?? scenario;
}

function stageRace(scenario: Scenario): Scenario {
  return thinTraffic(openEnd(scenario));
}

export function endsBadly({ run }: Trial): boolean {
  return measureScorecard(run.result).ends.length > 0;
}
