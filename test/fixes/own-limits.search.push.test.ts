// A workload can run into a limit without any fault. The answer then cites that limit, and shows the run without it.
import { expect, test } from 'vitest';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { parse } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

function advise(text: string) {
  const [scenario] = parse(`name: limits\nrabbitmq: "4.1"\nnodes: [mq1]\n${text}`);
  const { answer, availability } = findFix(scenario!, simulate(scenario!)).result;
  const cited = answer.chain!.links.flatMap(({ settings }) => settings.map(({ path }) => path));
  return {
    cited,
    set: answer.do_this!.set,
    chosen: answer.do_this!.choice?.set,
    latencyMax: availability.end_to_end_latency_max,
  };
}

const forwardTo = (queue: string): string =>
  `x-dead-letter-exchange: "", x-dead-letter-routing-key: ${queue}`;

test('a job that outlasts the consumer timeout has a latency, so finishing it does not rank as slower', () => {
  const { set, latencyMax } = advise(`config: { consumer_timeout: 60000 }
queues: [{ name: renders }]
workloads:
  - { name: studio, publish: { routing_key: renders, messages: 1 } }
  - { name: farm, consume: { queue: renders, prefetch: 1, processing_time: 3m } }
settle: 10m`);
  expect(latencyMax).toBeCloseTo(180, 0);
  expect(set).toEqual([expect.stringMatching(/^config\.consumer_timeout=/)]);
});

test.each(['classic', 'quorum'])(
  'the expiry of a %s queue without consumers is removed, not raised',
  (type) => {
    const { cited, set, chosen } = advise(`queues:
  - { name: mails }
  - { name: later, type: ${type}, arguments: { x-message-ttl: 1000, x-expires: 3000, ${forwardTo('mails')} } }
workloads:
  - { name: site, publish: { routing_key: later, rate: 1/s, stop: 8s } }
  - { name: mailer, consume: { queue: mails } }
settle: 5s`);
    expect(cited).toContain('queues.later.arguments.x-expires');
    expect([set, chosen]).toEqual([undefined, ['queues.later.arguments.x-expires=!unset']]);
  },
);

test('a dead-letter cycle is traced to the TTL with which it begins', () => {
  const { cited, set, chosen } = advise(`queues:
  - { name: scans, arguments: { x-message-ttl: 3000, ${forwardTo('again')} } }
  - { name: again, arguments: { x-message-ttl: 8000, ${forwardTo('scans')} } }
workloads:
  - { name: desk, publish: { routing_key: scans, messages: 12 } }
  - { name: reader, consume: { queue: scans, prefetch: 1, processing_time: 1s } }
settle: 30s`);
  expect(cited).toContain('queues.scans.arguments.x-message-ttl');
  expect([set, chosen]).toEqual([undefined, ['queues.scans.arguments.x-message-ttl=!unset']]);
});
