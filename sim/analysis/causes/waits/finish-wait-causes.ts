/** Completes the wait causes of a run with their resolved reasons and the steps behind them. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import type { History } from '../../facts/cluster/history.ts';
import { compareWaitCauses } from '../../result/wait-cause.ts';
import { getCauses, type Reason } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import type { CauseDraft } from './facts.ts';
import type { Reasons } from './reasons.ts';
import type { FoundWaitCause, WaitCauseFindings } from './wait-causes.ts';
import { resolveReason } from './resolve-reason.ts';

export function finishWaitCauses(drafts: readonly CauseDraft[], reasons: Reasons): readonly FoundWaitCause[] {
  // All reasons are resolved before any cause is inferred, because a record would otherwise cite that cause.
  const resolved = drafts.map((draft) => resolveReasons(draft, reasons.history));
  return drafts
    .map((draft, nth) => finishWaitCause(draft, resolved[nth]!, reasons))
    .toSorted(compareWaitCauses);
}

type ResolvedReasons = Pick<WaitCauseFindings, 'reason' | 'courses'>;

function resolveReasons(draft: CauseDraft, history: History): ResolvedReasons {
  const reason = draft.reason && resolveReason(history, draft.reason);
  const { ownReasons = [] } = 'ownReasons' in draft ? draft : {};
  const clientCourses = ownReasons.flatMap(([client, { course }]) =>
    course ? [[client, resolveCourse(course, history)] as const] : [],
  );
  return { reason, ...(clientCourses.length > 0 && { courses: new Map(clientCourses) }) };
}

/** A reason that returns is listed once, unless a remark sets it apart. */
function resolveCourse(course: readonly WaitReason[], history: History): readonly Reason[] {
  const alike = groupBy(
    course.map((each) => resolveReason(history, each)),
    ({ key, remarks = [] }) => JSON.stringify([key, remarks.filter(({ kind }) => kind !== 'length')]),
  );
  return [...alike.values()].map(([first]) => first!);
}

function finishWaitCause(
  draft: CauseDraft,
  resolved: ResolvedReasons,
  { backlogs, history }: Reasons,
): FoundWaitCause {
  const { reason } = resolved;
  if (reason !== null) backlogs.extend(reason);
  const step = reason && findStep(getCauses(reason), history);
  const { nodes = [], queues = [], messages = 0 } = draft;
  const traced = {
    hazard: reason?.hazard ?? '',
    rule: reason?.rule ?? '',
    ...(step && { fault: { line: step.line, time: step.timeUs / SECOND_US } }),
    nodes,
    queues,
    messages,
    ...resolved,
  };
  if ('fromUs' in draft) {
    const { fromUs, untilUs, ...disruption } = draft;
    return {
      ...disruption,
      ...traced,
      from: fromUs / SECOND_US,
      until: untilUs === undefined ? null : untilUs / SECOND_US,
    };
  }
  const { unsent: _unsent, ownReasons: _ownReasons, ...cause } = draft;
  return { ...cause, ...traced };
}
