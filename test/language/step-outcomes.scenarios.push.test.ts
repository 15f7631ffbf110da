// Every action of `chaos` does what it says, or reports that it did not.
import { describe, expect, test } from 'vitest';
import { createCluster } from '../../sim/engine/run/create-cluster.ts';
import { runExperiment } from '../../sim/engine/run/experiment.ts';
import type { ChaosVerb } from '../../sim/scenario/chaos/actions.ts';
import { clientVerbs } from '../../sim/scenario/chaos/clients.ts';
import { verbs } from '../../sim/scenario/chaos/verbs.ts';
import { renderRecord } from '../../sim/kernel/journal-text.ts';
import { loadText } from '../simulation.ts';
import { fileWith, perform } from '../app/cli/captured.ts';
import { listTimes, simulateResult } from './one-run.ts';

const HOSTS = `rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: q, type: quorum }, { name: plain }, { name: log, type: stream }]
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 1/s, stop: 8s, confirms: true } }
  - { name: till, consume: { queue: q, via: b } }
  - { name: gone, consume: { queue: q, via: b, stop: 500ms } }
`;
const PODS = `rabbitmq: "4.2"
nodes: { kind: StatefulSet, replicas: 1, machines: { m: { zone: x }, spare: { zone: y } } }
`;

interface Example {
  readonly step: string;
  /** Steps that also run in the control. */
  readonly beside?: string;
  readonly setup?: string;
  /**
   * A step that hits nothing or fails, once `c` has been killed if the nodes are no pods. Null if the fault stays with
   * its host or link, so that it also affects a node that starts later.
   */
  readonly miss: readonly [step: string, outcome: string] | null;
}

const idle = (step: string) => [step, 'no_effect'] as const;
const failing = (step: string) => [step, 'failed'] as const;

const examples: Record<ChaosVerb, Example> = {
  partition: { step: '[a]', miss: null },
  cut: { step: '[a, b]', miss: null },
  cut_one_way: { step: '[a, b]', miss: null },
  delay: { step: '{ between: [a, b], latency: 100ms }', miss: null },
  drop: { step: '{ between: [a, b], loss: 50% }', miss: null },
  throttle: { step: '{ between: [a, b], bandwidth: 10kbit }', miss: null },
  heal: { step: 'all', beside: '{ at: 1s, cut: [a, b] }', miss: idle('[[a, c]]') },
  reset: { step: '[a, b]', miss: idle('[a, c]') },
  cut_clients: { step: 'a', miss: null },
  kill: { step: 'a', miss: idle('c') },
  power_off: { step: 'a', miss: idle('c') },
  wipe_disk: { step: 'a', miss: null },
  freeze: { step: 'a', miss: idle('c') },
  unfreeze: { step: 'c', beside: '{ at: 1s, freeze: c }', miss: idle('c') },
  start: { step: 'c', beside: '{ at: 1s, kill: c }', miss: idle('c, repeat: 2, every: 10s') },
  crash_queue: { step: '{ queue: plain, on: a }', miss: idle('{ queue: plain, on: b }') },
  stop_member: { step: '{ queue: q, on: a }', miss: idle('{ queue: plain, on: a }') },
  suspend: {
    step: '{ process: rabbit_node_monitor, on: a }',
    beside: '{ at: 3s, kill: b }',
    miss: idle('{ process: rabbit_node_monitor, on: c }'),
  },
  amqp: { step: '{ queue.delete: { queue: q } }', miss: failing('{ queue.purge: { queue: other } }') },
  rabbitmqctl: { step: 'stop_app', miss: idle('stop_app --dry-run') },
  'rabbitmq-queues': {
    step: 'delete_member q rabbit@a',
    miss: idle('grow rabbit@b all --queue-pattern other'),
  },
  'rabbitmq-streams': { step: 'restart_stream log', miss: failing('restart_stream other') },
  'rabbitmq-upgrade': { step: 'drain', miss: failing('drain -n c') },
  'rabbitmq-diagnostics': { step: 'ping', miss: failing('ping -n c') },
  'rabbitmq-plugins': {
    step: 'disable rabbitmq_delayed_message_exchange',
    beside:
      '{ at: 5s, amqp: { exchange.declare: { exchange: later, type: x-delayed-message, arguments: { x-delayed-type: direct } } } }',
    miss: idle('enable rabbitmq_delayed_message_exchange'),
  },
  reset_client: { step: 'till', miss: idle('gone') },
  half_open: { step: 'till', miss: idle('gone') },
  kill_client: { step: 'till', miss: idle('gone') },
  kill_handler: { step: 'till', miss: idle('gone') },
  restart_client: { step: 'till, grace: 1s', miss: idle('gone, grace: 1s') },
  dependency_down: { step: 'till, for: 1100ms', miss: idle('gone') },
  freeze_client: { step: 'till', miss: idle('gone') },
  move_clients: { step: '{ to: c }', miss: idle('{ to: a, clients: gone }') },
  slow_disk: { step: '{ node: a, fsync: 1s }', beside: '{ at: 1s, kill: c }', miss: null },
  fill_disk: { step: 'a', miss: null },
  fill_memory: { step: 'a', miss: null },
  rolling_restart: { step: '[a], pause: 1s', miss: failing('[a, b], pause: 0s, give_up: 1s') },
  upgrade: { step: 'a, to: "4.3"', miss: failing('b, to: "4.3", give_up: 1s') },
  nemesis: {
    step: '{ kinds: [kill], every: 1s, lasting: [1s, 2s], until: 4s }',
    miss: idle('{ kinds: [kill], every: 5s, lasting: [1s, 2s], until: 4s }'),
  },
  kubectl: { setup: PODS, step: 'delete pod rabbitmq-0', miss: failing('rollout undo sts/rabbitmq') },
  apply: { setup: PODS, step: '{ replicas: 2 }', miss: idle('{ replicas: 1 }') },
  replace_machines: { setup: PODS, step: 'm', miss: idle('spare') },
  cut_off: { setup: PODS, step: '{ zone: x }', miss: idle('{ zone: y }') },
};

/** The outcome of the last row, and the times and types of the records of the first 15 s. */
function runSteps(setup: string, ...rows: readonly (string | undefined)[]) {
  const text = `name: steps\n${setup}settle: 15s\ndrain: false\nchaos: [${rows.filter(Boolean).join(', ')}]`;
  const [scenario] = loadText('steps.yaml', text);
  const records: string[] = [];
  const { steps } = runExperiment(scenario!, {
    seed: 1,
    createCluster,
    prepare: ({ journal }) =>
      journal.onAny((type, { timeUs, slots }) => {
        const { time } = renderRecord(type, timeUs, slots, journal);
        if (Number(time) < 15 && !/^(?:fault_|phase$)/.test(type.name))
          records.push(`${timeUs} ${type.name}`);
      }),
  });
  return {
    records,
    report: steps.findLast(({ row }) => row.index === scenario!.chaos.at(-1)?.index)?.report,
  };
}

test('every verb has a row in the examples above', () => {
  expect(Object.keys(verbs).filter((verb) => !(verb in examples))).toEqual([]);
});

describe.each(Object.keys(examples) as ChaosVerb[])('%s', (verb) => {
  const { step, beside, setup = HOSTS, miss } = examples[verb];

  test('changes the journal beyond its own records', () => {
    const { records, report } = runSteps(setup, beside, `{ at: 2s, ${verb}: ${step} }`);
    expect(report).toMatchObject({ outcome: 'took_effect' });
    // The answer is all that a diagnostic command leaves.
    const effects = records.filter(
      (record) => verb === 'rabbitmq-diagnostics' || !/operator|amqp_reply/.test(record),
    );
    expect(effects).not.toEqual(runSteps(setup, beside).records);
  });

  test.each(miss === null ? [] : [miss])('reports %s as %s', (missing, outcome) => {
    const kill = setup === HOSTS ? '{ at: 1s, kill: c }' : undefined;
    const { report } = runSteps(setup, beside, kill, `{ at: 2s, ${verb}: ${missing} }`);
    expect(report).toMatchObject({ outcome, reason: expect.stringMatching(/\w/) });
  });

  test.each(miss === null ? [step] : [])('needs no miss, because %s affects nodes that start later', () => {
    const down = '{ at: 500ms, kill: [a, b, c] }, { at: 3s, start: [a, b, c] }';
    const { records } = runSteps(setup, down, `{ at: 2s, ${verb}: ${step} }`);
    expect(records).not.toEqual(runSteps(setup, down).records);
  });
});

test('every fault of a client has a miss, because the client may have stopped', () => {
  const names = (Object.keys(examples) as ChaosVerb[]).filter((verb) => verb in clientVerbs);
  expect(names.filter((verb) => examples[verb].miss === null)).toEqual([]);
});

test('a step without effect leaves the records as they are, so the comparison above can fail', () => {
  expect(runSteps(HOSTS, '{ at: 2s, crash_queue: { queue: plain, on: b } }').records).toEqual(
    runSteps(HOSTS).records,
  );
});

const writeStep = (step: string, more = ''): string =>
  `${HOSTS}settle: 10s\nchaos: [{ at: 2s, ${step} }]\n${more}`;
const FAILING = 'rabbitmqctl: delete_queue other';

test.each([
  ['a failed command', FAILING, '', true, true],
  ['an expected failure', FAILING, 'expect: { timeline: [{ event: operator, fails: true }] }', false, false],
  [
    'a forbidden failure',
    FAILING,
    'expect: { timeline: [{ event: operator, fails: true, never: true }] }',
    true,
    true,
  ],
  ['a failed query', 'rabbitmq-queues: quorum_status other', '', true, false],
  ['a failed health check', 'rabbitmq-diagnostics: check_port_listener 1', '', true, false],
  ['a needless repair', 'rabbitmqctl: start_app --dry-run', '', false, false],
  ['a repeated step that hits once', 'kill: c, repeat: 2, every: 1s', '', false, false],
  ['a repeated step that never hits', 'kill_client: gone, repeat: 2, every: 1s', '', true, true],
  ['an empty nemesis', `nemesis: ${examples.nemesis.miss![0]}`, '', true, true],
])('the caveat and the idle fault of %s', (_, step, more, isShown, isIdle) => {
  const { notes, answer, proof } = simulateResult(writeStep(step, more));
  const shown = notes.filter(
    ({ kind, sentence }) => kind === 'step_outcome' && answer.caveats.includes(sentence),
  );
  expect(shown).toHaveLength(Number(isShown));
  expect(proof.gaps.filter(({ kind }) => kind === 'idle_fault')).toHaveLength(Number(isIdle));
  if (isIdle) expect(answer.why).toBe('');
});

test.each([
  ['{ lost: 0, other_damage: any }', 0],
  ['{ lost: 0 }', 1],
  ['{ lost: 1 }', 1],
  ['{ strict: true }', 1],
])('`test` states a failed command under expect: %s', async (expected, exitCode) => {
  const file = fileWith('failed.yaml', `name: failed\n${writeStep(FAILING, `expect: ${expected}`)}`);
  const { code, out } = await perform(['test', file, '--no-remedies', '--seeds', '1', '--jobs', '1']);
  expect([code, out.replaceAll(/\s+/g, ' ')]).toEqual([
    exitCode,
    expect.stringContaining('failed (rabbitmqctl delete_queue'),
  ]);
});

test('--details prints the output of a command', async () => {
  const file = fileWith('output.yaml', `name: output\n${writeStep('rabbitmqctl: list_queues name type')}`);
  expect((await perform(['run', file, '--details', '--no-remedies'])).out).toMatch(/plain +classic/);
});

test('the outcome of a command has no password', () => {
  const { steps, notes } = simulateResult(
    writeStep('rabbitmqctl: sudo rabbitmqctl add_user ann hunter2 more'),
  );
  expect(steps).toMatchObject([{ outcome: 'failed', exit_code: 64 }]);
  expect(JSON.stringify([steps, notes])).not.toContain('hunter2');
});

test.each([
  ['pause: 0s', ''],
  ['pause: 30s', 'timings: { vm_boot: 70s }'],
  ['give_up: 4m', 'timings: { vm_boot: 3m }'],
])('a rolling restart waits for each node: %s %s', (option, timings) => {
  const result = simulateResult(writeStep(`rolling_restart: [a, b, c], ${option}`, timings));
  const events = result.timeline.filter(({ event }) => event === 'node_stopped' || event === 'node_started');
  expect(events.map(({ node }) => node).join('')).toBe('aabbcc');
  expect(result.steps).toMatchObject([{ outcome: 'took_effect' }]);
});

test('the pause of a rolling restart includes a quick boot', () => {
  const [first, second] = listTimes(simulateResult(writeStep('rolling_restart: [a, b]')), 'node_stopped');
  expect(second! - first!).toBeLessThan(37);
});

test('tx.commit and tx.rollback succeed only after a tx.select via the same node', () => {
  const rows = ['commit a', 'select a', 'commit a', 'rollback a', 'commit b'].map((row, index) => {
    const [method, via] = row.split(' ');
    return `{ at: ${index}s, amqp: { tx.${method}: {} }, via: ${via} }`;
  });
  const { steps, messages } = simulateResult(`nodes: [a, b]\nsettle: 1s\nchaos: [${rows.join(', ')}]`);
  expect(steps!.map(({ outcome }) => outcome === 'failed')).toEqual([true, false, false, false, true]);
  expect(messages.confirmed).toBe(0);
});

test.each([
  ['set_vm_memory_high_watermark 0.001', 'a step changed one'],
  ['status', 'The rest of the output is not modelled'],
  ['eval node().', 'this expression is not modelled'],
])('--details says what it does not show of %s', async (command, remark) => {
  const file = fileWith('remark.yaml', `name: remark\n${writeStep(`rabbitmqctl: ${command}`)}`);
  expect((await perform(['run', file, '--details', '--no-remedies'])).out).toContain(remark);
});
