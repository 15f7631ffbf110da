// The first screen draws the run, and says little besides.
import { describe, expect, test } from 'vitest';
import { renderMarkdown } from '../../../sim/output/document/render-markdown.ts';
import { drawLanes } from '../../../sim/output/document/terminal/draw-lanes.ts';
import { measureText } from '../../../sim/output/document/terminal/lines.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { buildRunDocument } from '../../../sim/commands/run/documents/run.ts';
import { listScreenFaults } from '../../../bench/checker/check-screen.ts';
import { loadText, simulate } from '../../simulation.ts';

const publisher = { routing_key: 'mail', via: ['a', 'b'], rate: '2/s', stop: '40s', confirms: true };
const consumer = { queue: 'mail', via: ['a', 'b'], prefetch: 5, processing_time: '400ms' };

function answer(changes: object) {
  const scenario = {
    name: 'post',
    rabbitmq: '3.13',
    nodes: ['a', 'b', 'c'],
    queues: [{ name: 'mail', declare_on: 'c' }],
    workloads: [
      { name: 'desk', publish: publisher },
      { name: 'van', consume: consumer },
    ],
    ...changes,
  };
  const run = simulate(loadText('post.yaml', JSON.stringify(scenario, null, 1))[0]!);
  const options = { file: 'post.yaml', rerun: 'again', setFailures: [], notJudged: [], writesFiles: false };
  const document = buildRunDocument(run, options);
  expect(listScreenFaults(run.result)).toEqual([]);
  return {
    result: run.result,
    lanes: run.result.lanes!,
    document,
    screen: renderTerminal(document.blocks),
    details: renderTerminal(document.blocks, { details: true }).replaceAll(/\s+/g, ' '),
  };
}

const outage = { chaos: [{ at: '10s', kill: 'c', for: '15s' }] };

describe('the timeline', () => {
  test('follows the headline, also in Markdown', () => {
    const { screen, document } = answer(outage);
    const timeline = screen.split('\n\n')[1]!;
    expect(`\n${timeline}`).toMatchInlineSnapshot(`
      "
                          0:00      0:10      0:20      0:30      0:40
      kill c                        ━━━━━━━━━━━━━━━
      c                   ──────────░ down ░░░░░░░░░░░────────────
      mail: leader        c ────────░ none ░░░░░░░░░░ c ──────────
      desk: confirmed 44  ▂▄▄▄▄▄▄▄▄▄·· waited 18 s ··▂▄▄▄▄▄▄▄▄▄▄▄▄
      van: received   44  ▂▄▄▄▄▄▄▄▄▄·· waited 17 s ··▂▄▄▄▄▄▄▄▄▄▄▄▄
      lost             0  ········································
      nacked          35  ··········█████████████████▄············
      duplicates       1  ···························▄············
      redelivered      1  ···························▄············"
    `);
    expect(renderMarkdown(document)).toContain(`\`\`\`text\n${timeline}\n\`\`\``);
  });

  test('has no lane for what did not change, but always the three kinds of damage', () => {
    const { lanes, screen } = answer({});
    expect([...lanes.faults, ...lanes.nodes, ...lanes.leaders]).toEqual([]);
    expect(lanes.damage.map(({ name }) => name)).toEqual(['lost', 'duplicates', 'redelivered']);
    expect(screen).not.toMatch(/^Why/m);
  });

  test('shows redeliveries that did no damage', () => {
    const { result, screen } = answer({ chaos: [{ at: '10200ms', kill_client: 'van' }] });
    expect(result.scorecard.duplicates).toBe(0);
    expect(screen).toMatch(/^redelivered +1 +·+█·+$/m);
  });

  test('counts a message as received once, however often it is republished for a retry', () => {
    const back = { 'x-message-ttl': 500, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'mail' };
    const { result, lanes } = answer({
      queues: [{ name: 'mail' }, { name: 'later', arguments: back }],
      workloads: [
        { name: 'desk', publish: { routing_key: 'mail', messages: 20 } },
        { name: 'van', consume: { queue: 'mail', fail: '50%', retry: { queue: 'later', attempts: 3 } } },
      ],
    });
    expect(result.messages.delivered_unique).toBeGreaterThan(20);
    expect(lanes.traffic[1]).toMatchObject({ measure: 'received', total: 20 });
  });

  test('does not count a late reply as an answer', () => {
    const { result, lanes } = answer({
      workloads: [
        { name: 'desk', rpc: { queue: 'mail', rate: '1/s', messages: 6, timeout: '3500ms' } },
        { name: 'van', rpc: { role: 'server', queue: 'mail', processing_time: '2s' } },
      ],
    });
    expect(result.by_workload['desk']).toMatchObject({ late_replies: 4 });
    expect(lanes.traffic[0]).toMatchObject({ measure: 'answered', total: 2 });
  });

  test('shows the most affected of many queues and clients, and counts the rest', () => {
    const names = Array.from({ length: 30 }, (_, nth) => `q${nth}`);
    const { lanes } = answer({
      queues: names.map((name) => ({ name, declare_on: 'c' })),
      workloads: names.map((name) => ({
        name: `to-${name}`,
        publish: { ...publisher, routing_key: name, stop: name === 'q17' ? '40s' : '2s' },
      })),
      ...outage,
    });
    expect(lanes.leaders[0]!.subject).toBe('q17');
    expect(lanes.traffic.map(({ workload }) => workload)).toContain('to-q17');
    expect(lanes.leaders.length + lanes.omitted.queues).toBe(30);
    expect(lanes.traffic.length + lanes.omitted.workloads).toBe(30);
  });

  test('has every step, also where they outnumber the rows', () => {
    const chaos = ['kill', 'freeze', 'power_off', 'fill_disk'].flatMap((verb, round) =>
      ['a', 'b', 'c'].map((node, nth) => ({ at: `${1 + 9 * round + 3 * nth}s`, [verb]: node, for: '1s' })),
    );
    const { faults } = answer({ chaos }).lanes;
    expect(faults.length).toBeLessThan(chaos.length);
    expect(faults.flatMap(({ periods }) => periods)).toHaveLength(chaos.length);
  });

  test.each([
    [{ crash: 'van', for: '12s' }, 'crash van', 22],
    [{ restart_client: 'van', downtime: '12s' }, 'restart client van', 22],
    [{ kill_client: 'van' }, 'kill client van', 11],
  ])('draws the downtime of a client after %o', (step, name, until) => {
    expect(answer({ chaos: [{ at: '10s', ...step }] }).lanes.faults).toEqual([
      { name, periods: [{ from: 10, until: expect.closeTo(until, 0) }] },
    ]);
  });

  test('tells a consumer that works through its prefetch from one that waits', () => {
    const { lanes, screen } = answer({
      queues: [{ name: 'mail', backlog: 10 }, { name: 'other' }],
      workloads: [
        { name: 'desk', publish: { ...publisher, routing_key: 'other' } },
        { name: 'van', consume: { ...consumer, prefetch: 10, processing_time: '3s' } },
      ],
    });
    expect(lanes.traffic[1]).toMatchObject({ wait: null, busy: [{ until: expect.closeTo(30, 0) }] });
    expect(screen).toMatch(/^van.* processing ─+·+$/m);
  });

  test('says that an alarm blocked a publisher', () => {
    const { lanes, screen } = answer({ chaos: [{ at: '5s', fill_disk: 'b', for: '30s' }] });
    expect(lanes.traffic.map(({ wait }) => wait!.is_blocked)).toEqual([true, undefined]);
    expect(screen).toMatch(/^desk.* blocked \d+ s/m);
  });

  test('does not call a wait blocked if the publisher was disconnected for a part of it', () => {
    const { lanes } = answer({
      workloads: [{ name: 'desk', publish: { ...publisher, stop: '90s', reconnect: '12s' } }],
      chaos: [
        { at: '5s', reset: 'desk' },
        { at: '6s', fill_disk: 'b', for: '70s' },
      ],
    });
    const { from, until, is_blocked: isBlocked } = lanes.traffic[0]!.wait!;
    expect(until - from).toBeGreaterThan(68);
    expect(isBlocked).toBeUndefined();
  });

  test('tells a node that autoheal stopped from one that an operator stopped', () => {
    const { lanes, screen } = answer({
      cluster_partition_handling: 'autoheal',
      net_ticktime: '4s',
      chaos: [
        { at: '2s', partition: ['c'], for: '20s' },
        { at: '38s', rabbitmqctl: 'stop_app', on: 'c' },
      ],
    });
    const stops = lanes.nodes.at(-1)!.periods.filter(({ state }) => state === 'stopped');
    expect(stops.map(({ by }) => by)).toEqual(['autoheal', undefined]);
    expect(screen).toMatch(/^c .*autoheal/m);
  });

  test('has every node before a second queue with the same leaders', () => {
    const nodes = ['a', 'b', 'c', 'd', 'e'];
    const { lanes } = answer({
      nodes,
      queues: ['mail', 'q1', 'q2', 'q3'].map((name) => ({ name, declare_on: 'c' })),
      chaos: [{ at: '10s', kill: nodes.slice(1), for: '5s' }],
    });
    expect(lanes.omitted).toMatchObject({ nodes: 0, queues: 3 });
  });

  test('names a leader and a state that have no room in their marks', () => {
    const { lanes } = answer(outage);
    const periods = [
      { from: 0, until: 37, state: 'no quorum', is_healthy: false },
      { from: 37, until: 38, state: 'none', is_healthy: false },
      { from: 38, until: 40, state: 'rabbit1', is_healthy: true },
    ];
    const text = renderTerminal({ kind: 'lanes', lanes: { ...lanes, leaders: [{ subject: 'q', periods }] } });
    expect(text).toMatch(/^q: leader +░ no quorum ░+ rabbit1 +\(also none\)$/m);
  });

  test('keeps a short outage of a long run in sight', () => {
    const { screen } = answer({
      nodes: ['c'],
      workloads: [{ name: 'desk', publish: { ...publisher, via: 'c', rate: '1/m', stop: '6h' } }],
      limits: { virtual_time: '7h' },
      chaos: [{ at: '2h', freeze: 'c', for: '40s' }],
    });
    expect(screen).toMatch(/^c +─+░←frozen ─+$/m);
    expect(screen).toMatch(/^desk.* waited \d+ s$/m);
  });

  test.each([50, 64, 80])('fits %i columns, whatever the names are', (columns) => {
    const { lanes } = answer(outage);
    const leaders = lanes.leaders.map((lane) => ({ ...lane, subject: '注文\u001b[31m\n'.repeat(20) }));
    const lines = drawLanes({ ...lanes, leaders }, columns);
    expect(Math.max(...lines.map(measureText))).toBeLessThanOrEqual(columns);
    expect(renderTerminal({ kind: 'lanes', lanes: { ...lanes, leaders } })).not.toContain('\u001b');
  });
});

test('"At end" has only what still holds, with a clause for each state', () => {
  const chaos = [
    { at: '5s', freeze: 'a', for: '2s' },
    { at: '10s', kill: 'c' },
    { at: '20s', rabbitmqctl: 'stop_app', on: 'b' },
  ];
  expect(answer({ chaos }).result.answer.at_end!.filter(({ kind }) => kind === 'node')).toEqual([
    { kind: 'node', subjects: ['b'], text: 'b is stopped.' },
    { kind: 'node', subjects: ['c'], text: 'c is down.' },
  ]);
});

test('a failed expectation opens the screen, and its damage is the headline', () => {
  const { result, screen } = answer({ ...outage, expect: { outage: '< 5s' } });
  expect(result.answer.problems[0]!.kind).toBe('nacked');
  expect(screen).toMatch(/^FAILED .*\nSTALLED /);
});

describe('notes', () => {
  const old = { rabbitmq: '3.6.6', assumed: ['the rate'] };

  test('a guess always shows, but limits of the model are left to --details beside a loss', () => {
    const { result, screen, details } = answer({ ...old, ...outage });
    expect(screen).toMatch(/\nCaveats\n {2}Assumed: The rate; RabbitMQ 3\.6 is 3\.10 .*\n(?: {4}.*\n)*$/);
    expect(result.answer.limits!.length).toBeGreaterThan(0);
    for (const { text } of result.answer.limits!) expect(details).toContain(text);
  });

  test('beside a clean result, the limits take two lines', () => {
    const { screen } = answer({ ...old, chaos: [{ at: '10s', freeze: 'c', for: '1s' }] });
    expect(screen).toMatch(/^ {2}Not checked: .*\n(?: {4}.*\n)?(?!.)/m);
  });
});
