// What `survives` concludes from a setup before any fault: the steps of its cells, and the gaps.
import { describe, expect, test } from 'vitest';
import { formatFaultId } from '../../../../sim/faults/selections/survives.ts';
import { assessCoverage, toSetupEvidence } from '../../../../sim/commands/survival/coverage.ts';
import { SurvivalGrid } from '../../../../sim/commands/survival/grid.ts';
import { SurvivalCheck } from '../../../../sim/commands/survival/survival-check.ts';
import { listSites } from '../../../../sim/fixes/edits/sites.ts';
import { findSetupRisks } from '../../../../sim/tools/rules/setup-risks.ts';
import { loadFile, loadText, simulate } from '../../../simulation.ts';
import { edits, type TextEdit, writeShop } from './shop.ts';

const load = (expected: string, ...changes: readonly TextEdit[]) =>
  loadFile(writeShop('setup.yaml', expected, ...changes))[0]!;

const addSteps = (...steps: readonly string[]): TextEdit => [
  'workloads:\n',
  `chaos:\n${steps.map((step) => `  - { ${step} }\n`).join('')}workloads:\n`,
];

describe('the steps of a cell', () => {
  const stage = (...changes: readonly TextEdit[]) => {
    const grid = new SurvivalGrid(load('{ survives: any_node }', ...changes));
    return { grid, cell: grid.stageFault(grid.findFault('power_off:mq2')) };
  };

  test('are those that configure, also after a fault or an event, without faults and repairs', () => {
    const { grid, cell } = stage(
      addSteps(
        'at: 1s, rabbitmq-queues: delete_member audit rabbit@mq1',
        'at: 2s, kill: mq1',
        'at: 3s, start: mq1',
        'at: 4s, amqp: { queue.unbind: { queue: audit, exchange: events, routing_key: "#" } }',
        'after: { event: leader_elected }, rabbitmqctl: clear_policy work',
      ),
    );
    expect(cell.chaos.map(({ action, when }) => `${action.verb} ${when.kind}`)).toEqual(
      ['rabbitmq-queues', 'amqp', 'rabbitmqctl', 'freeze_client', 'power_off', 'start'].map(
        (verb) => `${verb} at`,
      ),
    );
    expect(grid.caveats).toEqual([]);
  });

  test('join a new node, which then gets its own faults', () => {
    const { grid, cell } = stage(
      ['nodes: [mq1, mq2, mq3]', 'nodes: [mq1, mq2, mq3, { name: mq4, clustered: false }]'],
      addSteps(
        ...['stop_app', 'join_cluster rabbit@mq1', 'start_app'].map(
          (command, nth) => `at: ${10 + 3 * nth}s, rabbitmqctl: ${command}, on: mq4`,
        ),
      ),
    );
    expect(grid.faults.map(formatFaultId)).toContain('isolate:mq4');
    expect(simulate(cell, { seed: 1 }).result.members['mq1']).toContain('mq4');
  });

  test('leave out a change that may be a repair, and say so', () => {
    const { grid } = stage(
      addSteps('at: 2s, kill: mq1', 'at: 4s, rabbitmqctl: forget_cluster_node rabbit@mq1, on: mq2'),
    );
    expect(grid.caveats).toEqual([expect.stringContaining('without the step in line 20')]);
  });

  test('have a probe that no advice changes', () => {
    const { cell } = stage();
    const names = new Set(listSites(cell, []).map(({ entryName }) => entryName));
    expect(cell.workloads.map(({ name }) => name).filter((name) => !names.has(name))).toEqual([
      'dead-letter-probe',
    ]);
  });
});

test('a cell in which a consumer gets nothing is undecided', () => {
  const scenario = load('{ survives: any_node }', edits.deletedBinding);
  const check = new SurvivalCheck({ file: 'setup.yaml', scenario, firstSeed: 1, seeds: 1 });
  const cell = check.cells.at(-1)!;
  check.add(cell, simulate(cell.scenario, { seed: 1 }));
  expect(cell.counts).toEqual({ passed: 0, failed: 0, accepted: 0, not_applied: 1 });
});

test.each([
  ['^proofs', ['channel_error_403']],
  ['.*', []],
])('retries with the write permission %s have the risks %j', (write, kinds) => {
  const scenario = loadText(
    'proofs.yaml',
    `name: proofs
nodes: [oak]
users: [{ name: reader }]
permissions: [{ user: reader, configure: ".*", write: "${write}", read: ".*" }]
queues:
  - { name: proofs }
  - { name: proofs.later, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: proofs } }
workloads:
  - { name: desk, publish: { routing_key: proofs, messages: 3, confirms: true } }
  - { name: reader, consume: { queue: proofs, user: reader, fail_first: 1, confirm_copies: true, retry: { attempts: 3, queue: proofs.later } } }
expect: { survives: any_node }
`,
  )[0]!;
  const { channelErrors } = assessCoverage(scenario, toSetupEvidence(simulate(scenario)), findSetupRisks)!;
  expect(channelErrors.map(({ kind }) => kind)).toEqual(kinds);
});

describe('the gaps that only survives has', () => {
  const listGaps = (expected: string, ...changes: readonly TextEdit[]) => {
    const scenario = load(expected, ...changes);
    const { gaps } = assessCoverage(
      scenario,
      toSetupEvidence(simulate(scenario, { seed: 1 })),
      findSetupRisks,
    )!;
    return gaps.filter(({ allowed }) => !allowed).map(({ kind, subject }) => `${kind} ${subject}`);
  };
  const classicDeadLetters: TextEdit = ['dead, type: quorum', 'dead, type: classic, durable: true'];

  test.each<[string, ...TextEdit[]]>([
    ['shared_queue billing', edits.theft],
    ['risk unreplicated_queue:dead', classicDeadLetters],
    ['risk no_heartbeat:auditor', ['prefetch: 20, heartbeat: 5s', 'prefetch: 20, heartbeat: 0s']],
    ['risk slow_consumer:biller', ['50ms', '3s']],
    [
      'risk at_most_once_dead_lettering:billing',
      ['dead-letter-strategy: at-least-once', 'delivery-limit: 2'],
      ['dedupe: true', 'poison: 10%, requeue: true'],
    ],
  ])('%s', (gap, ...changes) => {
    expect(listGaps('{ survives: any_node }', ...changes)).toEqual([gap]);
    expect(listGaps('{ strict: true }', ...changes)).toEqual([]);
  });

  test.each([
    ['biller-2', 'mq1', []],
    ['biller-2', 'mq2', []],
    ['west_biller', 'mq2', []],
    ['BillerB', 'mq1', []],
    ['biller-mq1', 'mq1', []],
    ['biller-backup', 'mq1', ['shared_queue billing']],
    ['mailer-2', 'mq1', ['shared_queue billing']],
    ['biller-audit', 'mq1', ['shared_queue billing']],
  ])('%s on %s is only another instance if the names differ in a number or a place', (name, node, gaps) => {
    const added = `  - { name: ${name}, consume: { queue: billing, via: [${node}, mq3], prefetch: 10, heartbeat: 5s } }\n`;
    expect(listGaps('{ survives: any_node }', ['workloads:\n', `workloads:\n${added}`])).toEqual(gaps);
  });

  test('a numbered name on its own node is no instance if it does another job', () => {
    const added = `  - { name: biller-2, service: { queue: billing, via: [mq1, mq3], prefetch: 10, heartbeat: 5s, publish: { routing_key: audit, confirms: true } } }\n`;
    expect(listGaps('{ survives: any_node }', ['workloads:\n', `workloads:\n${added}`])).toContain(
      'shared_queue billing',
    );
  });

  test('more instances, declared sharing and an allowed risk are none', () => {
    const expected = `{ survives: any_node, receives: { biller: order.paid, auditor: "#" }, allow: { risk: "unreplicated_queue:dead" } }`;
    expect(listGaps(expected, edits.theft, edits.moreInstances, ['50ms', '3s'], classicDeadLetters)).toEqual(
      [],
    );
  });
});
