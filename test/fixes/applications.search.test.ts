// Everyday mistakes of applications get their real cause, and the fix that their users would make.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { load, parse } from '../../sim/inputs/load.ts';
import { describeChange } from '../../sim/output/document/advice.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { simulate } from '../simulation.ts';

test.each([
  ['batch-never-fills', ['wait_batch']],
  ['poller-quits-on-maintenance', ['fault_began', 'connection_lost', 'wait_no_reconnect']],
  ['retry-after-reconnect', ['fault_began', 'channel_closed', 'found_acked_on_new_channel']],
  ['unknown-type-loops', ['handler_failed', 'found_refused_with_requeue']],
])('the explanation of %s has the links %j', (name, kinds) => {
  const [scenario] = load(`scenarios/applications/${name}.yaml`);
  const { links } = simulate(scenario!).result.answer.chain!;
  expect(links.filter(({ key }) => key).map(({ kind }) => kind)).toEqual(kinds);
});

test('counting by x-death ends on 3.12, and on 4.0 gets the advice to use a header', () => {
  const file = 'scenarios/applications/death-count-stays-at-one.yaml';
  const [old] = parse(readFileSync(file, 'utf8').replace('"4.0"', '"3.12"'));
  expect(simulate(old!).result.work.parked).toBe(5);
  const [scenario] = load(file);
  const advice = findFix(scenario!, simulate(scenario!)).result.answer.do_this;
  expect(advice?.sentence).toContain('count attempts in a custom header');
});

test("a fix, and the settings that it needs, are printed in the framework's syntax", () => {
  const [scenario] = parse(`name: tasks
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: jobs }]
workloads:
  - { name: web, publish: { routing_key: jobs, messages: 2, confirms: true } }
  - { name: worker, consume: { client: celery, queue: jobs, start: 2s } }
chaos: [{ at: 1s, dependency_down: worker, for: 3s }]
`);
  const advice = findFix(scenario!, simulate(scenario!)).result.answer.do_this;
  const printed = renderTerminal(describeChange({ do_this: advice }))
    .split('\n')
    .map((line) => line.trim());
  expect(printed.filter((line) => line.startsWith('tasks.py'))).toEqual([
    'tasks.py: autoretry_for=(Exception,)  # in @app.task(...)',
    'tasks.py: retry_backoff=True  # in @app.task(...)',
    'tasks.py: max_retries=10  # in @app.task(...)',
  ]);
});
