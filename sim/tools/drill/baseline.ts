/** Learns what an application does without a fault, which is what it has to do again after a failover. */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { DrillApplication } from './application.ts';
import type { DrilledCluster, DrillMessage, DrillOutput } from './drilled-cluster.ts';
import {
  awaitWork,
  identifyInlet,
  type Judged,
  LOOK_MS,
  lookAtIntake,
  NOTHING,
  type ObservedWork,
  OTHER_QUEUES,
  PATIENCE_MS,
  STABLE_MS,
} from './judge.ts';
import { createIdleError, createStuckError } from './not-working.ts';
import { learnVolume } from './output-volume.ts';

export interface LearnedWork extends Pick<Judged, 'work' | 'messages'> {
  /** Why the test messages cannot show that the application has recovered, as a clause. Null: they can. */
  readonly doubt: string | null;
}

const START_MS = 60_000;
/** An application that has ended so often is no service. One that was refused so often will not get in. */
const ENDS_MOST = 3;
/** The time that an application gets for each test message. */
const ANSWER_MS = 20_000;
/** The time for which test messages are repeated. Output that a timer causes has to recur within it. */
const WATCH_MS = 15_000;

const ANY_MESSAGE: DrillMessage = {
  body: Buffer.from('{}'),
  properties: { content_type: 'application/json', delivery_mode: 2 },
};

/** `message` is the user's test message. Throws NotWorking. */
export async function learnWork(
  drilled: DrilledCluster,
  application: DrillApplication,
  message: DrillMessage | null,
): Promise<LearnedWork> {
  const work = await observeWork(drilled, application);
  if (work === null) throw createIdleError(application, drilled);
  const keys = [...work.queues.map(({ vhost, name }) => formatDisplayName(vhost, name)), OTHER_QUEUES];
  const messages = new Map(keys.map((key) => [key, message ?? drilled.copyFrom(key) ?? ANY_MESSAGE]));
  return { messages, ...(await observeResponse({ drilled, application, messages, work })) };
}

/** Watches an application that nothing disturbs. Null if it neither consumes nor publishes. */
async function observeWork(
  drilled: DrilledCluster,
  application: DrillApplication,
): Promise<ObservedWork | null> {
  const startMs = drilled.nowMs;
  let sinceMs = startMs;
  let before = '';
  for (;;) {
    await drilled.wait(LOOK_MS);
    const consumed = drilled.consumed();
    const ends = application.ends.length;
    const now = JSON.stringify([consumed, ends, drilled.hasMetClients]);
    if (now !== before) sinceMs = drilled.nowMs;
    before = now;
    const isStable = drilled.nowMs - sinceMs >= STABLE_MS;
    if (isStable && (consumed.length > 0 || drilled.published > 0)) break;
    if (isStable && application.poke !== undefined) {
      await application.poke();
      sinceMs = drilled.nowMs;
    }
    if (
      application.isMissing === true ||
      ends >= ENDS_MOST ||
      drilled.refusals >= ENDS_MOST ||
      drilled.nowMs - startMs > START_MS
    )
      return null;
  }
  const consumes = drilled.consumed().length;
  const publishedBefore = drilled.published;
  await application.poke?.();
  await drilled.wait(STABLE_MS);
  // Some libraries publish news of their own before they subscribe, as Celery does.
  if (drilled.consumed().length > consumes && consumes === 0) return observeWork(drilled, application);
  return {
    queues: await drilled.listSharedQueues(),
    consumes: drilled.consumed().length,
    setup: NOTHING,
    acknowledging: [],
    publishes: drilled.published > publishedBefore,
    outputs: NOTHING,
    volume: new Map(),
    mqttPublishers: drilled.countMqttPublishers(publishedBefore),
    mqttClients: drilled.countMqttClients(),
    answerMs: 0,
  };
}

/** Adds what the application does with several rounds of test messages. Throws NotWorking. */
async function observeResponse(judged: Judged): Promise<Omit<LearnedWork, 'messages'>> {
  const { drilled, application, messages } = judged;
  const inletCount = (await lookAtIntake(judged)).inlets.length;
  // Without an inlet, only its output can show that an application works.
  const needsOutput = inletCount === 0 && judged.work.mqttClients === 0;
  const work = {
    ...judged.work,
    publishes: judged.work.publishes || needsOutput,
    // Until it is measured, this keeps repeated messages from piling up in front of a slow worker.
    answerMs: (inletCount * PATIENCE_MS) / 2,
  };
  const unprompted = drilled.listOutputs(0);
  const rounds = [];
  for (const endMs = drilled.nowMs + WATCH_MS; rounds.length < 3 || drilled.nowMs < endMs;) {
    const { nowMs: startMs, published } = drilled;
    const ends = application.ends.length;
    if ((await awaitWork(inletCount === 0 ? START_MS : ANSWER_MS * inletCount, { ...judged, work })) !== null)
      throw needsOutput
        ? createIdleError(application, drilled)
        : createStuckError(application, drilled, [...messages.values()][0]!);
    const answerMs = drilled.nowMs - startMs;
    // A worker may acknowledge first, and publish afterwards.
    await drilled.wait(STABLE_MS);
    const outputs = drilled.listOutputs(published);
    rounds.push({
      answerMs,
      outputs,
      publishes: drilled.published > published,
      exits: application.ends.length > ends,
    });
  }
  // With automatic acknowledgements, a crash is the only sign that a message was not handled.
  if (rounds.every(({ exits }) => exits) && !needsOutput)
    throw createStuckError(application, drilled, [...messages.values()][0]!);
  // The application may have subscribed to more in the meantime.
  const { inlets, setup } = await lookAtIntake(judged);
  const [first, ...later] = rounds;
  const { recurring, hasOneOff } = sortOutputs(
    unprompted,
    first!.outputs,
    later.map(({ outputs }) => outputs),
  );
  const publishesOnce = first!.publishes && !later.some(({ publishes }) => publishes);
  const rejecting = new Set(inlets.filter((inlet) => drilled.hasRejected(inlet)).map(identifyInlet));
  const refused = [...groupBy(inlets, ({ queueKey }) => queueKey).values()].find((ofQueue) =>
    ofQueue.every((inlet) => drilled.hasRejected(inlet)),
  )?.[0];
  const outputDoubt =
    inlets.length > 0 && (hasOneOff || (publishesOnce && unprompted.length === 0))
      ? 'only the first test message causes its output'
      : null;
  const learned = {
    ...work,
    setup: { named: setup, count: setup.length },
    acknowledging: rejecting.size === 0 ? null : inlets.map(identifyInlet).filter((id) => !rejecting.has(id)),
    publishes: work.publishes || recurring.length > 0 || later.every(({ publishes }) => publishes),
    outputs: { named: recurring, count: recurring.length },
    answerMs: Math.max(...rounds.map(({ answerMs }) => answerMs)),
  };
  const volume =
    inlets.length === 0
      ? work.volume
      : await learnVolume(ANSWER_MS * inlets.length, { ...judged, work: learned });
  return {
    work: { ...learned, volume },
    doubt:
      refused === undefined
        ? outputDoubt
        : `it rejects the test message in queue "${refused.queueKey}" even without a fault`,
  };
}

/**
 * Finds the outputs that can be expected again. If the keys for an exchange keep changing, only the exchange and its
 * queues are. `hasOneOff`: the first round had output that never recurred, as that of an idempotent worker.
 */
function sortOutputs(
  unprompted: readonly DrillOutput[],
  first: readonly DrillOutput[],
  later: readonly (readonly DrillOutput[])[],
): { readonly recurring: readonly DrillOutput[]; readonly hasOneOff: boolean } {
  const sightings = groupBy([unprompted, first, ...later].flat(), ({ id }) => id);
  const isRare = ({ id }: DrillOutput): boolean => sightings.get(id)!.length === 1;
  const novelKeys = groupBy(
    later.flat().filter((output) => output.kind === 'key' && isRare(output)),
    ({ name }) => name,
  );
  const hasChangingKey = ({ kind, name }: DrillOutput): boolean =>
    kind === 'key' && (novelKeys.get(name)?.length ?? 0) > 1;
  const steady = [first, ...later].flat().filter((output) => !hasChangingKey(output) && !isRare(output));
  return {
    recurring: [...new Map(steady.map((output) => [output.id, output])).values()],
    hasOneOff: first.some((output) => output.kind === 'key' && isRare(output) && !hasChangingKey(output)),
  };
}
