/** Tests an application on a simulated cluster, as docs/reference/library.md describes. */
import { readPackageVersion } from '../../engine/package.ts';
import { loadFile } from '../../scenario/load.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { WrittenStep } from './live-input.ts';
import type { LiveCluster } from './live-cluster.ts';
import { discardAtExit, createTemporaryRecording } from './recording.ts';
import { ServedCluster } from './served-cluster.ts';
import { VirtualCluster } from './virtual-time/virtual-cluster.ts';
import { warnOfUnknownOptions } from '../../inputs/check-arguments.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface RehearseOptions {
  /**
   * `virtual` runs the application inside of the simulation: time passes only while the application waits, so minutes
   * take seconds, and the same seed gives the same run. Default: `real`.
   */
  readonly time?: 'real' | 'virtual';
  /** On virtual time: the time after which an application that has not ended is given up. Default: `1h`. */
  readonly timeLimit?: string;
  /** The seed. If absent, the scenario's own seed counts. */
  readonly seed?: number;
  /** On real time: speed of the cluster, as a multiple of the application's time. Default: 1. */
  readonly speed?: number;
  /** On real time: the port of the first node; the others follow. If absent, free ports are used. */
  readonly port?: number;
  /** True to collect the data of a report, for `renderReport`. */
  readonly forReport?: boolean;
}

/** A cluster with its clock, as an application finds it. */
interface ClockedCluster {
  readonly cluster: LiveCluster;
  readonly urls: readonly string[];
  /** Resolves at this time of the scenario. */
  reach(timeUs: number): Promise<void>;
}

/**
 * A cluster that exists while a test uses it. Times are those of the scenario: `at('60s')` is the time of a row with
 * `at: 60s`.
 */
export interface RehearsalCluster {
  /** The AMQP address of the first node. */
  readonly url: string;
  /** The AMQP addresses of all nodes, in the scenario's order. */
  readonly urls: readonly string[];
  /** Time since the scenario began, in seconds. */
  readonly nowSeconds: number;
  /** Resolves at this time of the scenario, such as `60s`. Rejects if the cluster ends before. */
  at(when: string): Promise<void>;
  kill(node: string): void;
  start(node: string): void;
  freeze(node: string): void;
  unfreeze(node: string): void;
  powerOff(node: string): void;
  /** Cuts the links between groups, as in `partition(['rabbit1'], ['rabbit2', 'rabbit3'])`, but not within a group. */
  partition(...groups: readonly (readonly string[])[]): void;
  heal(): void;
  /** Makes any other step, written like a row of `chaos` without its time. Throws ScenarioError. */
  step(step: WrittenStep): void;
  /** The present state of nodes and queues. */
  observe(): Observation;
}

function createRehearsalCluster(stage: ClockedCluster): RehearsalCluster {
  const { cluster, urls } = stage;
  const step = (written: WrittenStep): void => cluster.step(written);
  return {
    url: urls[0]!,
    urls,
    get nowSeconds() {
      return cluster.nowUs / 1_000_000;
    },
    at: (when) => stage.reach(parseTimeUs(when)),
    kill: (node) => step({ kill: node }),
    start: (node) => step({ start: node }),
    freeze: (node) => step({ freeze: node }),
    unfreeze: (node) => step({ unfreeze: node }),
    powerOff: (node) => step({ power_off: node }),
    partition: (...groups) => step({ partition: groups }),
    heal: () => step({ heal: 'all' }),
    step,
    observe: () => cluster.broker.observe(),
  };
}

/**
 * Runs a cluster while `application` runs, and returns the fate of the application's messages. `scenario` is a file, or
 * a scenario from `loadScenario`. Throws ScenarioError, and errors of `application`.
 */
export async function rehearse(
  scenario: string | Scenario,
  application: (cluster: RehearsalCluster) => Promise<void> | void,
  options: RehearseOptions = {},
): Promise<ScenarioRun> {
  checkOptions(options);
  const { seed, speed = 1, port = 0, forReport = false, timeLimit = '1h' } = options;
  const chosen = loadOnlyScenario(scenario);
  const version = readPackageVersion();
  if (options.time === 'virtual') {
    const cluster = new VirtualCluster(chosen, {
      version,
      seed: seed ?? chosen.seed,
      timeLimitUs: parseTimeUs(timeLimit),
      ...(forReport && { recording: createPassingRecording() }),
    });
    return cluster.run(() => application(createRehearsalCluster(cluster)));
  }
  const served = await ServedCluster.open(chosen, {
    version,
    speed,
    port,
    forReport,
    host: null,
    recording: createPassingRecording(),
    ...(seed !== undefined && { seed }),
  });
  try {
    await Promise.race([application(createRehearsalCluster(served)), served.cluster.endedEarly]);
  } catch (error) {
    await served.end();
    throw error;
  }
  return served.end();
}

/** Options that have no meaning with the other kind of time. */
const FOREIGN_OPTIONS = { real: ['timeLimit'], virtual: ['speed', 'port'] } as const;

function checkOptions(options: RehearseOptions): void {
  warnOfUnknownOptions('rehearse', options, {
    time: true,
    timeLimit: true,
    seed: true,
    speed: true,
    port: true,
    forReport: true,
  });
  const { time: kind = 'real' } = options;
  if (!Object.hasOwn(FOREIGN_OPTIONS, kind))
    throw new RangeError(`\`time\` must be "real" or "virtual", not ${JSON.stringify(kind)}`);
  for (const name of FOREIGN_OPTIONS[kind])
    if (options[name] !== undefined) throw new RangeError(`\`${name}\` is not supported in ${kind} time`);
}

/** A new file for a recording. It exists as long as the process, because reports are written after the run. */
function createPassingRecording(): string {
  const file = createTemporaryRecording();
  discardAtExit(file);
  return file;
}

function parseTimeUs(written: string): number {
  const timeUs = parseQuantity(time, written);
  if (timeUs === undefined) throw new RangeError(`"${written}" is not a duration such as 500ms, 60s or 2m`);
  return timeUs;
}

function loadOnlyScenario(scenario: string | Scenario): Scenario {
  if (typeof scenario !== 'string') return scenario;
  const scenarios = loadFile(scenario, { realClients: true });
  if (scenarios.length > 1)
    throw new RangeError(
      `${scenario} has a matrix of ${scenarios.length} scenarios: load it and pass one of them`,
    );
  return scenarios[0]!;
}
