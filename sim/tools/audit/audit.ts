/** Audits a repository's files or a running cluster, and ranks the risks. */
import {
  type BrokenRun,
  type Budget,
  type FeatureOptions,
  getClock,
  runFeature,
} from '../../runner/runner.ts';
import { Deadline } from '../../runner/deadline.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { canReadTwice } from '../readers/patchable-files.ts';
import type { ReadContext } from '../readers/read-context.ts';
import type { SourceOptions } from '../readers/sources.ts';
import { OUT_OF_TIME } from './allowance.ts';
import { buildAuditAnswer, hasEssentialGap, isIncomplete, isUndecided } from './answer.ts';
import type { AuditData } from './audit-data.ts';
import type { AuditExamination, AuditFinding, Remark } from './audit-finding.ts';
import { type AuditSources, readAuditSources } from '../readers/audit-sources.ts';
import { examine, type ExamineOptions } from './examine.ts';
import { isCovered, readAcceptedRisks, findConcernedRisks } from './gate/accepted-risks.ts';
import { followRenaming, formatAuditBaseline, readAuditBaseline } from './gate/baseline.ts';
import {
  type Gate,
  judge,
  type JudgedFinding,
  type Threshold,
  THRESHOLDS,
  findUnusedRisks,
} from './gate/gate.ts';
import { Repairs } from './repairs/repairs.ts';
import type { Survey } from './survey.ts';
import { readQualifier } from '../readers/project/qualified-name.ts';
import { resolveWrittenNames } from './gate/written-names.ts';
import { markGuessed } from './gate/guessed-findings.ts';
import { listQuestions } from '../review/questions.ts';
import type { Cluster } from '../rules/index.ts';
import { readWithoutExample, weighExample } from './gate/env-example.ts';

export interface AuditRequest extends Omit<SourceOptions, 'signal' | 'onProgress'>, ExamineOptions {
  /** Folders, files, a snapshot folder, or the URL of a management API. */
  readonly sources: string | readonly string[];
  readonly budget?: Budget | undefined;
  /** The lowest severity that fails the audit; `warning` by default. With `never`, gaps do not fail it either. */
  readonly failOn?: Threshold | undefined;

  /** The deployments that are production, by name, file or folder. Only their findings fail the audit. */
  readonly production?: readonly string[] | undefined;
  /** False skips the diffs of fixes, which take a second reading of the files. */
  readonly diffs?: boolean | undefined;
  /** A file of accepted risks. */
  readonly accept?: string | undefined;
  /** A baseline file. Its findings do not fail the audit. */
  readonly baseline?: string | undefined;
  /** True if the result's `baseline` will be saved, so that no finding fails the audit. Gaps still do. */
  readonly update?: boolean | undefined;
  /** Gets the result so far if the signal aborts the audit, before the promise is rejected. */
  readonly onAborted?: ((result: AuditResult) => void) | undefined;
}

export interface AuditResult {
  readonly passed: boolean;
  readonly answer: ToolAnswer;
  readonly findings: readonly JudgedFinding[];
  readonly assumed: readonly Remark[];
  readonly skipped: readonly Remark[];
  /** What `watership audit --json` prints. */
  readonly data: AuditData;
  /** The text of a baseline file with these findings. An incomplete audit keeps the earlier ones, too. */
  readonly baseline: string;
  /** The diffs of all open findings for `git apply`, with paths from the working directory. Empty if there are none. */
  readonly patch: string;
  readonly brokenRuns: readonly BrokenRun[];
}

/** Reading and the rules may overrun a time budget by this much, so that a short one still reports something. */
const READING_GRACE_MS = 500;

const NOTHING_READ: AuditExamination = {
  clusters: [],
  findings: [],
  assumed: [],
  skipped: [
    {
      cluster: null,
      kind: 'reading',
      message:
        'The budget ran out while the sources were being read. Raise --budget, or pass only the folders that matter.',
      location: null,
      essential: true,
    },
  ],
  runs: 0,
  cut_short: true,
};

/** Rejects with UsageError or ScenarioError if the request is wrong or the cluster cannot be read. */
export async function audit(request: AuditRequest, options: FeatureOptions = {}): Promise<AuditResult> {
  const nowMs = getClock(options);
  const beganMs = nowMs();
  const gate = buildGate(request);
  const startDeadline = (budget: Budget | undefined, graceMs = 0): Deadline | undefined =>
    budget !== undefined && 'ms' in budget
      ? new Deadline(budget.ms + graceMs, OUT_OF_TIME, nowMs)
      : undefined;
  const joinSignals = (deadline: Deadline | undefined): AbortSignal | undefined =>
    deadline === undefined ? options.signal : AbortSignal.any([options.signal ?? [], deadline.signal].flat());
  const read = (
    timeLimit: Deadline | undefined,
    replacedFiles?: ReadonlyMap<string, string>,
    earlier?: AuditSources,
    context: ReadContext = {},
  ) =>
    readAuditSources(
      [request.sources].flat(),
      {
        ...request,
        timeLimit,
        replacedFiles,
        readsExample: canReadFilesAgain(request),
        ...context,
        signal: joinSignals(timeLimit),
      },
      earlier?.applications,
    );
  const timeLimit = startDeadline(request.budget, READING_GRACE_MS);
  const repairs = new Repairs();
  let result: AuditResult | undefined;
  try {
    const sources = await read(timeLimit);
    const plain = await readWithoutExample(sources, () =>
      read(timeLimit, undefined, sources, { readsExample: false }),
    );
    const clients = sources.clusters.flatMap(({ application }) =>
      application ? [...application.publishers, ...application.consumers] : [],
    );
    const sourceFiles = new Set(clients.map(({ name }) => name));
    const budget = deductTime(request.budget, nowMs() - beganMs);
    // Checking the budget between two runs is not enough, because one run of a large cluster can take minutes.
    const deadline = startDeadline(budget);
    const examined = new Map<string, Cluster>();
    const onSurveyed = async (surveys: readonly Survey[]): Promise<void> => {
      for (const each of surveys) examined.set(each.audit.name, each.audit.cluster);
      if (request.diffs !== false && canReadAgain(request, sources))
        await repairs.draft(surveys, (texts) => read(timeLimit, texts, sources), timeLimit);
    };
    return await runFeature(
      async function* (session) {
        const whole = yield* examine(sources, session, request, { deadline, timeLimit, onSurveyed });
        const examination =
          plain === null
            ? whole
            : weighExample(whole, yield* examine(plain, session, {}, { deadline, timeLimit }));
        const findings = examination.findings.map((each) => markGuessed(each, examined.get(each.cluster)!));
        const accepted = gate.accepted.map((each) => resolveWrittenNames(each, [...examined.values()]));
        result = buildResult(
          { ...examination, findings },
          { ...gate, accepted, sourceFiles },
          repairs,
          session.brokenRuns,
          sources.factsFile,
        );
        if (options.signal?.aborted === true) request.onAborted?.(result);
        return result;
      },
      { ...options, signal: joinSignals(deadline) },
      budget,
    );
  } catch (error) {
    if (error === OUT_OF_TIME) return result ?? buildResult(NOTHING_READ, gate, repairs, []);
    throw error;
  }
}

/** A running cluster would get every request twice. */
function canReadAgain(request: AuditRequest, { clusters }: AuditSources): boolean {
  return clusters.every((each) => !('derived' in each)) && canReadFilesAgain(request);
}

function canReadFilesAgain({ sources, conf = [], facts }: AuditRequest): boolean {
  return [sources, conf, facts ?? []].flat().every(canReadTwice);
}

function deductTime(budget: Budget | undefined, spentMs: number): Budget | undefined {
  return budget !== undefined && 'ms' in budget ? { ms: Math.max(0, budget.ms - spentMs) } : budget;
}

function buildGate({ failOn = 'warning', update, accept, baseline }: AuditRequest): Gate {
  if (!THRESHOLDS.includes(failOn))
    throw new UsageError(
      `--fail-on must be critical, warning or never, not "${failOn}"`,
      didYouMean(failOn, THRESHOLDS),
    );
  const stored = baseline === undefined ? null : readAuditBaseline(baseline);
  return {
    failOn,
    isUpdate: update,
    accepted: accept === undefined ? [] : readAcceptedRisks(accept),
    baseline: stored?.findings ?? null,
    ruleSet: stored?.ruleSet,
  };
}

function buildResult(
  examination: AuditExamination,
  stored: Gate,
  repairs: Repairs,
  brokenRuns: readonly BrokenRun[],
  factsFile: string | null = null,
): AuditResult {
  const gate = {
    ...stored,
    accepted: stored.accepted.map((each) => followRenaming(each, examination)),
    baseline: stored.baseline?.map((each) => followRenaming(each, examination)) ?? null,
  };
  const { clusters, assumed, runs, cut_short: cutShort } = examination;
  const exempt = new Set(clusters.filter(({ production }) => production === false).map(({ name }) => name));
  const findings = judge(examination.findings, { ...gate, exempt }, clusters).map((each) =>
    repairs.addDiffs(each),
  );
  const unaccepted = examination.findings.filter(
    (each) => !isCovered(each, findConcernedRisks(each, gate.accepted)),
  );
  const keepStoredName = (finding: AuditFinding): AuditFinding => {
    const nth = gate.baseline?.findIndex(
      ({ kind, cluster }) => kind === finding.kind && cluster === finding.cluster,
    );
    return { ...finding, cluster: stored.baseline?.[nth ?? -1]?.cluster ?? finding.cluster };
  };
  const unused = findUnusedRisks(examination.findings, gate.accepted).map(
    ({ kind, cluster, place: { file, line, column } }): Remark => ({
      cluster: null,
      kind: 'unused_accepted_risk',
      message:
        cluster !== null && clusters.filter(({ name }) => readQualifier(name, cluster) !== null).length > 1
          ? `The accepted risk "${kind}" had no effect. Several deployments are called "${cluster}", so give the full name of one.`
          : `The accepted risk "${kind}" matches no finding, so it had no effect.`,
      location: { file, line, column },
    }),
  );
  const skipped = [...examination.skipped, ...unused];
  const questions = listQuestions(
    clusters.filter(({ name }) => !exempt.has(name)),
    factsFile,
  );
  const undecided = isUndecided(examination, findings, questions);
  const answer = buildAuditAnswer(examination, findings, questions);
  const incomplete = isIncomplete(examination, questions);
  // An open question also fails an audit that is decided, because its answer may reveal a worse risk.
  const isConclusive = !incomplete && questions.length === 0;
  const passed =
    clusters.length > 0 && (isConclusive || gate.failOn === 'never') && !findings.some(({ fails }) => fails);
  const version = readPackageVersion();
  return {
    passed,
    answer,
    findings,
    assumed,
    skipped,
    data: {
      version,
      passed,
      answer,
      undecided,
      incomplete,
      questions,
      clusters,
      findings,
      assumed,
      skipped,
      runs,
      cut_short: cutShort,
    },
    baseline: formatAuditBaseline([
      ...unaccepted.map(keepStoredName),
      ...(hasEssentialGap(examination) ? (stored.baseline ?? []) : []),
    ]),
    patch: repairs.formatPatch(findings.filter(({ state }) => state === 'open')),
    brokenRuns,
  };
}
