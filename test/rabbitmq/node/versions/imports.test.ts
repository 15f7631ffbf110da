// Promise: an import of definitions into a running cluster gets as far as on a real cluster, with the same texts. If
// something is missing afterwards, the failed import is named as the cause.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listIncludedFiles } from '../../../../sim/inputs/included-files.ts';
import { ScenarioError } from '../../../../sim/scenario/problem.ts';
import { loadFile, simulate } from '../../../simulation.ts';
import { selectEvents } from '../../../language/one-run.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'watership-imports-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const place = { vhost: '/', durable: true, auto_delete: false, arguments: {} };
const shop = { ...place, name: 'shop', type: 'direct', internal: false };
const orders = { ...place, name: 'orders' };
const binding = {
  source: 'shop',
  vhost: '/',
  destination: 'orders',
  destination_type: 'queue',
  routing_key: 'new',
  arguments: {},
};
const mirrors = {
  vhost: '/',
  name: 'ha',
  pattern: '^orders$',
  'apply-to': 'queues',
  definition: { 'ha-mode': 'all' },
  priority: 0,
};
const located = { ...orders, arguments: { 'x-queue-master-locator': 'min-masters' } };

function writeFile(definitions: unknown, version: string, more = ''): string {
  writeFileSync(
    path.join(folder, 'd.json'),
    typeof definitions === 'string' ? definitions : JSON.stringify(definitions),
  );
  const file = path.join(folder, 's.yaml');
  const steps = `chaos:
  - { at: 1s, rabbitmqctl: import_definitions d.json }
  - { at: 4s, rabbitmqctl: list_queues name }
  - { at: 6s, rabbitmqctl: list_bindings }
settle: 3s
`;
  writeFileSync(file, `name: x\nrabbitmq: "${version}"\nnodes: [rabbit1, rabbit2]\n${steps}${more}`);
  return file;
}

/** The exit code and output of an import, and the definitions that exist afterwards. */
function imported(definitions: unknown, version: string): { exit: number; output: string; there: string } {
  const [scenario] = loadFile(writeFile(definitions, version));
  const [first, ...listed] = selectEvents(simulate(scenario!).result, 'operator');
  return {
    exit: Number(first?.exit),
    output: String(first?.output),
    there: listed.map(({ output }) => output).join('\n'),
  };
}

const whole = { exchanges: [shop], queues: [orders], bindings: [binding] };

test.each(['3.10', '4.3'])('RabbitMQ %s imports all definitions of a file', (version) => {
  const { exit, output, there } = imported({ ...whole, vhosts: [{ name: '/' }, { name: 'more' }] }, version);
  expect(exit).toBe(0);
  expect(output).toContain('Successfully started definition import');
  expect(there).toContain('shop\texchange\torders\tqueue\tnew');
});

test('C4-22: an import stops at a mirroring policy in 4.3, but not in 3.10', () => {
  const old = { ...whole, policies: [mirrors] };
  const { exit, output, there } = imported(old, '4.3');
  expect(exit).toBe(69);
  expect(output).toContain(
    '[{<<"ha-mode">>,<<"all">>}] are not recognised policy settings\n (vhost: "/" key: "ha")',
  );
  expect(there).not.toContain('orders');
  expect(imported(old, '3.10')).toMatchObject({ exit: 0 });
});

test('C4-23: an import in 4.3 skips a refused queue, and fails only if a binding needs the queue', () => {
  expect(imported({ queues: [located] }, '4.3')).toMatchObject({
    exit: 0,
    there: expect.not.stringContaining('orders') as string,
  });
  const { exit, output } = imported({ ...whole, queues: [located] }, '4.3');
  expect(exit).toBe(69);
  expect(output).toContain('{resources_missing,[{not_found,{resource,<<"/">>,queue,<<"orders">>}}]}');
});

test('a wrong queue ends an import, with the text of each version', () => {
  const wrong = { queues: [{ ...orders, arguments: { 'x-max-length': 'abc' } }], bindings: [binding] };
  expect(imported(wrong, '4.3').output).toContain("\nprecondition_failed: invalid arg 'x-max-length'");
  expect(imported(wrong, '3.10').output).toContain("{:amqp_error, :precondition_failed, 'invalid arg");
  const elsewhere = { queues: [{ ...orders, vhost: 'nope' }] };
  expect(imported(elsewhere, '4.3').output).toContain('Please create virtual host "nope" prior to');
  expect(imported(elsewhere, '3.10')).toMatchObject({ exit: 65 });
});

test('an import that exceeds the queue limit of the virtual host fails', () => {
  const limit = { vhost: '/', component: 'vhost-limits', name: 'limits', value: { 'max-queues': 1 } };
  const first = { ...whole, parameters: [limit] };
  const [scenario] = loadFile(writeFile(first, '4.3'));
  expect(selectEvents(simulate(scenario!).result, 'operator')[0]).toMatchObject({ exit: 0 });
  writeFileSync(path.join(folder, 'more.json'), JSON.stringify({ queues: [{ ...orders, name: 'b' }] }));
  const again = '  - { at: 8s, rabbitmqctl: import_definitions more.json }\n';
  const file = writeFile(first, '4.3').replace('s.yaml', 'again.yaml');
  writeFileSync(
    file,
    `name: x\nrabbitmq: "4.3"\nnodes: [a]\nchaos:\n  - { at: 1s, rabbitmqctl: import_definitions d.json }\n${again}settle: 3s\n`,
  );
  const [, second] = selectEvents(simulate(loadFile(file)[0]!).result, 'operator');
  expect(second).toMatchObject({ exit: 69 });
  expect(String(second?.output)).toContain('would exceed the limit of 1 queue(s)');
});

test('a message for a queue that the import skipped is lost for that reason', () => {
  const shopper = `workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, messages: 5, start: 5s, confirms: true } }
`;
  const [scenario] = loadFile(writeFile({ queues: [located] }, '4.3', shopper));
  const { causes } = simulate(scenario!).result;
  expect(causes).toMatchObject([{ hazard: 'HAZ4-20', rule: 'C4-23', confirmed: 5 }]);
});

test('the imported file is read and watched with the scenario', () => {
  const file = writeFile(whole, '4.3');
  expect(listIncludedFiles(file)).toEqual([path.join(folder, 'd.json')]);
  const complaint = (definitions: unknown): string => {
    try {
      loadFile(writeFile(definitions, '4.3'));
      return '';
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const [{ file: where, line, message }] = error.problems as [(typeof error.problems)[number]];
      return `${path.basename(where)}:${line} ${message}`;
    }
  };
  expect(complaint('{"queues": [}')).toMatch(/^d\.json:1 /);
  const { vhost: _, ...bare } = orders;
  expect(complaint({ queues: [bare] })).toBe('d.json:1 RabbitMQ cannot import queues without a vhost');
  rmSync(path.join(folder, 'd.json'));
  expect(() => loadFile(file)).toThrow('no such file');
});
