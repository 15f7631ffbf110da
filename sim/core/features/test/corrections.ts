/**
 * Figures that a release has corrected. A baseline from before it is brought up to date in memory, so that a
 * correction gets a note, and every other change is judged as usual.
 */
import type { RunResult } from '../../analysis/result/result.ts';
import { measureOutage, omitQueueWaits } from '../../analysis/result/waits.ts';
import type { ScorecardColumn } from '../../analysis/verdict/index.ts';
import type { ChaosVerb } from '../../scenario/chaos/actions.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isForwarder, isSubscriber } from '../../scenario/workload-roles.ts';
import type { BaselineEntry, BaselineRun } from './baseline-file.ts';
import type { CaseReport, RunMetrics } from './report.ts';
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { omitUnset } from '../../scenario/build/application.ts';
import { computeFingerprint } from './fingerprint.ts';
import { restoreFormerClients } from './former-clients.ts';
import { computeFormerFingerprint } from './former-kubectl.ts';
import type { ChaosRow } from '../../scenario/chaos/row-model.ts';
import { computeFingerprintOnModel } from './former-defaults.ts';
import { formatGridMove, hasSameFaults, hasSameSeeds, listGridMoves, storeCells } from './grid-moves.ts';
import { listKnownColumns, readScorecard } from './stored-scorecard.ts';
import { listFlowShortfalls } from './flow-changes.ts';
import { listResilienceShortfalls } from './resilience-changes.ts';
import { isUnedited as isScenarioUnedited } from './unedited.ts';
import { laterMessageMetrics } from '../../scenario/results.ts';
import { formatScorecardCell } from '../../output/index.ts';

/** Entries without it were written before 2.3.0, which wrote 2. Each release since has added one: 2.9.0 wrote 8. */
export const METRICS_REVISION = 9;

/** Earlier revisions could overstate these, so that a lower figure need not be the merit of an edit. */
export const OVERSTATED_COLUMNS: readonly ScorecardColumn[] = [
  'dropped',
  'unroutable',
  'stuck',
  'parked',
  'outage',
  'not_recovered',
];

/** Up to 2.6.0, the surplus outputs of a service could also count as lost or as not published. */
export function listOverstatedColumns({ runs }: CaseReport): readonly ScorecardColumn[] {
  const hasOutputs = runs.some(({ corrections }) => corrections?.outputs);
  return hasOutputs ? [...OVERSTATED_COLUMNS, 'lost', 'unconfirmed', 'refused'] : OVERSTATED_COLUMNS;
}

/** The verbs that 2.3.0 corrected. No later verb belongs here. */
const CORRECTED_VERBS: ReadonlySet<ChaosVerb> = new Set(['rolling_restart', 'kubectl', 'amqp']);

function isCorrectedStep({ action, when }: ChaosRow): boolean {
  const runsTool = 'words' in action || 'followUp' in action;
  return runsTool || when.kind === 'after' || CORRECTED_VERBS.has(action.verb);
}

/** The model of partitions, freezes, pods and narrow links was corrected. */
function usesCorrectedModel({ chaos, statefulSet, links, clientLinks }: Scenario): boolean {
  return (
    statefulSet !== undefined ||
    chaos.some(({ action }) => getVerb(action).silencesNodes || action.verb === 'reset') ||
    [...links, ...clientLinks].some((link) => Boolean(link.bandwidthBitsPerSecond))
  );
}

const formerFingerprints = new WeakMap<Scenario, RunMetrics['corrections']>();

/** The fingerprints that earlier releases gave the scenario, as far as they differ from today's. */
function computeFormerFingerprints(scenario: Scenario): RunMetrics['corrections'] {
  const former = tryIfValid(() => restoreFormerClients(scenario));
  if (!former) return {};
  return omitUnset({
    former_fingerprint: computeFormerFingerprint(former),
    fingerprint_on_model: computeFingerprintOnModel(former),
    fingerprint_of_clients: former === scenario ? undefined : computeFingerprint(former).written,
  });
}

/** Says which corrections can have affected a run. Absent if none has. */
export function buildCorrectionsField(
  scenario: Scenario,
  result: RunResult,
): Pick<RunMetrics, 'corrections'> {
  const { chaos, workloads } = scenario;
  const addedSeconds = measureOutage(result).seconds - measureOutage(omitQueueWaits(result)).seconds;
  const hasService = workloads
    .filter(isSubscriber)
    .some((each) => each.handlerModule !== undefined || isForwarder(each));
  const corrections: RunMetrics['corrections'] = {
    ...(addedSeconds > 0 && { outage_seconds: addedSeconds }),
    ...((hasService || result.work.time_to_drain > 0) && { jobs: true }),
    ...(hasService && { outputs: true }),
    ...(chaos.some(isCorrectedStep) && { steps: true }),
    ...(usesCorrectedModel(scenario) && { model: true }),
    ...getOrInsert(formerFingerprints, scenario, () => computeFormerFingerprints(scenario)),
    ...(chaos.some(({ action }) => action.verb === 'nemesis') && { nemesis: true }),
  };
  return Object.keys(corrections).length === 0 ? {} : { corrections };
}

interface CorrectedEntry {
  /** As this release would have recorded it, as far as that is known. */
  readonly entry: BaselineEntry;
  /** Each figure that differs from the stored one, in words. */
  readonly corrected: readonly string[];
  /** True if the scenario was edited since, so that a correction cannot be told from an effect of the edit. */
  readonly isOutdated: boolean;
}

/**
 * Corrects an entry of an earlier release for what is now measured differently. With `isExact`, the trace hash is
 * compared like a figure, and so is corrected too.
 */
export function correctEntry(entry: BaselineEntry, report: CaseReport, isExact: boolean): CorrectedEntry {
  if ((entry.revision ?? 0) >= METRICS_REVISION) return { entry, corrected: [], isOutdated: false };
  // Only in a scenario that nobody has edited can a difference be put down to the release.
  const isUnedited = isScenarioUnedited(entry, report);
  if (!isUnedited && entry.revision !== undefined) return { entry, corrected: [], isOutdated: true };
  const current = new Map(report.runs.map((run) => [run.seed, run]));
  const runsAlike = entry.runs.some(({ seed, trace_hash: hash }) => current.get(seed)?.trace_hash === hash);
  const changes = new Map<string, string>();
  const runs = entry.runs.map((stored) => {
    const now = current.get(stored.seed);
    if (now === undefined) return stored;
    const hash = (isExact ? now : stored).trace_hash;
    const run = isUnedited ? { ...now, trace_hash: hash } : correctRun(stored, now, runsAlike);
    for (const [name, change] of listChanges(stored, run)) if (!changes.has(name)) changes.set(name, change);
    return run;
  });
  const ofGrid = isUnedited || runsAlike ? correctGrid(entry, report, isUnedited) : null;
  const flows = isUnedited && entry.flows !== undefined ? report.flows : undefined;
  if (flows && listFlowShortfalls(entry.flows!, flows, report.survival !== undefined).length > 0)
    changes.set('who gets what', '');
  return {
    entry: { ...entry, runs, ...(flows && { flows }), ...ofGrid?.fields },
    corrected: [...[...changes].map((change) => change.join(' ').trimEnd()), ...(ofGrid?.corrected ?? [])],
    isOutdated:
      !isUnedited || (ofGrid === null && entry.resilience !== undefined && report.survival !== undefined),
  };
}

/** Null for a grid with other faults, which are no part of a fingerprint. */
function correctGrid(entry: BaselineEntry, report: CaseReport, isUnedited: boolean) {
  const [was, is] = [entry.resilience, report.survival?.resilience];
  if (was === undefined || is === undefined || !hasSameFaults(was, is)) return null;
  const { scorecard, waits, outages, latencies, full_queues: full } = is;
  const isItemised = was.outages !== undefined && hasSameSeeds(entry, report);
  const measured = {
    ...was,
    scorecard,
    waits,
    latencies,
    outages: was.outages && outages,
    full_queues: was.full_queues && full,
  };
  // If the scenario is unedited, today's safeguards, routes and risks replace the stored ones. They also depend on the
  // defaults of libraries and frameworks, which a release may correct.
  const hasOtherSetup =
    isUnedited && listResilienceShortfalls(measured, report.survival, (name) => name).length > 0;
  return {
    fields: {
      resilience: hasOtherSetup ? is : measured,
      cells: entry.cells && storeCells(report.survival!),
    },
    corrected: [
      ...(isItemised || areEqual(scorecard?.messages, was.scorecard?.messages)
        ? listGridMoves(entry, report).map(formatGridMove)
        : ['the counts under faults']),
      ...(was.full_queues === undefined || areEqual(was.full_queues, full)
        ? []
        : ['the queues that fill up']),
      ...(hasOtherSetup ? ['the safeguards and risks'] : []),
    ],
  };
}

/** For a run from before 2.3.0 whose scenario has no fingerprint, or another one. */
function correctRun(stored: BaselineRun, now: RunMetrics, isUnedited: boolean): BaselineRun {
  const { outage_seconds: addedSeconds = 0, jobs, steps, model, nemesis } = now.corrections ?? {};
  if (stored.trace_hash !== now.trace_hash && (nemesis || ((steps || model) && isUnedited)))
    return { ...now, trace_hash: stored.trace_hash };
  const recountsJobs = isUnedited && jobs === true;
  const { scorecard, bursts, faults } = stored;
  return {
    ...stored,
    figures: recountsJobs && 'work.total' in stored.figures ? replaceWork(stored, now) : stored.figures,
    faults: faults && isUnedited ? now.faults : faults,
    bursts: bursts && isUnedited && areLossesLater(stored, now) ? now.bursts : bursts,
    scorecard: scorecard && {
      ...scorecard,
      messages: (recountsJobs ? now.scorecard?.messages : undefined) ?? scorecard.messages,
      outage: correctOutage(scorecard.outage, now, addedSeconds, isUnedited),
    },
  };
}

type StoredOutage = NonNullable<BaselineRun['scorecard']>['outage'];

/** In an edited scenario, the waits that the baseline did measure can still have grown. */
function correctOutage(
  stored: StoredOutage,
  now: RunMetrics,
  addedSeconds: number,
  isUnedited: boolean,
): StoredOutage {
  const outage = now.scorecard?.outage;
  if (outage === undefined || addedSeconds === 0) return stored;
  if (isUnedited) return outage;
  return {
    ...stored,
    seconds: Math.max(stored.seconds, Math.min(outage.seconds, stored.seconds + addedSeconds)),
  };
}

function replaceWork(stored: BaselineRun, now: RunMetrics): BaselineRun['figures'] {
  const select = ({ figures: metrics }: BaselineRun, isWork: boolean) =>
    Object.entries(metrics).filter(([name]) => name.startsWith('work.') === isWork);
  return Object.fromEntries([...select(now, true), ...select(stored, false)]);
}

/** Some losses used to be dated before their publish. */
function areLossesLater({ bursts: was }: BaselineRun, { bursts: is }: RunMetrics): boolean {
  const isNoEarlier = (kind: 'lost' | 'unconfirmed'): boolean =>
    (is?.[kind]?.[0]?.at ?? 0) >= (was?.[kind]?.[0]?.at ?? 0);
  return (
    isNoEarlier('lost') && isNoEarlier('unconfirmed') && areEqual(was?.['duplicated'], is?.['duplicated'])
  );
}

function listChanges(
  was: BaselineRun,
  is: BaselineRun,
): readonly (readonly [name: string, change: string])[] {
  const read = (run: BaselineRun): Readonly<Record<string, string | number | null>> => ({
    ...(was.scorecard &&
      Object.fromEntries(
        listKnownColumns(was).map((column) => [
          column,
          formatScorecardCell([readScorecard(run)], column).text,
        ]),
      )),
    ...(was.faults && run.faults && { 'idle faults': run.faults.idle }),
    ...run.figures,
  });
  const before = read(was);
  const after = read(is);
  const changes = Object.keys({ ...after, ...before })
    .filter((name) => !laterMessageMetrics.includes(name))
    .filter((name) => (before[name] ?? 0) !== (after[name] ?? 0))
    .map((name) => [name, `${before[name] ?? 0} → ${after[name] ?? 0}`] as const);
  return [
    ...changes,
    ...(areEqual(was.bursts, is.bursts) ? [] : [['the times of bursts', ''] as const]),
    ...(was.trace_hash === is.trace_hash ? [] : [['the trace hash', ''] as const]),
  ];
}

function areEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
