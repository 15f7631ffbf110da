/** Words the stalls of a run, which `stalls/` finds as data. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../model/time.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { getCauses } from '../../analysis/why/evidence/explanation.ts';
import { findStep } from '../../analysis/why/evidence/trace.ts';
import type { WaitReason } from '../../analysis/why/evidence/wait-reason.ts';
import type { StallDraft } from '../../analysis/why/stalls/facts.ts';
import type { Reasons } from '../../analysis/why/stalls/reasons.ts';
import type { FoundStall } from '../../analysis/why/stalls/stalls.ts';
import { describeReason } from './describe-reason.ts';
import { describeStall } from './stall-texts.ts';
import { compareKinds } from '../../analysis/result/headlines.ts';

export function describeStalls(drafts: readonly StallDraft[], reasons: Reasons): readonly FoundStall[] {
  // All reasons are worded before any cause is inferred, because a record's clause would otherwise cite that cause.
  return drafts
    .map((draft) => describeReasons(draft, reasons.history))
    .map((draft) => finishStall(draft, reasons))
    .toSorted((a, b) => compareKinds(a.kind, b.kind) || b.messages - a.messages);
}

type DescribedDraft = Omit<StallDraft, 'reason' | 'ownReasons'> &
  Pick<FoundStall, 'reason' | 'client_causes'>;

function describeReasons({ ownReasons = [], ...draft }: StallDraft, history: History): DescribedDraft {
  const reason = draft.reason && describeReason(history, draft.reason);
  const own = ownReasons.flatMap(([client, { course }]) =>
    course ? [[client, describeCourse(course, history)] as const] : [],
  );
  return { ...draft, reason, ...(own.length > 0 && { client_causes: Object.fromEntries(own) }) };
}

/** A reason that returns is stated once, unless a remark sets it apart. */
function describeCourse(course: readonly WaitReason[], history: History): string {
  const alike = groupBy(
    course.map((each) => describeReason(history, each)),
    ({ key, remarks = [] }) => JSON.stringify([key, remarks.filter(({ kind }) => kind !== 'length')]),
  );
  return [...alike.values()].map(([first]) => first!.sentence).join('. ');
}

function finishStall(draft: DescribedDraft, { backlogs, history }: Reasons): FoundStall {
  const {
    kind,
    statement,
    reason,
    fromUs,
    untilUs,
    unsent: _,
    waited_until_stop: waited,
    ...concerned
  } = draft;
  const { sentence: lead, detail = '', withoutCount } = describeStall(statement);
  if (reason !== null) backlogs.extend(reason);
  const step = reason && findStep(getCauses(reason), history);
  return {
    reason,
    kind,
    sentence: `${lead} ${detail}`.trimEnd(),
    lead,
    detail,
    cause: reason?.sentence ?? '',
    hazard: reason?.hazard ?? '',
    rule: reason?.rule ?? '',
    ...(step && { fault: { line: step.line, time: step.timeUs / SECOND_US } }),
    nodes: [],
    queues: [],
    clients: [],
    messages: 0,
    ...(withoutCount !== undefined && { withoutCount }),
    ...concerned,
    ...(waited !== undefined && { waited_until_stop: waited }),
    from: fromUs / SECOND_US,
    until: untilUs === undefined ? null : untilUs / SECOND_US,
  };
}
