// Promise: a real cluster on which the printed lines are typed ends up like the scenario that was tested.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import { type Edits, listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { formatShellCommand } from '../../../sim/scenario/settings/shell-commands.ts';
import { type DataMap, toMap } from '../../../sim/scenario/text/document.ts';
import { readAdminLine } from '../../admin-lines.ts';
import { loadText } from '../../simulation.ts';
import { offerRecipe, offerSettings } from '../offered-edits.ts';
import { noteMissing, preparePair } from '../../real-pair.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

const OF_MNESIA = `nodes: [{ name: a }, { name: b, type: ram }]
policies:
  - { name: old, vhost: v, pattern: ^old$, definition: { ha-mode: all } }
  - { name: pair, vhost: v, pattern: ^pair$, definition: { ha-mode: exactly, ha-params: 1 } }`;

const COMMON = `name: mistakes
net_ticktime: 90s
config:
  heartbeat: 300
  consumer_timeout: 1000
  disk_free_limit.relative: 3.0
  vm_memory_high_watermark.relative: 0.1
vhosts: [{ name: v, limits: { max-connections: 5, max-queues: 50 } }]
users: [{ name: till, limits: { max-channels: 2 } }]
exchanges: [{ name: events, vhost: v, type: direct }]
queues:
  - { name: "today's jobs", vhost: v, type: quorum, members: [a] }
  - { name: spared, vhost: v, type: quorum, members: [a] }
  - { name: old, vhost: v }
parameters:
  - component: shovel
    name: move
    vhost: v
    value: { src-uri: "amqp:///v", src-exchange: amq.topic, src-exchange-key: "#", dest-uri: "amqp:///v", dest-exchange: amq.fanout }
workloads:
  - { name: desk, publish: { vhost: v, exchange: events, routing_key: new, messages: 1 } }
  - { name: crew, consume: { vhost: v, queue: "today's jobs" } }
  - name: post
    consume:
      vhost: v
      queue: mail
      declare: { type: quorum, arguments: { x-message-ttl: 60000 } }
      bind: [{ exchange: amq.headers, arguments: { x-match: all, zone: north } }]
chaos: [{ at: 1s, partition: [[a], [b]], for: 1s }]`;

type Exported = Readonly<Record<string, readonly DataMap[]>>;

function toDefinitions({ topology }: Scenario): Exported {
  const rename: Readonly<Record<string, string>> = {
    autoDelete: 'auto_delete',
    routingKey: 'routing_key',
    destinationType: 'destination_type',
    applyTo: 'apply-to',
  };
  const convert = (row: object): DataMap =>
    Object.fromEntries(Object.entries(row).map(([key, value]) => [rename[key] ?? key, value]));
  const lists = ['exchanges', 'queues', 'bindings', 'policies', 'parameters'] as const;
  return Object.fromEntries(lists.map((list) => [list, topology[list].map(convert)]));
}

/** Leaves out limits and a shovel's temporary queue. Only some versions export the type of a classic queue. */
function summarise(definitions: Exported): readonly ReadonlySet<unknown>[] {
  const pick = (list: string, keys: string) =>
    new Set(
      definitions[list]!.filter((row) => !/vhost-limits|amq\.gen/.test(JSON.stringify(row))).map((row) => [
        ...`vhost ${keys}`.split(' ').map((key) => row[key]),
        { ...(list === 'queues' && { 'x-queue-type': 'classic' }), ...toMap(row['arguments']) },
      ]),
    );
  return [
    pick('exchanges', 'name type durable'),
    pick('queues', 'name durable auto_delete'),
    pick('bindings', 'source destination destination_type routing_key'),
    pick('policies', 'name pattern apply-to priority definition'),
    pick('parameters', 'name value'),
  ];
}

function listTexts(edits: Edits, wanted: string): readonly string[] {
  return listLines(edits).flatMap(({ place, text }) => (place === wanted ? text : []));
}

/** The brokers only serve version 1 of `rabbitmqadmin`, so a line for version 2 is checked and then respelt. */
function toServedAdmin(line: string, rabbitmq: string): string {
  if (!line.startsWith('rabbitmqadmin ') || getVersion(rabbitmq).rabbitmqadmin === 1) return line;
  const { command, vhost, fields } = readAdminLine(line, 2);
  const words = Object.entries(fields).map((field) => field.join('='));
  return formatShellCommand('rabbitmqadmin', '--vhost', vhost, ...command.split(' '), ...words);
}

/** Follows lines such as `ha-mode: all` and `# remove ha-params`. */
function editKeys(table: DataMap, lines: readonly string[]): DataMap {
  const kept = Object.entries(table).filter(([key]) => !lines.includes(`# remove ${key}`));
  return { ...Object.fromEntries(kept), ...(parse(lines.join('\n')) as DataMap) };
}

for (const [release, rabbitmq, own] of [
  ['3.13.7', '3.13', OF_MNESIA],
  ['4.2.5', '4.2', 'nodes: [a, b]'],
] as const)
  test.skipIf(noteMissing(release))(`the lines of advice on ${release}${noteMissing(release)}`, async () => {
    const before = loadText('a.yaml', `rabbitmq: "${rabbitmq}"\n${own}\n${COMMON}`)[0]!;
    const edits = [
      ...(['binding', 'predeclared_queue', 'alternate_exchange', 'shovel_source'] as const).flatMap((name) =>
        offerRecipe(before, name),
      ),
      ...offerRecipe(before, 'delivery_limit', "today's jobs"),
      ...offerSettings(before, /^config\.|^net_ticktime|^cluster_partition|^nodes.b.type/),
      ...offerSettings(
        before,
        /jobs.members|v.limits.max-connections|max-channels|pair.*ha-mode|queues.old.type/,
      ),
    ];
    const after = reread(before, listChanges(edits));
    const pair = await preparePair(release);
    const conf = listTexts(edits, 'rabbitmq.conf');

    await pair.start('a', conf);
    await pair.request('vhosts/v', 'PUT', {});
    await pair.request('users/till', 'PUT', { password_hash: '', tags: '' });
    await pair.request('definitions', 'POST', toDefinitions(before));
    // The second node joins by the lines that grow a cluster, without the third node.
    const growth = offerRecipe(before, 'three_nodes');
    await pair.start('b', [...conf, ...listTexts(growth, 'rabbitmq.conf').slice(0, -1)]);
    for (const line of listTexts(growth, 'shell').filter((text) => text.includes('join_cluster')))
      await pair.type('b', line);
    const evaluate = async (expression: string): Promise<unknown> =>
      JSON.parse(
        await pair.type(
          'b',
          `rabbitmqctl eval 'io:put_chars(rabbit_json:encode(${expression})).' | sed 's/ok$//'`,
        ),
      );
    if (own === OF_MNESIA)
      await pair.type(
        'b',
        `rabbitmqctl eval 'rabbit:stop(), ok = rabbit_db_cluster:change_node_type(ram), rabbit:start().'`,
      );

    await pair.request('queues/v/old', 'DELETE');
    await pair.request('queues/v/old', 'PUT', {
      durable: true,
      arguments: editKeys({}, listTexts(edits, 'queue')),
    });
    for (const line of listTexts(edits, 'shell'))
      await pair.type(/# on (\w+)$/.exec(line)?.[1] ?? 'a', toServedAdmin(line, rabbitmq));
    for (const [place, route, key] of [
      ['policy', 'policies/v/pair', 'definition'],
      ['parameter', 'parameters/shovel/v/move', 'value'],
    ] as const) {
      const lines = listTexts(edits, place);
      if (lines.length === 0) continue;
      const row = await pair.request<DataMap>(route);
      await pair.request(route, 'PUT', { ...row, [key]: editKeys(toMap(row[key]), lines) });
    }

    expect(summarise(await pair.request('definitions'))).toEqual(summarise(toDefinitions(after)));
    const { vhosts, users, queues } = after.topology;
    expect(await pair.request('vhost-limits/v')).toMatchObject([
      { value: vhosts.find(({ name }) => name === 'v')!.limits },
    ]);
    expect(await pair.request('user-limits/till')).toMatchObject([
      { value: users.find(({ name }) => name === 'till')!.limits },
    ]);

    const { config } = after.nodes[1]!;
    const readSetting = (key: string, application = 'rabbit'): string =>
      `application:get_env(${application}, ${key}, none)`;
    const countMembers = (name: string): string =>
      `length(maps:get(nodes, amqqueue:get_type_state(element(2, rabbit_amqqueue:lookup(rabbit_misc:r(<<"v">>, queue, <<${Buffer.from(name).join()}>>))))))`;
    const state: Readonly<Record<string, unknown>> = {
      [readSetting('heartbeat')]: config.heartbeatUs / 1_000_000,
      [readSetting('consumer_timeout')]: config.consumerTimeoutUs! / 1_000,
      [readSetting('cluster_partition_handling')]: after.partitionHandling.kind,
      [readSetting('net_ticktime', 'kernel')]: after.netTicktimeUs / 1_000_000,
      [readSetting('wal_max_size_bytes', 'ra')]: config.wal!['raft.wal_max_size_bytes'],
      [`#{kind => relative, share => ${readSetting('vm_memory_high_watermark')}}`]:
        config.vmMemoryHighWatermark,
      '#{kind => absolute, bytes => rabbit_disk_monitor:get_disk_free_limit()}': config.diskFreeLimit,
      'rabbit_db_cluster:node_type()': 'disc',
      ...Object.fromEntries(
        queues.flatMap(({ name, members }) => (members ? [[countMembers(name), members.length]] : [])),
      ),
    };
    expect(await evaluate(`[${Object.keys(state).join()}]`)).toEqual(Object.values(state));
  });
