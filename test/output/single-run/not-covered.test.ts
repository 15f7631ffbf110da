// An answer says what it does not prove, what the model assumes, and which plugins it ran without.
import { describe, expect, test } from 'vitest';
import type { TopicBlock } from '../../../sim/output/document/document.ts';
import { describeOutcome } from '../../../sim/output/document/run-answer.ts';
import { flatten, selectBlocks } from '../../../sim/output/document/blocks.ts';
import { inspectText, loadText, simulate } from '../../simulation.ts';

const HEAD = 'name: case\nrabbitmq: "3.13"\nnodes: [oak, elm, ash]';
const run = (text: string) =>
  simulate(loadText('case.yaml', HEAD + text, { allowUnmodelled: true })[0]!).result;
const listProblems = (text: string) => inspectText('case.yaml', HEAD + text).problems;

describe('the scope of a result', () => {
  const runSteps = (type: string, chaos: string) =>
    run(`
queues: [{ name: jobs, type: ${type}, declare_on: oak }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: elm, rate: 2/s, stop: 20s, confirms: true } }]
chaos: [${chaos}]`);

  test.each(['brief', 'page'] as const)('is on the first screen of a clean result: %s', (medium) => {
    const blocks = selectBlocks(
      flatten(describeOutcome(runSteps('quorum', '{ at: 2s, kill: ash }'))),
      medium,
    );
    const { blocks: caveats } = blocks.find(
      (block) => block.kind === 'topic' && block.title === 'Caveats',
    ) as TopicBlock;
    expect(selectBlocks(caveats, medium)).toContainEqual(
      expect.objectContaining({ text: expect.stringMatching(/Other faults.*RabbitMQ itself/) }),
    );
  });

  test('says if there was no fault, and is left out if something went wrong', () => {
    expect(runSteps('quorum', '').answer.not_covered).toMatch(/^No fault/);
    expect(runSteps('classic', '{ at: 2s, kill: oak }').answer.not_covered).toBeUndefined();
  });
});

describe('a consumer that subscribes again', () => {
  const isAssumed = (keys: string, node = 'oak'): boolean =>
    run(`
queues: [{ name: jobs, declare_on: oak }]
workloads: [{ name: worker, consume: { queue: jobs, via: [oak, elm], ${keys} } }]
chaos: [{ at: 2s, kill: ${node}, for: 15s }]`).answer.caveats.some((text) => text.includes('assumes'));

  test.each([
    ['client: golevelup', false],
    ['client: pika', true],
    ['client: pika, reconnect: 2s', false],
    ['client: spring', false],
    ['prefetch: 1', false],
  ])('with %s is an assumption: %s', (keys, expected) => {
    expect(isAssumed(keys)).toBe(expected);
  });

  test('is no assumption if the fault spared it', () => {
    expect(isAssumed('client: pika', 'ash')).toBe(false);
  });
});

describe('a part of a plugin', () => {
  test.each([
    ['queues: [{ name: q, arguments: { x-message-deduplication: true } }]', 'message_deduplication'],
    ['exchanges: [{ name: e, type: x-recent-history }]', 'recent_history_exchange'],
    ['policies: [{ name: p, pattern: e, definition: { shards-per-node: 2 } }]', 'sharding'],
  ])('is refused by name, and accepted with a caveat: %s', (line, plugin) => {
    const named = expect.stringContaining(`plugin rabbitmq_${plugin}`);
    expect(listProblems(`\n${line}`)).toMatchObject([{ kind: 'unmodelled', line: 4, message: named }]);
    expect(run(`\n${line}`).answer.caveats).toContainEqual(named);
  });

  test('that is a setting names its plugin', () => {
    expect(listProblems('\nconfig: { prometheus.tcp.port: 15692 }')[0]!.message).toContain(
      'rabbitmq_prometheus',
    );
  });

  test('need not be known, but a misspelt argument stays a mistake', () => {
    const declare = (name: string): string => `\nqueues: [{ name: q, arguments: { ${name}: 1 } }]`;
    expect(run(declare('x-vendor-audit')).answer.caveats).toEqual([
      expect.stringContaining('x-vendor-audit'),
    ]);
    expect(() => run(declare('x-mesage-ttl'))).toThrow('did you mean "x-message-ttl"');
  });

  test.each([
    ['x-jms-topic', '"order.*"'],
    ['x-random', 'any'],
  ])('that is an exchange still routes: %s', (type, key) => {
    const { work } = run(`
exchanges: [{ name: events, type: ${type} }]
queues: [{ name: jobs }]
bindings: [{ source: events, destination: jobs, routing_key: ${key} }]
workloads:
  - { name: shop, publish: { exchange: events, routing_key: order.paid, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: jobs } }`);
    expect(work.processed_once).toBe(5);
  });
});
