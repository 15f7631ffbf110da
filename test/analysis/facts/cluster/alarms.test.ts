// An alarm is blamed on the step that raised it, whichever other steps are near it in time.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

const FIRST_STEP_LINE = 8;

function runSteps(steps: readonly string[], disks = '', confirms = false) {
  const text = `name: alarm
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10/s, body: 100kB, stop: 60s, confirms: ${confirms} } }
chaos:
${steps.map((step) => `  - { ${step} }`).join('\n')}
${disks}
`;
  return simulate(loadText('alarm.yaml', text)[0]!, { seed: 1 });
}

const KILL = 'at: 11s, kill: rabbit3';

test.each([
  { raisedBy: 'a full disk', steps: ['at: 10s, fill_disk: rabbit1', KILL], step: 0 },
  { raisedBy: 'full memory', steps: ['at: 10s, fill_memory: rabbit2', 'at: 10s, kill: rabbit3'], step: 0 },
  {
    raisedBy: 'a new limit',
    steps: ['at: 10s, rabbitmqctl: set_disk_free_limit 900GB, on: rabbit2', 'at: 10s, kill: rabbit3'],
    step: 0,
  },
  {
    raisedBy: 'a disk that is still full at a restart',
    steps: ['at: 5s, kill: rabbit2', 'at: 6s, fill_disk: rabbit2', 'at: 30s, start: rabbit2'],
    step: 1,
  },
  {
    raisedBy: 'the second of two faults, after the first alarm ended with its node',
    steps: ['at: 5s, fill_memory: rabbit3', KILL, 'at: 15s, fill_memory: rabbit2'],
    step: 2,
  },
])('the cause and the stall name the step of an alarm raised by $raisedBy', ({ steps, step }) => {
  const result = runSteps(steps).result;
  const { causes } = result;
  const waitCauses = summariseWaitCauses(result);
  const line = FIRST_STEP_LINE + step;
  expect(causes.find(({ hazard }) => hazard === 'HAZ-55')?.fault?.line).toBe(line);
  expect(waitCauses.map(({ fault }) => fault?.line)).toContain(line);
});

test('no step is blamed for a disk that messages fill', () => {
  const { history, result } = runSteps(['at: 8s, kill: rabbit3'], 'disks: { rabbit1: { free: 60MB } }', true);
  expect(history.alarms.all).toMatchObject([{ node: 'rabbit1', resource: 'disk' }]);
  expect(history.at(history.alarms.all[0]!.because)).toMatchObject({ kind: 'shortage', because: 0 });
  const blocked = summariseWaitCauses(result).filter(({ hazard }) => hazard === 'HAZ-55');
  expect(blocked.map(({ fault }) => fault)).toEqual([undefined]);
});

test('an alarm ends with its node', () => {
  const { history } = runSteps(['at: 5s, fill_memory: rabbit3', KILL]);
  expect(history.alarms.all).toMatchObject([{ node: 'rabbit3', untilUs: 11_000_000 }]);
});
