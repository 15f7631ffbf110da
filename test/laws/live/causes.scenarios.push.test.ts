import { expect, test } from 'vitest';
import { drawRecovery } from '../../../bench/laws/incidents/recovery.ts';
import { checkLiveCauses } from '../../../bench/laws/live/causes.ts';
import { AnswerTrial } from '../../../bench/laws/trial.ts';

test.each([
  [3, 'stream'],
  [16, 'leadership transfer'],
  [29, 'healed fault'],
])('the causes of incident %i, a %s, are in the running model', (index, kind) => {
  const { text, traits } = drawRecovery(11, index);
  expect(traits).toContain(kind);
  expect(checkLiveCauses(new AnswerTrial(text)) ?? []).toEqual([]);
});

const createTrial = (length: string): AnswerTrial =>
  new AnswerTrial(`name: judged
rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: mails, type: quorum, declare_on: a, backlog: 40 }]
workloads: [{ name: mailer, consume: { queue: mails, via: a, prefetch: 1, processing_time: 1s } }]
chaos: [{ at: 5s, kill: [b, c]${length} }]
settle: 30s`);

test('a lost quorum only explains the end of a run in which it lasts', () => {
  const lasting = createTrial('');
  expect(checkLiveCauses(lasting)).toEqual([]);
  const violations = checkLiveCauses(createTrial(', for: 5s'), lasting.recording.run.result)!;
  expect(violations.map(({ kind, problem }) => `${kind}, ${problem}`)).toContain(
    'absent state: found_no_majority_at_end, the model has no such state at the end',
  );
});
