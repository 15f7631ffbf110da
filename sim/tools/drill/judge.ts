/** Judges whether an application does its work: messages take the routes that they took before, in and out. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { DrillApplication } from './application.ts';
import type { DrilledCluster, DrillMessage, DrillOutput, QueueOfApplication } from './drilled-cluster.ts';
import { type Inlet, type DrilledIntake, readIntake } from './intake.ts';

/**
 * Things that an application has to show again. Names can differ between starts, as those of server-named queues do.
 * So only those in `named` are required by name, and the others by their number.
 */
interface Recurring<Item> {
  readonly named: readonly Item[];
  readonly count: number;
}

export const NOTHING: Recurring<never> = { named: [], count: 0 };

/** The work of an application in a fault-free run. */
export interface ObservedWork {
  /** The queues that the application consumes from and that others can reach by name. */
  readonly queues: readonly QueueOfApplication[];
  /** The number of its queues, with those that come and go with the application. */
  readonly consumes: number;
  readonly setup: Recurring<string>;
  /** The IDs of the inlets on which it acknowledges the test message. Null: it does so on all. */
  readonly acknowledging: readonly string[] | null;
  readonly publishes: boolean;
  readonly outputs: Recurring<DrillOutput>;
  /** The most messages that it publishes after one test message on each inlet, by the ID of their output. */
  readonly volume: ReadonlyMap<string, number>;
  /** The number of its MQTT clients that publish. Their IDs may differ from one start to the next. */
  readonly mqttPublishers: number;
  /** The number of its MQTT connections, since a device may publish too seldom to be observed. */
  readonly mqttClients: number;
  /** The time in which the application settles a message on each inlet. */
  readonly answerMs: number;
}

export interface Judged {
  readonly drilled: DrilledCluster;
  readonly application: DrillApplication;
  /** A message that the application understands, by the key of its queue. `OTHER_QUEUES` has that for all others. */
  readonly messages: ReadonlyMap<string, DrillMessage>;
  readonly work: ObservedWork;
}

/** No queue has this key. */
export const OTHER_QUEUES = '';

export const LOOK_MS = 100;
/** The time after which an application has done what it does at its start, or in answer to a message. */
export const STABLE_MS = 3_000;
/** A message that is not settled by then may have been lost with a queue, so another one follows. */
export const PATIENCE_MS = 6_000;
/** The time between two attempts to cause output, by a message or a poke. */
const PROMPT_MS = 1_000;

const GENERATED = 'amq.gen-';

/** What an application that does not work lacks. */
export interface Shortfall {
  /** An entry of `DrilledIntake.setup`. */
  readonly setup: string | undefined;
  /** How it treats a message that it acknowledged before. Null: it acknowledges all. */
  readonly intake: 'rejects' | 'silent' | null;
  readonly outputs: readonly DrillOutput[];
  /** How many messages the same test messages cause, if that number has grown. */
  readonly surplus?: { readonly before: number; readonly now: number };
}

/** Two starts of the application agree in this ID, unless the address has a generated name. */
export function identifyInlet({ address }: Inlet): string {
  return JSON.stringify(address);
}

/** The intake now. It is empty while no node answers. */
export function lookAtIntake({ drilled, work }: Judged): Promise<DrilledIntake> {
  return readIntake(drilled, work.queues).catch(() => ({ inlets: [], setup: [] }));
}

/** Publishes one message to each address of the inlets. Returns the number of each inlet's message, if it was taken. */
export async function probe(
  { drilled, messages }: Judged,
  inlets: readonly Inlet[],
): Promise<ReadonlyMap<Inlet, number | null>> {
  const sequences = new Map<Inlet, number | null>();
  for (const alike of groupBy(inlets, identifyInlet).values()) {
    const { address, queueKey } = alike[0]!;
    const sequence = await drilled.put(address, messages.get(queueKey) ?? messages.get(OTHER_QUEUES)!);
    for (const inlet of alike) sequences.set(inlet, sequence);
  }
  return sequences;
}

/** The entries of `wanted` that `found` lacks. An entry that is wanted twice has to be found twice. */
function listMissing(wanted: readonly string[], found: readonly string[]): readonly string[] {
  const left = [...found];
  return wanted.filter((entry) => !left.includes(entry) || left.splice(left.indexOf(entry), 1).length === 0);
}

/**
 * Resolves with null as soon as the application works, or else with what it lacks after `limitMs`. With `isStrict`,
 * the first message on each inlet decides, and a later one cannot make up for it.
 */
export async function awaitWork(
  limitMs: number,
  judged: Judged,
  isStrict = false,
): Promise<Shortfall | null> {
  const { drilled, application, work } = judged;
  const endMs = drilled.nowMs + limitMs + 2 * work.answerMs;
  const sent = new Map<string, { readonly sequences: number[]; sinceMs: number }>();
  const getProbes = (inlet: Inlet) =>
    getOrInsert(sent, JSON.stringify(inlet), () => ({ sequences: [], sinceMs: -Infinity }));
  const listAnswers = (inlet: Inlet) =>
    getProbes(inlet).sequences.map((sequence) => drilled.findAnswer(sequence, inlet.queueKey));
  const isAnswered = (inlet: Inlet): boolean => {
    const answers = listAnswers(inlet).slice(0, isStrict ? 1 : undefined);
    const mayReject = work.acknowledging?.includes(identifyInlet(inlet)) === false;
    return answers.includes('acked') || (mayReject && answers.includes('rejected'));
  };
  // Too many messages would keep a slow application busy until the next failover.
  const patienceMs = Math.max(PATIENCE_MS, 2 * work.answerMs);
  const publishedBefore = drilled.published;
  let pokedMs = -Infinity;
  for (;;) {
    const { inlets, setup } = await lookAtIntake(judged);
    const lost =
      listMissing(work.setup.named, setup)[0] ??
      (setup.length < work.setup.count ? 'all its consumers and bindings' : undefined);
    const unanswered = inlets.filter((inlet) => !isAnswered(inlet));
    const found = drilled.listOutputs(publishedBefore);
    const outputs = work.outputs.named.filter(({ id }) => !found.some((each) => each.id === id));
    const hasOutput =
      (!work.publishes || drilled.published > publishedBefore) &&
      outputs.length === 0 &&
      found.length >= work.outputs.count &&
      drilled.countMqttPublishers(publishedBefore) >= work.mqttPublishers;
    const isSetUp = lost === undefined && drilled.countMqttClients() >= work.mqttClients;
    if (isSetUp && unanswered.length === 0 && hasOutput) return null;
    if (drilled.nowMs > endMs) {
      const rejects = unanswered.some((inlet) => listAnswers(inlet).includes('rejected'));
      const fault = rejects ? 'rejects' : 'silent';
      return { setup: lost, intake: unanswered.length === 0 ? null : fault, outputs };
    }
    // A worker may only notice its dead channel by publishing on it, and then needs another message.
    const due = (hasOutput ? unanswered : inlets).filter((inlet) => {
      const isIdle = listAnswers(inlet).at(-1) === 'acked';
      return drilled.nowMs - getProbes(inlet).sinceMs > (isIdle ? PROMPT_MS : patienceMs);
    });
    for (const [inlet, sequence] of await probe(judged, due)) {
      if (sequence === null) continue;
      getProbes(inlet).sequences.push(sequence);
      getProbes(inlet).sinceMs = drilled.nowMs;
    }
    if (work.publishes && application.poke !== undefined && drilled.nowMs - pokedMs > 2 * PROMPT_MS) {
      pokedMs = drilled.nowMs;
      await application.poke();
    }
    await drilled.wait(LOOK_MS);
  }
}

/** Checks that the application keeps working, and has not only flushed a buffer or used up its prefetch. */
export async function confirmWork(limitMs: number, judged: Judged): Promise<Shortfall | null> {
  await judged.drilled.wait(PROMPT_MS);
  return awaitWork(limitMs, judged, true);
}

/**
 * Waits until a new start of the application works. Returns the work with the names that both starts share, which
 * therefore have to outlast a failover. Null if the application does not work within `limitMs`.
 */
export async function awaitStart(limitMs: number, judged: Judged): Promise<ObservedWork | null> {
  const { drilled, work } = judged;
  const counted = { ...work, setup: { ...work.setup, named: [] }, outputs: { ...work.outputs, named: [] } };
  if ((await awaitWork(limitMs, { ...judged, work: counted })) !== null) return null;
  const listShared = () =>
    work.outputs.named.filter(({ id }) => drilled.listOutputs(0).some((each) => each.id === id));
  if (listShared().length < work.outputs.count) await drilled.wait(STABLE_MS);
  const { setup } = await lookAtIntake(judged);
  const queues = await drilled.listSharedQueues();
  // The broker generates the same names in each run, and a private queue may get a new name on each connection.
  const named = work.setup.named.filter((entry) => !entry.includes(GENERATED));
  const isPrivate = ({ kind, name }: DrillOutput): boolean =>
    kind === 'queue' &&
    drilled
      .consumed()
      .some(({ queueKey, queue }) => queueKey === name && !queues.some((each) => each.name === queue));
  const outputs = listShared().filter((output) => !output.id.includes(GENERATED) && !isPrivate(output));
  return {
    ...work,
    queues,
    setup: { ...work.setup, named: listMissing(named, listMissing(named, setup)) },
    outputs: { ...work.outputs, named: outputs },
  };
}
