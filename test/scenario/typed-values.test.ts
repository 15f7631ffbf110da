// An error quotes what was typed, and its hint keeps the meaning of the line.
import { expect, test } from 'vitest';
import { listScenarioVersionCaveats } from '../../sim/output/caveats/version-caveats.ts';
import { loadText } from '../simulation.ts';
import { reported } from './a-file.ts';

const BASE = 'name: t\nnodes: [mq1, mq2]\nqueues: [{ name: lab.pager }]\n';
const consume = (line: string): string =>
  `workloads:\n  - name: w\n    consume:\n      queue: lab.pager\n      ${line}\n`;

test.each([
  ['expect:\n  published: >= 10\n', /write ">= 10"$/],
  ['expect:\n  published: > 0\n', /write "> 0"$/],
  ['expect: { published: != 0, lost: 0 }\n', /write "!= 0"$/],
  ['expect:\n  outage: < 1,500ms\n', /not "1,500ms"/],
  ['expect:\n  outage: < 1,5s\n', /not "1,5s" \| write 1.5s$/],
  [consume('via: mq1, mq2'), /write \[mq1, mq2\]$/],
  [consume('via: [mq1 mq2]'), /write \[mq1, mq2\]$/],
  [consume('stop: 10\u00a0s'), /U\+00A0.*write 10s$/],
])('%j', (addition, expected) => {
  expect(reported(BASE + addition)).toEqual([expect.stringMatching(expected)]);
});

test('a bound takes every spelling of a time', () => {
  const load = (time: string) =>
    loadText('t.yaml', `${BASE}expect: { outage: "< ${time}" }`)[0]!.expect!.scorecard;
  for (const time of ['00:01:30', '1m 30s', '90 sec']) expect(load(time)).toEqual(load('90s'));
});

test.each([
  ['4', true],
  ['4.0', false],
  ['"4.0"', false],
])('rabbitmq: %s runs as 4.0, and says so if it names no series', (version, isSaid) => {
  const [scenario] = loadText('t.yaml', `${BASE}rabbitmq: ${version}`);
  expect(scenario!.rabbitmq).toBe('4.0');
  expect(
    JSON.stringify(listScenarioVersionCaveats(scenario!, [])).includes('RabbitMQ 4.0 was simulated'),
  ).toBe(isSaid);
});

test.each([
  ['queues."lab.pager".durable', [false, true]],
  ['queues."shop/lab.pager".durable', [true, false]],
])('--set takes the path %s, as a baseline prints it', (path, durable) => {
  const text = `${BASE.replace('}]', '}, { name: lab.pager, vhost: shop }]')}vhosts: [{ name: shop }]`;
  const [scenario] = loadText('t.yaml', text, { overrides: [[path, 'false']] });
  expect(scenario!.topology.queues.map((queue) => queue.durable)).toEqual(durable);
});

test('the words of a pasted haproxy.cfg may be in quotes', () => {
  const load = (server: string) =>
    loadText('t.yaml', `${BASE}proxies: |\n  listen amqp\n    timeout connect 5s\n    server ${server}\n`)[0]!
      .proxies;
  expect(load(`a "mq2:5672" check inter '3s' # "b"`)).toEqual(load('a mq2:5672 check inter 3s'));
});
