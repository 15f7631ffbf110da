/**
 * Runs an incident again in the simulator, finds the runs that tell the same story, and says what became of messages.
 */
import type { RunResult } from '../../../ledger/result.ts';
import { loadText } from '../../../scenario/load.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Override } from '../../../scenario/overrides.ts';
import {
  type CanTell,
  type Likeness,
  likenessOf,
  type ToldEvent,
  toldByRun,
} from '../../incident/same-story.ts';
import { withRemediesInSteps } from '../../library/remedies.ts';
import type { CommandContext } from '../command.ts';
import type { Job, JobEnd } from '../pool/job.ts';
import { runJobs } from '../pool/run-jobs.ts';
import type { Progress } from '../progress.ts';

export interface Losses {
  readonly least: number;
  readonly most: number;
  /** Confirmed messages of a usual run. */
  readonly of: number;
}

export interface Remedy {
  /** The change to make, as a sentence. */
  readonly sentence: string;
  /** The good that the change does where no message was lost, as a sentence; empty if it prevents losses. */
  readonly gain: string;
  readonly losses: Losses;
}

/** Another explanation that the logs allow, simulated. */
export interface ReadingTried {
  /** `mq2 lost power, and not only the process`. */
  readonly text: string;
  /** The evidence that would tell which explanation is right. */
  readonly decides: string;
  /** Null: no run with this explanation tells the story. */
  readonly losses: Losses | null;
  /** True if it leads to the same end as the first explanation. */
  readonly isSame: boolean;
}

export interface Replay {
  /** Events of the logs that a run can tell. */
  readonly events: number;
  readonly runs: number;
  /** Runs that tell all events and no others, and those that tell nearly all. */
  readonly whole: number;
  readonly nearly: number;
  readonly best: Fit;
  /** The events of the logs, on the clock of the scenario. */
  readonly logged: readonly ToldEvent[];
  /** Where the incident begins on that clock. */
  readonly fromS: number;
  /** Null: no run tells the story, so nothing is said about messages. */
  readonly losses: Losses | null;
  /** Why messages were lost; or other harm, if none were. Empty without harm. */
  readonly why: string;
  readonly remedy: Remedy | null;
  readonly readings: readonly ReadingTried[];
}

export interface ReplayOptions {
  readonly file: string;
  /** Scenarios of the incident with different beginnings of its faults, the likeliest first. */
  readonly texts: readonly string[];
  readonly told: readonly ToldEvent[];
  readonly canTell: CanTell;
  /** Where the incident begins, on the clock of the scenario. */
  readonly fromS: number;
  /** Most runs that look for the story. */
  readonly seeds: number;
  readonly jobs: number | null;
  readonly progress: Progress;
  readonly context: CommandContext;
}

/** Runs that tell the story are looked for until there are so many. */
const fitsWanted = 6;
/** A run with this share of common events tells nearly the whole story. */
const nearlyWhole = 0.85;
/**
 * Publishers send so little while the story is looked for. What nodes do does not depend on it, and such a run takes a
 * third of the time.
 */
const quietRate = '1/s';

/** A run, and how much of the story it tells. */
export interface Fit {
  /** The number of its scenario in `texts`. */
  readonly nth: number;
  readonly seed: number;
  readonly likeness: Likeness;
  readonly simulated: readonly ToldEvent[];
}

/** The runs of a scenario that look for the story, and those that tell it. */
interface Search {
  readonly load: (nth: number, overrides: readonly Override[]) => Scenario;
  readonly tried: readonly Fit[];
  /** The runs that tell the story best, with their results at the full rates. */
  readonly fits: readonly Fit[];
  readonly results: readonly RunResult[];
}

async function search(options: ReplayOptions): Promise<Search> {
  const { file, texts } = options;
  const load: Search['load'] = (nth, overrides) => loadText(file, texts[nth]!, { overrides })[0]!;
  const scenarios = texts.map((_, nth) => load(nth, []));
  const tried = await findStory(
    scenarios.map((scenario, nth) => load(nth, quietened(scenario))),
    options,
  );
  const fits = tried
    .filter(({ likeness }) => likeness.score >= nearlyWhole)
    .toSorted((a, b) => b.likeness.score - a.likeness.score)
    .slice(0, fitsWanted);
  const results = await resultsOf(
    fits.map(({ nth, seed }) => ({ scenario: scenarios[nth]!, seed })),
    options,
  );
  return { load, tried, fits, results };
}

/** The losses if another explanation is right. Null: no run with that explanation tells the story. */
export async function lossesIf(options: ReplayOptions): Promise<Losses | null> {
  const { results } = await search(options);
  return results.length === 0 ? null : lossesOf(results);
}

export async function replay(options: ReplayOptions): Promise<Replay> {
  const { told, seeds } = options;
  const found = await search(options);
  const { tried, results } = found;
  const [best] = tried.toSorted((a, b) => b.likeness.score - a.likeness.score);
  if (best === undefined) throw new Error(`none of ${seeds} runs ended`);
  const whole = tried.filter(({ likeness }) => likeness.score === 1).length;
  const common = {
    events: new Set(told.map((event) => event.text)).size,
    runs: tried.length,
    whole,
    nearly: tried.filter(({ likeness }) => likeness.score >= nearlyWhole).length - whole,
    best,
    logged: told,
    fromS: options.fromS,
    readings: [],
  };
  if (results.length === 0) return { ...common, losses: null, why: '', remedy: null };
  const losses = lossesOf(results);
  const worstNth =
    losses.most > 0
      ? results.findIndex(({ messages }) => messages.confirmed_lost === losses.most)
      : otherHarm(results);
  const worst = results[worstNth];
  if (worst === undefined) return { ...common, losses, why: '', remedy: null };
  return {
    ...common,
    losses,
    why: losses.most > 0 ? worst.answer.why : worst.answer.what_happened,
    remedy: await remedyOf(worstNth, found, options),
  };
}

function quietened({ workloads }: Scenario): readonly Override[] {
  return workloads.flatMap(({ kind, name }) =>
    kind === 'publish' ? [[`workloads.${name}.publish.rate`, quietRate] as const] : [],
  );
}

/** Looks for runs that tell the story, seed by seed. The answer does not depend on the number of processes. */
async function findStory(scenarios: readonly Scenario[], options: ReplayOptions): Promise<readonly Fit[]> {
  const { told, canTell, fromS, seeds, progress } = options;
  const tried: Fit[] = [];
  let fits = 0;
  const isEnough = (): boolean => fits >= fitsWanted;
  function* jobs(): Iterable<Job> {
    for (let number = 0; number < seeds && !isEnough(); number++)
      yield {
        scenario: scenarios[number % scenarios.length]!,
        seed: 1 + Math.floor(number / scenarios.length),
      };
  }
  await run(jobs(), seeds, options, (result, { scenario }) => {
    if (isEnough()) return;
    const simulated = toldByRun(result.timeline, fromS, canTell);
    const likeness = likenessOf(told, simulated);
    tried.push({ nth: scenarios.indexOf(scenario), seed: result.seed, likeness, simulated });
    if (likeness.score >= nearlyWhole) fits += 1;
    progress.ended(false);
  });
  return tried;
}

async function resultsOf(jobs: readonly Job[], options: ReplayOptions): Promise<readonly RunResult[]> {
  const results: RunResult[] = [];
  await run(jobs, jobs.length, options, (result) => void results.push(result));
  return results;
}

async function run(
  jobs: Iterable<Job>,
  count: number,
  { context, jobs: processes }: ReplayOptions,
  onResult: (result: RunResult, job: Job) => void,
): Promise<void> {
  const onEnd = (end: JobEnd, job: Job): void => {
    if (end.kind !== 'ended') throw end.error;
    onResult(end.run.result, job);
  };
  await runJobs(jobs, onEnd, { count, processes, context });
}

/** The number of a run with harm of another kind, such as a queue that stays down; -1 if few of the runs have it. */
function otherHarm(results: readonly RunResult[]): number {
  const isHarmed = ({ answer }: RunResult): boolean => answer.gravity === 'bad';
  return results.filter(isHarmed).length > results.length / 2 ? results.findIndex(isHarmed) : -1;
}

function lossesOf(results: readonly RunResult[]): Losses {
  const lost = results.map(({ messages }) => messages.confirmed_lost);
  const confirmed = results.map(({ messages }) => messages.confirmed).toSorted((a, b) => a - b);
  return {
    least: Math.min(...lost),
    most: Math.max(...lost),
    of: confirmed[confirmed.length >> 1] ?? 0,
  };
}

/** The remedy for the worst run. If it prevents losses, it is also tried in all runs that tell the story. */
async function remedyOf(
  worstNth: number,
  { load, fits, results }: Search,
  options: ReplayOptions,
): Promise<Remedy | null> {
  const simulate = await options.context.loadEngine();
  const { nth, seed } = fits[worstNth]!;
  const scenario = load(nth, []);
  const steps = withRemediesInSteps(scenario, simulate(scenario, { seed }), {
    runScenario: (changed, given) => simulate(changed, { ...given, seed }),
  });
  let step = steps.next();
  while (step.done !== true) {
    await options.context.terminal.breathe();
    step = steps.next();
  }
  const { do_this: advice, table } = step.value.result.answer;
  if (advice === null) return null;
  const losses = lossesOf(results);
  if (losses.most === 0) return { sentence: advice.sentence, gain: advice.gain, losses };
  const set = table?.rows.find(({ role }) => role === 'advice')?.set ?? [];
  if (set.length === 0) return null;
  const overrides = set.map((written): Override => {
    const at = written.indexOf('=');
    return [written.slice(0, at), written.slice(at + 1)];
  });
  const changed = await resultsOf(
    fits.map((fit) => ({ scenario: load(fit.nth, overrides), seed: fit.seed })),
    options,
  );
  return { sentence: advice.sentence, gain: '', losses: lossesOf(changed) };
}
