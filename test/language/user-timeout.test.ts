// py-amqp gives up on data that TCP does not acknowledge (CLI-34). At this rate, a real Celery 5.2 without confirms
// lost six tasks when the packets to its address were dropped.
import { expect, test } from 'vitest';
import { MESSAGE_HANDLING } from '../../sim/catalog/clients/message-handling.ts';
import { simulateResult } from './one-run.ts';

const CLIENTS = Object.keys(MESSAGE_HANDLING).filter((name) => !/^(?:mqtt\.js|stompit|rhea)$/.test(name));

const publish = (client: string, fault: string) =>
  simulateResult(`
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq3 }]
workloads:
  - { name: shop, publish: { client: ${client}, routing_key: jobs, via: [mq1, mq2], rate: 4/s, stop: 9s } }
  - { name: worker, consume: { queue: jobs, via: mq3 } }
chaos: [{ at: 4100ms, ${fault} }]`);

test.each(['power_off: mq1', 'cut_clients: mq1'])(
  'after %s, Celery loses about a second of messages',
  (fault) => {
    const { scorecard, rules } = publish('celery', `${fault}, for: 30s`);
    expect(scorecard.lost).toBeGreaterThanOrEqual(4);
    expect(scorecard.lost).toBeLessThanOrEqual(7);
    expect(rules).toContain('CLI-34');
  },
);

test.each(['freeze: mq1, for: 10s', 'cut_clients: mq1, for: 500ms'])(
  '%s does not end its connection',
  (fault) => {
    const { scorecard, timeline } = publish('celery', fault);
    expect(scorecard.lost).toBe(0);
    expect(timeline.filter(({ event }) => event === 'connection_lost')).toEqual([]);
  },
);

test('no other client leaves a silent node within seconds', () => {
  const leavesEarly = (client: string): boolean =>
    publish(client, 'cut_clients: mq1, for: 4s').timeline.some(({ event }) => event === 'connection_lost');
  expect(CLIENTS.filter(leavesEarly)).toEqual(['celery']);
});
