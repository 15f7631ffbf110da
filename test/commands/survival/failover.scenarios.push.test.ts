/** Which clients run through an added fault, and which of them lack a failover. */
import { describe, expect, test } from 'vitest';
import { drawIndependentSetup, drawPairs } from '../../../bench/checks/draw-setups.ts';
import { checkJoinedSurvival, compareRates, judgeAlone } from '../../../bench/checks/survival.ts';
import { judgeCellRun, SurvivalGrid } from '../../../sim/commands/survival/index.ts';
import { loadText, simulate } from '../../simulation.ts';
import { inFolder } from '../../file-folder.ts';

const ALL = 'via: [mq2, mq3, mq1]';
const publish = (keys: string, name = 'shop', queue = 'orders'): string =>
  `{ name: ${name}, publish: { routing_key: ${queue}, confirms: true, ${keys} } }`;
const consume = (keys: string, name = 'packer', queue = 'orders'): string =>
  `{ name: ${name}, consume: { queue: ${queue}, ${keys} } }`;

function killSecondNode(workloads: readonly string[], { type = 'quorum', limits = '{}' } = {}) {
  const text = `name: failover
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: ${type}, declare_on: mq2 }, { name: mails, type: quorum }]
workloads: [${workloads.join(', ')}]
expect: { survives: any_node, under_faults: ${limits} }`;
  const grid = new SurvivalGrid(loadText('failover.yaml', text)[0]!);
  const added = grid.findFault('kill:mq2');
  const { state, withoutFailover } = judgeCellRun(grid, added, simulate(grid.stageFault(added)), []);
  return [state, ...withoutFailover];
}

describe.each(['0.005/s', '0.1/s', '2/s'])('at %s', (rate) => {
  const traffic = `rate: ${rate}, stop: 40s`;
  const shop = publish(`${traffic}, ${ALL}, buffer: outbox`);
  const lazy = `${traffic}, client: spring, republish_unconfirmed: true`;

  test.each<[string, readonly string[], readonly string[]]>([
    ['all have several addresses', [shop, consume(ALL)], ['passed']],
    ['a consumer has one', [shop, consume('via: mq2')], ['failed', 'packer']],
    ['a publisher has one', [publish(`${traffic}, via: mq2`), consume(ALL)], ['failed', 'shop']],
    ['a lazy publisher has one', [publish(`${lazy}, via: mq2`), consume(ALL)], ['failed', 'shop']],
    ['a lazy publisher has several', [publish(`${lazy}, ${ALL}`), consume(ALL)], ['passed']],
    ['a consumer reconnects too late', [shop, consume(`${ALL}, reconnect: 90s`)], ['failed', 'packer']],
    ['a competitor does the work', [shop, consume('via: mq2'), consume('via: mq3', 'rival')], ['passed']],
    [
      'only the successor has one',
      [shop, consume(`${ALL}, stop: 20s`, 'blue'), consume('via: mq2, start: 10s')],
      ['failed', 'packer'],
    ],
    [
      'only the predecessor has one',
      [shop, consume('via: mq2, stop: 20s', 'blue'), consume(`${ALL}, start: 10s`)],
      ['passed'],
    ],
  ])('%s', (_, workloads, outcome) => {
    expect(killSecondNode(workloads)).toEqual(outcome);
  });

  test('the consumer of a queue with one replica has no failover, or else its publisher', () => {
    expect(killSecondNode([shop], { type: 'classic' })).toEqual(['failed', 'shop']);
    expect(killSecondNode([shop, consume(ALL)], { type: 'classic' })).toEqual(['failed', 'packer']);
  });

  test.each([
    ['{ outage: "< 30s" }', 'failed'],
    ['{ kill: { outage: "< 30s" } }', 'failed'],
    ['{ outage: "< 5m" }', 'failed'],
    ['{ kill: { outage: "< 5m" } }', 'accepted'],
    ['{ outage: any }', 'accepted'],
  ])('under %s, the lack of a failover is %s', (limits, state) => {
    expect(killSecondNode([shop, consume('via: mq2')], { limits })).toEqual([state, 'packer']);
  });
});

test('pairs of clients that stop at different times all run through the fault', () => {
  const workloads = [
    publish(`rate: 1/s, stop: 30s, ${ALL}, buffer: outbox`),
    consume(`${ALL}, stop: 40s`),
    publish(`rate: 1/s, stop: 60s, ${ALL}, buffer: outbox`, 'till', 'mails'),
    consume(`${ALL}, stop: 70s`, 'mailer', 'mails'),
  ];
  expect(killSecondNode(workloads)).toEqual(['passed']);
});

test('a backlog that the file allows behind a stopped consumer is no lack of a failover', () => {
  const workloads = [publish(`rate: 1/s, stop: 30s, ${ALL}, buffer: outbox`), consume(`${ALL}, stop: 10s`)];
  expect(killSecondNode(workloads, { limits: '{ stuck: any }' })).toEqual(['accepted']);
  expect(killSecondNode(workloads, { limits: '{ stuck: any, outage: "< 30s" }' })).toEqual(['failed']);
});

test('joined setups fail exactly if one of them fails alone', () => {
  const folder = inFolder('');
  // The first two have handovers and are sound. The publisher of the third has one address.
  const setups = [1, 9, 6].map((index) => judgeAlone(drawIndependentSetup(1, index), 1, folder)!);
  expect(setups.map(({ survives }) => survives)).toEqual([true, true, false]);
  expect(drawPairs(1, setups, 3).flatMap(([a, b]) => checkJoinedSurvival(a, b, folder) ?? [])).toEqual([]);
});

test.each([0, 6, 9])('drawn setup %i lacks the same failovers at each rate', (index) => {
  expect(compareRates(drawIndependentSetup(1, index)).problem).toBeNull();
});
