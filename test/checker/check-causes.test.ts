// The answer checker holds the cause and the time of each damaged message against that message's trace.
import { describe, expect, test } from 'vitest';
import { checkCauses } from '../../bench/checker/check-causes.ts';
import { RunRecording } from '../../bench/checker/recording.ts';
import type { OutcomeRow } from '../../sim/analysis/result/outcome-rows.ts';
import { loadText } from '../simulation.ts';

function record(text: string) {
  const recording = new RunRecording(loadText('depot.yaml', `name: depot\n${text}`)[0]!);
  const rows = [...recording.run.outcomes];
  /** The kinds of violations if the rows with this cause said something else. */
  const judge = (cause: string, change: Partial<OutcomeRow>): readonly string[] => {
    const own = rows.filter((row) => row.cause === cause);
    expect(own).not.toEqual([]);
    return checkCauses(
      recording,
      own.map((row) => ({ ...row, ...change })),
    ).map(({ kind }) => kind);
  };
  return { recording, rows, judge };
}

describe('automatic acknowledgements into a split-brain', () => {
  const { recording, rows, judge } = record(`rabbitmq: "3.12"
nodes: [oak, elm, ash]
cluster_partition_handling: autoheal
net_ticktime: 8s
queues: [{ name: orders, declare_on: oak }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 20s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: ash, ack: auto } }
chaos: [{ at: 3s, partition: [oak], for: 20s }]`);

  test('agree with their traces', () => expect(checkCauses(recording)).toEqual([]));

  test('cannot be put down to autoheal, nor dated by it', () => {
    const { at_s: healed } = rows.find(({ cause }) => cause === 'autoheal')!;
    expect(judge('auto_acked', { cause: 'autoheal', at_s: healed })).toEqual(['cause differs from trace']);
    expect(judge('auto_acked', { at_s: healed })).toEqual(['time differs from trace']);
  });

  test('do not explain the messages that were still queued', () => {
    expect(judge('autoheal', { cause: 'auto_acked' })).toEqual(['cause differs from trace']);
    expect(judge('autoheal', { at_s: 3 })).toEqual(['time differs from trace']);
  });
});

test('a duplicate needs the record of its cause, and the time of a later delivery', () => {
  const { recording, judge } = record(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 3, confirms: true } }
  - { name: packer, consume: { queue: orders, client: java, prefetch: 3, processing_time: 4s } }
chaos: [{ at: 3s, reset_client: packer }]`);
  expect(checkCauses(recording)).toEqual([]);
  expect(judge('channel_lost', { cause: 'published_again' })).toEqual(['cause differs from trace']);
  expect(judge('channel_lost', { at_s: 0 })).toEqual(['time differs from trace']);
});

test('a message that a limit drops before its confirm has that cause', () => {
  const { recording, rows } = record(`rabbitmq: "3.12"
nodes: [oak, elm]
cluster_partition_handling: pause_minority
net_ticktime: 8s
queues: [{ name: orders, declare_on: oak }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, max-length: 5 } }]
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 25s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: oak } }
chaos: [{ at: 3s, partition: [elm], for: 30s }]`);
  expect(rows).toContainEqual(expect.objectContaining({ outcome: 'unconfirmed', cause: 'dropped_by_limit' }));
  expect(checkCauses(recording)).toEqual([]);
});

test('a dead letter that goes straight to a consumer with automatic acks has arrived', () => {
  const { recording, rows } = record(`rabbitmq: "4.2"
nodes: [oak, elm]
net_ticktime: 8s
queues:
  - { name: orders, declare_on: oak }
  - { name: later, declare_on: oak, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
workloads:
  - { name: till, publish: { routing_key: later, via: oak, rate: 1/s, stop: 12s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: elm, ack: auto } }
chaos: [{ at: 3s, partition: [elm], for: 20s }]`);
  expect(rows).toContainEqual(expect.objectContaining({ outcome: 'lost', cause: 'auto_acked' }));
  expect(checkCauses(recording)).toEqual([]);
});

test('a message that automatic acks lose is not dated by its later loss in another queue', () => {
  const { recording, rows } = record(`rabbitmq: "3.13"
seed: 99
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
net_ticktime: 10s
exchanges: [{ name: events, type: fanout }]
queues: [{ name: orders, declare_on: mq1 }, { name: audit, declare_on: mq2 }]
bindings: [{ source: events, destination: orders }, { source: events, destination: audit }]
policies: [{ name: ha, pattern: ".", definition: { ha-mode: all } }]
workloads:
  - { name: till, publish: { exchange: events, via: mq1, rate: 2/s, stop: 30s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: mq3, ack: auto } }
  - { name: auditor, consume: { queue: audit, via: mq3 } }
chaos: [{ at: 10s, partition: [mq1], for: 12s }]`);
  const first = rows.filter(({ message }) => message === 'till-20');
  expect(first.map(({ cause }) => cause).toSorted()).toEqual(['auto_acked', 'autoheal']);
  expect(checkCauses(recording)).toEqual([]);
});

test('a message that the reader of a stream sets aside is dated by that move', () => {
  const { recording, rows } = record(`rabbitmq: "4.2"
nodes: [oak]
queues: [{ name: work, type: stream }, { name: failed }]
workloads:
  - { name: till, publish: { routing_key: work, rate: 1/s, stop: 5s, confirms: true } }
  - { name: packer, consume: { queue: work, prefetch: 10, processing_time: 3s, poison: 100%, retry: { attempts: 1 }, error_queue: failed } }`);
  expect(rows).toContainEqual(expect.objectContaining({ outcome: 'parked', cause: 'set_aside' }));
  expect(checkCauses(recording)).toEqual([]);
});

test('a healthy queue of a fan-out does not explain a missing confirm', () => {
  const { recording, rows } = record(`rabbitmq: "4.2"
nodes: [oak, elm]
net_ticktime: 8s
exchanges: [{ name: events, type: fanout }]
queues: [{ name: orders, declare_on: elm }, { name: audit, declare_on: oak }]
bindings: [{ source: events, destination: orders }, { source: events, destination: audit }]
workloads:
  - { name: till, publish: { exchange: events, via: oak, rate: 1/s, stop: 8s, confirms: true, confirm_timeout: 1s } }
  - { name: packer, consume: { queue: orders, via: elm } }
  - { name: auditor, consume: { queue: audit, via: oak, ack: auto } }
chaos: [{ at: 3s, power_off: elm, for: 20s }, { at: 7s, kill_client: till }]`);
  const unconfirmed = rows.filter(({ outcome }) => outcome === 'unconfirmed');
  expect(unconfirmed).not.toEqual([]);
  expect(checkCauses(recording)).toEqual([]);
  const blamingAcks = unconfirmed.map((row) => ({ ...row, cause: 'auto_acked' }));
  expect(checkCauses(recording, blamingAcks)).not.toEqual([]);
});
