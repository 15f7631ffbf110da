// Promise: the answer gives a cause only for the time at which it held, keeps it afterwards, and states each fact once.
import { describe, expect, test } from 'vitest';
import { checkAnswer } from '../../../../bench/checker/check.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { describeOutcome } from '../../../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../../../sim/output/document/terminal/render-terminal.ts';
import { loadText } from '../../../simulation.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { listCauses } from '../../problem-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

/** The answer, which the checker has verified, its key links, and its first screen on one line. */
function explain(text: string) {
  const recording = new RunRecording(loadText('depot.yaml', `name: depot\n${text}`)[0]!);
  const { result } = recording.run;
  const { answer } = result;
  expect(checkAnswer(answer, recording)).toEqual([]);
  const links = answer.chain?.links.filter(({ key }) => key) ?? [];
  const screen = renderTerminal(describeOutcome(result)).replaceAll(/\s+/g, ' ');
  return {
    ...answer,
    result,
    causes: listCauses(answer),
    links,
    kinds: links.map(({ kind }) => kind),
    screen,
  };
}

describe('an obstacle that has ended', () => {
  test.each(['kill: oak', 'kill: [oak, elm]'])(
    'is not blamed for the backlog that a stream reader skipped after %s',
    (fault) => {
      const { causes, screen } = explain(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: scans, type: stream, declare_on: oak }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: ash, rate: 4/s, stop: 15s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: [oak, ash], prefetch: 2, processing_time: 1s, heartbeat: 5s } }
chaos: [{ at: 20s, ${fault}, for: 15s }]`);
      expect(causes[0]).toMatchObject({
        outcome: 'dropped',
        kind: 'found_began_behind',
        settings: [{ key: 'track_offset', value: 'false' }],
      });
      expect(screen).not.toMatch(/lost quorum|lost track/);
      expect(screen).not.toMatch(/At the end.* stuck/);
    },
  );

  test('only explains the beginning of a wait that goes on for no recorded reason', () => {
    const result = simulateResult(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: scans, type: stream, declare_on: oak }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: ash, rate: 4/s, stop: 15s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: [oak, ash], prefetch: 2, processing_time: 1s, arguments: { x-stream-offset: 5s } } }
chaos: [{ at: 20s, kill: [oak, elm], for: 15s }]`);
    const impact = result.answer.chain!.links.find(({ role }) => role === 'impact')!;
    expect(impact.ended_at).toBeGreaterThan(35);
    expect(impact.text).toMatch(/lost quorum.* no record shows why the wait went on\.$/);
    expect(renderTerminal(describeOutcome(result))).not.toContain('At the end');
  });
});

test.each([
  [
    'feeds',
    'src-uri: "amqp://", src-queue: inbox, dest-uri: "amqp://elm", dest-queue: scans',
    'inbox',
    'fir',
    'scans',
    'ash',
    /missed a leader change/,
  ],
  [
    'reads',
    'src-uri: "amqp://elm", src-queue: scans, dest-uri: "amqp://", dest-queue: inbox',
    'scans',
    'oak',
    'inbox',
    'fir',
    /lost track of the consumers on elm/,
  ],
])('a stream forgets the channel of a shovel that %s it', (_, shovel, from, entry, to, exit, cause) => {
  const { why } = explain(`rabbitmq: "4.2"
nodes: { oak: { cluster: core }, elm: { cluster: core }, ash: { cluster: core }, fir: { cluster: edge } }
net_ticktime: 8s
queues: [{ name: scans, type: stream, declare_on: oak }, { name: inbox, cluster: edge }]
parameters: [{ component: shovel, name: mover, cluster: edge, value: { ${shovel}, src-prefetch-count: 5 } }]
workloads:
  - { name: gate, publish: { routing_key: ${from}, via: ${entry}, rate: 1/s, start: 2s, stop: 90s, confirms: true } }
  - { name: tally, consume: { queue: ${to}, via: ${exit}, prefetch: 5 } }
chaos: [{ at: 5s, partition: [[elm], [oak, ash]], for: 20s }, { at: 40s, rabbitmq-streams: restart_stream scans, on: oak }]`);
  expect(why).toMatch(cause);
});

describe('after the outage has ended, "Why" still has', () => {
  test.each([
    ['rabbitmqctl: stop, on: oak }, { at: 20s, start: oak', '{"ha-mode":"all"}'],
    ['kill: oak, for: 15s', '{"ha-mode":"all","ha-promote-on-failure":"when-synced"}'],
  ])('the unsynchronised mirror, after %s', (fault, policy) => {
    const { why } = explain(`rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: scans, declare_on: oak, backlog: 20 }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: elm, rate: 2/s, stop: 40s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: elm, start: 45s } }
chaos: [{ at: 1s, rabbitmqctl: 'set_policy ha scans ''${policy}''' }, { at: 5s, ${fault} }]
expect: { refused: 0 }`);
    expect(why).toMatch(/had no synchronised mirror.*had no leader, so elm nacked/);
  });

  test('the 404 that closed the channel of a consumer', () => {
    const { causes } = explain(`rabbitmq: "3.8"
nodes: [oak, elm]
queues: [{ name: scans, declare_on: oak }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: elm, rate: 1/s, stop: 60s } }
  - { name: tally, consume: { client: java, queue: scans, via: [oak, elm] } }
chaos: [{ at: 10s, kill: oak, for: 15s }]`);
    expect(causes.find(({ outcome }) => outcome === 'stuck')!.decided_by!.text).toMatch(/404 .*home node/);
  });

  test('the deadlock of OrderedReady', () => {
    const { screen, at_end: atEnd = [] } = explain(`rabbitmq: "3.8"
nodes: { kind: StatefulSet, operator: "1.4", replicas: 3 }
queues: [{ name: scans, type: quorum }]
workloads:
  - { name: gate, publish: { routing_key: scans, rate: 1/s, stop: 4m, confirms: true } }
  - { name: tally, consume: { queue: scans } }
chaos: [{ at: 10s, kubectl: delete pod --all }, { at: 3m, apply: { podManagementPolicy: Parallel } }]`);
    expect(atEnd).toEqual([]);
    expect(screen).toContain('(OrderedReady)');
  });

  test('the heartbeat that is longer than the idle timeout of a proxy', () => {
    const { chain } = explain(`nodes: [oak]
config: { heartbeat: 300 }
queues: [{ name: scans }]
proxies: [{ name: edge, options: [timeout client 30s, timeout server 30s] }]
workloads:
  - { name: gate, publish: { client: java, routing_key: scans, via: edge, rate: 0.031/s, stop: 10m, heartbeat: 300s } }
  - { name: tally, consume: { queue: scans, via: oak } }`);
    expect(chain!.factors).toMatchObject([{ settings: [{ key: 'heartbeat', value: '300s' }] }]);
  });
});

test('one net tick gives up on all silent peers, although the node logs them one by one', () => {
  const { chain } = explain(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
net_ticktime: 8s
queues: [{ name: scans, type: quorum, declare_on: oak }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: oak, rate: 1/s, stop: 50s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: elm } }
chaos: [{ at: 5s, partition: [oak], for: 40s }]`);
  expect(chain!.links.map(({ text }) => text)).toContain('oak declared ash and elm down.');
});

const FAN_OUT = `nodes: [oak, elm, ash]
exchanges: [{ name: bus, type: fanout }]
bindings: [{ source: bus, destination: scans }, { source: bus, destination: bills }]
`;

test('each fault that destroyed messages is named', () => {
  const { causes, screen } = explain(`rabbitmq: "4.2"
${FAN_OUT}queues: [{ name: scans, declare_on: elm }, { name: bills, declare_on: oak }]
workloads:
  - { name: gate, publish: { exchange: bus, via: oak, rate: 4/s, stop: 25s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: oak, start: 45s } }
  - { name: clerk, consume: { queue: bills, via: oak, retry: { attempts: 2, delay: 50ms } } }
chaos: [{ at: 4s, dependency_down: clerk, for: 9s }, { at: 25s, power_off: elm, for: 10s }]`);
  const faults = causes
    .filter(({ outcome }) => outcome === 'lost' || outcome === 'dropped')
    .flatMap(({ outcome, faults: own }) => own.map(({ time }) => [outcome, time]));
  expect(faults).toEqual([
    ['lost', 25],
    ['dropped', 4],
  ]);
  expect(screen).toMatch(
    /Why .*elm lost power.* for "clerk" were dropped 0:04 A dependency of "clerk" was down/,
  );
});

test('two faults that destroy messages in the same way are both named, also if they share a line', () => {
  const { causes } = explain(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: scans, declare_on: elm }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: oak, rate: 1/s, stop: 25s, persistent: false, confirms: true } }
  - { name: tally, consume: { queue: scans, via: oak, start: 50s } }
chaos: [{ at: 10s, kill: elm, for: 2s }, { at: 30s, kill: [elm, ash], for: 2s }]`);
  const { faults } = causes.find(({ outcome }) => outcome === 'lost')!;
  expect(faults.map(({ time }) => time)).toEqual([10, 30]);
});

test('the chain follows the fault that lost most messages, and the other fault is named', () => {
  const { links, screen } = explain(`rabbitmq: "4.0"
nodes: [oak, elm, ash]
queues: [{ name: scans, type: quorum, declare_on: elm }]
proxies: [{ name: door, balance: first, check: inter 2s fall 3 rise 2 }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: door, rate: 5/s, stop: 60s, heartbeat: 10s } }
  - { name: tally, consume: { queue: scans, via: ash, prefetch: 10 } }
chaos: [{ at: 10s, kill: door, for: 12s }, { at: 30s, power_off: oak, for: 30s }]`);
  expect(links.flatMap(({ fault }) => fault?.time ?? [])).toEqual([30]);
  expect(screen).toContain('goes back to the step at 0:10: door was killed');
});

test('messages are stuck because their consumer gave up, whatever a partition did afterwards', () => {
  const { causes, ...answer } = explain(`rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues: [{ name: scans, type: quorum, declare_on: oak }]
proxies: [{ name: door }]
workloads:
  - { name: gate, publish: { client: symfony, routing_key: scans, via: door, rate: 1/s, start: 1s, stop: 60s } }
  - { name: tally, consume: { client: symfony, queue: scans, via: elm } }
chaos: [{ at: 5s, partition: [oak], for: 40s }]`);
  const gaveUp = { kind: 'client_stopped', actor: 'tally' };
  expect(causes.find(({ outcome }) => outcome === 'stuck')).toMatchObject(gaveUp);
  expect([findMainCause(answer, 'stuck'), findMainCause(answer, 'outage')]).toMatchObject([gaveUp, gaveUp]);
});

test.each(['quorum', 'classic'])('a full %s queue leads back to the consumer that froze', (type) => {
  const { links } = explain(`rabbitmq: "4.3"
nodes: [oak, elm, ash]
queues: [{ name: scans, type: ${type}, declare_on: elm, arguments: { x-max-length: 20, x-overflow: reject-publish } }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: elm, rate: 5/s, stop: 40s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: ash, prefetch: 5 } }
chaos:
  - { at: 3s, kill: oak, for: 2s }
  - { at: 15s, freeze_client: tally, for: 15s }`);
  expect(links.flatMap(({ fault }) => fault?.time ?? [])).toEqual([15]);
  expect(links.at(-1)!.text).toContain('length limit');
});

test('nacked outputs outside the chain name the delivery limit that dropped their input', () => {
  const { causes, screen } = explain(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: scans, type: quorum, declare_on: oak }, { name: totals, type: classic, declare_on: ash }]
workloads:
  - { name: gate, publish: { routing_key: scans, via: oak, rate: 3/s, stop: 25s, confirms: true } }
  - { name: tally, service: { queue: scans, via: oak, prefetch: 10, publish: { routing_key: totals, confirms: true, persistent: false } } }
  - { name: clerk, consume: { queue: totals, via: elm, prefetch: 1, processing_time: 2s } }
chaos: [{ at: 15s, kill: ash, for: 3s }]`);
  expect(causes.find(({ kind }) => kind === 'found_home_refused')).not.toHaveProperty('in_chain');
  expect(screen).toMatch(
    /nacked these messages\. [^:]+ until queue "scans" dropped it at its delivery limit/,
  );
});

describe('the headline', () => {
  test('leads with the whole loss of two queues', () => {
    const { result, statements } = explain(`rabbitmq: "4.2"
nodes: [oak]
queues: [{ name: scans }, { name: bills }]
workloads:
  - { name: gate, publish: { routing_key: scans, rate: 5/s, stop: 12s, confirms: true } }
  - { name: till, publish: { routing_key: bills, rate: 3/s, stop: 12s, confirms: true } }
  - { name: tally, consume: { queue: scans, start: 30s } }
  - { name: clerk, consume: { queue: bills, start: 30s } }
chaos: [{ at: 13s, power_off: oak, for: 5s }]`);
    const counts = /^(\d+) .*: (\d+) of \d+ at "tally" and (\d+) of \d+ at "clerk"\.$/.exec(
      statements[0]!.text,
    );
    const [whole, ...parts] = counts!.slice(1).map(Number);
    expect([whole, parts[0]! + parts[1]!]).toEqual([result.scorecard.lost, result.scorecard.lost]);
  });

  test('names the only subscriber that missed unconfirmed messages', () => {
    const { statements } = explain(`rabbitmq: "3.13"
${FAN_OUT}cluster_partition_handling: pause_minority
queues: [{ name: scans, declare_on: elm }, { name: bills, declare_on: oak }]
policies: [{ name: ha, pattern: ".*", apply-to: queues, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: gate, publish: { exchange: bus, via: [oak, elm, ash], rate: 1/s, stop: 110s, confirms: true } }
  - { name: tally, consume: { queue: scans, via: [oak, elm, ash], prefetch: 5 } }
  - { name: clerk, consume: { queue: bills, via: [ash, elm], prefetch: 5 } }
chaos: [{ at: 10s, partition: [oak], for: 90s }]`);
    expect(statements[0]!.text).toContain('were not confirmed, and consumer "clerk" missed them.');
  });
});

test('a requeue loop makes its service late, and all rows count its repeats', () => {
  const { causes, screen } = explain(`rabbitmq: "4.2"
${FAN_OUT}queues: [{ name: intake, type: quorum, declare_on: oak, arguments: { x-quorum-initial-group-size: 1 } }, { name: scans, declare_on: elm }, { name: bills, declare_on: oak }]
workloads:
  - { name: gate, publish: { routing_key: intake, via: oak, rate: 1/s, stop: 70s, confirms: true } }
  - { name: sorter, service: { queue: intake, via: oak, prefetch: 10, processing_time: 100ms, publish: { exchange: bus, confirms: true } } }
  - { name: tally, consume: { queue: scans, via: oak } }
  - { name: clerk, consume: { queue: bills, via: oak } }
chaos: [{ at: 5s, kill: elm, for: 60s }]`);
  expect(causes.find(({ outcome }) => outcome === 'late')).toMatchObject({
    service: 'sorter',
    kind: 'found_repeated_work',
  });
  expect(screen).toMatch(/sorter [^"]+ \d+ repeats.* clerk [^"]+ \d+ repeats/);
  expect(screen).not.toMatch(/[●↳] \d+ duplicates/);
});

test('waits with one cause share a line', () => {
  const { screen } = explain(`rabbitmq: "4.2"
${FAN_OUT}queues: [{ name: scans, declare_on: oak }, { name: bills, declare_on: oak }]
workloads:
  - { name: gate, publish: { exchange: bus, via: oak, rate: 2/s, stop: 60s, confirms: true, buffer: outbox } }
  - { name: tally, consume: { queue: scans, via: oak } }
  - { name: clerk, consume: { queue: bills, via: oak } }
chaos: [{ at: 10s, freeze: oak, for: 30s }]`);
  expect(screen.match(/got no response from oak/g)).toHaveLength(1);
  expect(screen).toMatch(/Why "\w+", "\w+" and "\w+" waited 30 to 31 s /);
});

const twoConsumers = (keys: string, chaos: string): string => `rabbitmq: "4.2"
${FAN_OUT}queues: [{ name: scans, type: quorum, declare_on: oak }, { name: bills, type: quorum, declare_on: oak }]
workloads:
  - { name: gate, publish: { exchange: bus, via: elm, rate: 2/s, stop: 60s, confirms: true, buffer: outbox } }
  - { name: tally, ${keys}consume: { queue: scans, via: oak } }
  - { name: clerk, ${keys}consume: { queue: bills, via: oak } }
chaos: [${chaos}]`;

test('a shared line agrees with its subjects, and cites the setting of each', () => {
  const { screen } = explain(twoConsumers('', '{ at: 10s, kill: oak, for: 30s }'));
  expect(screen).toMatch(/Why "\w+" and "\w+" waited 33 s /);
  expect(screen).toMatch(/"tally" could not connect to oak, its only address[^(]*\(via: oak, line 9\)/);
  expect(screen).toMatch(/"clerk" could not connect to oak, its only address[^(]*\(via: oak, line 10\)/);
});

test('the instances of workloads share a line too', () => {
  const { screen } = explain(twoConsumers('count: 2, ', '{ at: 10s, freeze: oak, for: 30s }'));
  expect(screen).toMatch(/Why "\w+" and "\w+" waited 30 s /);
  expect(screen.match(/until oak was unfrozen/g)).toHaveLength(1);
});

test('"At the end" does not repeat the stuck messages of the headline', () => {
  const { at_end: atEnd, screen } = explain(
    twoConsumers('', '{ at: 10s, partition: [oak], for: 30s }, { at: 50s, kill: [elm, ash] }'),
  );
  expect(atEnd!.map(({ kind }) => kind)).toContain('stuck');
  expect(screen).toMatch(/^OUTAGE .* stranded .* At the end: /);
  expect(screen).not.toMatch(/At the end: .* stuck/);
  // The partition is a part of the wait.
  expect(screen).toContain('goes back to the step at 0:10');
  expect(screen).not.toContain('The same problems occur without');
});

test('"At the end" does not repeat the headline', () => {
  const { at_end: atEnd, screen } = explain(`rabbitmq: "3.12"
nodes: [oak, elm, ash]
net_ticktime: 8s
cluster_partition_handling: ignore
chaos: [{ at: 5s, partition: [oak], for: 20s }]`);
  expect(atEnd).toMatchObject([{ kind: 'partitioned' }]);
  expect(screen).toMatch(/^PARTITIONED /);
  expect(screen).not.toContain('At the end');
});

test('a service whose queue is still down when a limit ends the run is not said to have failed to recover', () => {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: scans, declare_on: oak }]
workloads: [{ name: gate, publish: { routing_key: scans, via: elm, rate: 2/s, stop: 60s, confirms: true } }]
chaos: [{ at: 5s, kill: oak, for: 40s }]
limits: { virtual_time: 30s }`);
  const screen = renderTerminal(describeOutcome(result));
  expect(screen).toContain('"gate" was still waiting at the end');
  expect(screen).not.toContain('did not recover');
});
