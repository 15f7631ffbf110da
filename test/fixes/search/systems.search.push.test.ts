// Advice for systems of several services: a setting covers everyone who is exposed, and code goes where damage began.
import { expect, test } from 'vitest';
import { addRemedies } from '../../../sim/commands/with-remedies.ts';
import { loadFile, loadText, simulate } from '../../simulation.ts';

function advise(text: string) {
  const scenario = loadText('system.yaml', text, {})[0]!;
  const { result } = addRemedies(scenario, simulate(scenario), {
    goal: 'damage',
    variationsMax: 4,
  });
  const { set = [], step_table: table } = result.answer.do_this!;
  return { set, paths: set.map((change) => change.split('=')[0]!), table };
}

test('a queue that the same fault would stop on another node is converted too', () => {
  const { paths, table } = advise(`
name: gallery
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
queues: [{ name: previews, declare_on: mq2 }, { name: likes, declare_on: mq3 }]
workloads:
  - { name: uploader, publish: { via: [mq1, mq3], routing_key: previews, rate: 1/s, stop: 40s, confirms: true, buffer: outbox } }
  - { name: painter, consume: { via: [mq1, mq3], queue: previews, prefetch: 4 } }
  - { name: app, publish: { via: [mq3, mq1], routing_key: likes, rate: 1/s, stop: 40s, confirms: true, buffer: outbox } }
  - { name: tallier, consume: { via: [mq3, mq1], queue: likes, prefetch: 4 } }
chaos: [{ at: 10s, kill: mq2, for: 25s }]
`);
  expect(paths).toEqual(['queues.previews.type', 'queues.likes.type']);
  expect(table!.rows.at(-1)!.run!.scorecard.outage.seconds).toBeLessThan(10);
});

test('a service is cured although another one still waits as long', () => {
  const { paths, table } = advise(`
name: depot
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: crates, type: quorum }, { name: slips, type: quorum }]
workloads:
  - { name: gate, publish: { via: [mq2, mq3], routing_key: [crates, slips], rate: 1/s, stop: 50s, confirms: true, buffer: outbox } }
  - { name: loader, consume: { via: mq1, queue: crates, prefetch: 4 } }
  - { name: printer, consume: { via: [mq2, mq3], queue: slips, prefetch: 4 } }
chaos:
  - { at: 10s, kill: mq1, for: 30s }
  - { at: 10s, restart_client: printer, grace: 0s, downtime: 35s }
`);
  expect(paths).toEqual(['workloads.loader.consume.via']);
  expect(table!.rows.at(-1)!.run!.scorecard.outage.seconds).toBeGreaterThan(30);
});

test('a framework gets its retries beside other services that fail with it', () => {
  const { paths } = advise(`
name: studio
rabbitmq: "4.1"
nodes: [mq1]
queues: [{ name: seats, type: quorum }, { name: charts }]
workloads:
  - { name: portal, publish: { routing_key: [seats, seats, charts], rate: 2/s, stop: 30s, confirms: true } }
  - { name: seater, consume: { client: spring-boot, queue: seats, processing_time: 100ms, failure_time: 10ms } }
  - { name: plotter, consume: { client: celery, queue: charts, processing_time: 1s } }
chaos: [{ at: 5s, dependency_down: [seater, plotter], for: 15s }]
`);
  expect(paths).toContain('workloads.plotter.consume.settings.autoretry_for');
});

test('one line in the proxy comes before a timeout in each client', () => {
  const { set } = advise(`
name: kiosk
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
proxies: [{ name: lb, check: inter 2s rise 2 fall 3, balance: first }]
queues: [{ name: tickets, type: quorum, declare_on: mq2 }, { name: stubs, type: quorum, declare_on: mq2 }]
workloads:
  - { name: booth, publish: { via: [mq2, mq3], routing_key: [tickets, stubs], rate: 1/s, stop: 70s, confirms: true, buffer: outbox, watchdog: 10s } }
  - { name: usher, consume: { via: lb, queue: tickets, prefetch: 2 } }
  - { name: filer, consume: { via: lb, queue: stubs, prefetch: 2 } }
chaos: [{ at: 10s, power_off: mq1, for: 50s }]
`);
  expect(set).toEqual(['proxies.lb.check="inter 2s rise 2 fall 3 on-marked-down shutdown-sessions"']);
});

test('messages that one worker holds back after a restart get a prefetch limit, and no more workers', () => {
  const { paths } = advise(`
name: foundry
rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: casts }]
workloads:
  - { name: office, publish: { routing_key: casts, messages: 90, start: 2s, confirms: true } }
  - { name: caster, count: 3, consume: { queue: casts, processing_time: 4s } }
chaos: [{ at: 11s, restart: mq1 }]
`);
  expect(paths).toEqual(['workloads.caster.consume.prefetch']);
});

test('a consumer that only another seed leaves idle is told to subscribe again', () => {
  const scenario = loadText(
    'system.yaml',
    `
name: postbox
rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: mq, replicas: 3, readinessProbe: { tcpSocket: { port: 5672 } } }
workloads:
  - { name: form, publish: { client: amqplib, routing_key: letters, declare: { durable: true }, rate: 1/s, stop: 2m, confirms: true } }
  - { name: courier, count: 2, consume: { client: amqplib, queue: letters, declare: { durable: true }, prefetch: 10, resubscribe: false } }
chaos: [{ at: 20s, kubectl: rollout restart statefulset/mq }]
`,
    {},
  )[0]!;
  const { result } = addRemedies(scenario, simulate(scenario), { goal: 'damage' });
  expect(result.scorecard.not_recovered).toBe(0);
  expect(result.answer.do_this!.set).toContain('workloads.courier.consume.resubscribe=true');
});

test('a service whose dependency is down retries with a growing delay, and not in a tight loop', () => {
  const { paths } = advise(`
name: mint
rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: blanks }]
workloads:
  - { name: cutter, publish: { routing_key: blanks, rate: 2/s, stop: 25s, confirms: true } }
  - { name: press, consume: { queue: blanks, prefetch: 5, requeue: false } }
chaos: [{ at: 5s, dependency_down: press, for: 8s }]
`);
  expect(paths).toEqual(['workloads.press.consume.retry']);
});

const TWO_PIPELINES = `
name: mill
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: logs, type: quorum }, { name: planks, type: quorum }]
workloads:
  - { name: forest, publish: { via: mq2, routing_key: logs, rate: 1/s, stop: 20s, confirms: true } }
  - { name: saw, consume: { via: mq1, queue: logs, prefetch: 2, reconnect: never } }
  - { name: yard, publish: { via: mq2, routing_key: planks, rate: 1/s, stop: 20s, confirms: true } }
  - { name: joiner, consume: { via: mq3, queue: planks, prefetch: 2 } }
chaos: [{ at: 5s, kill: mq1, for: 5s }]
`;

test('a recovery only restarts the affected service, and its command runs the whole system', () => {
  const scenario = loadText('system.yaml', TWO_PIPELINES, {})[0]!;
  const options = { goal: 'damage', variationsMax: 0 } as const;
  const plan = addRemedies(scenario, simulate(scenario), options).result.answer.do_this!.first_step!;
  expect(plan.sentence).toBe('Restart "saw".');
  const overrides = plan.set.map((change) => change.split(/=(.*)/s, 2) as [string, string]);
  const { result } = simulate(loadText('system.yaml', scenario.source.text, { overrides })[0]!);
  expect(result.work.by_consumer).toMatchObject({ saw: { waiting: 0 }, joiner: { waiting: 0 } });
  expect(result.scorecard).toMatchObject({ lost: 0, stuck: 0, not_recovered: 0 });
});

test('a limit that only the full rate reaches is offered as a choice', () => {
  const scenario = loadText(
    'system.yaml',
    `
name: weather
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: raw, type: quorum }, { name: samples, arguments: { x-max-length: 2000 } }]
workloads:
  - { name: mast, publish: { routing_key: raw, rate: 320/s, stop: 30s, confirms: true } }
  - { name: filter, service: { queue: raw, prefetch: 200, concurrency: 16, processing_time: 5ms, publish: { routing_key: samples, confirms: true } } }
  - { name: store, consume: { queue: samples, prefetch: 100, concurrency: 8, processing_time: 8ms } }
chaos: [{ at: 8s, restart_client: store, grace: 5s, downtime: 15s }]
`,
    {},
  )[0]!;
  const run = simulate(scenario);
  // Beyond this, the search settles for a reduction that lacks the main damage.
  expect(run.events).toBeGreaterThan(600_000);
  const { result } = addRemedies(scenario, run, { goal: 'damage' });
  expect(result.answer.do_this!.sentence).toMatch(/set x-max-length of "samples" to .*dropped [\d,]+ → 0/);
});

test('the duplicates that republishing brings are cured, also beside messages that were never sent', () => {
  const { table } = advise(`
name: arcade
rabbitmq: "3.12"
nodes: [mq1, mq2, mq3]
exchanges: [{ name: plays, type: fanout }]
queues: [{ name: points, type: quorum, declare_on: mq2 }, { name: replays, declare_on: mq1 }, { name: prizes, type: quorum }]
bindings: [{ source: plays, destination: points }, { source: plays, destination: replays }]
workloads:
  - { name: cabinet, count: 2, publish: { client: dotnet, exchange: plays, via: [mq2, mq3, mq1], rate: 2/s, stop: 30s } }
  - { name: counter, service: { queue: points, via: mq2, prefetch: 10, publish: { routing_key: prizes } } }
  - { name: kiosk, consume: { queue: prizes, via: mq3, prefetch: 10 } }
  - { name: referee, consume: { queue: replays, via: mq3, prefetch: 10 } }
chaos: [{ at: 10s, kill: mq1, for: 8s }]
`);
  const duplicates = table!.rows.map(({ run }) => run!.scorecard.duplicates);
  expect([duplicates[0]! > 0, duplicates.at(-1)]).toEqual([true, 0]);
});

test('calls that time out while their queue is down get a quorum queue before any faster server is tried', () => {
  const scenario = loadFile('scenarios/systems/rolling-restart-rides.yaml')[0]!;
  const triedPaths: string[] = [];
  const { result } = addRemedies(scenario, simulate(scenario, { seed: 31 }), {
    goal: 'damage',
    variationsMax: 0,
    runScenario: (tried, options) => {
      triedPaths.push(
        ...(tried.source.overrides ?? []).map(([path]) => path).filter((path) => path.includes('fares')),
      );
      return simulate(tried, options);
    },
  });
  expect(result.answer.do_this!.set).toContain('queues.fares.type=quorum');
  expect(triedPaths[0]).toBe('queues.fares.type');
});
