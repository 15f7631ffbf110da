// Promise: "Why" names what began a harm, and not what merely happened while it lasted.
import { expect, test } from 'vitest';
import type { ScorecardColumn } from '../../../../sim/analysis/result/scorecard-columns.ts';
import { listClaims } from '../../../../sim/analysis/causes/chain/blame.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { findProblemLink } from '../../../../sim/analysis/causes/chain/shorten.ts';
import { assignBlame } from '../../../../sim/analysis/diagnosis/assign-blame.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';
import { describeRun } from '../../../../sim/output/describe-run.ts';

const load = (text: string) => loadText('case.yaml', `name: case\nnodes: [mq1, mq2, mq3]${text}`)[0]!;
const run = (text: string): RunResult => simulate(load(text)).result;
const listKeyLinks = ({ answer }: RunResult) => answer.chain!.links.filter(({ key }) => key);
const findCause = ({ answer }: RunResult, name: ScorecardColumn) => findMainCause(answer, name)!;
const listFaults = (result: RunResult, column: ScorecardColumn) =>
  findCause(result, column).faults.map(({ text }) => text);

test('publishes that a reset lost are due to it, even while the node monitor waits for a silent node', () => {
  const result = run(`
links: [{ between: all, latency: 20ms }]
queues: [{ name: jobs, type: quorum, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq3, rate: 50/s, messages: 60, start: 1s, confirms: true, confirm_timeout: never } }
chaos: [{ at: 1932ms, power_off: mq2 }, { at: 2010ms, reset: [mq1, mq3] }]
settle: 90s`);
  for (const column of ['unconfirmed', 'outage'] as const)
    expect(listFaults(result, column)).toEqual(['The connection between mq1 and mq3 was reset.']);
});

test('a brief freeze during the outage of a queue does not explain what its publisher could not send', () => {
  const result = run(`
rabbitmq: "4.3"
queues: [{ name: events, declare_on: mq1, arguments: { x-queue-type: stream, x-initial-cluster-size: 2 } }]
workloads: [{ name: web, publish: { routing_key: events, via: mq1, rate: 20/s, stop: 120s, confirms: true } }]
chaos:
  - { at: 10s, kill: mq2 }
  - { at: 15s, rabbitmq-streams: restart_stream events, on: mq1 }
  - { at: 45640ms, freeze: mq1, for: 20ms }
  - { at: 70s, start: mq2 }
settle: 30s`);
  expect(listFaults(result, 'unconfirmed')).toEqual([expect.stringContaining('restart_stream')]);
});

test('a node that waits for tables does so because of the peer that went down after it', () => {
  const result = run(`
chaos: [{ at: 2s, kill: mq3 }, { at: 5s, power_off: mq1 }, { at: 10s, start: mq3 }]
settle: 20s`);
  expect(listFaults(result, 'ends')).toEqual(['mq1 lost power.']);
});

test.each([
  [['mq1', 'mq2', 'mq3'], true],
  [['mq1'], false],
])('restarts of %j, which leave a client without a host, name a lost quorum: %s', (nodes, isLost) => {
  const result = run(`
rabbitmq: "4.2"
queues: [{ name: jobs, type: quorum }]
workloads: [{ name: web, publish: { routing_key: jobs, via: [${nodes.join()}], rate: 2/s, stop: 30s, confirms: true } }]
chaos: [${nodes.map((node) => `{ at: 5s, rolling_restart: [${node}], downtime: 15s }`).join()}]`);
  const kinds = listKeyLinks(result).map(({ kind }) => kind);
  expect(kinds).toContain('wait_server');
  expect(kinds.includes('found_lostQuorum')).toBe(isLost);
});

test('an impact that came before every fault that the reruns leave gives way to what followed from them', () => {
  const scenario = load(`
queues: [{ name: jobs, type: classic, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 60s, confirms: true } }]
chaos:
  - { at: 5s, kill: mq1, for: 25s }
  - { at: 29s, fill_disk: mq2, for: 25s }`);
  const run = simulate(scenario);
  const { result, faults = [] } = run;
  expect(findProblemLink(result.answer.chain!.links)!.time).toBeLessThan(29);
  const needed = new Map(listClaims(result, scenario.workloads).map((claim) => [claim, [7]]));
  const blame = assignBlame(result, faults, needed, { confirmed: true, findChainWithout: () => undefined });
  const blamed = describeRun(run, { blame }).result;
  const cause = findCause(blamed, 'outage');
  expect(cause.faults.map(({ line }) => line)).toEqual([7]);
  expect(findProblemLink(blamed.answer.chain!.links)!.time).toBeGreaterThanOrEqual(29);
  expect(listKeyLinks(blamed).find(({ role }) => role === 'impact')?.text).toBe(cause.text);
});
