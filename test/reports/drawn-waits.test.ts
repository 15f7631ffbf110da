/** Promise: each wait that an answer or its page states took place, and has its own cause. */
import { expect, test } from 'vitest';
import { chartWaits } from '../../reports/views/wait-bars.ts';
import { applyLaws } from '../../bench/laws/laws.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import { summariseWaitCauses } from '../analysis/summarise-wait-causes.ts';

function simulateLawful(text: string) {
  const trial = new AnswerTrial(`name: shop\nrabbitmq: "4.2"\nnodes: [a, b, c]\n${text}`);
  expect(applyLaws(trial, ['observed', 'witnessed']).violations).toEqual([]);
  return { ...trial.report, bars: chartWaits(trial.report) };
}

const writeClients = (type: string, publish: string, consume: string) => `
queues: [{ name: bills, type: ${type}, declare_on: a }]
workloads:
  - { name: till, publish: { routing_key: bills, rate: 1/s, stop: 90s, ${publish} } }
  - { name: biller, consume: { queue: bills, ${consume} } }
`;

test('messages that are gone keep no consumer waiting', () => {
  const { bars } = simulateLawful(`${writeClients('quorum', 'confirms: true', 'start: 10s')}
chaos: [{ at: 5s, rabbitmqctl: purge_queue bills }]`);
  expect(bars).toEqual([]);
});

test('clients that share a stall each have their own cause', () => {
  const { bars } = simulateLawful(`${writeClients('quorum', 'via: a, confirms: true', 'via: a')}
net_ticktime: 8s
chaos: [{ at: 5s, partition: [a], for: 40s }]`);
  expect(bars.map(({ cause }) => /^Client "(\w+)"/.exec(cause)?.[1])).toEqual(['till', 'biller']);
});

test('a cause that was over long before its wait says so', () => {
  const { result } = simulateLawful(`${writeClients('quorum', 'via: [a, b], confirms: true', 'via: c')}
chaos: [{ at: 2s, wipe_disk: b }, { at: 3s, start: b }, { at: 20s, kill: a, for: 15s }]`);
  expect(summariseWaitCauses(result).find(({ kind }) => kind === 'long_wait')).toMatchObject({
    sentence: expect.not.stringContaining('unavailable'),
    cause: expect.stringContaining('only part of the wait'),
  });
});

test('a publisher waits for the queue that is down, whichever got its first message', () => {
  const { result } = simulateLawful(`exchanges: [{ name: sales, type: fanout }]
queues: [{ name: bills, type: quorum }, { name: stock, type: classic, declare_on: c }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: stock }]
workloads: [{ name: till, publish: { exchange: sales, via: a, rate: 1/s, stop: 60s, confirms: true } }]
chaos: [{ at: 5s, power_off: c, for: 30s }]`);
  expect(summariseWaitCauses(result)[0]!.cause).toMatch(/^Queue "stock"/);
});

test('timeouts with answered calls between them are separate outages', () => {
  const { result } = simulateLawful(`queues: [{ name: quotes }]
workloads:
  - { name: web, rpc: { role: client, queue: quotes, rate: 1/s, stop: 90s, timeout: 2s } }
  - { name: pricer, rpc: { role: server, queue: quotes } }
chaos: [{ at: 5s, restart_client: pricer, downtime: 20s }, { at: 60s, restart_client: pricer, downtime: 10s }]`);
  expect(result.scorecard.outage.seconds).toBeCloseTo(20, -1);
});

test('a restart ends the freeze of a client', () => {
  const { result } = simulateLawful(`${writeClients('quorum', 'confirms: true', 'prefetch: 5')}
chaos: [{ at: 5s, freeze_client: biller }, { at: 20s, restart_client: biller, grace: 5s }]`);
  expect(result.scorecard).toMatchObject({ stuck: 0, outage: { end: 'recovered' } });
});

test('publishes that a killed node never read go back to the alarm that blocked them', () => {
  const { result } = simulateLawful(`${writeClients('quorum', 'via: b, confirms: false', 'via: a')}
chaos: [{ at: 5s, fill_memory: b, for: 30s }, { at: 30s, kill: b, for: 5s }]`);
  expect(result.answer.chain!.links.flatMap(({ key, fault }) => (key && fault?.time) || [])).toEqual([5, 30]);
});

test('a limit that a step sets is named as the key of a policy', () => {
  const { result } = simulateLawful(`${writeClients('classic', 'confirms: true', 'start: 60s')}
chaos: [{ at: 5s, rabbitmqctl: "set_policy cap bills '{\\"max-length\\": 20}'" }]`);
  expect(result.answer.chain!.links.flatMap(({ settings }) => settings)).toContainEqual(
    expect.objectContaining({ key: 'max-length', value: '20' }),
  );
});
