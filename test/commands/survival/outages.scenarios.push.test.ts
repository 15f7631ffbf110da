// The grid, its baseline and each of its runs have one outage.
import { expect, test } from 'vitest';
import { drawServiceSetup } from '../../../bench/edits/service-setups.ts';
import { SetupDice } from '../../../bench/planted/dice.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { pickLongerOutage } from '../../../sim/analysis/result/key-metrics.ts';
import { SurvivalGrid } from '../../../sim/commands/survival/grid.ts';
import { measureWorkloadOutage } from '../../../sim/analysis/result/workload-outage.ts';
import { simulate } from '../../simulation.ts';

const PUBLISHERS = [
  {},
  { confirms: false, republish_unconfirmed: false },
  { reconnect: 'never' },
  { reconnect: '200s' },
  { rate: '4/m', stop: '60s' },
];

test.each([...Array(15).keys()])(
  'in random setup %i, the longest outage of all workloads is that of the run',
  (nth) => {
    const dice = new SetupDice(`one outage/${nth}`);
    const setup = drawServiceSetup(dice);
    Object.assign(setup.workloads[0]!.publish!, PUBLISHERS[nth % PUBLISHERS.length]);
    setup.workloads[1]!.consume!['reconnect'] = dice.pick(['1s', '25s', 'never']);
    const grid = new SurvivalGrid(parse(JSON.stringify(setup))[0]!);
    for (const added of dice.shuffle([...grid.faults]).slice(0, 2)) {
      const scenario = grid.stageFault(added);
      const { result } = simulate(scenario);
      const { outage } = result.scorecard;
      const each = scenario.workloads.map((workload) => measureWorkloadOutage(result, [workload]));
      expect(each.reduce(pickLongerOutage).seconds).toBeCloseTo(outage.seconds, 5);
      expect(measureWorkloadOutage(result, scenario.workloads)).toEqual(outage);
    }
  },
);

const JOBS = `name: jobs
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads:
  - { name: api, count: 2, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 9s, confirms: true } }
  - { name: worker, count: 2, consume: { queue: jobs, via: [mq2, mq1], prefetch: 1, reconnect: 15s } }
expect: { survives: any_node }
`;

function runCell(fault: string) {
  const grid = new SurvivalGrid(parse(JOBS)[0]!);
  const run = simulate(grid.stageFault(grid.findFault(fault)));
  const seconds = grid.workloads.map((each) => Math.round(measureWorkloadOutage(run.result, [each]).seconds));
  return { ...run, seconds };
}

test('the pause in which messages pile up is no outage and no fault', () => {
  const { result, faults } = runCell('kill:mq3');
  expect(result.scorecard.outage.seconds).toBeLessThan(1);
  expect(faults).toHaveLength(1);
  expect(result.answer.why).toBe('mq3 was killed.');
});

test('a workload with several instances has its own outage, from the fault on', () => {
  const [api, worker] = runCell('kill:mq2').seconds;
  expect(api).toBeLessThan(2);
  expect(worker).toBe(15);
});

test('staging needs a start and an end', () => {
  expect(() => parse(`${JOBS}chaos: [{ at: 1s, freeze_client: worker, staging: true }]`)).toThrow('"for"');
});

test('a matrix may vary a fault that the grid removes, and a step that it keeps', () => {
  const scenario =
    parse(`${JOBS}chaos: [{ at: 1s, kill: mq1, for: 1s }, { at: 2s, rabbitmqctl: add_vhost a, on: mq2 }]
matrix: { chaos.0.for: [2s, 3s], chaos.1.at: [4s, 5s] }`).at(-1)!;
  const grid = new SurvivalGrid(scenario);
  expect(grid.stageFault(grid.faults[0]!).chaos[0]).toMatchObject({ when: { atUs: 5_000_000 }, forUs: null });
});
