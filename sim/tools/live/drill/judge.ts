/** Judges whether an application does its work: it settles messages of the drill, and publishes if it did so before. */
import { getOrInsert, groupBy } from '../../../core/public/utilities.ts';
import type { DrillApplication } from './application.ts';
import type { DrillAddress, DrilledCluster, DrillMessage, QueueOfApplication } from './drilled-cluster.ts';

/** The work of an application in a fault-free run. */
export interface ObservedWork {
  /** The queues that the application consumes from and that stay without it. */
  readonly queues: readonly QueueOfApplication[];
  /** The number of its queues, with those that come and go with the application. */
  readonly consumes: number;
  /** The number of its MQTT subscriptions. Their topics may differ from one start to the next. */
  readonly subscriptions: number;
  readonly publishes: boolean;
  /** The number of routes to which it publishes whenever it gets messages. They may differ between starts. */
  readonly outputRoutes: number;
  /** True if the second message of the drill did not cause output on every route that the first did. */
  readonly hasUncheckedOutput: boolean;
  /** The number of its MQTT clients that publish. Their IDs may differ from one start to the next. */
  readonly mqttPublishers: number;
  /** The number of its MQTT connections, since a device may publish too seldom to be observed. */
  readonly mqttClients: number;
  /** The time in which the application settles a message. */
  readonly answerMs: number;
}

/** The key of the message for MQTT subscriptions in `Judged.messages`. No queue has this name. */
export const SUBSCRIPTIONS = '';

const LOOK_MS = 100;
/**
 * A message that is not settled by then may have been lost with a queue, or waits behind others. Another one follows.
 */
const PATIENCE_MS = 6_000;
/** The time in which an application that publishes by itself publishes again. */
const POKE_MS = 2_000;

interface Inlet {
  readonly address: DrillAddress;
  readonly message: DrillMessage;
  /** The MQTT client that has to answer. Other subscribers of its topic get the same message. */
  readonly client?: string;
}

/** Where the application gets messages from now: its queues, and the subscriptions that it has at this moment. */
function listInlets({ drilled, messages, work }: Judged): readonly Inlet[] {
  const subscriptions = work.subscriptions === 0 ? [] : drilled.subscriptions();
  return [
    ...work.queues.map(({ name, vhost }) => ({
      address: { vhost, exchange: '', routingKey: name },
      message: messages.get(name)!,
    })),
    ...subscriptions.map((subscription) => ({ ...subscription, message: messages.get(SUBSCRIPTIONS)! })),
  ];
}

/** Publishes one message to each address of the inlets. Returns the number of each inlet's message, if it was taken. */
export async function probe(
  judged: Judged,
  inlets = listInlets(judged),
): Promise<ReadonlyMap<Inlet, number | null>> {
  const sequences = new Map<Inlet, number | null>();
  for (const alike of groupBy(inlets, ({ address }) => JSON.stringify(address)).values()) {
    const { address, message } = alike[0]!;
    const sequence = await judged.drilled.put(address, message);
    for (const inlet of alike) sequences.set(inlet, sequence);
  }
  return sequences;
}

/** `no_output`: the application takes its messages, but does not publish all that it did without a fault. */
type WorkState = 'works' | 'no_output' | 'no_intake';

/** Resolves as soon as the application works, or else with what it lacks after `limitMs`. */
export async function awaitWork(limitMs: number, judged: Judged): Promise<WorkState> {
  const { drilled, application, work } = judged;
  const endMs = drilled.nowMs + limitMs;
  /** The messages of this call, by their inlet. */
  const sent = new Map<string, { readonly sequences: number[]; sinceMs: number }>();
  const getProbes = ({ address, client }: Inlet) =>
    getOrInsert(sent, JSON.stringify([address, client]), () => ({ sequences: [], sinceMs: -Infinity }));
  // Too many messages would keep a slow application busy until the next failover.
  const patienceMs = Math.max(PATIENCE_MS, 2 * work.answerMs);
  const publishedBefore = drilled.published;
  let pokedMs = -Infinity;
  for (;;) {
    const inlets = listInlets(judged);
    const silent = inlets.filter(
      (inlet) => !getProbes(inlet).sequences.some((sequence) => drilled.isSettled(sequence, inlet.client)),
    );
    const hasOutput =
      (!work.publishes || drilled.published > publishedBefore) &&
      drilled.listRoutes(publishedBefore).length >= work.outputRoutes &&
      drilled.countMqttPublishers(publishedBefore) >= work.mqttPublishers;
    // A worker may only notice its dead channel by publishing on it, and then needs another message.
    const due = (hasOutput ? silent : inlets).filter((inlet) => {
      const { sequences, sinceMs } = getProbes(inlet);
      return sequences.length === 0 || drilled.nowMs - sinceMs > patienceMs;
    });
    for (const [inlet, sequence] of await probe(judged, due)) {
      const probes = getProbes(inlet);
      if (sequence !== null) probes.sequences.push(sequence);
      probes.sinceMs = drilled.nowMs;
    }
    if (work.publishes && application.poke !== undefined && drilled.nowMs - pokedMs > POKE_MS) {
      pokedMs = drilled.nowMs;
      await application.poke();
    }
    const hasIntake =
      silent.length === 0 &&
      inlets.length >= work.queues.length + work.subscriptions &&
      drilled.consumed().length >= work.consumes &&
      drilled.countMqttClients() >= work.mqttClients;
    if (hasIntake && hasOutput) return 'works';
    if (drilled.nowMs > endMs) return hasIntake ? 'no_output' : 'no_intake';
    await drilled.wait(LOOK_MS);
  }
}

export interface Judged {
  readonly drilled: DrilledCluster;
  readonly application: DrillApplication;
  /** A message that the application understands, for each of its queues. */
  readonly messages: ReadonlyMap<string, DrillMessage>;
  readonly work: ObservedWork;
}

/** The time for which the queues of an application stay the same before the drill believes them. */
const STABLE_MS = 3_000;
const START_MS = 60_000;
/** An application that has ended so often is no service. One that was refused so often will not get in. */
const ENDS_MOST = 3;

/** Watches an application that nothing disturbs. Null if it neither consumes nor publishes. */
export async function observeWork(
  drilled: DrilledCluster,
  application: DrillApplication,
): Promise<ObservedWork | null> {
  const startMs = drilled.nowMs;
  let sinceMs = startMs;
  let before = '';
  let endsBefore = 0;
  let hadConnected = false;
  for (;;) {
    await drilled.wait(LOOK_MS);
    const now = drilled.consumed().join('\n');
    const ends = application.ends.length;
    const hasConnected = drilled.hasMetClients;
    if (now !== before || ends !== endsBefore || hasConnected !== hadConnected) sinceMs = drilled.nowMs;
    hadConnected = hasConnected;
    before = now;
    endsBefore = ends;
    const isStable = drilled.nowMs - sinceMs >= STABLE_MS;
    if (isStable && (now !== '' || drilled.published > 0)) break;
    if (isStable && drilled.nowMs - startMs >= STABLE_MS && application.poke !== undefined) {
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
  const queues = await drilled.queues();
  const declared = queues.filter(({ isSession }) => !isSession);
  const publishedBefore = drilled.published;
  await application.poke?.();
  await drilled.wait(STABLE_MS);
  // Some libraries publish news of their own before they subscribe, as Celery does.
  if (before === '' && drilled.consumed().length > 0) return observeWork(drilled, application);
  const stay = declared.filter(
    ({ exclusive, autoDelete, name }) => !exclusive && !autoDelete && !name.startsWith('amq.'),
  );
  return {
    // A message of the drill in a queue that an application has for itself can break the application.
    queues: stay.length > 0 ? stay : declared.filter(({ exclusive }) => !exclusive),
    consumes: queues.length,
    subscriptions: drilled.subscriptions().length,
    publishes: drilled.published > publishedBefore,
    outputRoutes: 0,
    hasUncheckedOutput: false,
    mqttPublishers: drilled.countMqttPublishers(publishedBefore),
    mqttClients: drilled.countMqttClients(),
    answerMs: 0,
  };
}

/**
 * Adds what the application does with messages of the drill. Null if it does not settle them within `limitMs`. Output
 * only counts if a second message causes it again, because an idempotent worker ignores the same message from then on.
 */
export async function observeResponse(limitMs: number, judged: Judged): Promise<ObservedWork | null> {
  const { drilled, work } = judged;
  const hasInlets = listInlets(judged).length > 0;
  const observeRound = async () => {
    const { nowMs: startMs, published } = drilled;
    if ((await awaitWork(limitMs, judged)) !== 'works') return null;
    const answerMs = drilled.nowMs - startMs;
    // A worker may acknowledge first, and publish afterwards.
    if (hasInlets) await drilled.wait(STABLE_MS);
    return { answerMs, publishes: drilled.published > published, routes: drilled.listRoutes(published) };
  };
  const first = await observeRound();
  if (first === null) return null;
  const second = hasInlets && first.publishes ? await observeRound() : null;
  const publishes = work.publishes || second?.publishes === true;
  const outputRoutes = first.routes.filter((route) => second?.routes.includes(route)).length;
  // Whatever else it publishes, such as a status, would hide the loss of a route that does not recur.
  const hasOneOffRoute = hasInlets && outputRoutes < first.routes.length;
  return {
    ...work,
    answerMs: first.answerMs,
    publishes,
    outputRoutes,
    hasUncheckedOutput: hasOneOffRoute || (first.publishes && !publishes),
  };
}
