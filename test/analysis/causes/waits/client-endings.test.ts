// Each client ends as working, stopped or not recovered, and one that has not recovered is never hidden.
import { describe, expect, test } from 'vitest';
import { describeOutcome } from '../../../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../../../sim/output/document/terminal/render-terminal.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

function run({ consume = '', publish = 'via: mq1', chaos = '', expected = '' }) {
  const [scenario] = loadText(
    'clients.yaml',
    `name: clients
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: tickets, type: quorum, declare_on: mq1 }]
workloads:
  - { name: desk, publish: { routing_key: tickets, rate: 2/s, stop: 40s, confirms: true, ${publish} } }
  - { name: agent, count: 3, consume: { queue: tickets, via: "mq{n}", prefetch: 1, ${consume} } }
chaos: [${chaos}]
${expected}`,
  );
  const { result } = simulate(scenario!);
  const screen = renderTerminal(describeOutcome(result)).replaceAll(/\s+/g, ' ');
  return { ...result, screen };
}

const CRASH = '{ at: 5250ms, kill: mq3, for: 3s }';

test('clients that come back are working, and a publisher that is done has stopped', () => {
  const { clients, scorecard } = run({ chaos: CRASH });
  expect(clients).toEqual({
    desk: 'stopped',
    'agent.1': 'working',
    'agent.2': 'working',
    'agent.3': 'working',
  });
  expect(scorecard.not_recovered).toBe(0);
});

describe('one of three consumers never reconnects', () => {
  const broken = { consume: 'reconnect: never', chaos: CRASH };

  test('it is the headline, although the others do its work', () => {
    const { clients, scorecard, answer, screen } = run(broken);
    expect(clients).toMatchObject({ 'agent.2': 'working', 'agent.3': 'not_recovered' });
    expect(scorecard).toMatchObject({ not_recovered: 1, stuck: 0, lost: 0 });
    expect(screen).toContain('NOT RECOVERED 1 of 3 instances of consumer "agent" stopped working at 0:05');
    expect(answer.chain?.links.map(({ kind }) => kind)).toContain('wait_no_reconnect');
  });

  test('expect can fail on it', () => {
    expect(run({ ...broken, expected: 'expect: { not_recovered: 0 }' }).failures).toMatchObject([
      { observed: 1 },
    ]);
  });

  test('a check fails unless it names the column', () => {
    const check = (named: string) => run({ ...broken, expected: `expect: { ${named} }` });
    expect(check('').failures).toMatchObject([{ expected: 'not_recovered = 0 (by default)' }]);
    expect(check('not_recovered: any').verdict).toBe('passed');
  });
});

test('a consumer whose only node stays down has not recovered, although it keeps trying', () => {
  expect(run({ chaos: '{ at: 5250ms, kill: mq3 }' }).clients?.['agent.3']).toBe('not_recovered');
});

test('a consumer that the scenario stops during an outage has stopped on purpose', () => {
  const { clients } = run({ consume: 'stop: 20s', chaos: '{ at: 5250ms, kill: mq3, for: 30s }' });
  expect(clients?.['agent.3']).toBe('stopped');
});

test('a publisher that loses its connection for good after its last message has not recovered', () => {
  const { clients } = run({ publish: 'via: mq3, messages: 4, reconnect: never', chaos: CRASH });
  expect(clients?.['desk']).toBe('not_recovered');
});

test('a client that has not recovered is on the first screen beside a worse impact', () => {
  const { headline, answer } = run({
    consume: 'reconnect: never',
    publish: 'via: mq3, reconnect: never',
    chaos: CRASH,
  });
  expect(nameHeadline(headline)).toBe('not_published');
  expect(JSON.stringify(answer.at_end)).toContain('agent');
});

test('a consumer that restarts after its last crash has not failed to recover', () => {
  const [scenario] = loadText(
    'crashes.yaml',
    `name: crashes
rabbitmq: "4.2"
nodes: 1
queues: [{ name: tickets, type: quorum }]
workloads:
  - { name: desk, publish: { routing_key: tickets, messages: 1 } }
  - { name: agent, consume: { queue: tickets, poison: 100%, refuse_with: crash } }
settle: 20500ms`,
  );
  const { scorecard, timeline } = simulate(scenario!).result;
  expect(timeline.findLast(({ workload }) => workload === 'agent')?.event).toBe('connection_lost');
  expect(scorecard).toMatchObject({ dropped: 1, not_recovered: 0 });
});
