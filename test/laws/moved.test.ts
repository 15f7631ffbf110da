import { expect, test } from 'vitest';
import { checkMoved, type RunText } from '../../bench/laws/moved/moved.ts';
import { runWithSources } from '../../bench/laws/moved/programs.ts';
import { applyLaws } from '../../bench/laws/laws.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { WaitPart } from '../../sim/analysis/result/wait-parts.ts';

const TEXT = `name: slow-return
nodes: [oak]
queues: [{ name: mails }]
workloads:
  - { name: web, publish: { routing_key: mails, rate: 1/s, stop: 50s, confirms: true, reconnect: 30s, heartbeat: 80s } }
chaos:
  - { at: 5s, kill: oak, for: 2s }
`;
const HEARTBEAT = {
  key: 'heartbeat',
  path: 'workloads.web.publish.heartbeat',
  value: '80s',
  file: null,
  line: null,
};

function editParts(
  result: RunResult,
  edit: Partial<Pick<WaitPart, 'kind' | 'text' | 'settings'>>,
): RunResult {
  const problems = result.answer.problems.map((problem) => ({
    ...problem,
    ...(problem.parts && { parts: problem.parts.map((part) => ({ ...part, ...edit })) }),
  }));
  return { ...result, answer: { ...result.answer, problems } };
}

test.each([
  ['the timer that ended it', {}, 0],
  ['a timer that never expired', { kind: 'heartbeat_timeout', settings: [HEARTBEAT] }, 1],
  ['a repair that freed nothing', { kind: 'node_started', settings: [] }, 1],
  ['an event that nothing can move', { kind: 'net_setup_timeout', settings: [] }, 1],
])('the law Moved judges a part that names %s', (_, edit, failures) => {
  const run: RunText = (text) => editParts(runWithSources(text)!, edit);
  const { tallies } = checkMoved(new AnswerTrial(TEXT), run);
  expect(tallies[0]).toMatchObject({ trials: 1, failures });
});

test('the law Moved does not move the start of a node with a step that restarts a client', () => {
  const text = TEXT.replace('reconnect: 30s', 'reconnect: 1s')
    .replace('for: 2s }', 'for: 20s }\n  - { at: 2s, restart_client: mailer, downtime: 24s }')
    .replace('chaos:', '  - { name: mailer, consume: { queue: mails } }\nchaos:');
  const { tallies, violations } = checkMoved(new AnswerTrial(text), runWithSources);
  expect([tallies[0]!.trials > 0, violations]).toEqual([true, []]);
});

test('the law Timed rejects a timeout that ends a part before it could expire', () => {
  const trial = new AnswerTrial(TEXT);
  const { run } = trial.recording;
  expect(applyLaws(trial, ['timed']).violations).toEqual([]);
  Object.assign(run, { result: editParts(run.result, { kind: 'heartbeat_timeout', settings: [HEARTBEAT] }) });
  expect(applyLaws(trial, ['timed']).violations).toMatchObject([
    { kind: 'shorter than its timer: heartbeat_timeout' },
  ]);
});
