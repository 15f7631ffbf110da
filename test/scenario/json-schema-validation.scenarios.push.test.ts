// With a real validator, the JSON Schema rejects the mistakes that `check` rejects, and nothing that it accepts.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { generateJsonSchema } from '../../sim/scenario/generators/json-schema.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { STEP_SPELLINGS } from '../../sim/scenario/values/spellings.ts';
import { loadText } from '../simulation.ts';

const root = path.resolve(import.meta.dirname, '../..');
const validate = new Ajv({ strictTypes: false, strictTuples: false, allowMatchingProperties: true }).compile(
  JSON.parse(generateJsonSchema()) as object,
);

const base = {
  name: 'base',
  rabbitmq: '4.3',
  nodes: ['a', 'b'],
  queues: [{ name: 'q' }],
  workloads: [{ name: 'w', consume: { queue: 'q' } }],
};

/** Whether the schema and the loader accept the base scenario with these keys. */
function judge(keys: string): { readonly schema: boolean; readonly loader: boolean } {
  const data = { ...base, ...(parse(keys) as object) };
  const schema = validate(data);
  try {
    loadText('mutated.json', JSON.stringify(data), { allowUnmodelled: true });
    return { schema, loader: true };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { schema, loader: false };
  }
}

/** Each row is a valid text, a part of it, and the mistake that replaces this part. */
test.each([
  ['chaos: [{ at: 1s, kill: a }]', 'at: 1s, ', ''],
  ['chaos: [{ at: 1s, kill: a }]', ', kill: a', ''],
  ['chaos: [{ at: 1s, kill: a }]', 'kill: a', 'kill: a, freeze: b'],
  ['chaos: [{ at: 1s, freeze: a, for: 1s }]', 'freeze', 'wipe_disk'],
  ['chaos: [{ at: 1s, rabbitmqctl: stop, on: a }]', 'on: a', 'via: a'],
  ['chaos: [{ after: { event: node_killed }, kill: a }]', 'kill: a', 'at: 1s, kill: a'],
  ['chaos: [{ after: { event: node_killed, node: b }, kill: a }]', 'node: b', 'queue: q'],
  [
    'chaos: [{ at: 1s, amqp: { queue.purge: { queue: q } } }]',
    'amqp: {',
    'amqp: { queue.delete: { queue: q },',
  ],
  [
    '{ chaos: [{ kill: a }], matrix: { chaos.0.at: [1s, 2s] } }',
    'chaos.0.at: [1s, 2s]',
    'chaos.0.kill: [a, b]',
  ],
  ...[...STEP_SPELLINGS.keys()].map((key) => [
    `chaos: [{ at: 1s, ${key}: ${key.endsWith('client') ? 'w' : 'a'}, for: 1s }]`,
    'for: 1s',
    'freeze: b',
  ]),
  ['chaos: [{ at: 1s, restart: w, grace: 1s }]', 'restart: w', 'restart: []'],
  ['chaos: [{ at: 1s, drop: { between: [[a], b], loss: 1% } }]', '[a]', '[]'],
  ['config: { heartbeat: 10 }', 'heartbeat', 'hearbeat'],
  ['config: { net_ticktime: 10 }', 'net_ticktime', 'net_tick'],
  ['nodes: 3', '3', '0'],
  ['nodes: [mq@a, mq@b]', 'mq@b', 'mq@'],
  ['chaos: null', 'chaos', 'feature_flags'],
  ['rabbitmq: v4.2.1', 'v', 'w'],
  ['settle: 1m30s', '30s', '30'],
  ['drain: no', 'no', 'never'],
  ['expect: { availability: { longest_without_confirm: "< 1m30s" } }', '30s', '30x'],
  ['bindings: [{ exchange: amq.topic, queue: q }]', ', queue: q', ''],
  ['workloads: [{ name: w, consume: { queue: q, prefetch_count: 1, auto_ack: no } }]', ': 1', ': x'],
  ['workloads: [{ name: w, publish: { rate: 600/min, body: 1MiB, delivery_mode: 2 } }]', ': 2', ': 3'],
  ['config: { listeners.tcp.default: 5672 }', 'tcp', 'tpc'],
  ['nodes: { a: { config: { heartbeat: 10 } }, b: null }', 'heartbeat', 'hearbeat'],
  ['nodes: [{ name: a, config: { heartbeat: 10 } }]', 'heartbeat', 'hearbeat'],
  ['advanced_config: { channel_operation_timeout: 1000 }', 'channel', 'chanel'],
  ['rabbitmq: "4.2.1"', '4.2.1', '9.9'],
  ['queues: [{ name: q, arguments: { x-max-length: 1, owner: me } }]', 'length', 'lenght'],
  ['queues: [{ name: q, arguments: { x-queue-type: quorum } }]', 'quorum', 'quorom'],
  ['policies: [{ name: p, pattern: q, definition: { max-length: 1 } }]', 'length', 'lenght'],
  ['policies: [{ name: p, pattern: q, definition: { max-length: 1 } }]', ': 1 ', ': 10k '],
  ['policies: [{ name: p, pattern: q, definition: { max-length: 1 } }]', 'max-length: 1', ''],
  ['policies: [{ name: p, pattern: q, definition: { overflow: drop-head } }]', 'head', 'tail'],
  ['workloads: [{ name: w, consume: { queue: q } }]', ', consume: { queue: q }', ''],
  ['workloads: [{ name: w, consume: { queue: q } }]', 'consume', 'get: { queue: q, every: 1s }, consume'],
  ['workloads: [{ name: w, consume: { queue: q, arguments: { x-priority: 1 } } }]', 'priority', 'prio'],
  ['workloads: [{ name: w, publish: { routing_key: q, rate: 1/s } }]', ', rate: 1/s', ''],
  ['expect: { availability: { longest_without_confirm: "< 30" } }', '30', '30kB'],
  ['expect: { messages: { delivered: ">= confirmed" } }', 'confirmed', 'confirms'],
  ['expect: { timeline: [{ event: node_killed, node: a }] }', 'node: a', 'queue: q'],
])(
  'the schema and the loader accept %s, and reject it with "%s" replaced by "%s"',
  (valid, part, mistake) => {
    expect(judge(valid)).toEqual({ schema: true, loader: true });
    expect(judge(valid.replace(part, mistake))).toEqual({ schema: false, loader: false });
  },
);

test('the schema accepts every bundled scenario', () => {
  const files = readdirSync(path.join(root, 'scenarios'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => path.join('scenarios', file));
  expect(files.length).toBeGreaterThan(300);
  const rejected = [...files, 'test/random/whole-language.yaml'].flatMap((file) =>
    validate(parse(readFileSync(path.join(root, file), 'utf8')))
      ? []
      : [{ file, error: validate.errors![0] }],
  );
  expect(rejected).toEqual([]);
});
