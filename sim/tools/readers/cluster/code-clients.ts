/** Turns the publishers and consumers that were recognised in an application into keys of workloads. */
import type { DataMap } from '../../../scenario/text/document.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { AppConsumer, Application, AppPublisher, Stated } from '../application-facts.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { Guess } from './guess.ts';

export interface CodeClient {
  readonly name: string;
  readonly location: FindingLocation;
  /** Null if the code does not show it. */
  readonly queue: string | null;
  readonly keys: DataMap;
  /** What `keys` guess, as noun phrases. */
  readonly guessed: readonly string[];
}

export interface CodeClients {
  readonly publishers: readonly CodeClient[];
  readonly consumers: readonly CodeClient[];
  /** The names of those that get no workload. */
  readonly omitted: readonly string[];
}

export const ASSUMED_PREFETCH = 10;

/** What one fact of a client contributes to its workload. */
interface ClientTrait {
  readonly keys?: DataMap;
  readonly settings?: DataMap;
  readonly guessed?: string;
}

/** Clients of temporary queues, and others of which the rules judge nothing, are left out. */
export function listCodeClients({ publishers, consumers }: Application): CodeClients {
  const isJudged = ({ autoAck, requeuesFailures, acknowledgesEarly, givesUp }: AppConsumer): boolean =>
    [autoAck, requeuesFailures, acknowledgesEarly, givesUp].some((fact) => fact !== undefined);
  const isWanted = ({ confirms, queue, feedsTemporaryQueues }: AppPublisher): boolean =>
    confirms !== undefined && (queue !== null || !feedsTemporaryQueues);
  const omitted = [
    ...publishers.filter((each) => !isWanted(each)),
    ...consumers.filter((each) => !isJudged(each)),
  ];
  return {
    omitted: [...new Set(omitted.map(({ name }) => name))],
    publishers: publishers.filter(isWanted).map(translatePublisher),
    consumers: consumers.filter(isJudged).map(translateConsumer),
  };
}

export function describeOmittedClients({ omitted }: CodeClients): readonly Guess[] {
  if (omitted.length === 0) return [];
  const what = `the temporary queues or short-lived messages of ${formatNounWithNames('client', omitted)}`;
  return [
    { kind: 'clients', entry: `a system without ${what}`, sentence: `The scenario leaves out ${what}.` },
  ];
}

function translate<Value>(
  fact: Stated<Value> | null | undefined,
  toKeys: (value: Value) => DataMap,
  fallback: NoInfer<Value>,
  guessed: string,
): ClientTrait {
  if (fact === undefined) return {};
  if (fact === null) return { keys: toKeys(fallback), guessed };
  return fact.settings === undefined ? { keys: toKeys(fact.value) } : { settings: fact.settings };
}

function translatePublisher(publisher: AppPublisher): CodeClient {
  return combine(publisher, [
    translate(publisher.confirms, (confirms) => ({ confirms }), true, 'confirms'),
    translate(publisher.persistent, (persistent) => ({ persistent }), true, 'persistent messages'),
  ]);
}

function translateConsumer(consumer: AppConsumer): CodeClient {
  const { autoAck, acknowledgesEarly, acknowledges, polls } = consumer;
  const toAck = (mode: string) => (isOn: boolean) => ({ ack: isOn ? mode : 'manual' });
  const isLimitable = autoAck?.value !== true;
  return combine(consumer, [
    translate(autoAck, toAck('auto'), false, 'manual acknowledgements'),
    translate(acknowledgesEarly, toAck('early'), false, 'late acknowledgements'),
    acknowledges?.value === false ? { keys: { ack: 'never' } } : {},
    isLimitable
      ? translate(consumer.prefetch, (prefetch) => ({ prefetch }), ASSUMED_PREFETCH, 'the prefetch')
      : {},
    polls === true ? { keys: { poll: '1s' }, guessed: 'the polling interval' } : {},
  ]);
}

function combine(source: AppPublisher | AppConsumer, traits: readonly ClientTrait[]): CodeClient {
  const { name, location, queue, client, skippedSettings = [] } = source;
  const merge = (maps: readonly (DataMap | undefined)[]): DataMap =>
    Object.fromEntries(maps.flatMap((map) => Object.entries(map ?? {})));
  const settings = merge([source, ...traits].map((each) => each.settings));
  return {
    name,
    location,
    queue: queue?.text ?? null,
    keys: {
      ...(client !== undefined && { client }),
      ...(Object.keys(settings).length > 0 && { settings }),
      ...merge(traits.map(({ keys }) => keys)),
    },
    guessed: [
      ...traits.flatMap(({ guessed }) => guessed ?? []),
      ...skippedSettings.filter((key) => !(key in settings)).map((key) => `the setting ${key}`),
    ],
  };
}

/**
 * The clients of each target, which is a list of queues. Clients whose queue is not known serve the targets that have
 * none, or else the first, so that no recognised behaviour is missing. Of clients that behave alike, one is enough.
 */
export function assignClients(
  clients: readonly CodeClient[],
  targets: readonly (readonly string[])[],
): readonly (readonly CodeClient[])[] {
  const known = new Set<string | null>(targets.flat());
  const byQueue = groupBy(clients, ({ queue }) => queue);
  const unplaced = clients
    .filter(({ queue }) => !known.has(queue))
    .map((client) => ({ ...client, guessed: [...client.guessed, 'the queues'] }));
  const placed = targets.map((queues) => queues.flatMap((queue) => byQueue.get(queue) ?? []));
  const hasVacancy = placed.some((own) => own.length === 0);
  return placed.map((own, nth) => {
    const takesUnplaced = hasVacancy ? own.length === 0 : nth === 0;
    const alike = groupBy(takesUnplaced ? [...own, ...unplaced] : own, ({ keys }) => JSON.stringify(keys));
    return [...alike.values()].map((same) => same.find(({ guessed }) => guessed.length > 0) ?? same[0]!);
  });
}
