/**
 * Bad settings as people write them, with random magnitudes. Nothing here reads the declarations of the settings, so a
 * mistake is not drawn from the alternatives that the search would try.
 */
import type { Change } from '../../sim/fixes/edits/change.ts';
import { type Data, type DataMap, readField, toList, toMap } from '../../sim/scenario/text/document.ts';
import { UNSET } from '../../sim/scenario/settings/setting.ts';
import { listBadValues } from './applications.ts';
import type { SetupDice } from './dice.ts';

/** The first change is the planted setting. Others only keep the scenario valid. */
export type Mistake = readonly [Change, ...Change[]];

/** Every mistake that this setup can have. */
export function listMistakes(setup: DataMap, dice: SetupDice): readonly Mistake[] {
  const listEntryMistakes = (
    list: string,
    draw: (entry: DataMap, dice: SetupDice) => readonly Mistake[],
  ): readonly Mistake[] =>
    toList(setup[list]).flatMap((entry, index) =>
      within(`${list}.${nameEntry(entry, index)}`, draw(toMap(entry), dice)),
    );
  return [
    ...listEntryMistakes('workloads', listWorkloadMistakes),
    ...listEntryMistakes('queues', listQueueMistakes),
    ...listEntryMistakes('policies', listPolicyMistakes),
    ...listEntryMistakes('parameters', listLinkMistakes),
    ...listEntryMistakes('proxies', listProxyMistakes),
    ...listEntryMistakes('bindings', () => [
      set('routing_key', dice.pick(['place', 'Placed', 'order.placed'])),
    ]),
    ...listBrokerMistakes(setup, dice),
    ...(readField(setup['nodes'], 'kind') === 'StatefulSet' ? within('nodes', listPodMistakes(dice)) : []),
  ];
}

function nameEntry(entry: Data, index: number): string {
  const name = readField(entry, 'name');
  return typeof name === 'string' ? name : String(index);
}

function set(path: string, value: Data, ...removed: readonly string[]): Mistake {
  return [{ path, value }, ...removed.map((each) => ({ path: each, value: UNSET }))];
}

function within(parent: string, mistakes: readonly Mistake[]): readonly Mistake[] {
  const move = ({ path, value }: Change): Change => ({ path: `${parent}.${path}`, value });
  return mistakes.map(([first, ...others]) => [move(first), ...others.map(move)]);
}

function listWorkloadMistakes(workload: DataMap, dice: SetupDice): readonly Mistake[] {
  const kind = Object.keys(workload).find((key) => key !== 'name')!;
  const own = toMap(workload[kind]);
  const via = toList(own['via']);
  const ofApplication = listBadValues(kind, own, dice).map(([key, value]) => set(key, value));
  if (ofApplication.length > 0) return within(kind, ofApplication);
  return within(kind, [
    set('reconnect', dice.chance(0.3) ? 'never' : dice.seconds(14, 70)),
    set('heartbeat', dice.pick(['0s', dice.seconds(90, 600)])),
    ...(via.length > 1 ? [set('via', via[0]!)] : []),
    ...(kind === 'publish' ? listPublisherMistakes(dice) : []),
    ...(kind === 'consume' || kind === 'service' ? listConsumerMistakes(own, dice) : []),
    ...(kind === 'service' ? [set('publish.confirms', false), set('publish.persistent', false)] : []),
    ...('timeout' in own ? [set('timeout', `${dice.between(10, 900)}ms`)] : []),
  ]);
}

function listPublisherMistakes(dice: SetupDice): readonly Mistake[] {
  return [
    set('confirms', false, 'republish_unconfirmed'),
    set('republish_unconfirmed', false),
    set('persistent', false),
    set('expiration', `${dice.between(300, 3_000)}ms`),
    set('confirm_timeout', `${dice.between(50, 900)}ms`),
  ];
}

function listConsumerMistakes(consumer: DataMap, dice: SetupDice): readonly Mistake[] {
  return [
    set('ack', dice.pick(['auto', 'auto', 'never'])),
    set('prefetch', dice.pick([0, 1, dice.between(500, 5_000)])),
    set('resubscribe', false),
    set('dedupe', 'by_flag'),
    set('acks_on_new_channel', true),
    ...('fail' in consumer ? [set('requeue', false), set('refuse_with', 'nothing', 'requeue')] : []),
    ...('track_offset' in consumer
      ? [set('track_offset', false), set('arguments.x-stream-offset', 'next', 'track_offset')]
      : []),
  ];
}

function drawLimits(dice: SetupDice): readonly (readonly [key: string, value: number])[] {
  return [
    ['message-ttl', dice.between(200, 4_000)],
    ['max-length', dice.between(1, 12)],
    ['max-length-bytes', dice.between(2_500, 9_000)],
    ['expires', dice.between(500, 4_000)],
  ];
}

function listQueueMistakes({ type }: DataMap, dice: SetupDice): readonly Mistake[] {
  if (type === 'stream') return [set('arguments.x-initial-cluster-size', 1)];
  const limits = drawLimits(dice).map(([key, value]) => set(`arguments.x-${key}`, value));
  if (type !== 'quorum') return [...limits, set('durable', false), set('auto_delete', true)];
  return [
    ...limits,
    set('type', 'classic'),
    set('arguments.x-quorum-initial-group-size', 1),
    set('arguments.x-delivery-limit', 0),
  ];
}

function listPolicyMistakes({ definition }: DataMap, dice: SetupDice): readonly Mistake[] {
  const typo = set('pattern', dice.pick(['^order$', '^ha\\.', '^sale$']));
  if (readField(definition, 'ha-mode') === undefined) return [typo];
  return [
    typo,
    set('definition.ha-sync-mode', 'manual'),
    [
      { path: 'definition.ha-params', value: 1 },
      { path: 'definition.ha-mode', value: 'exactly' },
    ],
    ...drawLimits(dice).map(([key, value]) => set(`definition.${key}`, value)),
  ];
}

function listLinkMistakes({ component }: DataMap, dice: SetupDice): readonly Mistake[] {
  return within('value', [
    set('ack-mode', dice.pick(['no-ack', 'on-publish'])),
    set('reconnect-delay', dice.between(25, 120)),
    ...(component === 'shovel'
      ? [
          set('reconnect-delay', 0),
          set('src-delete-after', dice.pick(['queue-length', dice.between(5, 50)])),
          set('src-prefetch-count', 1),
          set('dest-publish-properties', { delivery_mode: 1 }),
        ]
      : [
          set('message-ttl', dice.between(500, 4_000)),
          set('expires', dice.between(1_000, 4_000)),
          set('prefetch-count', 1),
        ]),
  ]);
}

function listProxyMistakes(_: DataMap, dice: SetupDice): readonly Mistake[] {
  const timeout = `${dice.between(150, 900)}ms`;
  return [
    set('servers', [dice.pick(['mq1', 'mq2', 'mq3'])]),
    set('check', `inter ${dice.between(15, 60)}s rise ${dice.between(2, 5)} fall ${dice.between(3, 6)}`),
    set('options', [`timeout client ${timeout}`, `timeout server ${timeout}`]),
  ];
}

function listBrokerMistakes(setup: DataMap, dice: SetupDice): readonly Mistake[] {
  // These do damage in every setup and are easy to find, so they would flatter the score if they were common.
  const limits = [
    set('config.max_message_size', dice.between(128, 1_500)),
    set('config.vm_memory_high_watermark.absolute', `${dice.between(20, 80)}MB`),
  ];
  return [
    ...(dice.chance(0.3) ? limits : []),
    ...('net_ticktime' in setup ? [set('net_ticktime', dice.seconds(2, 4))] : []),
    ...('cluster_partition_handling' in setup
      ? [set('cluster_partition_handling', dice.pick(['ignore', 'autoheal']))]
      : []),
  ];
}

function listPodMistakes(dice: SetupDice): readonly Mistake[] {
  const check = { exec: 'rabbitmq-diagnostics check_running' };
  return [
    set('volumes', 'emptyDir'),
    set('podManagementPolicy', 'OrderedReady'),
    set('publishNotReadyAddresses', false),
    set('delayStartSeconds', dice.between(45, 120)),
    set('machines', { w1: { zone: 'a' }, w2: { zone: 'a' }, w3: { zone: dice.pick(['a', 'b']) } }),
    set('livenessProbe', { ...check, periodSeconds: dice.between(1, 3), failureThreshold: 1 }),
    set('readinessProbe', { ...check, timeoutSeconds: 5, initialDelaySeconds: dice.between(60, 150) }),
  ];
}
