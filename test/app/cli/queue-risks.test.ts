// `run` and `init` say which queues are at risk, and `run` also which of them the advice leaves exposed.
import { expect, test } from 'vitest';
import { importEstate } from '../../../bench/estate/definitions.ts';
import { renderQueueTable } from '../../../reports/sections/queue-table.ts';
import { rulesHook } from '../../../sim/app/shared/rules-hook.ts';
import { run } from '../../../sim/commands/run/run.ts';
import type { QueueSurvey } from '../../../sim/analysis/result/queue-risks.ts';
import { describeExposedQueues, describeQueueClasses } from '../../../sim/output/document/queue-risks.ts';
import type { Blocks } from '../../../sim/output/document/blocks.ts';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { fileWith, perform } from './captured.ts';
import { surveyQueues } from '../../../sim/runs/setup-risks.ts';
import { loadText, simulate } from '../../simulation.ts';
import { describeRun } from '../../../sim/output/describe-run.ts';
import { findQueueRisks } from '../../../sim/commands/run/queue-risks.ts';

const SCENARIO = `name: mixed
rabbitmq: "4.2"
nodes: [a, b, c]
vhosts: [{ name: eu }]
queues:
  - { name: few, declare_on: a, backlog: 2 }
  - { name: many, vhost: eu, declare_on: a, backlog: 7 }
  - { name: urgent, declare_on: b, backlog: 1, arguments: { x-max-priority: 3 } }
  - { name: idle, type: quorum }
chaos: [{ at: 1s, wipe_disk: a }]
`;

const load = (text: string) => loadText('mixed.yaml', text)[0]!;
const groupByKind = ({ risks }: QueueSurvey) =>
  Object.fromEntries(risks.map(({ kind, queues }) => [kind, queues.toSorted()]));
const render = (blocks: Blocks, details = false) => renderTerminal(blocks, { details, columns: 80 });

test('a run without advice lists the queues that lost messages, those at risk and the untested', async () => {
  const { out } = await perform(['run', fileWith('mixed.yaml', SCENARIO), '--no-remedies', '--details'], {
    runner: simulate,
  });
  expect(out).toMatch(/\(2\): "eu\/many", "few"\n.*\(3\): .*"urgent".*\n.*\(1\): "idle"\n/);
});

test('the feature returns the same data, also on the page of a repeated run, and sweeps have none', async () => {
  const request = { files: [fileWith('mixed.yaml', SCENARIO)], remedies: false };
  const single = await run(request, { ...rulesHook, jobs: 1 });
  const risks = single.result!.queue_risks!;
  expect(groupByKind(risks.as_written)).toEqual({ unreplicated_queue: ['eu/many', 'few', 'urgent'] });
  expect(risks.untested).toEqual(['idle']);
  expect(risks.with_advice).toBeUndefined();
  expect(await single.report({ form: 'static' })).toContain('id="queue-table"');
  expect((await run({ ...request, seeds: 2 }, { ...rulesHook, jobs: 1 })).result).not.toHaveProperty(
    'queue_risks',
  );
});

test('two queues are not surveyed', async () => {
  const files = [fileWith('two.yaml', SCENARIO.replaceAll(/.*(?:urgent|idle).*\n/g, ''))];
  expect((await run({ files, remedies: false }, { ...rulesHook, jobs: 1 })).result).not.toHaveProperty(
    'queue_risks',
  );
});

test.each(['', 'matrix: { queues.few.type: [classic] }'])(
  'the advice leaves other queues exposed %s',
  (matrix) => {
    const scenario = load(SCENARIO + matrix);
    const ended = simulate(scenario);
    const advice = {
      sentence: '',
      gain: '',
      price: '',
      lines: [],
      command: '',
      set: ['queues.few.type=quorum'],
    };
    const advised = describeRun(ended, { search: { do_this: advice } });
    const { result } = describeRun(advised, {
      queueRisks: findQueueRisks(advised, scenario, findSetupRisks),
    });
    const after = result.queue_risks!.with_advice!;
    expect(groupByKind(after)).toEqual({ unreplicated_queue: ['eu/many', 'urgent'] });
    expect(after.queues).toContainEqual({ name: 'few', type: 'quorum', replicas: 3 });
    expect(render(describeExposedQueues(result))).toContain('x-max-priority (1): "urgent"');
  },
);

test('a split-brain concerns the mirrored queues of every virtual host', async () => {
  const { partition_handling: queues = [] } = groupByKind(
    surveyQueues(findSetupRisks(load(await importEstate(16)))),
  );
  expect(queues).toHaveLength(8);
  expect(queues).toEqual(expect.arrayContaining(['shop/ha-1', 'notify/ha-4']));
});

test.each([
  ['[a]', 'single_node'],
  ['[a, b]', 'two_nodes'],
])('a quorum queue on the nodes %s is at risk', (nodes, kind) => {
  const scenario = load(`name: small\nrabbitmq: "4.2"\nnodes: ${nodes}\nqueues: [{ name: q, type: quorum }]`);
  expect(groupByKind(surveyQueues(findSetupRisks(scenario)))).toEqual({ [kind]: ['q'] });
});

test('only --details has every name', () => {
  const queues = Array.from({ length: 1_200 }, (_, nth) => `queue-${nth}`);
  const blocks = describeQueueClasses(
    'At risk',
    ['a', 'b', 'c', 'd', 'e', 'f'].map((label) => ({ label, queues })),
  );
  expect(render(blocks).trim().split('\n')).toHaveLength(6);
  expect(render(blocks).match(/1,200/g)).toHaveLength(6);
  expect(render(blocks, true).match(/"queue-1199"/g)).toHaveLength(6);
});

test('the page clears no queue of a run that hit a limit', () => {
  const scenario = load(SCENARIO);
  const run = simulate(scenario);
  const { result } = describeRun(run, { queueRisks: findQueueRisks(run, scenario, findSetupRisks) });
  const clears = (isIncomplete: boolean) => {
    const table = renderQueueTable({ ...result, scorecard: { ...result.scorecard, isIncomplete } });
    return table && table.text.includes('no loss');
  };
  expect([clears(false), clears(true)]).toEqual([true, false]);
});

test('init names the queues at risk', async () => {
  const { err } = await perform(['init', 'docs/examples/shop']);
  expect(err).toContain('(2): "invoices", "emails"');
});
