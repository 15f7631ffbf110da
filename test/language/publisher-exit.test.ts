import { expect, test } from 'vitest';
import { complaintsAbout, runText } from './one-run.ts';

const script = (publish: string, more = ''): string => `rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: script, publish: { routing_key: jobs, exit: true, ${publish} } }
  - { name: worker, consume: { queue: jobs } }
${more}`;

test('CLI-35: what the library has not written is lost, with the exit as its cause', () => {
  const { result, causes } = runText(script('client: amqplib, messages: 5'));
  expect(result.messages).toMatchObject({ published: 5, delivered: 0, unconfirmed_lost: 5 });
  expect(causes.map(({ kind }) => kind)).toEqual(['unwritten_at_exit']);
});

test.each([
  ['confirms', 'confirms: true', 5],
  ['a commit', 'transaction: 2', 5],
  ['its next turn', 'rate: 10/s', 4],
  ['a declaration', 'declare: { durable: true }', 4],
])('a script that waits for %s lets its library write', (_, more, delivered) => {
  const { result } = runText(script(`client: amqplib, messages: 5, ${more}`));
  expect(result.messages).toMatchObject({ delivered, unconfirmed_lost: 5 - delivered });
});

test('a script that has exited neither notices a later failure nor publishes again', () => {
  const { result } = runText(
    script('messages: 5, confirms: true', 'chaos: [{ at: 2s, kill: mq1, for: 1s }]'),
  );
  const events = result.timeline.filter((event) => event['workload'] === 'script');
  expect(events.map(({ event }) => event)).toEqual(['connection_opened']);
  expect(result.messages).toMatchObject({ publishes: 5, confirmed: 5 });
});

test.each([
  ['rate: 5/s', 'requires messages'],
  ['messages: 5, stop: 3s', 'both exit and stop'],
  ['messages: 5, client: go', 'is not modelled'],
])('exit with "%s" is refused', (publish, complaint) => {
  expect(complaintsAbout(script(publish))).toEqual([expect.stringContaining(complaint)]);
});
