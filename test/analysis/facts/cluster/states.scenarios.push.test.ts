/** Promise: lanes, key events and causes have the same states, and these are the model's. */
import { expect, test } from 'vitest';
import {
  listClientStates,
  listLeadership,
  listNodeStates,
} from '../../../../sim/analysis/facts/cluster/states.ts';
import { checkLiveStates } from '../../../../bench/laws/live/live.ts';
import { AnswerTrial } from '../../../../bench/laws/trial.ts';
import { bundledPaths } from '../../../../bench/shared/bundled-file.ts';
import { loadFile, simulate } from '../../../simulation.ts';

const S = 1_000_000;
const WEB = '{ name: web, publish: { routing_key: mails, via: a, rate: 1/s, stop: 60s, confirms: true } }';

function simulateJudged(text: string) {
  const trial = new AnswerTrial(`name: states\n${text}`);
  expect(checkLiveStates(trial)).toEqual([]);
  return { ...trial.recording.run, report: trial.report };
}

test('the majority of a queue is that of the members that it had at the time', () => {
  const { result, report } = simulateJudged(`rabbitmq: "4.1"
nodes: [a, b, c, d, e]
queues: [{ name: mails, type: quorum, declare_on: a, members: [a, b, c] }]
workloads: [${WEB}]
chaos: [{ at: 4s, kill: [b, c], for: 25s }, { at: 50s, rabbitmq-queues: add_member mails rabbit@e, on: a }]`);
  const { majorities = [] } = report.queueLanes[0]!;
  expect(majorities.filter(({ withMajority }) => withMajority.length === 0)).toMatchObject([
    { fromUs: 4 * S, members: ['a', 'b', 'c'] },
  ]);
  expect(majorities.at(-1)!.withMajority).toEqual(['a', 'b', 'c', 'e']);
  expect(result.answer.chain!.links.find(({ kind }) => kind === 'found_lostQuorum')).toMatchObject({
    time: 4,
  });
  expect(report.story.find(({ sentence }) => sentence.includes('loses quorum'))).toMatchObject({
    timeUs: 4 * S,
  });
});

test('quorum is lost with the second of three members, although the leader goes later', () => {
  const { result, history } = simulateJudged(`rabbitmq: "4.1"
nodes: [a, b, c]
queues: [{ name: mails, type: quorum, declare_on: a }]
workloads: [${WEB}]
chaos: [{ at: 5s, kill: c }, { at: 15s, kill: b }, { at: 40s, kill: a }]`);
  expect(listLeadership(history, history.queue('mails'))).toEqual([
    { fromUs: 0, untilUs: 15 * S, leaders: ['a'], hasMajority: true },
    { fromUs: 15 * S, untilUs: 40 * S, leaders: ['a'], hasMajority: false },
    { fromUs: 40 * S, untilUs: Infinity, leaders: [], hasMajority: false },
  ]);
  expect(result.answer.chain!.links.find(({ kind }) => kind === 'found_no_majority_at_end')).toMatchObject({
    time: 15,
  });
});

test('a leader that the metadata has forgotten is no side of a split-brain', () => {
  const { history, report } = simulateJudged(`rabbitmq: "3.10"
nodes: [a, b, c]
net_ticktime: 4s
policies: [{ name: ha, pattern: mails, definition: { ha-mode: all } }]
queues: [{ name: mails, declare_on: a }]
chaos: [{ at: 1s, kill: c, for: 30s }, { at: 3s, cut: [a, b], for: 15s }]
settle: 20s`);
  const queue = history.queue('mails');
  expect(queue.replicas.forgotten.lasting()).toHaveLength(1);
  expect(listLeadership(history, queue).filter(({ leaders }) => leaders.length > 1)).toMatchObject([
    { untilUs: queue.replicas.forgotten.all[0]!.fromUs },
  ]);
  const drawn = report.queueLanes[0]!.leaders;
  expect(drawn.filter(({ view = [] }) => view.length > 0).map(({ toUs }) => toUs < 40 * S)).toEqual([
    true,
    true,
  ]);
});

test('a node that starts at the instant at which it has stopped is not stopping from then on', () => {
  const { history, report } = simulateJudged(`nodes: [a]
timings: { app_stop: 6s }
chaos: [{ at: 1s, rabbitmqctl: stop_app }, { at: 3s, rabbitmqctl: start_app }]`);
  expect(listNodeStates(history, 'a').map(({ state }) => state)).toEqual([
    'running',
    'stopping',
    'booting',
    'running',
  ]);
  expect(report.stops!.map(({ toUs }) => toUs < 10 * S)).toEqual([true]);
});

test('each client of a workload has its own connection', () => {
  const { history } = simulateJudged(`nodes: [a, b]
proxies: [{ name: lb, servers: [a, b] }]
queues: [{ name: mails, declare_on: a }]
workloads: [{ name: mailer, count: 2, consume: { queue: mails, via: lb } }]
chaos: [{ at: 5s, kill: b }]`);
  const courses = ['mailer.1', 'mailer.2'].map((client) =>
    listClientStates(history, client)
      .map(({ state, node }) => `${state} ${node}`)
      .join(', '),
  );
  expect(courses.toSorted()).toEqual(['connected a', 'connected b, disconnected b, connected a']);
});

test('a transient queue goes on at its own side after the other side has deleted it', () => {
  const { history } = simulateJudged(`rabbitmq: "3.12"
nodes: [a, b]
net_ticktime: 4s
queues: [{ name: mails, durable: false, declare_on: a }]
chaos: [{ at: 1s, partition: [b], for: 20s }, { at: 30s, kill: a }]`);
  const queue = history.queue('mails');
  expect(queue.deletions[0]!.timeUs).toBeLessThan(21 * S);
  expect(listLeadership(history, queue)[0]).toMatchObject({ fromUs: 0, untilUs: 30 * S, leaders: ['a'] });
});

test('a classic queue that its record outlives is unavailable from the end of its process', () => {
  const [scenario] = loadFile(bundledPaths.find((path) => path.includes('HAZ4-11-'))!);
  expect(simulate(scenario!).result.scorecard.outage.seconds).toBeGreaterThan(100);
});

test('the sides of a partition outlast its cut, until one of them restarts', () => {
  const { report } = simulateJudged(`rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 8s
chaos: [{ at: 2s, partition: [b], for: 20s }, { at: 50s, kill: b, for: 5s }]
settle: 20s`);
  expect(report.partitions[0]).toMatchObject({
    fromUs: 2 * S,
    sides: [['a', 'c'], ['b']],
    partitioned: ['b'],
  });
  expect(report.partitions[0]!.toUs).toBeGreaterThanOrEqual(50 * S);
  expect(report.partitions.at(-1)!.toUs).toBeLessThan(51 * S);
});

test('thousands of reconnects do not change the earlier part of a lane', () => {
  const { report, recording } = new AnswerTrial(`name: crash-loop
rabbitmq: "3.13"
nodes: [a]
queues: [{ name: mails }]
workloads:
  - { name: web, publish: { routing_key: mails, messages: 1, start: 30s } }
  - { name: mailer, consume: { queue: mails, poison: 100%, refuse_with: crash, reconnect: 10ms } }
settle: 60s`);
  expect(recording.events('consumer_died').length).toBeGreaterThan(2_000);
  const { connections, waits } = report.clientLanes[1]!;
  expect(connections[0]!.fromUs).toBeLessThan(S);
  expect(waits.filter(({ fromUs }) => fromUs < 30 * S)).toEqual([]);
});

test('a new mirror outlives the outdated one on its node', () => {
  const { report } = simulateJudged(`rabbitmq: "3.10"
nodes: [a, b, c]
policies: [{ name: ha, pattern: mails, definition: { ha-mode: all, ha-promote-on-failure: when-synced } }]
queues: [{ name: mails, declare_on: a }]
workloads: [${WEB}]
chaos:
  - { at: 3s, rabbitmqctl: stop_app, on: b }
  - { at: 3s, rabbitmqctl: stop_app, on: c }
  - { at: 7s, rabbitmqctl: start_app, on: b }
  - { at: 7s, rabbitmqctl: start_app, on: c }
  - { at: 14s, kill: a, for: 8s }`);
  const { mirrors } = report.queueLanes[0]!;
  // One mirror is left over from before the kill.
  expect(mirrors.filter(({ fromUs, toUs }) => fromUs < 14 * S && toUs > 22 * S)).toHaveLength(1);
  expect(mirrors.filter(({ fromUs, toUs }) => fromUs < 40 * S && toUs > 40 * S)).toHaveLength(2);
});
