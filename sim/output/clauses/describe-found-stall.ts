/** Words a stall for the result, which has its reason as a sentence only. */
import type { WaitCause } from '../../analysis/result/stall.ts';
import type { FoundStall } from '../../analysis/causes/waits/stalls.ts';
import { describeStall } from './stall-texts.ts';
import { describeReason } from './describe-reason.ts';

export function describeFoundStall(found: FoundStall): WaitCause {
  const {
    statement,
    reason: _reason,
    courses,
    statesCrash: _statesCrash,
    isAfterStop: _isAfterStop,
    isLoop: _isLoop,
    withoutBroker: _withoutBroker,
    ...stall
  } = found;
  const { sentence, detail = '' } = describeStall(statement);
  const ofClients = [...(courses ?? [])].map(
    ([client, course]) => [client, course.map(describeReason).join('. ')] as const,
  );
  return {
    ...stall,
    sentence: `${sentence} ${detail}`.trimEnd(),
    cause: describeStallReason(found),
    ...(courses && { client_causes: Object.fromEntries(ofClients) }),
  };
}

/** Empty if no record shows a reason. */
export function describeStallReason({ reason }: FoundStall): string {
  return reason === null ? '' : describeReason(reason);
}
