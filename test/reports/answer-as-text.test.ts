import { expect, test } from 'vitest';
import { formatAnswer } from '../../reports/page/answer-as-text.ts';
import { createAnswer } from '../../sim/core/analysis/result/create-answer.ts';

test('the copied answer has its three sentences, the lines to copy, and the command', () => {
  const answer = createAnswer({
    verdict: 'Lost',
    what_happened: '2 messages are lost.',
    why: 'rabbit1 was cut off.',
    do_this: {
      sentence: 'Set pause_minority.',
      gain: 'Then nothing is lost.',
      price: '',
      command: '',
      lines: [{ place: 'rabbitmq.conf', text: 'cluster_partition_handling = pause_minority' }],
    },
  });
  expect(formatAnswer(answer, 'npx watership run a.yaml').split('\n')).toEqual([
    'Lost: 2 messages are lost.',
    'Why: rabbit1 was cut off.',
    'Do this: Set pause_minority. Then nothing is lost.',
    '  rabbitmq.conf: cluster_partition_handling = pause_minority',
    'Simulated by Watership. Rerun: npx watership run a.yaml',
  ]);
});

test('it keeps what was guessed, left to the user or not tested', () => {
  const answer = createAnswer({
    verdict: 'Lost',
    what_happened: '2 messages are lost.',
    do_this: {
      sentence: 'Use confirms.',
      gain: '',
      price: '',
      command: '',
      lines: [],
      claims: [],
      choice: { sentence: 'Choose a TTL.', set: [], command: '' },
      caveats: ['1 variation did not end.'],
    },
  });
  expect(formatAnswer({ ...answer, assumed: ['the rate'] }, '')).toMatch(
    /Assumed: The rate.*Decide: Choose a TTL.*Note: 1 variation/s,
  );
});
