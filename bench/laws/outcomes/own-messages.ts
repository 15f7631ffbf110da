/** Part of Subscribed: message by message, a subscriber's rows agree with what its own clients finished. */
import type { OutcomeRow } from '../../../sim/analysis/result/outcome-rows.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';
import type { RunRecording, TrackedMessage } from '../../checker/recording.ts';
import type { Violation } from '../../checker/violation.ts';
import { listHistories, type SubscriberHistory } from './histories.ts';

export function checkOwnMessages(recording: RunRecording, rows: readonly OutcomeRow[]): readonly Violation[] {
  const { attempts } = recording;
  const byMessage = groupBy(rows, ({ message }) => message);
  const histories = listHistories(recording);
  const retried = new Set(
    [...attempts.causes].flatMap(([copy, { cause, isRetry }]) => (isRetry ? [copy, cause] : [])),
  );
  return histories.flatMap((history) => {
    const names = new Set(
      [...history.clients].flatMap(([client, { name }]) => (history.isReader ? client : name)),
    );
    const judge = (message: TrackedMessage): string | null => {
      // The row of a call tells of its reply, and a retry carries the work on under another ID.
      if (retried.has(message) || isUnanswered(message, recording)) return null;
      const own = (byMessage.get(formatId(message)) ?? []).filter(({ consumers }) =>
        consumers.some((name) => names.has(name)),
      );
      const processed = own.filter(({ outcome }) => outcome === 'processed once' || outcome === 'duplicate');
      if (history.finished.has(message))
        return processed.length > 0 || (own.length === 0 && isPassedOn(message, history, recording))
          ? null
          : 'finished, but not listed as processed';
      if (histories.some((other) => standsIn(other, history, message, recording))) return null;
      if (own.length === 0)
        return isPassedOn(message, history, recording) ? null : 'missed, but without a row';
      return processed.length < own.length ? null : 'missed, but listed as processed';
    };
    const messages = new Set([...history.wanted.flat(), ...history.received.keys()]);
    return [...groupBy(messages, judge)].flatMap(([kind, wrong]) =>
      kind === null
        ? []
        : {
            kind,
            claim: `${[...names].join()} of ${history.queue}`,
            problem: `${wrong.length} messages, from ${formatId(wrong[0]!)}`,
          },
    );
  });
}

function formatId({ client, sequence }: TrackedMessage): string {
  return `${client}-${sequence}`;
}

function isUnanswered(message: TrackedMessage, { attempts, endUs }: RunRecording): boolean {
  const call = attempts.calls.get(message);
  return call !== undefined && (call.size > 1 || (call.get('call_answered') ?? Infinity) > endUs);
}

/** A message that has come from another queue keeps the row of that queue's consumers. */
function isPassedOn(
  message: TrackedMessage,
  { received }: SubscriberHistory,
  { attempts }: RunRecording,
): boolean {
  const copy = received.get(message)?.copy;
  return copy !== undefined && attempts.movedIn.has(copy);
}

/** True if the message moved on from the subscriber's queue, or its clients finished it in another one. */
function standsIn(
  other: SubscriberHistory,
  own: SubscriberHistory,
  message: TrackedMessage,
  { attempts }: RunRecording,
): boolean {
  if (other.queue === own.queue || !other.finished.has(message)) return false;
  if ([...other.clients.keys()].some((client) => own.clients.has(client))) return true;
  const reached = new Set(message.copies.filter(({ queue }) => queue === own.queue && !own.isReader));
  for (const copy of reached) for (const next of attempts.moves.get(copy) ?? []) reached.add(next);
  return reached.has(other.received.get(message)!.copy);
}
