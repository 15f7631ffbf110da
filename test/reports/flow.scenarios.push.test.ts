/**
 * Promise: the page has the same steps of messages as the journal, in few bytes. If steps were left out, the page says
 * how many.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findMessage, unpackFlow } from '../../reports/data/flow.ts';
import {
  findFates,
  findMessageById,
  pickFirstMessage,
  formatMessageId,
} from '../../reports/trace/find-messages.ts';
import { readSteps } from '../../reports/trace/steps.ts';
import { Ledger } from '../../sim/analysis/causes/ledger.ts';
import { haveLives, logSteps } from '../../sim/output/report-data/steps/lives.ts';
import { buildMessageFlow } from '../../sim/output/report-data/steps/message-flow.ts';
import { PackedBytes } from '../../sim/output/report-data/format/packed-bytes.ts';
import type { MessageFlow } from '../../sim/output/report-data/format/run-report.ts';
import * as cluster from '../../sim/world/records/cluster.ts';
import * as messages from '../../sim/world/records/messages.ts';
import { consumer, publisher, Script } from '../analysis/script.ts';

const workloads = [publisher('shop'), consumer('warehouse')];

function unpacked(flow: MessageFlow) {
  const { bytes, ...head } = flow;
  return unpackFlow(head, bytes);
}

/** The flow of the journal written by `write`. */
function flowFrom(write: (script: Script) => void): MessageFlow {
  const script = new Script();
  const ledger = new Ledger(script.journal, { workloads });
  const log = logSteps(script.journal);
  write(script);
  const { groups } = ledger.close({ endUs: 100_000_000, observation: null });
  log.sample(haveLives(ledger.interestingIds(200)));
  return buildMessageFlow({
    journal: script.journal,
    log,
    publisherName: (number) => ledger.publisherName(number),
    groups,
  });
}

function delivery(script: Script, id: string): void {
  script.take(id, 'q', 'rabbit1');
  script.write(messages.delivered, {
    workload: 'warehouse',
    message: id,
    queue: 'q',
    node: 'rabbit2',
    redelivered: false,
  });
  script.write(messages.acked, { workload: 'warehouse', message: id, queue: 'q' });
  script.write(messages.copyFinished, { message: id, queue: 'q', node: 'rabbit1' });
}

describe('the flow of messages in a report', () => {
  const flow = flowFrom((script) => {
    script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
    for (let n = 1; n <= 20; n += 1) {
      script.at(n).publish(`shop-${n}`, 'q').store(`shop-${n}`, 'q', 'rabbit1');
      script.at(n + 0.001234).confirm(`shop-${n}`);
      if (n % 5 !== 0) {
        script.at(n + 0.5);
        delivery(script, `shop-${n}`);
      }
    }
    script.at(30);
    script.destroy('shop-10', 'q', 'rabbit1', 'erased at boot');
  });
  const held = unpacked(flow);

  test('the flow of a report has the steps of each message with their times', () => {
    expect(held.messages).toBe(20);
    expect(held.courses).toBe(3);
    const steps = readSteps(held, findMessageById(held, 'shop-7'));
    expect(steps.map(({ timeUs, node, what }) => [timeUs, node, what])).toEqual([
      [7_000_000, 'shop', 'publishes it to rabbit1'],
      [7_000_000, 'rabbit1', 'routes it to "q"'],
      [7_000_000, 'rabbit1', 'stores it'],
      [7_001_234, 'shop', 'receives a confirm from rabbit1'],
      [7_500_000, 'rabbit1', 'delivers it to a consumer'],
      [7_500_000, 'warehouse', 'receives it from "q" via rabbit2'],
      [7_500_000, 'warehouse', 'acknowledges it'],
      [7_500_000, 'rabbit1', 'removes it from the queue'],
    ]);
    expect(steps.map(({ rule }) => rule)).toContain('BRK-31');
  });

  test('the message explorer starts with the worst outcome, or else with the first message', () => {
    const begin = (of: typeof held) => {
      const found = pickFirstMessage(of, []);
      return found && [formatMessageId(of, found.message), found.isAffected];
    };
    expect(begin(held)).toEqual(['shop-10', true]);
    const [lost] = held.fates;
    const fate = (outcome: 'duplicated' | 'reordered', number: number, confirmed: number) => ({
      ...lost!,
      outcome,
      confirmed,
      ranges: [[0, number, number + 1]] as const,
    });
    const affected = [fate('reordered', 3, 1), fate('duplicated', 4, 0), fate('duplicated', 6, 1)];
    expect(begin({ ...held, fates: affected })).toEqual(['shop-6', true]);
    expect(begin({ ...held, fates: [] })).toEqual(['shop-1', false]);
    expect(begin(unpacked(flowFrom(() => undefined)))).toBeNull();
  });

  test('the message explorer finds messages by id', () => {
    expect(findMessageById(held, 'shop-21')).toBe(-1);
    expect(findMessageById(held, 'nobody-1')).toBe(-1);
    expect(findMessageById(held, '')).toBe(-1);
    const [lost] = findFates(held, findMessageById(held, 'shop-10'));
    expect(lost).toMatchObject({ outcome: 'lost', hazard: expect.any(String), rule: 'MIR-23' });
  });
});

test('a message that is requeued a thousand times keeps its first and last steps', () => {
  const held = unpacked(
    flowFrom((script) => {
      script.publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1');
      for (let n = 1; n <= 1_000; n += 1) script.at(n / 100).take('shop-1', 'q', 'rabbit1');
      script.at(11).publish('shop-2', 'q');
    }),
  );
  const rows = readSteps(held, 0);
  expect(rows).toHaveLength(401);
  expect(rows.map(({ what }) => what)).toContain('603 steps omitted');
  expect(rows.at(-1)?.timeUs).toBe(10_000_000);
  expect(readSteps(held, findMessage(held, 0, 2))[0]?.timeUs).toBe(11_000_000);
});

test('unpackFlow reads the packed numbers back', () => {
  fc.assert(
    fc.property(
      fc.array(fc.record({ sequence: fc.nat(5), wait: fc.maxSafeNat() }), { minLength: 1 }),
      (list) => {
        const bytes = new PackedBytes();
        // The flow has one course with one step. Each message has its number, its course and its time.
        for (const value of [1, 0, list.length]) bytes.push(value);
        let before = 0;
        list.forEach(({ sequence, wait }) => {
          const time = Math.floor(wait / 8);
          bytes.push(sequence);
          bytes.push(0);
          bytes.pushSigned(time - before);
          before = time;
        });
        const kinds = [{ record: 'published', node: '', process: '', what: '', queue: '' }];
        const head = {
          publishers: ['shop'],
          kinds,
          fates: [],
          courses: 1,
          messages: list.length,
          steps: list.length,
          oneOf: 1,
          quantumUs: 1,
        };
        const flow = unpackFlow(head, bytes.take());
        expect([...flow.timesUs]).toEqual(list.map(({ wait }) => Math.floor(wait / 8)));
        expect(flow.sequence[list.length - 1]).toBe(
          list.reduce((sum, { sequence }) => sum + sequence + 1, -1),
        );
      },
    ),
  );
});

test('the flow of a run with too many steps is a sample with coarser times, and has all affected messages', () => {
  const flow = flowFrom((script) => {
    script.write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: true });
    const { journal } = script;
    const [workload, queue, node] = ['shop', journal.intern('q'), 'rabbit1'];
    const [publisher] = script.message('shop-1');
    for (let sequence = 1; sequence <= 450_000; sequence += 1) {
      script.at(sequence / 10_000);
      const message = { publisher, sequence };
      journal.record(messages.published, { workload, message, attempt: 1, node });
      journal.record(messages.routed, { message, queue, node });
      journal.record(messages.copyStored, {
        message,
        queue,
        node,
        role: 'leader',
        how: 'publish',
        stage: '',
      });
      journal.record(messages.confirmed, { workload, message, node });
    }
    script.destroy('shop-4', 'q', 'rabbit1', 'erased at boot');
    script.destroy('shop-5', 'q', 'rabbit1', 'erased at boot');
  });
  expect(flow.oneOf).toBe(2);
  expect(flow.quantumUs).toBe(100);
  expect(flow.steps).toBeLessThan(1_500_000);
  expect(flow.bytes.length).toBeLessThan(2_000_000);
  const held = unpacked(flow);
  expect(Math.abs(held.messages - 225_000)).toBeLessThan(2_000);
  for (const id of ['shop-4', 'shop-5']) expect(findMessageById(held, id)).not.toBe(-1);
});
