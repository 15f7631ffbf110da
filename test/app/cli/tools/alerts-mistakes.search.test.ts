// Promise: rules with the usual mistakes get the right judgement in RabbitMQ 3.10 and 4.3: silent, late, always on, and
// impossible in this version.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../captured.ts';
import { spawnSync } from '../../../../bench/shared/processes.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

/** Two of three nodes die after five minutes, so the quorum queue loses quorum. */
const majority = fileWith(
  'majority.yaml',
  `name: majority
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, confirms: true } }
  - { name: desk, consume: { queue: orders } }
chaos: [{ at: 5m, kill: [rabbit2, rabbit3] }]
settle: 17m
drain: false
`,
);
const mistakes = fileWith(
  'mistakes.yml',
  `groups:
  - name: mistakes
    rules:
      - { alert: Right, expr: up == 0, for: 1m }
      - { alert: Late, expr: up == 0, for: 15m }
      # The line of a lost node disappears. Its value never changes.
      - { alert: SilentLink, expr: erlang_vm_dist_node_state != 3 }
      # A queue without a majority goes on reporting its last figures.
      - { alert: SilentQueue, expr: sum(rabbitmq_queue_messages) > 100 }
      # Two of three nodes lead no queue, so they have no consumers.
      - { alert: AlwaysOn, expr: rabbitmq_queue_consumers == 0, for: 5m }
      - { alert: NotInNew, expr: rabbitmq_alarms_file_descriptor_limit > 0 }
      - { alert: NotInOld, expr: rabbitmq_unreachable_cluster_peers_count > 1, for: 1m }
      - { alert: OtherExporter, expr: rabbitmq_node_mem_used > 1e9 }
      - { alert: NotModelled, expr: rabbitmq_process_open_fds > 1e5 }
      # No run has this queue, so the alert would always be on.
      - { alert: OtherQueue, expr: 'absent(rabbitmq_detailed_queue_messages{queue="mails"})' }
      # A node is scraped every 15 seconds, so the window has one figure.
      - { alert: ShortWindow, expr: 'rate(rabbitmq_global_messages_routed_total[10s]) == 0' }
`,
);

interface Judged {
  readonly incidents: readonly {
    readonly alerts: readonly { readonly name: string; readonly after: number }[];
  }[];
  readonly always: readonly string[];
  readonly never: readonly { readonly name: string }[];
  readonly not_modelled: readonly { readonly name: string }[];
}

test.skipIf(!hasPromtool).each([
  {
    version: '3.10',
    never: ['NotInOld'],
    unknown: ['NotInNew', 'OtherExporter', 'NotModelled', 'OtherQueue', 'ShortWindow'],
    detecting: ['Right', 'Late'],
  },
  {
    version: '4.3',
    never: ['NotInNew'],
    unknown: ['OtherExporter', 'NotModelled', 'OtherQueue', 'ShortWindow'],
    detecting: ['Right', 'NotInOld', 'Late'],
  },
])(
  '`alerts` finds silent, late and permanent alerts in RabbitMQ $version',
  async ({ version, never, unknown, detecting }) => {
    const { out } = await perform(['alerts', mistakes, majority, '--json', '--set', `rabbitmq="${version}"`]);
    const judged = JSON.parse(out) as Judged;
    const alerts = judged.incidents[0]!.alerts;
    expect(alerts.map(({ name }) => name)).toEqual(detecting);
    // The next evaluation sees the dead nodes, and a rule waits for its own time.
    expect(alerts[0]!.after).toBeGreaterThanOrEqual(60);
    expect(alerts[0]!.after).toBeLessThanOrEqual(90);
    expect(alerts.at(-1)!.after).toBeGreaterThanOrEqual(900);
    expect(judged.always).toEqual(['AlwaysOn']);
    expect(judged.never.map(({ name }) => name)).toEqual(never);
    expect(judged.not_modelled.map(({ name }) => name)).toEqual(unknown);
  },
);
