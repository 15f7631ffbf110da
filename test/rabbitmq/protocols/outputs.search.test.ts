// Promise: no command describes the clients of another protocol in the terms of AMQP 0-9-1.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { fileWith, perform } from '../../app/cli/captured.ts';

const TERMS =
  /basic\.\w+|confirm\.select|\bchannels?\b|(?:publisher|without|with|use|no|a) confirms?\b|\bnack(?:s|ed)?\b|320 CONNECTION_FORCED|acknowledges? automatically/i;

describe.each([
  {
    protocol: 'mqtt5',
    target: 'topic: jobs',
    safe: 'qos: 1',
    unsafe: 'qos: 0',
    log: /:1883 for client ID safe/,
  },
  {
    protocol: 'stomp',
    target: 'destination: /amq/queue/jobs',
    safe: 'receipts: true',
    unsafe: 'receipts: false',
    log: /accepting STOMP connection .*:61613/,
  },
  {
    protocol: 'amqp10',
    target: 'address: /queues/jobs',
    safe: 'settled: false',
    unsafe: 'settled: true',
    log: /accepting AMQP connection .*:5672/,
  },
])('$protocol', ({ protocol, target, safe, unsafe, log }) => {
  const client = `protocol: ${protocol}, ${target}, via: [mq1, mq2]`;
  const write = (more = 'chaos: [{ at: 4s, rolling_restart: [mq1], downtime: 5s }]'): string =>
    fileWith(
      `${protocol}.yaml`,
      `name: words
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: classic, declare_on: mq1 }]
workloads:
  - { name: safe, publish: { ${client}, ${safe}, rate: 1/s, start: 1s, stop: 15s } }
  - { name: unsafe, publish: { ${client}, ${unsafe}, rate: 1/s, start: 1s, stop: 15s } }
  - { name: worker, consume: { ${client} } }
${more}`,
    );

  test.each([
    ['run --no-remedies --report none --jobs 1', undefined],
    ['export --format mermaid', undefined],
    ['export --format mermaid --message safe-2', undefined],
    ['test --no-remedies --jobs 1', 'expect: { survives: any_node }'],
    ['find --budget 12 --jobs 1', ''],
  ])('%s', async (line, more) => {
    const [command, ...options] = line.split(' ');
    const { out, code } = await perform([command!, write(more), ...options]);
    expect(code).toBeLessThan(2);
    expect(out).not.toBe('');
    expect(out.replaceAll(/\s+/g, ' ')).not.toMatch(TERMS);
  });

  test('exported logs', async () => {
    const file = write();
    const folder = path.join(path.dirname(file), `${protocol}-logs`);
    await perform(['export', file, '--format', 'logs', '--out', folder]);
    expect(readFileSync(path.join(folder, 'rabbit@mq1.log'), 'utf8')).toMatch(log);
  });
});
