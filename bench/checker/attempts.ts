/** Replays what consumers did with each copy, and where each copy moved. Independent of the ledger of jobs. */
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { Journal } from '../../sim/kernel/journal.ts';
import * as applications from '../../sim/world/records/applications.ts';
import { bulkDelivered } from '../../sim/world/records/bulk.ts';
import { linkRouted } from '../../sim/world/records/links.ts';
import * as records from '../../sim/world/records/messages.ts';
import type { TrackedCopy, TrackedMessage } from './recording.ts';

/** The records of consumers about one copy, in order. */
export type AttemptStep =
  | 'delivered'
  | 'acked'
  | 'worked'
  | 'output_unsent'
  | 'bulk'
  | 'deduplicated'
  | 'skipped'
  | 'forgotten'
  | 'early'
  | 'idle'
  | 'republished'
  | 'lost';

export interface Attempts {
  readonly steps: Map<
    TrackedCopy,
    { readonly step: AttemptStep; readonly client: string; readonly timeUs: number }[]
  >;
  readonly moves: Map<TrackedCopy, Set<TrackedCopy>>;
  /** Copies that first came from another queue. */
  readonly movedIn: Set<TrackedCopy>;
  /** Messages that were published because of another. `isRetry`: the client has said that they are the same job. */
  readonly causes: Map<TrackedMessage, { readonly cause: TrackedMessage; readonly isRetry: boolean }>;
  readonly poison: Set<TrackedCopy>;
  /** What happened to each call, and when. */
  readonly calls: Map<TrackedMessage, Map<string, number>>;
}

interface MessageId {
  readonly publisher: number;
  readonly sequence: number;
}

export interface RecordLookup {
  readonly getMessage: (id: MessageId) => TrackedMessage;
  readonly getCopy: (record: MessageId & { readonly queue: number; readonly timeUs: number }) => TrackedCopy;
}

/** Subscribe after the listener that creates messages, and before those that create copies. */
export function listenToAttempts(
  journal: Journal,
  { getMessage, getCopy }: RecordLookup,
  attempts: Attempts,
): void {
  const note = (
    step: AttemptStep,
    record: Parameters<RecordLookup['getCopy']>[0] & { readonly workload?: number },
  ): void => {
    const client = record.workload === undefined ? '' : journal.text(record.workload);
    getOrInsert(attempts.steps, getCopy(record), () => []).push({ step, client, timeUs: record.timeUs });
  };
  journal.on(records.delivered, (record) => note('delivered', record));
  const { acked, worked, deduplicated, skipped, forgotten } = records;
  const types = { acked, worked, deduplicated, skipped, forgotten };
  for (const step of ['acked', 'worked', 'deduplicated', 'skipped', 'forgotten'] as const)
    journal.on(types[step], (record) => note(step, record));
  journal.on(applications.outputUnsent, (record) => note('output_unsent', record));
  journal.on(records.deliveryLost, (record) => note('lost', record));
  journal.on(applications.settledUnprocessed, (record) =>
    note(journal.text(record.reason) === 'early' ? 'early' : 'idle', record),
  );
  journal.on(bulkDelivered, ({ timeUs, workload, publisher, sequence, messages, stride, queue }) => {
    for (let nth = 0; nth < messages; nth += 1)
      note('bulk', { timeUs, workload, publisher, sequence: sequence + nth * stride, queue });
  });
  journal.on(applications.handlerFailed, (record) => {
    if (record.poison) attempts.poison.add(getCopy(record));
  });

  const move = ({
    timeUs,
    publisher,
    sequence,
    queue,
    from,
  }: Parameters<RecordLookup['getCopy']>[0] & { readonly from: number }): void => {
    const isNew = !getMessage({ publisher, sequence }).copies.some(
      (copy) => copy.queue === journal.text(queue),
    );
    const target = getCopy({ timeUs, publisher, sequence, queue });
    if (isNew) attempts.movedIn.add(target);
    getOrInsert(
      attempts.moves,
      getCopy({ timeUs, publisher, sequence, queue: from }),
      () => new Set<TrackedCopy>(),
    ).add(target);
  };
  journal.on(linkRouted, move);
  journal.on(records.deadLetterRouted, move);

  for (const type of [applications.callAnswered, applications.callTimedOut, applications.callFailed])
    journal.on(type, (record) => attempts.calls.get(getMessage(record))!.set(type.name, record.timeUs));
  let isCall = false;
  journal.on(applications.callMade, () => (isCall = true));

  // The new message exists only from its `published` record on.
  const announced = new Map<string, { readonly cause: TrackedMessage; readonly isRetry: boolean }>();
  for (const type of [applications.followed, applications.republished])
    journal.on(type, ({ timeUs, workload, publisher, sequence, causePublisher, causeSequence }) => {
      const cause = getMessage({ publisher: causePublisher, sequence: causeSequence });
      const isRetry = type === applications.republished;
      announced.set(`${publisher} ${sequence}`, { cause, isRetry });
      const client = journal.text(workload);
      const source = cause.copies.findLast(({ deliveries }) =>
        deliveries.some((each) => each.client === client),
      );
      if (isRetry && source !== undefined)
        attempts.steps.get(source)!.push({ step: 'republished', client, timeUs });
    });
  journal.on(records.published, (record) => {
    const key = `${record.publisher} ${record.sequence}`;
    if (announced.has(key)) attempts.causes.set(getMessage(record), announced.get(key)!);
    announced.delete(key);
    if (isCall) attempts.calls.set(getMessage(record), new Map());
    isCall = false;
  });
}

export function createAttempts(): Attempts {
  return {
    steps: new Map(),
    moves: new Map(),
    movedIn: new Set(),
    causes: new Map(),
    poison: new Set(),
    calls: new Map(),
  };
}
