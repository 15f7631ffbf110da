// Promise: `--reporter claims` states each file's claim with what it expected and observed, and a required loss reads
// as expected.
import { expect, test } from 'vitest';
import { simulate } from '../../../simulation.ts';
import { fileWith, perform } from '../captured.ts';

const restart = fileWith(
  'restart.yaml',
  `name: restart
description: Only persistent messages survive a restart.
rabbitmq: "4.2"
nodes: [mq1]
seeds: 1
queues: [{ name: slips, type: classic }]
workloads:
  - { name: till, publish: { routing_key: slips, messages: 8, confirms: true, persistent: true } }
chaos: [{ at: 5s, kill: mq1, for: 2s }]
matrix: { workloads.till.publish.persistent: [true, false] }
expect: { when: { true: { lost: 0 }, false: { lost: 8 } } }
`,
);

function print(...words: readonly string[]) {
  return perform(['test', restart, '--no-remedies', ...words], { runner: simulate });
}

test('a claim has one table for all its cells', async () => {
  const { out, code } = await print('--reporter', 'claims');
  expect(code).toBe(0);
  expect(out).toContain(`
✓ Only persistent messages survive a restart. restart.yaml
  persistent  expected  observed
  true        lost = 0  0
  false       lost = 8  8
`);
});

test('one failed cell fails the claim, and gets no line that would replace the expectations of both', async () => {
  const { out, code } = await print('--reporter', 'claims', '--set', 'expect.when.false.lost=0');
  expect(code).toBe(1);
  expect(out).toMatch(
    /^✗ Only persistent[^]*^ {2}false +lost = 0 +8 ✗ failed$[^]*8 confirmed messages were lost/m,
  );
  expect(out).not.toContain('Accept');
});

test('--quiet lists only the claims that fail', async () => {
  expect((await print('--reporter', 'claims', '--quiet')).out).not.toContain('Only persistent');
});

test.each([
  ['{ lost: 8 }', 'as expected: 8 lost', 'passed'],
  ['{ lost: ">= 1" }', 'as expected: 8 lost', 'passed'],
  ['{ messages: { confirmed_lost: 8 } }', 'as expected: 8 lost', 'passed'],
  ['{ lost: "<= 8" }', 'accepts: 8 lost', 'accepted'],
  ['{ messages: { confirmed_lost: "<= 8" } }', 'accepts: 8 lost', 'accepted'],
])('a loss under %s reads "%s"', async (block, words, result) => {
  const set = ['--set', `expect.when.false=${block}`];
  expect((await print(...set)).out).toContain(words);
  expect(JSON.parse((await print(...set, '--json')).out).files[0].cases[1].checks[0].result).toBe(result);
});
