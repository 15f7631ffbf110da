// "Why" with several queues, services or instances: each line is about the right one.
import { describe, expect, test } from 'vitest';
import { checkPlaces, checkShare } from '../../../../bench/checker/check-chain.ts';
import type { ProblemKind } from '../../../../sim/analysis/result/problem-order.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import type { ProblemCause, RunProblem } from '../../../../sim/analysis/result/problems.ts';
import { isLongWait, isSystem } from '../../../../sim/analysis/result/service-tree.ts';
import { arrangeWhy, type WhyAnswer } from '../../../../sim/output/words/why-blocks.ts';
import { formatBlock } from '../../../../sim/output/fix-text/worded-advice.ts';
import { simulate } from '../../../simulation.ts';
import { listCauses } from '../../problem-causes.ts';

/** The blocks of "Why" beside that of the chain, each on one line. */
function listEntries(answer: WhyAnswer, inSystem: boolean, most = 5): readonly string[] {
  const hasLead = !answer.is_uneventful && (answer.chain !== undefined || answer.why !== '');
  return arrangeWhy(answer, most, inSystem).blocks.slice(Number(hasLead)).map(formatBlock);
}

function run(text: string) {
  const { result } = simulate(parse(`name: places\nrabbitmq: "3.13"\n${text}`)[0]!);
  const { answer, services } = result;
  expect([...checkShare(answer, services), ...checkPlaces(answer, services)]).toEqual([]);
  return { ...result, entries: listEntries(answer, isSystem(services)) };
}

const FAN_OUT = `exchanges: [{ name: sales, type: fanout }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: mails }]`;

describe('in a fan-out', () => {
  test('each subscriber has the cause of its own queue, and the count of its row', () => {
    const { answer, services, entries } = run(`nodes: [elm]
${FAN_OUT}
queues: [{ name: bills }, { name: mails }]
workloads:
  - { name: till, publish: { exchange: sales, messages: 20, confirms: true, persistent: false } }
  - { name: biller, consume: { queue: bills, start: 20s } }
  - { name: mailer, consume: { queue: mails, start: 20s } }
chaos: [{ at: 2s, restart: elm }]`);
    expect(answer.chain!.share).toMatchObject({ messages: 20, of: 20 });
    expect(answer.why).toContain('"bills"');
    expect(entries).toEqual([expect.stringMatching(/^20 messages for "mailer" were lost: .*"mails"/)]);
    expect(checkPlaces({ ...answer, problems: answer.problems.slice(1) }, services)).toHaveLength(1);
  });

  test('one queue causes the nacks, and another holds up the connection', () => {
    const { answer } = run(`nodes: [elm, oak, ash]
net_ticktime: 8s
cluster_partition_handling: autoheal
${FAN_OUT}
queues: [{ name: bills, type: quorum, declare_on: oak }, { name: mails, declare_on: ash }]
workloads:
  - { name: till, publish: { exchange: sales, via: elm, rate: 30/s, stop: 15s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: oak } }
  - { name: mailer, consume: { queue: mails, via: ash } }
chaos:
  - { at: 1s, partition: [elm], for: 30s }
  - { at: 20s, kill: elm, for: 15s }`);
    const findText = (kind: ProblemKind) => listCauses(answer, kind)[0]?.text;
    expect(findText('nacked')).toMatch(/^Queue "mails" exists only on ash/);
    expect(findText('unconfirmed')).toMatch(/^Queue "bills" held a connection in flow control/);
  });

  test('a service that waits for its confirms has the queue of the output as its cause', () => {
    const { answer } = run(`nodes: [elm, oak, ash]
net_ticktime: 8s
${FAN_OUT}
queues: [{ name: carts, declare_on: elm }, { name: bills, declare_on: oak }, { name: mails, type: quorum, declare_on: ash, arguments: { x-quorum-initial-group-size: 1 } }]
workloads:
  - { name: till, publish: { routing_key: carts, via: elm, rate: 2/s, stop: 30s, confirms: true } }
  - { name: clerk, service: { queue: carts, via: elm, prefetch: 5, publish: { exchange: sales, confirms: true } } }
  - { name: biller, consume: { queue: bills, via: elm } }
  - { name: mailer, consume: { queue: mails, via: elm } }
chaos: [{ at: 4s, partition: [ash] }]`);
    expect(answer.why).toMatch(/"mails".*"clerk"/);
    expect(answer.why).not.toContain('"carts"');
  });

  test('a requeued input has the queue of the output as its cause, and inherited duplicates have no entry', () => {
    const { answer, entries } = run(`nodes: [elm]
${FAN_OUT}
queues: [{ name: carts }, { name: bills }, { name: mails, arguments: { x-max-length: 1, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: carts, messages: 12, confirms: true } }
  - { name: clerk, service: { queue: carts, processing_time: 100ms, publish: { exchange: sales, confirms: true } } }
  - { name: biller, consume: { queue: bills } }
  - { name: mailer, consume: { queue: mails, start: 3s } }`);
    expect(answer.why).toContain('Queue "mails" did not accept');
    expect(entries).toEqual([]);
  });
});

describe('in a system', () => {
  const PIPELINES = `nodes: [elm, oak, ash]
queues: [{ name: bills, declare_on: elm, arguments: { x-max-length: 1 } }, { name: fares, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: bills, via: elm, messages: 40, confirms: true } }
  - { name: biller, consume: { queue: bills, via: elm, start: 2s } }`;

  test('unsent messages have the cause of the outage of their publisher', () => {
    const { entries } = run(`${PIPELINES}
  - { name: meter, publish: { routing_key: fares, via: ash, rate: 1/s, stop: 30s, confirms: true } }
  - { name: cashier, consume: { queue: fares, via: oak } }
chaos: [{ at: 5.5s, kill: ash, for: 15s }]`);
    expect(entries).toContainEqual(
      expect.stringMatching(/from "meter" were never sent.*ash, its only address/),
    );
  });

  test('the factors are those of the service in the headline, among many with one cause', () => {
    const stages = [1, 2, 3, 4, 5].map(
      (nth) => `  - { name: p${nth}, publish: { routing_key: q${nth}, via: elm, rate: ${nth}/s, stop: 10s } }
  - { name: c${nth}, consume: { queue: q${nth}, via: elm } }`,
    );
    const { answer } = run(`nodes: [elm, oak]
queues: [${stages.map((_, nth) => `{ name: q${nth + 1}, declare_on: oak }`).join(', ')}]
workloads:
${stages.join('\n')}
chaos: [{ at: 2.1s, kill: oak, for: 5s }]`);
    expect(answer.chain!.factors!.map(({ text }) => /"(.*?)"/.exec(text)![1])).toEqual(['p5', 'q5']);
  });

  test('calls that timed out have a cause besides their timeout', () => {
    const { entries } = run(`${PIPELINES}
  - { name: app, rpc: { queue: fares, via: elm, rate: 1/s, stop: 30s, timeout: 2s } }
  - { name: pricer, rpc: { role: server, queue: fares, via: elm } }
chaos: [{ at: 5.5s, kill: oak, for: 15s }]`);
    expect(entries).toContainEqual(expect.stringMatching(/calls from "app" timed out.*: Queue "fares"/));
  });

  test('a wait has its length', () => {
    const { answer } = run(`${PIPELINES}
  - { name: meter, publish: { routing_key: fares, via: ash, rate: 1/s, stop: 40s, confirms: true } }
  - { name: cashier, consume: { queue: fares, via: oak } }
chaos: [{ at: 5.5s, partition: [ash], for: 20s }]`);
    const wait = answer.problems.find(({ key }) => key === 'wait:meter')!;
    expect(wait.causes).toHaveLength(1);
    expect(wait.size).toBeGreaterThan(19);
  });

  test('the waits that follow from that of the publisher have no cause of their own', () => {
    const { answer, services } = run(`nodes: [elm, oak, ash]
net_ticktime: 8s
cluster_partition_handling: autoheal
${FAN_OUT}
queues: [{ name: bills, type: quorum, declare_on: oak }, { name: mails, declare_on: ash }]
workloads:
  - { name: till, publish: { exchange: sales, via: elm, rate: 2/s, stop: 50s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: oak } }
  - { name: mailer, consume: { queue: mails, via: ash } }
chaos: [{ at: 3s, partition: [elm], for: 25s }]`);
    expect(services!.nodes.filter(({ wait }) => isLongWait(wait))).toHaveLength(3);
    expect(listCauses(answer, 'wait').map(({ service }) => service)).toEqual(['till']);
  });
});

describe('with several instances', () => {
  const BEHIND_PROXY = `nodes: [elm, oak, ash]
proxies: [{ name: lb, check: inter 1s rise 1 fall 1, options: [option redispatch] }]
queues: [{ name: bills, declare_on: elm }]`;

  test('a loss is dated by the outage of its queue, and not by a later end of its connection', () => {
    const { series } = run(`${BEHIND_PROXY}
workloads:
  - { name: till, count: 4, publish: { via: lb, routing_key: bills, rate: 1/s, stop: 50s } }
  - { name: biller, consume: { queue: bills, via: elm } }
chaos: [{ at: 5s, rolling_restart: [elm, oak, ash], downtime: 8s, pause: 10s }]`);
    const times = [...series.lost, ...series.unconfirmed].map(({ at }) => at);
    expect(times.length).toBeGreaterThan(0);
    expect(Math.max(...times)).toBeLessThan(20);
  });

  test('the headline says how many of them stalled', () => {
    const { answer } = run(`${BEHIND_PROXY}
workloads:
  - { name: till, count: 3, publish: { via: lb, routing_key: bills, rate: 1/s, stop: 30s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: elm } }
chaos: [{ at: 2s, freeze: oak, for: 20s }]`);
    expect(answer.sentence).toMatch(/^1 of 3 instances of publisher "till" /);
  });
});

describe('beside the headline', () => {
  test.each(['clerk', 'mailer'])(
    'slight damage gets its cause if an expectation of %s fails on it',
    (name) => {
      const { entries } = run(`nodes: [elm]
queues: [{ name: bills, arguments: { x-max-length: 1 } }, { name: carts, arguments: { x-max-length: 8 } }, { name: mails }]
workloads:
  - { name: till, publish: { routing_key: [bills, carts], messages: 20, confirms: true } }
  - { name: biller, consume: { queue: bills, start: 2s } }
  - { name: clerk, service: { queue: carts, start: 2s, publish: { routing_key: mails } } }
  - { name: temp, service: { queue: carts, start: 2s, publish: { routing_key: mails } } }
  - { name: mailer, consume: { queue: mails } }
expect: { workloads: { biller: { unprocessed: 0 }, ${name}: { unprocessed: 0 } } }`);
      expect(entries).toEqual([
        expect.stringMatching(/^2 messages for "clerk \+ temp" were dropped.*: Queue "carts"/),
      ]);
    },
  );

  test.each([
    [2, 'found_draining'],
    [60, 'found_failing_handlers'],
  ])('a backlog of 30 s and failures for %i s have the longer as their cause', (seconds, kind) => {
    const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, messages: 30, confirms: true } }
  - { name: biller, consume: { queue: bills, prefetch: 1, processing_time: 1s, requeue: true } }
chaos: [{ at: 5s, dependency_down: biller, for: ${seconds}s }]
expect: { availability: { end_to_end_latency_max: "<= 10" } }`);
    expect(listCauses(answer, 'late')).toMatchObject([{ kind }]);
  });

  test.each(['till', 'kiosk'])(
    'lateness of a consumer that kept working has the publisher "%s" as its cause',
    (held) => {
      const publish = (name: string) =>
        `{ name: ${name}, publish: { routing_key: bills, via: ${name === held ? 'oak' : 'elm'}, rate: 1/s, stop: 40s } }`;
      const { answer } = run(`nodes: [elm, oak, ash]
queues: [{ name: bills, type: quorum, declare_on: elm }]
workloads:
  - ${publish('till')}
  - ${publish('kiosk')}
  - { name: biller, consume: { queue: bills, via: elm } }
chaos: [{ at: 5.5s, freeze: oak, for: 25s }]
expect: { availability: { end_to_end_latency_max: "<= 10" } }`);
      expect(listCauses(answer, 'late')).toMatchObject([{ text: expect.stringContaining(`"${held}"`) }]);
    },
  );

  test('a client that never recovers gets its cause', () => {
    const { answer } = run(`nodes: [elm]
exchanges: [{ name: sales, type: fanout }]
workloads:
  - { name: till, publish: { exchange: sales, rate: 1/s, start: 2s, stop: 2m, confirms: true } }
  - { name: clerk, consume: { client: java, queue: inbox, heartbeat: 20s, reconnect: 1s, declare: { exclusive: true }, bind: [{ exchange: sales }] } }
chaos: [{ at: 10s, partition: [[clerk], [elm]], for: 45s }]`);
    expect(listCauses(answer, 'not_recovered')).toMatchObject([
      {
        kind: 'wait_no_reopen',
        decided_by: { text: expect.stringContaining('405') },
      },
    ]);
  });

  test.each([
    [0, 'found_uneven_load'],
    [1, 'found_draining'],
  ])('a failed limit on latency gets its cause, with a prefetch of %i', (prefetch, kind) => {
    const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, messages: 40, start: 2s, confirms: true } }
  - { name: biller, count: 3, consume: { queue: bills, prefetch: ${prefetch}, processing_time: 5s } }
chaos: [{ at: 4s, restart: elm }]
expect: { availability: { end_to_end_latency_max: "<= 30" } }`);
    expect(listCauses(answer, 'late')).toMatchObject([{ service: 'biller', kind }]);
  });

  test('lateness gets its cause in a run without any other damage', () => {
    const { answer } = run(`nodes: [elm, oak]
queues: [{ name: bills, declare_on: elm }]
workloads:
  - { name: till, publish: { routing_key: bills, via: elm, rate: 4/s, stop: 50s, confirms: true } }
  - { name: biller, consume: { queue: bills, via: oak, prefetch: 1 } }
chaos: [{ at: 2s, delay: { between: [elm, oak], latency: 400ms }, for: 35s }]`);
    expect(listCauses(answer, 'late')).toMatchObject([{ kind: 'wait_slow_link' }]);
  });
});

test('handlers that retry through the outage of a dependency have that as their cause', () => {
  const { answer } = run(`nodes: [elm]
queues: [{ name: bills }]
workloads:
  - { name: till, publish: { routing_key: bills, rate: 6/s, stop: 35s, confirms: true } }
  - { name: biller, count: 2, consume: { client: masstransit, queue: bills, processing_time: 50ms, settings: { UseMessageRetry: "Interval(12, 5s)" } } }
chaos: [{ at: 2s, dependency_down: biller, for: 30s }]`);
  expect(answer.chain!.links[0]!.fault).toMatchObject({ time: 2 });
  expect(answer.why).toContain('retry');
});

/** A fan-out of 20 messages to the consumers c0, c1 and so on. */
function writeFanOut(size: number, queue: (nth: number) => string, consume: (nth: number) => string): string {
  const repeat = (write: (nth: number) => string) =>
    Array.from({ length: size }, (_, nth) => write(nth)).join(', ');
  return `nodes: [elm, oak]
queues: [${repeat((nth) => `{ name: q${nth}, declare_on: elm, arguments: { ${queue(nth)} } }`)}]
bindings: [${repeat((nth) => `{ source: amq.fanout, destination: q${nth} }`)}]
workloads: [{ name: till, publish: { exchange: amq.fanout, via: elm, messages: 20, start: 2s, confirms: true } },
  ${repeat((nth) => `{ name: c${nth}, consume: { queue: q${nth}, via: oak, prefetch: 1, ${consume(nth)} } }`)}]`;
}

describe('with many services', () => {
  test('all that a fault made late count as late', () => {
    const { answer, services } = run(`${writeFanOut(
      23,
      () => '',
      () => '',
    )}
chaos: [{ at: 1s, delay: { between: [elm, oak], latency: 400ms }, for: 35s }]`);
    expect(services!.nodes.filter(({ lateness }) => lateness?.substantial)).toHaveLength(23);
    expect(answer.problems.filter(({ kind }) => kind === 'late')).toHaveLength(23);
  });

  test('the least lateness comes first if an expectation fails on it', () => {
    const { entries } = run(`${writeFanOut(
      23,
      () => '',
      (nth) => `processing_time: ${200 + nth * 10}ms`,
    )}
expect: { workloads: { c0: { end_to_end_latency_max: "<= 1" } } }`);
    expect(entries[0]).toMatch(/^"c0".* ran up to/);
  });

  test('the least damage is marked if an expectation fails on it', () => {
    const { answer } = run(`${writeFanOut(
      2,
      (nth) => `x-max-length: ${1 + nth * 17}`,
      () => 'start: 3s',
    )}
expect: { workloads: { c0: { dropped: any }, c1: { unprocessed: 0 } } }`);
    expect(answer.problems.filter(({ fails }) => fails)).toMatchObject([{ service: 'c1', size: 2 }]);
  });
});

describe('the blocks of a system', () => {
  const result = run(
    writeFanOut(
      2,
      () => 'x-max-length: 1',
      () => 'start: 3s',
    ),
  );
  const list = (problems: readonly RunProblem[], most?: number) =>
    listEntries({ why: '', problems }, true, most);
  const createProblem = (
    service: string,
    { kind = 'lost', size = 9, ...fields }: Partial<RunProblem> = {},
    cause: Partial<ProblemCause> = {},
  ): RunProblem => ({
    key: `${kind}:${service}`,
    kind,
    service,
    size,
    substantial: true,
    causes: [{ kind: '', text: `Cause at ${service}.`, settings: [], faults: [], count: size, ...cause }],
    ...fields,
  });
  const full = ['a', 'b', 'c'].map((name) => createProblem(name));

  test('redeliveries beside other damage are left to the details, unless an expectation fails on them', () => {
    const redeliveries = createProblem('', { kind: 'redelivered', size: 5 }, { text: 'Cause.' });
    expect(list([...full, redeliveries])).toEqual(list(full));
    expect(list([...full, { ...redeliveries, size: 1, fails: true }])).toContain(
      'There was 1 redelivery: Cause.',
    );
  });

  test('neither damage nor lateness displaces a wait that fails an expectation', () => {
    const late = createProblem('d', { kind: 'late', size: 20 });
    const wait = createProblem('e', { kind: 'wait', size: 2, fails: true });
    expect(list([...full, late, wait], 1)).toEqual(['"e" waited 2 s: Cause at e.']);
  });

  test('an estimated share has no number', () => {
    const [counted] = createProblem('a', { size: 5 }, { text: 'Counted.' }).causes;
    const causes = [counted!, { ...counted!, text: 'Estimated.', count: undefined }];
    expect(list([createProblem('a', { causes })])).toEqual([
      '9 messages for "a" were lost: 5 of them: Counted. Estimated.',
    ]);
  });

  test('one circling message gets its cause', () => {
    expect(list([createProblem('a', { kind: 'circling', size: 1 })])).toEqual([
      '1 message for "a" is still being retried: Cause at a.',
    ]);
  });

  test('a shared cause has one block, and says whose text it quotes', () => {
    expect(
      list([createProblem('b', { size: 50 }, { number: 1 }), createProblem('a', {}, { number: 1 })]),
    ).toEqual([
      '9 to 50 messages for each of "b" and "a" were lost: For "b", and likewise for the others: Cause at b.',
    ]);
  });

  test('a shared cause of queues without subscribers names the queue', () => {
    const problems = ['x', 'y'].map((queue) => createProblem(queue, { service: '', queue }, { number: 1 }));
    expect(list(problems)).toEqual([expect.stringContaining('For "x", and likewise')]);
  });

  test('the text of the chain is not repeated for other services', () => {
    const problems = ['a', 'b'].map((name) => createProblem(name, { in_chain: true }, { in_chain: true }));
    const { blocks } = arrangeWhy({ why: 'Chain.', problems }, 5, true);
    expect(blocks).toMatchObject([{ problems, lines: [{ text: 'Chain.' }] }]);
  });

  test('a client that did not recover shares the block of damage with the same cause', () => {
    expect(list([...full, createProblem('a', { kind: 'not_recovered', size: 1 })])).toHaveLength(3);
  });

  test('the checker finds a false share without the headline', () => {
    const { answer, services } = result;
    const chain = { ...answer.chain!, share: { ...answer.chain!.share!, messages: 7, of: 7 } };
    expect(checkShare({ ...answer, statements: [], chain }, services)).toHaveLength(1);
  });
});

test.each([
  [false, 'found_uneven_load'],
  [true, 'found_single_active'],
])(
  'only the consumer that holds the backlog is late, with x-single-active-consumer: %s',
  (isSingle, kind) => {
    const { answer, lanes } = run(`nodes: [elm]
queues: [{ name: bills, arguments: { x-single-active-consumer: ${isSingle} } }]
workloads:
  - { name: till, publish: { routing_key: bills, messages: 10, start: 2s, confirms: true } }
  - { name: slow, consume: { queue: bills, prefetch: 10, processing_time: 4s } }
  - { name: fast, consume: { queue: bills, prefetch: 10, processing_time: 10ms, start: 1s } }
expect: { availability: { end_to_end_latency_max: "<= 5" } }`);
    expect(listCauses(answer, 'late')).toMatchObject([{ kind }]);
    expect(lanes!.until).toBeGreaterThan(answer.problems.find((each) => each.kind === 'late')!.size);
  },
);
