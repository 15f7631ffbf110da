// Every event of the table is provoked, fails `never: true` with all of its fields, and starts a step.
import { expect, test } from 'vitest';
import { eventNames, isTrigger, timelineEvents } from '../../sim/scenario/events/event-table.ts';
import { toList } from '../../sim/scenario/text/document.ts';
import { loadText, simulate } from '../simulation.ts';
import { readExample } from './one-run.ts';

const RECONCILIATION = 'quorum_queue.continuous_membership_reconciliation';

/** By the events that they provoke: a bundled scenario, or a text. */
const EXAMPLES: Readonly<Record<string, string>> = {
  'connection_opened channel_closed message_duplicated': 'broker/acknowledgement-timeout',
  'operator rabbit_down node_stopped nodedown waiting_for_tables':
    'hazards/HAZ-54-started-in-the-wrong-order',
  'partition_detected nodeup': 'hazards/HAZ-61-momentary-reset-splits-the-cluster',
  'node_killed amqp_reply': 'hazards/HAZ-46-metadata-stands-still-until-detection',
  message_lost: 'hazards/HAZ-66-full-queue-refuses-in-silence',
  consumer_cancelled: 'broker/refusals',
  connection_lost: 'hazards/HAZ-38-slow-client-is-taken-for-dead',
  'node_started rabbit_up queue_down': 'clusters/join-cluster-same-cookie',
  'node_paused queue_up node_resumed': 'hazards/HAZ-52-even-split-pauses-everybody',
  'mirror_added queue_promoted': 'ha-semantics/3-synchronisation/new-mirror-starts-empty',
  partial_partition_detected: 'hazards/HAZ-53-one-broken-link-pauses-a-node',
  'sync_started sync_finished mirror_synchronised': 'ha-semantics/4-promotion/oldest-mirror-is-promoted',
  sync_cancelled: 'hazards/HAZ-63-failed-synchronisation-leaves-less-than-before',
  mirror_removed: 'ha-semantics/7-split-brain/ignore-leaves-a-split-brain',
  consumer_died: 'applications/task-kills-every-worker',
  'node_restarting autoheal_requested autoheal_winner autoheal_finished':
    'hazards/HAZ-11-definitions-vanish-with-their-side',
  client_refused: 'broker/permissions',
  'link_terminated link_running': 'hazards/HAZ-91-federation-link-deletes-its-queue',
  intentional_disconnect: 'hazards/HAZ-50-confirms-stuck-behind-a-lost-command',
  'alarm_set connection_blocked connection_unblocked alarm_cleared':
    'hazards/HAZ-81-memory-alarm-never-clears',
  'pod_state probe_failed leader_elected': 'kubernetes/KB-HAZ-01-pod-0-waits-for-the-others',
  client_stopped: 'hazards/P-HAZ-05-subscriber-gives-up',
  eviction_refused: 'kubernetes/KB-HAZ-13-budget-protects-broken-pods',
  busy_dist_port: 'partitions/busy-link',
  waiting_for_global: 'hazards/HAZ4-25-restart-beside-a-silent-node',
  request_abandoned: 'clients/subscription-given-up',
  'proxy_server_down proxy_server_up proxy_session proxy_refused proxy_killed proxy_started': `
nodes: [a]
proxies: [{ name: lb }]
queues: [{ name: q }]
workloads: [{ name: packer, count: 2, consume: { queue: q, via: lb } }]
chaos: [{ at: 2s, kill: a, for: 10s }, { at: 30s, kill: lb, for: 1s }]`,
  autoheal_aborted: `
nodes: [a, b]
net_ticktime: 4s
cluster_partition_handling: autoheal
chaos: [{ at: 1s, partition: [a], for: 10s }, { after: { event: node_restarting }, kill: b }]`,
  'member_added member_removed': `
rabbitmq: "4.3"
nodes: [a, b, c, d]
config: { ${RECONCILIATION}.enabled: true, ${RECONCILIATION}.auto_remove: true, ${RECONCILIATION}.target_group_size: 3 }
queues: [{ name: q, type: quorum }]
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: b }
  - { at: 5s, rabbitmqctl: reset, on: b }
settle: 60s`,
};

function load(data: object) {
  return loadText('example.yaml', JSON.stringify(data, null, 1))[0]!;
}

test('every event has an example', () => {
  expect(
    Object.keys(EXAMPLES)
      .flatMap((names) => names.split(' '))
      .toSorted(),
  ).toEqual(eventNames.toSorted());
});

test.each(Object.entries(EXAMPLES))('%s', (names, example) => {
  const data = readExample(example);
  const { timeline } = simulate(load(data)).result;
  for (const name of eventNames.filter((each) => names.split(' ').includes(each))) {
    const first = timeline.find(({ event }) => event === name);
    expect(first?.event).toBe(name);
    // A burst of messages has its size besides the fields that a pattern can name.
    const { time, ...fields } = first!;
    const { count: _count, until: _until, ...ofBurst } = fields;
    const pattern = name === 'message_lost' || name === 'message_duplicated' ? ofBurst : fields;
    expect(Object.keys(pattern).toSorted()).toEqual(
      ['event', ...Object.keys(timelineEvents[name].fields)].toSorted(),
    );

    const scenario = load({
      ...data,
      chaos: [{ after: pattern, rabbitmqctl: 'cluster_status' }, ...toList(data['chaos'])],
      expect: { timeline: [{ ...pattern, never: true }], other_damage: 'any' },
    });
    const { history, judgement } = simulate(scenario);
    const step = history.steps.all.find(({ line }) => line === scenario.chaos[0]!.line);
    expect(judgement.checked).toMatchObject([{ held: false }]);
    expect(step?.timeUs).toBe(isTrigger(name) ? Math.round(time * 1_000_000) : undefined);
    expect(scenario.warnings ?? []).toHaveLength(isTrigger(name) ? 0 : 1);
  }
});
