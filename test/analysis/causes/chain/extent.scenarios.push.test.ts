// Promise: "Why" explains what failed, says how much of it, and blames a timer only if it ended a part of a wait.
import { describe, expect, test } from 'vitest';
import type { RunAnswer } from '../../../../sim/analysis/result/answer.ts';
import { listWhyLines } from '../../../../sim/output/words/why-lines.ts';
import { findBlame } from '../../../../sim/commands/run/check-blame.ts';
import { checkShare } from '../../../../bench/checker/check-chain.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { describeRun } from '../../../../sim/output/describe-run.ts';

function load({
  version = '4.2',
  queue = 'type: quorum',
  publish = '',
  consume = '',
  chaos = '',
  rest = '',
}) {
  const text = `name: post
rabbitmq: "${version}"
nodes: [a, b, c]
queues: [{ name: mails, declare_on: a, ${queue} }]
workloads:
  - { name: web, publish: { routing_key: mails, via: [a, b], rate: 1/s, stop: 60s, confirms: true, ${publish} } }
  - { name: mailer, consume: { queue: mails, via: [a, b], ${consume} } }
chaos: [${chaos}]
${rest}`;
  return loadText('post.yaml', text)[0]!;
}

type PostSetup = Parameters<typeof load>[0];

const explain = (setup: PostSetup): RunAnswer => simulate(load(setup)).result.answer;

async function confirm(setup: PostSetup): Promise<RunAnswer> {
  const scenario = load(setup);
  const run = simulate(scenario);
  const rounds = findBlame(scenario, run);
  for (let step = await rounds.next(); ; step = await rounds.next()) {
    if (step.done === true) return describeRun(run, { blame: step.value }).result.answer;
    for (const [nth, rerun] of step.value.scenarios.entries()) step.value.onRun(nth, simulate(rerun));
  }
}

const listBlamed = ({ chain, problems }: RunAnswer) =>
  [...chain!.links, ...problems.flatMap(({ causes }) => causes)].flatMap(({ settings }) =>
    settings.map(({ key }) => key),
  );
const listKinds = ({ chain }: RunAnswer) => chain!.links.flatMap(({ key, kind }) => (key ? kind : []));

const OUTBOX = 'republish_unconfirmed: true, buffer: outbox';
const SLOW = 'prefetch: 1, processing_time: 1500ms';
const MIRRORS = 'policies: [{ name: ha, pattern: mails, definition: { ha-mode: all } }]';

describe('a timer', () => {
  const beating = { publish: `${OUTBOX}, heartbeat: 10s`, consume: 'heartbeat: 10s' };

  test.each([
    ['heartbeat', true, { ...beating, chaos: '{ at: 5s, power_off: a }' }],
    [
      'heartbeat',
      true,
      { publish: `${OUTBOX}, heartbeat: 0s`, consume: 'heartbeat: 0s', chaos: '{ at: 5s, power_off: a }' },
    ],
    ['heartbeat', false, { ...beating, queue: '', chaos: '{ at: 5s, freeze: a, for: 20s }' }],
    ['reconnect', true, { publish: OUTBOX, consume: 'reconnect: 30s', chaos: '{ at: 5s, kill: a }' }],
    [
      'net_ticktime',
      true,
      {
        version: '3.13',
        queue: '',
        chaos: '{ at: 5s, power_off: c }',
        rest: `net_ticktime: 20s\n${MIRRORS}`,
      },
    ],
    [
      'net_ticktime',
      false,
      { version: '3.13', queue: '', chaos: '{ at: 5s, freeze: c, for: 15s }', rest: MIRRORS },
    ],
  ])('%s is blamed only if it ended a part of the wait: %s', (key, isBlamed, setup) => {
    const answer = explain(setup);
    const withheld = answer.chain!.links.flatMap(({ timers = [] }) => timers.map((timer) => timer.key));
    expect([...withheld, ...listBlamed(answer)]).toContain(key);
    expect(listBlamed(answer).includes(key)).toBe(isBlamed);
  });

  test('that made a publisher republish is the cause of its duplicates', () => {
    const setup = { publish: `${OUTBOX}, confirm_timeout: 4s`, rest: 'expect: { duplicates: 0 }' };
    expect(listBlamed(explain({ ...setup, chaos: '{ at: 5s, freeze: a, for: 15s }' }))).toContain(
      'confirm_timeout',
    );
  });
});

describe('the last line', () => {
  test('counts only the messages with this cause', () => {
    const answer = explain({
      version: '3.10',
      queue: 'backlog: 100',
      consume: SLOW,
      chaos: '{ at: 5s, kill: a }, { at: 30s, rabbitmqctl: forget_cluster_node rabbit@a, on: b }',
    });
    const { messages, of } = answer.chain!.share!;
    // The backlog and four publishes, less the four that the consumer had received and went on to process.
    expect(messages).toBe(100);
    expect(listWhyLines(answer.chain!).at(-1)!.text).toBe(`This explains at least 100 of the ${of}.`);
    expect(checkShare(answer)).toEqual([]);
    expect(
      checkShare({
        ...answer,
        chain: { ...answer.chain!, share: { messages, of: messages, reason: 'lost' } },
      }),
    ).toHaveLength(1);
  });

  const OUTAGE = '{ at: 1s, dependency_down: mailer, for: 20s }';
  const RESTART = '{ at: 1s, restart_client: mailer, downtime: 20s }';
  const LATER_RESTART = '{ at: 40s, restart_client: mailer, downtime: 8s }';

  test.each([
    [OUTAGE, '', true],
    [RESTART, '', true],
    [OUTAGE, 'fail: 10%', false],
    [`${OUTAGE}, { at: 40s, dependency_down: mailer, for: 5s }`, '', false],
    [`${OUTAGE}, ${LATER_RESTART}`, '', false],
    [`${RESTART}, ${LATER_RESTART}`, '', false],
  ])('counts parked messages only if they have one origin: %s %s', (chaos, failures, isCounted) => {
    const queue =
      'arguments: { x-message-ttl: 3000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }, { name: dead';
    const { chain } = explain({ queue, consume: `requeue: false, ${failures}`, chaos });
    expect(chain!.share?.reason).toBe(isCounted ? 'set_aside' : undefined);
  });

  test.each([
    ['{ at: 10s, rolling_restart: [a] }', undefined],
    ['{ at: 10s, rolling_restart: [a, b] }', true],
    ['{ at: 10s, restart_client: mailer }, { at: 40s, restart_client: mailer }', true],
  ])('says whether the cause recurred after %s', (chaos, recurred) => {
    const consume = chaos.includes('client') ? 'ack: auto, processing_time: 2s' : SLOW;
    const { share } = explain({ publish: OUTBOX, consume, chaos }).chain!;
    expect([share!.messages, share!.recurred]).toEqual([share!.of, recurred]);
  });
});

test('a wait that is too short for a stall is explained if it fails an expectation', async () => {
  const setup = { publish: OUTBOX, consume: 'reconnect: 5s', chaos: '{ at: 5s, kill: a }' };
  expect(explain(setup).chain).toBeUndefined();
  const answer = await confirm({ ...setup, rest: 'expect: { outage: "<= 2s" }' });
  expect(answer.chain!.column).toBe('outage');
  expect(listKinds(answer)).toEqual(['fault_began', 'connection_lost', 'wait_reconnect']);
});

test('a transient mirrored queue ends for lack of a synchronised mirror', () => {
  const answer = explain({
    version: '3.13',
    queue: 'durable: false, backlog: 200',
    consume: SLOW,
    rest: MIRRORS,
    chaos: '{ at: 5s, rolling_restart: [c, b, a] }',
  });
  expect(listKinds(answer)).toEqual([
    'fault_began',
    'outage_began',
    'queue_down',
    'found_transient_queue_deleted',
  ]);
});

test('competing consumers are not all said to have repeated a message', () => {
  const rival = '{ name: spare, consume: { queue: mails, via: c, prefetch: 1, processing_time: 1500ms } }';
  const { text } = load({
    publish: OUTBOX,
    queue: 'type: quorum, backlog: 30',
    consume: SLOW,
    chaos: '{ at: 10s, kill: a }',
  }).source;
  const [scenario] = loadText('post.yaml', text.replace('chaos:', `  - ${rival}\nchaos:`));
  const { problems } = simulate(scenario!).result.answer;
  expect(problems.find(({ kind }) => kind === 'duplicates')!.headline!.sentence).not.toMatch(
    /"mailer"|"spare"/,
  );
});

test('a caller that waits for a reply before its next call stalls for lack of a server', () => {
  const [scenario] = loadText(
    'calls.yaml',
    `name: calls
nodes: [a]
queues: [{ name: rates }]
workloads: [{ name: desk, rpc: { queue: rates, messages: 3 } }]`,
  );
  expect(simulate(scenario!).result.answer.chain!.links).toMatchObject([{ actor: 'rates', role: 'impact' }]);
});

test('messages that reached another queue are not called unroutable', () => {
  const text = `name: news
rabbitmq: "4.2"
nodes: [a]
exchanges: [{ name: news, type: fanout }]
queues: [{ name: archive }]
bindings: [{ source: news, destination: archive }]
workloads:
  - { name: desk, publish: { exchange: news, rate: 1/s, start: 1s, stop: 15s, confirms: true } }
  - { name: screen, consume: { queue: ticker, declare: { exclusive: true }, bind: [{ exchange: news }] } }
chaos: [{ at: 4s, restart_client: screen, downtime: 6s }]`;
  const { chain } = simulate(loadText('news.yaml', text)[0]!).result.answer;
  expect(chain!.links.at(-1)!.text).toContain('missed queue "ticker"');
});

test.each([
  ['--priority 9 cap mails', true],
  ['--priority 1 cap mails', false],
  ['--priority 9 cap other', false],
  ['--priority 9 ttl mails', false],
])('set_policy %s is said to displace another policy: %s', (words, isDisplaced) => {
  const scenario = load({
    chaos: JSON.stringify({ at: '5s', rabbitmqctl: `set_policy ${words} '{"max-length":9}'` }),
    rest: 'policies: [{ name: ttl, pattern: mails, priority: 5, definition: { message-ttl: 9000 } }]',
  });
  expect(simulate(scenario).result.notes.some(({ kind }) => kind === 'policy_displaced')).toBe(isDisplaced);
});
