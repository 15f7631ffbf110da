// A feature written as docs/internals/extending.md describes gets a working command from `defineAnswerCommand`.
import { expect, test } from 'vitest';
import { createAnswer } from '../../../../sim/output/words/create-answer.ts';
import { defineAnswerCommand } from '../../../../sim/app/cli/answer-command.ts';
import { runAll } from '../../../../sim/runner/rounds.ts';
import { type FeatureOptions, runFeature } from '../../../../sim/runner/runner.ts';
import { type ClusterRequest, readCluster } from '../../../../sim/tools/readers/read-cluster.ts';
import { engine, fileWith, scenarioText, terminalTo } from '../captured.ts';

function worstSeed(request: ClusterRequest, options?: FeatureOptions) {
  return runFeature(async function* () {
    const { scenario } = await readCluster(request);
    const runs = yield* runAll([1, 2, 3, 4].map((seed) => ({ ...scenario, seed })));
    const lost = Math.max(...runs.map(({ result }) => result.messages.confirmed_lost));
    const answer = createAnswer({ label: 'Worst', sentence: `${lost} messages were lost.` });
    return { passed: lost === 0, answer, data: { lost } };
  }, options);
}

const file = fileWith('idle.yaml', scenarioText);
const perform = defineAnswerCommand('worst-seed', ({ operands }, options) =>
  worstSeed({ cluster: operands[0]! }, options),
);

test.each([
  {
    options: { jobs: '1', set: ['seed=2'] },
    printed: `WORST   4 messages were lost.\nRerun   npx watership worst-seed ${file} --set seed=2\n`,
  },
  { options: { json: true }, printed: '{"lost":4}\n' },
])('the command prints the result and exits with 1 for $options', async ({ options, printed }) => {
  let out = '';
  const terminal = terminalTo({ out: (text) => void (out += text), err: () => undefined });
  const runner = engine((_, { seed }) => ({ messages: { confirmed_lost: seed } }));
  const context = { terminal, loadEngine: () => Promise.resolve(runner), workers: null, debug: false };
  expect([await perform({ operands: [file], options }, context), out]).toEqual([1, printed]);
});
