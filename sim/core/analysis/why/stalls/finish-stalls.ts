/** Completes the stalls of a run with their resolved reasons and the steps behind them. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { History } from '../../facts/cluster/history.ts';
import { getCauses, type Reason } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import type { StallDraft } from './facts.ts';
import type { Reasons } from './reasons.ts';
import type { FoundStall } from './stalls.ts';
import { compareKinds } from '../../result/headlines.ts';
import { resolveReason } from './resolve-reason.ts';

export function finishStalls(drafts: readonly StallDraft[], reasons: Reasons): readonly FoundStall[] {
  // All reasons are resolved before any cause is inferred, because a record would otherwise cite that cause.
  return drafts
    .map((draft) => resolveReasons(draft, reasons.history))
    .map((draft) => finishStall(draft, reasons))
    .toSorted((a, b) => compareKinds(a.kind, b.kind) || b.messages - a.messages);
}

type ResolvedDraft = Omit<StallDraft, 'reason' | 'ownReasons'> & Pick<FoundStall, 'reason' | 'courses'>;

function resolveReasons({ ownReasons = [], ...draft }: StallDraft, history: History): ResolvedDraft {
  const reason = draft.reason && resolveReason(history, draft.reason);
  const own = ownReasons.flatMap(([client, { course }]) =>
    course ? [[client, resolveCourse(course, history)] as const] : [],
  );
  return { ...draft, reason, ...(own.length > 0 && { courses: new Map(own) }) };
}

/** A reason that returns is listed once, unless a remark sets it apart. */
function resolveCourse(course: readonly WaitReason[], history: History): readonly Reason[] {
  const alike = groupBy(
    course.map((each) => resolveReason(history, each)),
    ({ key, remarks = [] }) => JSON.stringify([key, remarks.filter(({ kind }) => kind !== 'length')]),
  );
  return [...alike.values()].map(([first]) => first!);
}

function finishStall(draft: ResolvedDraft, { backlogs, history }: Reasons): FoundStall {
  const { kind, reason, fromUs, untilUs, unsent: _, waits: _waits, ...concerned } = draft;

  if (reason !== null) backlogs.extend(reason);
  const step = reason && findStep(getCauses(reason), history);
  return {
    reason,
    kind,

    hazard: reason?.hazard ?? '',
    rule: reason?.rule ?? '',
    ...(step && { fault: { line: step.line, time: step.timeUs / SECOND_US } }),
    nodes: [],
    queues: [],
    clients: [],
    messages: 0,

    ...concerned,
    from: fromUs / SECOND_US,
    until: untilUs === undefined ? null : untilUs / SECOND_US,
  };
}
