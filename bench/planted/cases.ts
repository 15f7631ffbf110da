/** Draws planted cases: a sound setup, a failure, and one or two bad settings that do damage. */
import { stringify } from 'yaml';
import { compareDamage, NO_DAMAGE } from './damage-order.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { type Change, formatValue, tryIfValid } from '../../sim/fixes/edits/change.ts';
import { inspectText, loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { measureDamage, type Damage } from './damage.ts';
import { SetupDice } from './dice.ts';
import { listMistakes, type Mistake } from './mistakes.ts';
import { drawSetup, FAMILIES, type SetupFamily, isApplication } from './setups.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

export interface PlantedCase {
  readonly family: SetupFamily;
  readonly planted: readonly Change[];
  readonly scenario: Scenario;
  readonly run: ScenarioRun;
  readonly sound: Damage;
}

const FILE = 'planted.yaml';
/** A kind of mistake gets this many setups, so that those which need the right failure are not crowded out. */
const SETUPS_PER_KIND = 4;
const KINDS_MAX = 100;
const SECOND_MISTAKE_SHARE = 0.35;
/** A stall of 10 s is the least damage that makes a case. It counts twice: as a wait, and as the latency of a job. */
const DELAY_MIN_US = 20_000_000;
/** Any failure can repeat a few jobs, or keep a publisher from sending them. */
const JOBS_MIN = 10;
/** A mistake can start an endless loop, which would make the case slow. */
const LIMITS = { events: 400_000 };

/** The case depends only on the seed and its number. */
export function drawCase(seed: number, number: number): PlantedCase {
  const family = FAMILIES[number % FAMILIES.length]!;
  const dice = new SetupDice(`planted/${seed}/${number}`);
  for (let kinds = 0; kinds < KINDS_MAX; kinds += 1) {
    const all = listMistakes(drawSetup(family, dice), dice);
    // The other families have enough cases about plain publishers, queues and brokers.
    const own = isApplication(family)
      ? all.filter(([{ path }]) => /\.(?:consume|settings)\./.test(path))
      : all;
    const [{ path }] = dice.pick(own);
    for (let attempt = 0; attempt < SETUPS_PER_KIND; attempt += 1) {
      const found = tryIfValid(() => plant(family, path, dice));
      if (found !== null) return found;
    }
  }
  throw new Error(`no mistake does damage in the family ${family}`);
}

function plant(family: SetupFamily, path: string, dice: SetupDice): PlantedCase | null {
  const drawn = drawSetup(family, dice);
  // Setups detect faults within seconds to keep their runs short. Nobody should be advised that, so this mistake is
  // measured against the default.
  const setup = path === 'net_ticktime' && path in drawn ? { ...drawn, net_ticktime: '60s' } : drawn;
  const all = listMistakes(setup, dice);
  const wanted = all.filter(([first]) => first.path === path);
  if (wanted.length === 0) return null;
  const second = dice.chance(SECOND_MISTAKE_SHARE)
    ? [dice.pick(all.filter((each) => !wanted.includes(each)))]
    : [];
  const mistakes: readonly Mistake[] = [dice.pick(wanted), ...second];
  const soundText = stringify(setup);
  const overrides = mistakes.flat().map((change) => [change.path, formatValue(change.value)] as const);
  const [written] = inspectText(FILE, soundText, { overrides }).written();
  if (written === undefined) return null;
  const scenario = load(stringify(written));
  const run = runLimited(scenario);
  const broken = measureDamage(run.result);
  if (broken.isIncomplete || !exceeds(broken, NO_DAMAGE)) return null;
  const sound = measureDamage(runLimited(load(soundText)).result);
  if (sound.isIncomplete || sound.gone + sound.unfinished > 0) return null;
  if (!exceeds(broken, sound) || compareDamage(sound, broken) >= 0) return null;
  return { family, planted: mistakes.map(([first]) => first), scenario, run, sound };
}

/** The headline has no say in this: damage that an answer overlooks counts against it. */
function exceeds(broken: Damage, sound: Damage): boolean {
  return (
    broken.gone + broken.unfinished > 0 ||
    broken.unprocessed >= sound.unprocessed + JOBS_MIN ||
    broken.isDelayCutShort ||
    broken.delayUs >= sound.delayUs + DELAY_MIN_US ||
    broken.repeated >= sound.repeated + JOBS_MIN
  );
}

function load(text: string): Scenario {
  return loadText(FILE, text)[0]!;
}

function runLimited(scenario: Scenario): ScenarioRun {
  return simulate({ ...scenario, limits: { ...scenario.limits, ...LIMITS } });
}
