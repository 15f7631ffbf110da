// Promise: a new version of RabbitMQ only needs a row in the table. The tests invent a version 9.9. It equals 4.3,
// except for one default (the largest message) and one behaviour (classic queues confirm messages when they are on
// disk, as in 3.10). Everything that works for 4.3 has to work for 9.9.
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { buildControls } from '../../../sim/tools/play/state/controls.ts';
import { brings } from '../../../sim/catalog/versions/changes.ts';
import type { Version } from '../../../sim/catalog/versions/version.ts';
import { loadText } from '../../simulation.ts';
import { complaintsAbout, simulateResult } from '../../language/one-run.ts';
import { fileWith, inFolder, perform } from '../../app/cli/captured.ts';

vi.mock('../../../sim/catalog/versions/table.ts', async (importOriginal) => {
  const { table } = await importOriginal<{ readonly table: readonly Version[] }>();
  const newest = table.at(-1)!;
  const next = {
    ...newest,
    name: '9.9',
    release: { ...newest.release, rabbitmq: '9.9.0' },
    standsFor: [],
    classicStorage: 1,
    defaults: { ...newest.defaults, maxMessageSizeBytes: 1_000 },
  };
  return { table: [...table, next] };
});

const nodes = 'nodes: [rabbit1, rabbit2, rabbit3]\n';

/** A scenario in which a machine loses power while its classic queue has confirmed messages. */
const powerLoss = `${nodes}queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, start: 1s, confirms: true } }
chaos:
  - { at: 12s, power_off: rabbit1 }
  - { at: 20s, start: rabbit1 }
settle: 20s
`;

const large = `${nodes}queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, via: rabbit2, rate: 1/s, messages: 2, body: 2000B, confirms: true } }]
`;

/** A scenario with arguments, streams and expectations that only the newest versions know. */
const newest = `${nodes}cluster_partition_handling: autoheal
queues:
  - { name: log, arguments: { x-queue-type: stream, x-max-age: 7D } }
  - { name: work, arguments: { x-queue-type: quorum, x-consumer-timeout: 60000 } }
workloads: [{ name: hand, consume: { queue: work, via: rabbit1 } }]
expect: { workloads: { hand: { highest_delivery_count: 0 } } }
`;

test('a new version runs a scenario with its own defaults and features, and with the rules of 4.3', () => {
  const lost = (version: string): number =>
    simulateResult(`rabbitmq: "${version}"\n${powerLoss}`).messages.confirmed_lost;
  expect([lost('4.3'), lost('9.9')]).toEqual([100, 0]);

  const confirmed = (version: string): number =>
    simulateResult(`rabbitmq: "${version}"\n${large}`).messages.confirmed;
  expect([confirmed('4.3'), confirmed('9.9')]).toEqual([2, 0]);

  const { rabbitmq, rules } = simulateResult(`rabbitmq: 9.9.0\n${powerLoss}`);
  expect(rabbitmq).toBe('9.9');
  expect(rules).toEqual(expect.arrayContaining(['K-9']));
});

test('a scenario for a new version may use everything that 4.3 knows', () => {
  expect(complaintsAbout(`rabbitmq: "9.9"\n${newest}`)).toEqual([]);
  const direct =
    'queues: [{ name: q }]\nworkloads: [{ name: a, rpc: { role: client, queue: q, direct_reply_to: true } }]\n';
  expect(complaintsAbout(`rabbitmq: "4.0"\n${nodes}${direct}`).join('\n')).toContain('or 9.9');
  const halfDown = 'nodes: { rabbit1: {}, rabbit2: { running: false } }\n';
  expect(complaintsAbout(`rabbitmq: "9.9"\n${halfDown}`)).toEqual(
    complaintsAbout(`rabbitmq: "4.3"\n${halfDown}`),
  );
});

test('`watership run` runs a new version, and writes its notes and its report', async () => {
  const file = fileWith('next.yaml', `name: next\nrabbitmq: "9.9"\n${newest.replace(/^expect.*\n/m, '')}`);
  const page = inFolder('next.html');
  const { code, out, err } = await perform(['run', file, '--details', '--report', page]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('RabbitMQ 9.9');
  expect(out).toContain('RabbitMQ 9.9 ignores cluster_partition_handling');
  expect(readFileSync(page, 'utf8')).toContain('simulating RabbitMQ 9.9');
});

test('an upgrade to a new version brings the changes of its features', () => {
  const brought = (to: string): readonly boolean[] => [
    brings({ from: '3.13', to }, 'firstStorageIsGone'),
    brings({ from: '3.13', to }, 'classicQueuesKeepSlowConsumers'),
    brings({ from: '4.3', to }, 'classicQueuesKeepSlowConsumers'),
  ];
  expect(brought('4.3')).toEqual([true, true, false]);
  expect(brought('9.9')).toEqual([false, true, false]);
});

test('the remedy for a new version is that of 4.3', async () => {
  const told = async (version: string): Promise<string | undefined> => {
    const file = fileWith(
      `remedy-${version}.yaml`,
      `name: remedy\nrabbitmq: "${version}"\n${nodes}queues: [{ name: orders, declare_on: rabbit1, arguments: { x-max-length: 10 } }]
workloads: [{ name: till, publish: { routing_key: orders, via: rabbit2, rate: 100/s, messages: 100, confirms: true } }]\n`,
    );
    const { out } = await perform(['run', file]);
    return /Unless you need .*$/m.exec(out)?.[0];
  };
  expect(await told('9.9')).toBeDefined();
  expect(await told('9.9')).toBe(await told('4.3'));
});

test('the play page offers a new version', () => {
  const [scenario] = loadText('next.yaml', `name: next\nrabbitmq: "9.9"\n${nodes}`);
  const [version, ...others] = buildControls(scenario!);
  expect(version?.choices.filter(({ isPresent }) => isPresent).map(({ label }) => label)).toEqual(['9.9']);
  expect(others.map(({ name }) => name)).not.toContain('cluster_partition_handling');
});
