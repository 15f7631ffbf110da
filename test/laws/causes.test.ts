import { describe, expect, test } from 'vitest';
import { drawIncident, drawSystemIncident } from '../../bench/laws/incidents/draw.ts';
import { applyLaws } from '../../bench/laws/laws.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import type { RunProblem } from '../../sim/analysis/result/problems.ts';

/** The kinds of violation after this edit of each problem. */
function judge(
  law: string,
  text: string,
  edit: (problem: RunProblem) => Partial<RunProblem>,
): readonly string[] {
  const trial = new AnswerTrial(text);
  const { answer } = trial.recording.run.result;
  Object.assign(answer, { problems: answer.problems.map((problem) => ({ ...problem, ...edit(problem) })) });
  const { applied, violations } = applyLaws(trial, [law]);
  expect(applied).toEqual([law]);
  return violations.map(({ kind }) => kind);
}

describe('the law Timed', () => {
  const write = (reconnect: string): string => `name: outage
nodes: [oak]
queues: [{ name: mails }]
workloads: [{ name: web, publish: { routing_key: mails, rate: 1/s, stop: 60s, confirms: true, reconnect: ${reconnect} } }]
chaos: [{ at: 5s, kill: oak, for: 20s }]
`;
  const blameLast = ({ parts }: RunProblem): Partial<RunProblem> =>
    parts ? { parts: [{ ...parts.at(-1)!, kind: 'reconnect_delay', from: parts[0]!.from }] } : {};

  test.each([
    ['a true answer', '40s', () => ({}), []],
    ['a short delay for the whole wait', '1s', blameLast, ['longer than its timer: reconnect_delay']],
    ['a long delay for the outage', '40s', blameLast, ['timer in an outage: reconnect_delay']],
  ])('judges %s', (_, reconnect, edit, kinds) => {
    expect(judge('timed', write(reconnect), edit)).toEqual(kinds);
  });
});

describe('the law Decisive', () => {
  const text = `name: transient
rabbitmq: "3.13"
nodes: [oak]
queues: [{ name: mails }]
workloads:
  - { name: web, publish: { routing_key: mails, rate: 1/s, stop: 10s, confirms: true, persistent: false } }
  - { name: mailer, consume: { queue: mails, start: 30s } }
chaos: [{ at: 15s, kill: oak, for: 2s }]
`;
  const idle = {
    key: 'mandatory',
    path: 'workloads.web.publish.mandatory',
    value: 'false',
    file: null,
    line: null,
  };

  test.each<[string, (problem: RunProblem) => Partial<RunProblem>, readonly string[]]>([
    ['a true answer', () => ({}), []],
    [
      'a setting that changes nothing',
      ({ causes }) => ({
        causes: causes.map((cause) => ({ ...cause, in_chain: undefined, settings: [idle] })),
      }),
      ['idle setting: mandatory'],
    ],
  ])('judges %s', (_, edit, kinds) => {
    expect(judge('decisive', text, edit)).toEqual(kinds);
  });
});

test('the law Witnessed rejects a conclusion that is dated before its event', () => {
  const trial = new AnswerTrial(`name: wrong-order
rabbitmq: "3.13"
nodes: [oak, elm]
queues: [{ name: mails, declare_on: oak }]
workloads: [{ name: web, publish: { routing_key: mails, via: oak, rate: 1/s, stop: 70s, confirms: true } }]
chaos: [{ at: 5s, kill: oak, for: 15s }, { at: 10s, kill: elm, for: 45s }]
`);
  expect(applyLaws(trial, ['witnessed']).violations).toEqual([]);
  const { links } = trial.recording.run.result.answer.chain!;
  const conclusion = links.find(({ kind }) => kind === 'found_waitedForTables')!;
  Object.assign(conclusion, { time: conclusion.time - 2 });
  expect(applyLaws(trial, ['witnessed']).violations).toContainEqual(
    expect.objectContaining({ kind: 'event at another time: found_waitedForTables' }),
  );
});

test('a draw can be given a second fault', () => {
  expect(drawSystemIncident(1, 0, 2).data.chaos).toHaveLength(2);
  expect(drawIncident(1, 0, 2).text).not.toBe(drawIncident(1, 0, 1).text);
});
