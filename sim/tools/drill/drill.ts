/** Puts an application through each failover, on a fresh cluster, and reports whether it recovers. */
import { createSecretMask } from '../../scenario/redaction/secret-mask.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { classifyGroup } from '../../analysis/result/job-outcomes.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { setMaxListeners } from 'node:events';
import process from 'node:process';
import pMap, { pMapSkip } from 'p-map';
import { buildDrillAnswer } from './answer.ts';
import { identifyLibrary, type LiveCluster, MqttGateway } from '../serve/index.ts';
import type { DrillApplication } from './application.ts';
import { type LearnedWork, learnWork } from './baseline.ts';
import { listCaveats } from './caveats.ts';
import { DrilledCluster, type DrillMessage } from './drilled-cluster.ts';
import type { Failover } from './failovers.ts';
import { InvalidDrill } from './invalid-drill.ts';
import { awaitStart } from './judge.ts';
import { NotWorking } from './not-working.ts';
import { failAndWait } from './one-failover.ts';

/** The behaviour of an application after a failover. */
export interface FailoverResult {
  /** The name of the failover: `node-killed`. Later releases may add failovers. */
  readonly name: string;
  readonly title: string;
  /** `skipped`: the failover does not apply to the application. `inconclusive`: `reason` says why. */
  readonly outcome: 'recovered' | 'not_recovered' | 'skipped' | 'inconclusive';
  /** Seconds from the healthy cluster until the application worked again. Null: it did not. 0 if skipped. */
  readonly back_s: number | null;
  /** The reason for the outcome. Null if the application recovered. */
  readonly reason: string | null;
  /** A change of the application that helps, if one is known and was tried. */
  readonly remedy: string | null;
  /** How the application ended by itself, for each time that it was started again. */
  readonly restarts: readonly string[];
  /** Messages delivered more than once, and confirmed messages that were lost. */
  readonly twice: number;
  readonly lost: number;
  /**
   * Messages that a limit, a TTL or a rejection ended unprocessed, and those that were moved to an unconsumed queue.
   */
  readonly dropped: number;
  readonly parked: number;
  /** The course of the failover: one round, two if it was repeated, none if it was skipped. */
  readonly rounds: readonly FailoverRound[];
  /** The nodes at the end, and whether the application had a working connection to each. Empty if skipped. */
  readonly nodes: readonly {
    readonly name: string;
    readonly state: Observation['nodes'][string]['state'];
    readonly connected: boolean;
  }[];
}

/** Times are in seconds since the failover's first fault. */
export interface FailoverRound {
  readonly fault_s: number;
  /** When the cluster was healthy again, or the drill stopped waiting for that. */
  readonly healthy_s: number;
  /** When the application worked again, or the drill gave up. */
  readonly end_s: number;
  readonly recovered: boolean;
}

export interface DrillResult {
  /** `unknown`: no failover shows a fault of the application, but one was inconclusive or all were skipped. */
  readonly verdict: 'recovered' | 'not_recovered' | 'unknown';
  /** What was assumed or not tested, in a sentence each. */
  readonly caveats: readonly string[];
  readonly library: { readonly name: string; readonly version: string };
  /** The queues that the application consumes from. */
  readonly consumes: readonly string[];
  readonly publishes: boolean;
  /** Only for an application that connects with MQTT. */
  readonly mqtt?: { readonly subscriptions: number };
  readonly failovers: readonly FailoverResult[];
  /** The result in sentences, as the command line shows it. */
  readonly answer: ToolAnswer;
}

/** Gives `work` a new cluster, and resolves with the result of the run. */
export type OnCluster = (scenario: Scenario, work: ClusterWork) => Promise<RunResult>;

/** The work on a cluster that is served at `urls`. */
export type ClusterWork = (
  cluster: LiveCluster,
  urls: readonly string[],
  authority: string | null,
  mqttUrls: readonly string[],
) => Promise<void>;

export interface DrillOptions {
  readonly scenario: Scenario;
  /** Makes the application for one start. */
  readonly application: () => DrillApplication;
  /** A message that the application understands. Null: a copy of a message that it gets from others, or `{}`. */
  readonly message: DrillMessage | null;
  readonly onCluster: OnCluster;
  /** How long the application has to recover once the cluster is healthy again. */
  readonly waitMs: number;
  /** The number of failovers at once. */
  readonly jobs: number;
  readonly failovers: readonly Failover[];
  /** The caveats that are known before the drill. */
  readonly caveats: readonly string[];
  /** The command lines of the application. Their secrets are masked in the results. */
  readonly words: readonly string[];
  /** Stops the applications and clusters, and rejects the drill with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the application has worked without a failover. */
  readonly works?: (baseline: DrillBaseline) => void;
  /** Called after each failover. */
  readonly done?: (result: FailoverResult) => void;
}

const READY_MS = 60_000;

/** The parts of a drill. Each has a cluster and a start of the application of its own. */
export interface DrillParts {
  /** Lets the application work without a failover, and notes what it does. Throws NotWorking. */
  baseline(options: DrillOptions): Promise<DrillBaseline>;
  /** Throws NotWorking. */
  failover(failover: Failover, options: DrillOptions, baseline: DrillBaseline): Promise<FailoverResult>;
}

export const partsHere: DrillParts = { baseline: observeBaseline, failover: drillOne };

/** Throws InvalidDrill and NotWorking. */
export async function drillAll(options: DrillOptions, parts: DrillParts = partsHere): Promise<DrillResult> {
  const { failovers, jobs, waitMs, words } = options;
  if (failovers.length === 0)
    throw new InvalidDrill('no failover is selected, so the drill would test nothing');
  if (!Number.isInteger(jobs) || jobs < 1)
    throw new InvalidDrill(`jobs must be a positive integer, not ${jobs}`);
  if (!(waitMs >= 0)) throw new InvalidDrill('the wait must not be negative');
  const mask = createSecretMask(words, process.env);
  options.signal?.throwIfAborted();
  try {
    return await runFailovers(options, parts, mask);
  } catch (error) {
    options.signal?.throwIfAborted();
    if (!(error instanceof NotWorking)) throw error;
    throw new NotWorking(error.verdict, mask(error.message), mask(error.said), error.hint);
  }
}

async function runFailovers(
  options: DrillOptions,
  parts: DrillParts,
  mask: (text: string) => string,
): Promise<DrillResult> {
  const { jobs, failovers: all, done } = options;
  const baseline = await parts.baseline(options);
  options.works?.(baseline);
  const failure = new AbortController();
  const signal = AbortSignal.any([failure.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  setMaxListeners(0, signal);
  const runOne = async (failover: Failover): Promise<FailoverResult | typeof pMapSkip> => {
    try {
      signal.throwIfAborted();
      const raw = await parts.failover(failover, { ...options, signal }, baseline);
      const result = { ...raw, reason: raw.reason && mask(raw.reason), restarts: raw.restarts.map(mask) };
      done?.(result);
      return result;
    } catch (error) {
      // The other failovers stop their applications before the drill rejects.
      failure.abort(error);
      return pMapSkip;
    }
  };
  const failovers = await pMap(all, runOne, { concurrency: jobs });
  signal.throwIfAborted();
  const facts = {
    verdict: decideVerdict(failovers),
    caveats: [...listCaveats(failovers, baseline), ...options.caveats],
    library: baseline.library,
    consumes: baseline.work.queues.map(({ name }) => name),
    publishes: baseline.work.publishes,
    ...(baseline.mqtt !== null && { mqtt: baseline.mqtt }),
    failovers,
  };
  return { ...facts, answer: buildDrillAnswer(facts) };
}

function decideVerdict(failovers: readonly FailoverResult[]): DrillResult['verdict'] {
  const outcomes = new Set(failovers.map(({ outcome }) => outcome));
  if (outcomes.has('not_recovered')) return 'not_recovered';
  return outcomes.has('recovered') && !outcomes.has('inconclusive') ? 'recovered' : 'unknown';
}

/** The work of the application without a failover. */
export interface DrillBaseline extends LearnedWork {
  readonly library: DrillResult['library'];
  readonly mqtt: NonNullable<DrillResult['mqtt']> | null;
  /** The node that the application connects to. */
  readonly node: string;
  /** True if it exits with success even without a fault, so that its supervisor has to restart it after any exit. */
  readonly isShortLived: boolean;
}

async function observeBaseline({
  scenario,
  application: make,
  message,
  onCluster,
  signal,
}: DrillOptions): Promise<DrillBaseline> {
  let baseline: DrillBaseline | undefined;
  // With another seed, random names differ from those in the failovers, as they do between real starts.
  await onCluster({ ...scenario, seed: scenario.seed === 1 ? 2 : 1 }, async (cluster, ...addresses) => {
    const drilled = new DrilledCluster(cluster, signal);
    const application = make();
    try {
      await application.start(...addresses);
      const learned = await learnWork(drilled, application, message);
      const [first] = drilled.connections();
      const devices = drilled.connections().filter((connection) => connection instanceof MqttGateway);
      const subscriptions = devices.reduce((sum, { filters }) => sum + filters.size, 0);
      baseline = {
        ...learned,
        mqtt: devices.length === 0 ? null : { subscriptions },
        node: first?.node ?? cluster.scenario.nodes[0]!.name,
        isShortLived: (application.cleanEnds ?? 0) > 0,
        library: identifyLibrary(first?.clientProperties ?? {}),
      };
    } finally {
      await application.stop();
    }
  });
  return baseline!;
}

async function drillOne(
  failover: Failover,
  options: DrillOptions,
  { work, messages: understood, doubt: baselineDoubt, node, library, mqtt, isShortLived }: DrillBaseline,
): Promise<FailoverResult> {
  const { name, title } = failover;
  const common = {
    name,
    title,
    remedy: null,
    restarts: [],
    twice: 0,
    lost: 0,
    dropped: 0,
    parked: 0,
    rounds: [],
    nodes: [],
  };
  const has = {
    queue: work.queues.length > 0,
    channel: work.queues.length > 0 || (mqtt === null && work.consumes > 0),
  };
  if (failover.needs !== undefined && !has[failover.needs])
    return { ...common, outcome: 'skipped', back_s: 0, reason: 'skipped: no shared queue' };
  const { scenario, application: make, onCluster, waitMs, signal } = options;
  let result: FailoverResult | undefined;
  let doubt = baselineDoubt;
  const { messages, work: jobs } = await onCluster(scenario, async (cluster, ...addresses) => {
    const drilled = new DrilledCluster(cluster, signal);
    const application = make();
    const judged = { drilled, application, messages: understood, work };
    await drilled.noteGivenBindings();
    if (failover.putsQueuesElsewhere === true)
      for (const queue of work.queues) await drilled.declare(queue, drilled.runningNode(node));
    try {
      await application.start(...addresses);
      const started = await awaitStart(READY_MS, judged);
      if (started === null)
        throw new NotWorking(
          'stuck',
          `the application worked on its first start, but not when started again for failover "${name}"`,
          application.lastOutput(),
          'if it needs exclusive use of a port or database, pass --jobs 1 to run one instance at a time',
        );
      const outcome = await failAndWait(failover, { ...judged, work: started }, waitMs, library.name);
      result = { ...common, ...outcome, nodes: drilled.nodes() };
      if (!isShortLived && (application.cleanEnds ?? 0) > 0)
        doubt ??= 'it exited as if it had succeeded, so a supervisor may not restart it';
    } finally {
      await application.stop();
    }
  });
  const count = (matches: (group: JobGroup) => boolean): number =>
    jobs.groups.reduce((sum, group) => sum + (matches(group) ? group.jobs : 0), 0);
  return {
    ...result!,
    ...(doubt !== null &&
      result!.outcome === 'recovered' && {
        outcome: 'inconclusive',
        back_s: null,
        reason: `inconclusive: ${doubt}`,
      }),
    twice: messages.duplicated,
    lost: Math.max(
      messages.confirmed_lost,
      count((group) => group.confirmed && classifyGroup(group, messages) === 'lost'),
    ),
    dropped: count((group) => classifyGroup(group, messages) === 'dropped'),
    parked: count(({ reason }) => reason === 'set_aside'),
  };
}
