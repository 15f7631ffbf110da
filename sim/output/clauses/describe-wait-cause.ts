/** Words a wait cause for the result, which has its reason as a sentence only. */
import type { WaitCause } from '../../analysis/result/wait-cause.ts';
import { type FoundWaitCause, toMeasuredWaitCause } from '../../analysis/causes/waits/wait-causes.ts';
import { describeWaitCause } from './wait-texts.ts';
import { describeReason } from './describe-reason.ts';

export function describeFoundWaitCause(found: FoundWaitCause): WaitCause {
  const { statement, courses } = found;
  const { sentence, detail = '' } = describeWaitCause(statement);
  const ofClients = [...(courses ?? [])].map(
    ([client, course]) => [client, course.map(describeReason).join('. ')] as const,
  );
  return {
    ...toMeasuredWaitCause(found),
    sentence: `${sentence} ${detail}`.trimEnd(),
    cause: describeWaitReason(found),
    ...(courses && { client_causes: Object.fromEntries(ofClients) }),
  };
}

/** Empty if no record shows a reason. */
export function describeWaitReason({ reason }: FoundWaitCause): string {
  return reason === null ? '' : describeReason(reason);
}
