import { expect, test } from 'vitest';
import type { RecoveryPlan } from '../../../sim/analysis/result/recovery.ts';
import { renderHtmlReport } from '../../../sim/runner/html-report.ts';
import { applyAdvice } from '../../../sim/commands/run/apply-advice.ts';
import { offerFixedRun } from '../../../sim/commands/run/fixed-run.ts';
import { createReader } from '../../../sim/fixes/edits/reread.ts';
import { forceBoot, rejoinNode } from '../../../sim/fixes/recovery/moves/membership.ts';
import { killHungNodes, restartSideInTurn, startHosts } from '../../../sim/fixes/recovery/moves/nodes.ts';
import { listRescues } from '../../../sim/fixes/recovery/moves/rescues.ts';
import { identifyMoves, type RecoveryMove } from '../../../sim/fixes/recovery/move.ts';
import type { PlanRun } from '../../../sim/fixes/recovery/rehearsal.ts';
import { shortenTexts } from '../../../reports/data/short-names.ts';
import { recoverRun } from '../../../sim/fixes/fix-run.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { auditPlan, plantDefinitions } from '../../../bench/recovery/oracle.ts';
import { listSacrifices, planRecovery } from '../../../sim/fixes/recovery/recover.ts';
import { readDataOnly } from '../../../sim/engine/run-reader.ts';
import { runToVerdict } from '../../../sim/engine/run-to-verdict.ts';
import { Trials } from '../../../sim/fixes/trials/trials.ts';
import { openRehearsals, performTrials } from '../../../bench/recovery/rehearse.ts';
import { loadText, simulate } from '../../simulation.ts';
import { describeRun } from '../../../sim/output/describe-run.ts';
import { describeRunAdvice } from '../../../sim/output/advice/describe-advice.ts';
import { describeRecoveryPlan } from '../../../sim/output/recovery/describe-plan.ts';

const read = (text: string, version = '3.13') =>
  loadText('a.yaml', `name: a\nrabbitmq: "${version}"\nnet_ticktime: 8s\n${text}`)[0]!;

/** Without the search for a fix. */
function recover(text: string, version?: string) {
  const scenario = read(text, version);
  const run = simulate(scenario, { forReport: true });
  let runs = 0;
  const runner = {
    read: createReader(scenario),
    command: () => '',
    run: (changed: Scenario) => {
      runs += 1;
      return simulate(changed);
    },
  };
  const steps = recoverRun({ scenario, run, runner, options: {} }, null);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const search = { do_this: describeRunAdvice({ advice: null, recovery: step.value, written: { run } }) };
  const plan = search.do_this?.first_step as RecoveryPlan;
  return { scenario, run: describeRun(run, { search }), plan, runs };
}

const listMoves = ({ steps }: RecoveryPlan) => steps.map(({ move }) => move);
const listCommands = ({ steps }: RecoveryPlan) =>
  steps.flatMap(({ commands }) => commands.map(({ text }) => text));
const RESTART = ['export_definitions', 'restart'];
const publish = (name: string, via: string, more = 'stop: 40s') =>
  `{ name: ${name}, publish: { routing_key: q, via: [${via}], rate: 1/s, confirms: true, ${more} } }`;
const consume = (via: string, more = '') => `{ name: depot, consume: { queue: q, via: [${via}], ${more} } }`;
const MIRRORED = `queues: [{ name: q, declare_on: n1 }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all, ha-sync-mode: automatic } }]`;
const split = (...clients: string[]) => `nodes: [n1, n2, n3]\n${MIRRORED}
workloads: [${clients.join()}]
chaos: [{ at: 4s, partition: [n1], for: 26s }]`;

test('a side is emptied before its restart, after a run that stays the same', async () => {
  const { scenario, run, plan } = recover(split(publish('shop', 'n1, n2'), consume('n2')));
  const { duration, scorecard, work } = run.result;
  expect(listMoves(plan)).toEqual(['consume', ...RESTART]);
  expect(plan).toMatchObject({ lost: 0, timings: 4, avoid: { lost: scorecard.stuck } });
  expect(simulate(applyAdvice(scenario, plan.avoid!.set)).result.scorecard.lost).toBe(scorecard.stuck);

  const trace = (each: Scenario) => {
    const lines: string[] = [];
    const { result } = simulate(each, { onTraceLine: (line) => void lines.push(line) });
    const records = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
    // The run as written also records that it begins to settle.
    return {
      result,
      records: records.filter((each) => Number(each['time']) < duration && !('phase' in each)),
    };
  };
  const [written, recovered] = [trace(scenario), trace(applyAdvice(scenario, plan.set))];
  expect(written.records.length).toBeGreaterThan(100);
  expect(recovered.records).toEqual(written.records);
  expect(recovered.result.work.total).toBe(work.total);
  expect(recovered.result.scorecard).toMatchObject({ lost: 0, stuck: 0, ends: [], not_recovered: 0 });

  const page = await renderHtmlReport(offerFixedRun(scenario, run, simulate), '', 'static');
  expect(page).toContain('Recovered: faults and their impact');
  expect(page).toContain('rabbitmqctl start_app');
});

test('publishers that go on are moved away, and messages without a consumer are shovelled', () => {
  const { scenario, plan } = recover(split(publish('shop', 'n1, n2', ''), publish('till', 'n3', '')));
  expect(listMoves(plan)).toEqual(['move_publishers', 'shovel', ...RESTART]);
  expect(plan.lost).toBe(0);
  expect(plan.outcome).toContain('while publishing went on');
  const { result, clientLanes } = simulate(applyAdvice(scenario, plan.set), { forReport: true }).report!('');
  expect(result.scorecard).toMatchObject({ lost: 0, stuck: 0 });
  expect(clientLanes.find(({ name }) => name === 'rescue-q')!.waits).toEqual([]);
});

test('runs without sentences lead to the same plan, which is plain data', () => {
  const scenario = read(split(publish('shop', 'n1, n2'), consume('n2')), '3.7.8');
  const [worded, bare] = [simulate, (each: Scenario) => runToVerdict(readDataOnly, each)].map((run) => {
    const trials = new Trials(scenario, run(scenario), createReader(scenario));
    return performTrials(
      planRecovery(trials, () => '', 'nothing'),
      run,
    ).plan!;
  });
  expect(bare!.steps[0]!.move).toEqual({
    kind: 'consume',
    subjects: { consumers: ['depot'], node: 'n1', queues: ['q'] },
  });
  expect(bare!.site.needsAdminTool).toBe(true);
  expect(structuredClone(bare)).toEqual(worded);
});

test('with assumed traffic, even an empty side is rescued, and loss stays unknown', () => {
  const text = split(publish('shop', 'n2'), consume('n2'));
  expect(listMoves(recover(text).plan)).toEqual(RESTART);
  const { plan } = recover(`assumed: [the clients]\n${text}`);
  expect(listMoves(plan)).toEqual(['move_publishers', 'shovel', 'consume_rest', ...RESTART]);
  expect(plan.lost).toBeNull();
  expect(plan.outcome).not.toContain('no message');
});

test('with assumed traffic, a side that leads no queue of the scenario is rescued too', () => {
  const text = split(publish('shop', 'n2'), consume('n2'));
  const { plan } = recover(
    `assumed: [the clients]\n${text.replace(MIRRORED, 'queues: [{ name: q, declare_on: n2 }]')}`,
  );
  expect(listMoves(plan)).toEqual(['move_publishers', 'consume_rest', ...RESTART]);
});

test('with assumed traffic, a cluster with only quorum queues hears nothing of classic ones', () => {
  const text = split(publish('shop', 'n2'), consume('n2'));
  const { plan } = recover(
    `assumed: [the clients]\n${text.replace(MIRRORED, 'queues: [{ name: q, type: quorum }]')}`,
  );
  expect(JSON.stringify(plan.steps)).not.toContain('classic queue');
});

test('a pod that waits for its drained worker node is recovered by uncordoning that', () => {
  const { plan } = recover(`nodes: { kind: StatefulSet, podAntiAffinity: required }
queues: [{ name: q, type: quorum }]
chaos: [{ at: 5s, kubectl: drain machine-0 }]
settle: 60s`);
  expect(listMoves(plan)).toEqual(['uncordon']);
});

test('a message that one queue has lost is still rescued from another', () => {
  const { plan } = recover(
    `nodes: [n1, n2, n3]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: q, declare_on: n1 }, { name: q2, declare_on: n1 }]
bindings: [{ source: all, destination: q }, { source: all, destination: q2 }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
workloads: [${publish('shop', 'n1', 'stop: 40s, exchange: all')}, ${consume('n2')}]
chaos: [{ at: 4s, partition: [n1], for: 26s }, { at: 45s, crash_queue: { queue: q2, on: n1 } }]`.replace(
      'confirms: true',
      'persistent: false',
    ),
  );
  expect(listMoves(plan)).toContain('consume');
});

const single = (step: string, more = '') => `nodes: [n1]\nqueues: [{ name: q }]
workloads: [${publish('shop', 'n1')}, ${consume('n1', more)}]\nchaos: [{ at: 3s, ${step} }]`;

test.each([
  [['free'], single('fill_disk: n1')],
  [['set_vm_memory_high_watermark'], single('rabbitmqctl: set_vm_memory_high_watermark 0')],
  [['revive'], single('rabbitmq-upgrade: drain')],
  [['revive'], single('rabbitmq-upgrade: drain }, { at: 9s, rabbitmqctl: set_vm_memory_high_watermark 0.7')],
  [['resume'], single('freeze: n1')],
  [['resume_client'], single('freeze_client: depot', 'heartbeat: 0s')],
  [
    RESTART,
    `nodes: [n1, n2]\nqueues: [{ name: q, type: quorum, declare_on: n1 }]
workloads: [${publish('shop', 'n2')}]\nchaos: [{ at: 3s, stop_member: { queue: q, on: n1 } }]`,
  ],
  [
    ['wait', 'restart_client'],
    `nodes: [n1, n2, n3]\ncluster_partition_handling: autoheal\nqueues: [{ name: q, declare_on: n2 }]
workloads: [${publish('shop', 'n2', '')}, ${consume('n2', 'reconnect: never')}]
chaos: [{ at: 2s, kill_client: depot }, { at: 4s, partition: [n1], for: 26s }]\nsettle: 300ms`,
  ],
  [['declare'], single('rabbitmqctl: delete_queue q')],
  [['start', 'restart_client'], single('kill: n1', 'reconnect: never')],
  [
    ['heal'],
    'nodes: [n1, n2]\ncluster_partition_handling: pause_minority\nchaos: [{ at: 5s, cut: [n1, n2] }]\nsettle: 2m',
  ],
])('the plan is %j', (moves, text) => {
  expect(listMoves(recover(text).plan)).toEqual(moves);
});

/** The consumer gives up when its node restarts. */
const abandoned = (publisher: string, queue = '') => `nodes: [n1]\nqueues: [{ name: q, ${queue} }]
workloads: [${publish('shop', 'n1', `buffer: outbox, ${publisher}`)}, ${consume('n1', 'reconnect: never')}]
chaos: [{ at: 3s, kill: n1, for: 5s }]`;

test.each([
  [['restart_client'], 1, abandoned('stop: 40s')],
  [['declare', 'restart_client'], 1, abandoned('stop: 40s', 'durable: false')],
  [['restart_client'], 4, abandoned('')],
  [['restart_client'], 4, abandoned('stop: 40s, reconnect: never')],
  [['resume'], 4, single('freeze: n1')],
])('pauses are only varied where they can matter: %j gets %i', (moves, timings, text) => {
  const { plan } = recover(text);
  expect([listMoves(plan), plan.timings]).toEqual([moves, timings]);
  expect(plan.outcome).toMatch(timings === 1 ? /^Tested once/ : /^Tested with 4 timings/);
});

test('a node that was reset joins again, which cannot be undone', () => {
  const { scenario, plan } = recover(`nodes: [n1, n2, n3]
queues: [{ name: q, type: quorum, declare_on: n2 }]
workloads: [${publish('shop', 'n2')}, ${consume('n1')}]
chaos: [{ at: 3s, rabbitmqctl: stop_app }, { at: 10s, rabbitmqctl: reset }, { at: 18s, rabbitmqctl: start_app }]`);
  expect(plan.steps).toMatchObject([
    { move: 'export_definitions' },
    { move: 'copy_data_directory' },
    { move: 'join_cluster', is_irreversible: true },
  ]);
  expect(simulate(applyAdvice(scenario, plan.set)).result.queues['q']).toHaveProperty('online.length', 3);
});

test('the last Khepri node with data boots alone, and its peer joins it again', () => {
  const { plan } = recover(
    'nodes: [n1, n2]\nchaos: [{ at: 3s, wipe_disk: n2 }, { at: 9s, kill: n1 }]',
    '4.2',
  );
  expect(listMoves(plan)).toEqual([
    'copy_data_directory',
    'start',
    'force_standalone',
    'empty_data_directory',
    'join_cluster',
  ]);
  expect(listCommands(plan).join()).not.toContain('reset');
});

test('a cluster is not whole while it has forgotten a running node', () => {
  const { plan } = recover(`nodes: [n1, n2, n3]
chaos: [{ at: 4s, partition: [n3], for: 26s }, { at: 40s, rabbitmqctl: forget_cluster_node rabbit@n3 }]`);
  expect(listMoves(plan)).toContain('join_cluster');
});

test('a run that ends well makes no further run', () => {
  expect(recover(single('kill: n1, for: 5s'))).toMatchObject({ plan: undefined, runs: 0 });
});

test('commands keep the domain that sentences drop', () => {
  const text = split(publish('shop', 'n1'), publish('till', 'n3')).replaceAll(/\bn\d/g, '$&.example.com');
  const { run, plan } = recover(text);
  const [shovel] = shortenTexts(plan, Object.keys(run.result.nodes)).steps;
  expect(shovel!.sentence).not.toContain('example.com');
  expect(shovel!.commands.at(-1)!.text).toMatch(/@n\d\.example\.com/);
});

test('the copy of a client has no password', () => {
  const login = 'client: spring-boot, settings: { spring.rabbitmq.password: sesame }';
  const { plan } = recover(split(publish('shop', 'n1'), consume('n2', login)));
  expect(plan.set.join()).toContain('depot-on-n1');
  expect(JSON.stringify(plan)).not.toContain('sesame');
});

/** The results before and after moves that a simpler plan usually beats. */
function rehearse(text: string, choose: (state: PlanRun) => readonly RecoveryMove[]) {
  const rehearsals = openRehearsals(read(text));
  const run = performTrials(rehearsals.run(choose(rehearsals.start), 1))!;
  expect(run).toMatchObject({ hasFailedStep: false, progress: 'done' });
  return [rehearsals.start.result, run.result];
}

test.each([
  ['down', '{ at: 3s, kill: n1 }, { at: 9s, kill: n2 }', forceBoot],
  ['frozen', '{ at: 3s, freeze: n1 }', killHungNodes],
])('a node that is %s can be forced to run', (state, chaos, offer) => {
  const results = rehearse(`nodes: [n1, n2]\nchaos: [${chaos}]`, (start) => offer(start)[0]!.moves);
  expect(results.map(({ nodes }) => nodes['n1']!.state)).toEqual([state, 'running']);
});

test('sync_queue copies the backlog to an unsynchronised mirror', () => {
  const text = `nodes: [n1, n2]
queues: [{ name: q, declare_on: n1, backlog: 5 }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
chaos: [{ at: 3s, kill: n2, for: 5s }]`;
  const results = rehearse(
    text,
    (start) => listRescues(start, { endangers: ['n1'] }, () => true, 'nothing')[0]!,
  );
  expect(results.map(({ timeline }) => timeline.some(({ event }) => event === 'sync_finished'))).toEqual([
    false,
    true,
  ]);
});

test('a loss that depends on the timing is not stated as a bound', () => {
  const { plan } = recover(`nodes: [n1, n2, n3]
queues: [{ name: q, declare_on: n1, arguments: { x-max-length: 10 } }]
workloads:
  - { name: shop, count: 3, publish: { routing_key: q, via: [n1, n2, n3], rate: 1/s, stop: 50s, confirms: true, buffer: outbox } }
  - ${consume('n2', 'prefetch: 20, processing_time: 50ms')}
chaos: [{ at: 10s, rabbitmqctl: stop_app, on: n1 }]`);
  const [, least, most] = /loses (\d+) to (\d+) .* another timing may lose more/.exec(plan.outcome) ?? [];
  expect(Number(most)).toBe(plan.lost);
  expect(Number(least)).toBeLessThan(Number(most));
});

const reset = (node: string) =>
  ['stop_app', 'reset', 'start_app']
    .map((command, nth) => `{ at: ${3 + 8 * nth}s, rabbitmqctl: ${command}, on: ${node} }`)
    .join();

test.each([
  ['3.13', 'n1', reset('n1')],
  ['4.2', 'n2', reset('n2')],
  ['3.13', 'n2', '{ at: 3s, wipe_disk: n2 }, { at: 9s, start: n2 }'],
])(
  'on %s, only the emptied %s is erased, even if the scenario gives its peer nothing',
  (version, node, chaos) => {
    const { start } = openRehearsals(
      read(
        `nodes: [n1, n2]\nchaos: [${chaos}, { at: 40s, rabbitmqctl: add_vhost new, on: ${node} }]`,
        version,
      ),
    );
    expect(new Set(rejoinNode(start).flatMap(({ endangers }) => endangers))).toEqual(new Set([node]));
  },
);

test.each(['3.13', '4.2'])('on %s, a node that has rejoined holds the data of its cluster', (version) => {
  const rejoin = ['stop_app', 'reset', 'join_cluster rabbit@n1', 'start_app'].map(
    (command, nth) => `{ at: ${30 + 5 * nth}s, rabbitmqctl: ${command}, on: n3 }`,
  );
  const { start } = openRehearsals(
    read(
      `nodes: [n1, n2, n3]\nchaos: [${reset('n2')}, ${rejoin.join()}, { at: 70s, wipe_disk: n1 }]`,
      version,
    ),
  );
  expect(start.inventory.dataGenerations['n3']).toBe(0);
  expect(rejoinNode(start).flatMap(({ endangers }) => endangers)).not.toContain('n3');
});

test('the side with definitions of its own is kept', () => {
  const { plan } = recover(`nodes: [n1, n2, n3]
chaos: [{ at: 4s, partition: [n1], for: 26s }, { at: 40s, rabbitmqctl: add_vhost new, on: n1 }]`);
  expect(plan.discards).toEqual([]);
  expect(plan.steps[0]!.commands.map(({ node }) => node)).toEqual(['n2', 'n2', 'n3', 'n3']);
  expect(plan.avoid!.sentence).toContain('virtual host "new"');
});

test.each([false, true])(
  'every kind of definition that is discarded is named (its node is down: %s)',
  (isDown) => {
    const written = read(split());
    const scenario = plantDefinitions(written, simulate(written).result, isDown);
    const run = simulate(scenario);
    const trials = new Trials(scenario, run, createReader(scenario));
    const plan = describeRecoveryPlan(performTrials(planRecovery(trials, () => '', 'nothing')).plan!);
    expect(auditPlan(scenario, run.result, plan)).toMatchObject({ unsaid: [], kept: [] });
    expect(new Set(plan.discards!.map(({ kind }) => kind)).size).toBe(8);
    expect(auditPlan(scenario, run.result, { ...plan, discards: [], lost: 0 }).unsaid).toHaveLength(9);
  },
);

test('a restart that leaves the nodes with the tables of different sides is no recovery', () => {
  const rehearsals = openRehearsals(
    read(
      `nodes: [mq1, mq2, mq3]\nseed: 96\nchaos:
- { at: 4s, partition: [mq2], for: 26s }
- { at: 40s, rabbitmqctl: add_vhost east, on: mq1 }
- { at: 41s, rabbitmqctl: add_vhost west, on: mq2 }`,
      '3.10',
    ),
  );
  const { moves } = restartSideInTurn(rehearsals.start)[0]!;
  expect(performTrials(rehearsals.run(moves, 0))!.problems).toContain('inconsistent');
});

test('what only some timings discard is marked', () => {
  const { start } = openRehearsals(read('nodes: [n1]'));
  const [always, once] = start.inventory.definitions.map(({ kind, name }) => ({
    kind,
    name,
    has_other_version: false,
  }));
  const runs = [[always!], [always!, once!]].map((discarded) => ({ ...start, discarded }));
  expect(listSacrifices(runs).discards).toEqual([always, { ...once, depends_on_timing: true }]);
});

test('what was deleted while a node was down is not the loss of a plan', () => {
  const { plan } =
    recover(`nodes: [n1, n2]\nvhosts: [{ name: old }]\nqueues: [{ name: q, declare_on: n1, backlog: 1 }]
chaos: [{ at: 3s, kill: n1 }, { at: 9s, rabbitmqctl: delete_vhost old, on: n2 }]`);
  expect(plan).toMatchObject({ steps: [{ move: 'start' }], discards: [] });
});

test('queues and streams get their replicas back', () => {
  const { scenario, plan } = recover(`nodes: [n1, n2, n3]
queues: [{ name: q, type: quorum }, { name: s, type: stream }]
workloads: [${consume('n3')}]\nchaos: [{ at: 3s, wipe_disk: n3 }, { at: 9s, start: n3 }]`);
  const { queues } = simulate(applyAdvice(scenario, plan.set)).result;
  expect(Object.values(queues).map((queue) => 'online' in queue && queue.online.length)).toEqual([3, 3]);
  expect(plan.missing_replicas).toEqual([]);
});

const TWO_ERASED = `nodes: [n1, n2, n3]\nqueues: [{ name: q, type: quorum, declare_on: n1, backlog: 7 }]
chaos:\n- { at: 3s, wipe_disk: [n2, n3] }\n- { at: 9s, start: [n2, n3] }`;

test('the last replica keeps its messages when two emptied nodes join it', () => {
  const { scenario, plan } = recover(TWO_ERASED);
  expect(listMoves(plan).filter((move) => move === 'join_cluster')).toHaveLength(1);
  expect(plan.steps.at(-1)!.done_when).toContain(plan.steps.at(-1)!.check_commands[0]!.text);
  const { scorecard, queues } = simulate(applyAdvice(scenario, plan.set)).result;
  expect(scorecard).toMatchObject({ lost: 0, stuck: 0, ends: [] });
  expect(queues['q']).toHaveProperty('online.length', 3);
});

test('a queue of the same name on an emptied node does not reach stranded messages', () => {
  const declare = '{ queue.declare: { queue: q, durable: true, arguments: { x-queue-type: quorum } } }';
  const { result } = simulate(read(`${TWO_ERASED}\n- { at: 50s, amqp: ${declare}, via: n2 }`));
  expect(result.scorecard).toMatchObject({ lost: 0, stuck: 7 });
});

test('a step lasts until it is done', () => {
  const [fast, slow] = ['1ms', '5s'].map((time) => {
    const rehearsals = openRehearsals(
      read(split(publish('shop', 'n1'), consume('n2', `processing_time: ${time}`))),
    );
    const [moves] = listRescues(rehearsals.start, { endangers: ['n1'] }, () => true, 'nothing');
    const { timesUs, progress } = performTrials(rehearsals.run(moves!, 0))!;
    expect(progress).toBe('done');
    return (timesUs[1]! - timesUs[0]!) / 1_000_000;
  });
  expect(fast).toBeLessThan(10);
  expect(slow).toBeGreaterThan(150);
});

test('a step that is never done ends the rehearsal, and a plan is identified by its acts', () => {
  const rehearsals = openRehearsals(read('nodes: [n1, n2]\nchaos: [{ at: 3s, kill: n1 }]'));
  const start = startHosts(rehearsals.start)[0]!.moves[0]!;
  const idle = { ...start, acts: [{ toChanges: () => [], commands: [] }] };
  expect(performTrials(rehearsals.run([idle, start], 0))).toMatchObject({
    progress: 'abandoned',
    result: { nodes: { n1: { state: 'down' } } },
  });
  expect(identifyMoves([idle])).not.toBe(identifyMoves([start]));
  const renamed: RecoveryMove = { ...start, kind: 'start', subjects: { what: 'zone', zone: 'a' } };
  expect(identifyMoves([renamed])).toBe(identifyMoves([start]));
});

test('the cost of a mistake has no message of a probe', () => {
  const relay = '{ name: relay, service: { queue: in, via: n2, publish: { routing_key: q } } }';
  const text = split(
    publish('shop', 'n1'),
    publish('till', 'n2').replace('key: q', 'key: in'),
    relay,
    consume('n2'),
  );
  const { scenario, run, plan } = recover(text.replace('queues: [', '$&{ name: in, declare_on: n2 }, '));
  const { messages, scorecard, unsettled } = simulate(applyAdvice(scenario, plan.avoid!.set)).result;
  expect([messages.published, scorecard.lost]).toEqual([run.result.messages.published, plan.avoid!.lost]);
  expect(unsettled).toBeFalsy();
});

test('a pod is only reset after its peer has answered to its full name', () => {
  const { plan } = recover(`nodes: { kind: StatefulSet, name: mq, replicas: 3 }\nsettle: 1m
chaos: [{ at: 4s, partition: [mq-1], for: 26s }, { at: 45s, rabbitmqctl: forget_cluster_node rabbit@mq-1 }]`);
  expect(listCommands(plan).at(-1)).toMatch(
    /^rabbitmqctl -n (rabbit@mq-0\."\$\{POD_DOMAIN:\?\}") list_vhosts && .*reset && .*join_cluster \1 /,
  );
});

test.each([
  ['vm_memory_high_watermark.relative: 0.55', 'set_vm_memory_high_watermark', '0', '0.55'],
  ['vm_memory_high_watermark.absolute: 2GB', 'set_vm_memory_high_watermark', '0', 'absolute 2000000000'],
  ['disk_free_limit.relative: 1.0', 'set_disk_free_limit', '9000GB', 'mem_relative 1.0'],
  ['disk_free_limit.absolute: 3GB', 'set_disk_free_limit', '9000GB', '3000000000'],
])('%s is restored', (config, command, wrong, right) => {
  const { plan } = recover(`config: { ${config} }\n${single(`rabbitmqctl: ${command} ${wrong}`)}`);
  expect(listCommands(plan)).toEqual([`rabbitmqctl ${command} ${right}`]);
});

test.each([
  ['3.6.5', '"delete-after"', '" name messages pid <', true],
  ['3.7.28', '"src-delete-after"', '--local name messages <', true],
  ['3.8.9', '"src-delete-after"', '--local name type messages <', false],
])('%s gets its own syntax', (release, key, columns, needsPlugin) => {
  const { plan } = recover(split(publish('shop', 'n1'), publish('till', 'n3')), release);
  for (const part of [key, columns]) expect(listCommands(plan).join()).toContain(part);
  expect(
    plan.steps
      .flatMap(({ notes }) => notes)
      .join()
      .includes('management plugin'),
  ).toBe(needsPlugin);
});

test('many queues share a loop', () => {
  const queues = ['q1', 'q2', 'q3', 'q4'].map((name) => `{ name: ${name}, declare_on: n1 }, `).join('');
  const { plan } = recover(`assumed: [the clients]\n${split().replace('queues: [', `$&${queues}`)}`);
  expect(listCommands(plan).filter((text) => text.includes('set_parameter'))).toEqual([
    expect.stringMatching(/^for QUEUE in (q\d? ?){5}; do /),
  ]);
  expect(plan.set.filter((change) => change.includes('set_parameter'))).toHaveLength(5);
});

const loseBinding = (publishing: string, consuming: string) => `nodes: [n1]
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: q }]
bindings: [{ source: sales, destination: q }]
workloads: [${publish('shop', 'n1', `exchange: sales, ${publishing}`)}, ${consume('n1', consuming)}]
chaos:
  - { at: 3s, rabbitmqctl: delete_queue q }
  - { at: 6s, amqp: { queue.declare: { queue: q, durable: true } } }`;

test.each([
  ['stop: 20s', 'resubscribe: false'],
  ['stop: 20s', 'resubscribe: true'],
  ['', 'resubscribe: true'],
])('a lost binding is restored, and not taken for a deleted exchange (%s, %s)', (publishing, consuming) => {
  const { plan } = recover(loseBinding(publishing, consuming));
  expect(plan.steps.find(({ move }) => move === 'declare')!.sentence).toMatch(/^Restore the bindings/);
});

test('a binding that is back needs no plan', () => {
  const bind = '{ at: 9s, amqp: { queue.bind: { queue: q, exchange: sales } } }';
  const { run, plan } = recover(`${loseBinding('stop: 20s', 'resubscribe: true')}\n  - ${bind}`);
  expect(run.result.scorecard.lost).toBeGreaterThan(0);
  expect(plan).toBeUndefined();
});

test.each(['kill: n1', 'rabbitmqctl: stop_app, on: n1'])(
  'after "%s", the data is copied before the start only if the node was partitioned',
  (stop) => {
    const copies = ['', '26s', '50s'].map((length) => {
      const partition = length && `{ at: 4s, partition: [n1], for: ${length} },`;
      const { start } = openRehearsals(read(`nodes: [n1, n2]\nchaos: [${partition} { at: 40s, ${stop} }]`));
      return startHosts(start)[0]!.moves[0]!.precautions!.length;
    });
    expect(copies).toEqual([0, 1, 1]);
  },
);
