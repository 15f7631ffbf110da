/**
 * Examines clusters for risks. Whatever needs no run is reported first. Then come the proofs of suspected risks, the
 * general sweep, capacity and the alert rules, so that a short budget is spent on what matters most.
 */

import { describeClusterBugs, hasModel, knows, findOldRelease } from '../rules/index.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import type { Deadline } from '../../runner/deadline.ts';
import type { Session } from '../../runner/runner.ts';
import { listSeriesCaveats } from '../../scenario/series.ts';
import { list } from '../../text/phrases.ts';
import type { Project } from '../readers/project/project.ts';
import { UNUSED_FILE } from '../readers/project/read-project.ts';
import { runInTime } from '../readers/read-context.ts';
import type { AuditSources } from '../readers/audit-sources.ts';
import { Allowance } from './allowance.ts';
import type { AuditFinding, AuditExamination, Remark } from './audit-finding.ts';
import { type AlertingOptions, evaluateAlerts } from './composed/alerting.ts';
import { checkCapacity } from './composed/capacity.ts';
import { aimAtNextSeries } from './composed/next-upgrade.ts';
import { proveAll } from './proof/prove.ts';
import { describeAudited, survey, type Survey } from './survey.ts';
import { sweep } from './sweep/sweep.ts';

export interface ExamineOptions extends AlertingOptions {
  /** Gets each finding once, as soon as it is known. `proof.alerting` is only set in the result. */
  readonly onFinding?: ((finding: AuditFinding) => void) | undefined;
}

interface ExamineSteps {
  /** Ends the simulations. */
  readonly deadline?: Deadline | undefined;
  /** Ends the rules, and with them the whole examination, which then throws. */
  readonly timeLimit?: Deadline | undefined;
  /** Runs once the rules have been applied, before any simulation. */
  readonly onSurveyed?: (surveys: readonly Survey[]) => Promise<void>;
}

/** If the session is interrupted, it returns what was found so far, with `cut_short` set. */
export async function* examine(
  { clusters, project }: AuditSources,
  session: Session,
  { onFinding = () => undefined, alertRules = [], ...options }: ExamineOptions = {},
  { deadline, timeLimit, onSurveyed }: ExamineSteps = {},
): AsyncFeature<AuditExamination> {
  const allowance = new Allowance(session, deadline);
  const surveys: Survey[] = [];
  for (const source of clusters) {
    const described = runInTime(timeLimit, () => describeAudited(source));
    const cluster = await aimAtNextSeries(described, session, allowance);
    surveys.push(runInTime(timeLimit, () => survey(source, onFinding, cluster)));
  }
  await onSurveyed?.(surveys);
  const audits = surveys.map(({ audit }) => audit);

  session.announce({ status: 'proving suspected risks' });
  const cases = surveys.flatMap(({ audit, risks }) =>
    risks.filter(({ trials }) => trials.length > 0).map((risk) => ({ audit, risk })),
  );
  yield* proveAll(cases, allowance);

  // Beside a deployment, spare definitions or a Dockerfile are no reason to doubt the whole audit.
  const hasNodes = audits.some(({ cluster }) => knows(cluster, 'nodes'));
  for (const { audit, risks, doubted } of surveys) {
    const { cluster } = audit;
    for (const sentence of describeClusterBugs(cluster)) audit.skip('known_bugs', sentence);
    if (knows(cluster, 'version'))
      for (const sentence of listSeriesCaveats([findOldRelease(cluster) ?? cluster.version.name]))
        audit.skip('not_compared', sentence);
    session.announce({ status: `trying failures on ${audit.name}` });
    const unknown = (['nodes', 'queues'] as const).filter((value) => !knows(cluster, value));
    // Leaving out an invented queue does not cut the audit short.
    const hasSubject = cluster.queues.length > 0 && (knows(cluster, 'queues') || !allowance.isSpent());
    if (hasModel(cluster) && knows(cluster, 'nodes') && hasSubject)
      yield* sweep(audit, cluster, [...risks, ...doubted], allowance);
    else
      audit.skip(
        'failures',
        unknown.length === 0
          ? `No failure was simulated, because ${cluster.deployment?.failure ?? 'there is no queue to put to the test'}.`
          : `No failure was simulated, because the ${list(unknown)} are unknown.`,
        hasNodes || cluster.application !== null ? {} : { essential: true },
      );
    if ([...audit.cuts.values()].some((cut) => 'flows' in cut)) audit.assume('proofs', ABOUT_PROOFS);
  }

  session.announce({ status: 'checking capacity' });
  for (const audit of audits)
    if (hasModel(audit.cluster) && audit.cluster.source !== 'files')
      yield* checkCapacity(audit, audit.cluster, allowance);

  const rules = [...new Set([...alertRules, ...(project?.alertRules ?? [])])];
  const alerting = yield* evaluateAlerts(audits, { ...options, alertRules: rules }, session, allowance);
  return {
    clusters: audits.map((audit) => audit.summary()),
    findings: audits.flatMap(({ findings }) => findings),
    assumed: [...audits.flatMap(({ assumed }) => assumed), ...alerting.assumed],
    skipped: [...listUnread(project), ...audits.flatMap(({ skipped }) => skipped), ...alerting.skipped],
    runs: allowance.runs,
    cut_short: allowance.isCutShort,
  };
}

const ABOUT_PROOFS =
  'The cost of each known mistake was measured on one representative queue, with that mistake and otherwise well-behaved clients. Other queues and mistakes add to it.';

function listUnread(project: Project | null): readonly Remark[] {
  const gap = { cluster: null, essential: true } as const;
  return [
    ...(project?.unread ?? []).map(({ kind, message, command, location, isDoubtful }) => ({
      ...(isDoubtful ? { cluster: null, kind: 'unjudged_broker' } : { ...gap, kind: `${kind}_file` }),
      message:
        command === null
          ? message
          : `${message} ${/^(?:kubectl|helm) get /.test(command) ? 'Export what it deployed from Kubernetes, and audit that file' : 'Render it with'}: ${command}`,
      location,
    })),
    ...(project?.unused ?? []).map((file) => ({
      cluster: null,
      kind: 'unused_file',
      message: UNUSED_FILE,
      location: { file, line: 1 },
    })),
    ...(project?.ignored ?? []).map((file) => ({
      cluster: null,
      kind: 'ignored_file',
      message:
        'This file was not read, because .gitignore hides it. Name it on the command line to audit it.',
      location: { file, line: 1 },
    })),
    ...(project?.limitsHit ?? []).map((message) => ({
      ...gap,
      kind: 'search_limit',
      message,
      location: null,
    })),
  ];
}
