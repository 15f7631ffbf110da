/** Evaluates the team's alert rules during the failure of each proof. */
import type { AsyncFeature } from '../../../runner/rounds.ts';
import type { Session } from '../../../runner/runner.ts';
import { readText } from '../../../inputs/text-file.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { formatCounted } from '../../../text/phrases.ts';
import {
  type AlertSeries,
  type EvaluatedRun,
  findDetectingAlerts,
  findPromtool,
  listFirings,
  planTrial,
  createLookBack,
  prolongRun,
  Promtool,
  type PromtoolEnvironment,
  readRuleGroups,
  RULE_BYTES_MAX,
  type RuleGroup,
  STEADY_US,
  tryAll,
} from '../../alerts/index.ts';
import { type Allowance, formatError } from '../allowance.ts';
import type { AuditFinding, Remark } from '../audit-finding.ts';
import type { ClusterAudit, ProofRun } from '../cluster-audit.ts';
import { buildScenario, setClientKeys } from '../../rules/index.ts';
import { SECOND_US } from '../../../time.ts';

export interface AlertingOptions {
  /** Files with Prometheus rules. */
  readonly alertRules?: readonly string[] | undefined;
  /** The program promtool, if it is not in the PATH. */
  readonly promtool?: string | undefined;
  /** Additional environment variables for promtool. */
  readonly environment?: PromtoolEnvironment | undefined;
}

interface Proven {
  readonly audit: ClusterAudit;
  readonly finding: AuditFinding;
  readonly cut: ProofRun;
}

/** Alerts need 40 minutes of traffic, which would take too long at the rate of the proof. */
const RATE_MAX = 1;
/** The budget is checked after this many runs. A fixed number keeps the result independent of the workers. */
const BATCH = 4;

function createRemark(message: string): Remark {
  return { cluster: null, kind: 'alerting', message, location: null };
}

/** Sets `proof.alerting` of the proven findings. */
export async function* evaluateAlerts(
  audits: readonly ClusterAudit[],
  { alertRules = [], promtool: named, environment = {} }: AlertingOptions,
  session: Session,
  allowance: Allowance,
): AsyncFeature<Record<'assumed' | 'skipped', readonly Remark[]>> {
  const open = audits.flatMap((audit) => [...audit.cuts].map(([finding, cut]) => ({ audit, finding, cut })));
  const total = open.length;
  const skip = (because: string) => ({
    assumed:
      open.length === total
        ? []
        : [
            createRemark(
              `Alert rules were evaluated on 40 min of traffic around each failure, at ${RATE_MAX} message/s. An alert on queue length may fire sooner under your real load.`,
            ),
          ],
    skipped:
      open.length === 0
        ? []
        : [
            createRemark(
              `Whether an alert fires was not checked for ${formatCounted(open.length, 'proven risk')}, because ${because}.`,
            ),
          ],
  });
  if (total === 0) return skip('');
  if (alertRules.length === 0)
    return skip('no Prometheus alert rules were found. Add their file to the command line');
  const program = await findPromtool(named ?? null, environment);
  if (program === null) return skip('promtool is not installed. It ships with Prometheus');
  const promtool = new Promtool(program, environment, session.signal);
  try {
    const rules = alertRules.flatMap((file) => readRuleGroups(file, readText(file, RULE_BYTES_MAX)));
    while (open.length > 0) {
      if (allowance.isSpent()) return skip(allowance.leaveOut());

      const batch = open.slice(0, Math.min(BATCH, session.budget.experiments - allowance.runs));
      yield* evaluateBatch(batch, rules, promtool, session);
      allowance.runs += batch.length;
      open.splice(0, batch.length);
    }
    return skip('');
  } catch (error) {
    return skip(
      session.signal.aborted
        ? allowance.leaveOut()
        : `the rules could not be evaluated: ${formatError(error)}`,
    );
  } finally {
    await promtool.close();
  }
}

async function* evaluateBatch(
  batch: readonly Proven[],
  own: readonly RuleGroup[],
  promtool: Promtool,
  session: Session,
): AsyncFeature<void> {
  const plan = planTrial({
    own,
    bundledText: null,
    scenarios: batch.map(({ cut }) => buildIncident(cut)),
    // This keeps the trial from searching for failures of its own.
    areBundled: true,
    labels: {},
    endpoint: null,
    seed: null,
    triesThresholds: false,
  });
  const rules = own.flatMap((group) => group.rules);
  const lookBack = createLookBack(rules);
  const alerts = rules.filter(({ kind }) => kind === 'alert');
  // An alert that reads more history than a run has may fire, or stay silent, only for that reason.
  const undecided = new Set(alerts.filter((rule) => lookBack(rule) * SECOND_US > STEADY_US));
  const runs = yield* tryAll(plan, promtool, null, session);
  const error = runs.find((run) => run.error !== null)?.error;
  if (typeof error === 'string') throw new Error(error);
  batch.forEach(({ audit, finding, cut }, nth) => {
    const fired = listFiredDuring(cut, runs[nth]!).map((alert) => alerts[alert]!);
    const isNoticed = fired.some((rule) => !undecided.has(rule));
    const alerting = {
      noticed: !isNoticed && undecided.size > 0 ? null : isNoticed,
      alerts: [...new Set(fired.map(({ name }) => name))],
    };
    audit.replace(finding, { ...finding, proof: { ...finding.proof!, alerting } });
  });
}

/** Stand-ins do not retry here: half an hour of retries to a lost queue would dominate the run. */
function buildIncident(cut: ProofRun): Scenario {
  if ('scenario' in cut) {
    const workloads = cut.scenario.workloads.map((each) =>
      isOriginator(each) && each.ratePerSecond !== null ? { ...each, ratePerSecond: RATE_MAX } : each,
    );
    return prolongRun({ ...cut.scenario, workloads });
  }
  const flows = cut.flows.map((flow) => ({
    ...flow,
    publishers: setClientKeys(flow.publishers, { republish_unconfirmed: false }),
  }));
  return prolongRun(buildScenario({ ...cut, flows, rateMax: RATE_MAX }));
}

/** Alerts that begin with the failure and last long enough to page somebody. One that fired before does not count. */
function listFiredDuring(cut: ProofRun, { series }: EvaluatedRun): readonly number[] {
  const fromS = STEADY_US / SECOND_US;
  const isOnBefore = (each: AlertSeries): boolean =>
    listFirings(each).some(({ firesS, untilS }) => firesS < fromS && (untilS ?? Infinity) >= fromS);
  const noisy = new Set(series.filter(isOnBefore).map(({ alert }) => alert));
  const queues =
    'queues' in cut ? cut.queues : cut.flows.map(({ queue }) => formatDisplayName(queue.vhost, queue.name));
  // The damage may be over at once, last as long as the failure, or stay.
  return [fromS, fromS + cut.failure.lastsUs / SECOND_US, null]
    .flatMap((untilS) =>
      findDetectingAlerts(
        { problem: { kind: 'lost', confirmed: true }, sentence: '', fromS, untilS, queues },
        series,
      ),
    )
    .map(({ alert }) => alert)
    .filter((alert) => !noisy.has(alert));
}
