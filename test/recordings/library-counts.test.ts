// How `bench libraries` counts and compares messages, and that the catalog only cites recordings that exist.
import { describe, expect, test } from 'vitest';
import { compareCounts } from '../../bench/libraries/messages/compare.ts';
import {
  countFates,
  type FateCounts,
  readSituationRecording,
} from '../../bench/libraries/messages/counts.ts';
import { LIBRARY_SITUATIONS } from '../../bench/libraries/messages/situations.ts';
import { MESSAGE_HANDLING } from '../../sim/catalog/clients/message-handling.ts';
import { getRule } from '../../sim/catalog/rules/registry.ts';

const buildCounts = (counts: Partial<FateCounts>): FateCounts => ({
  lost: 0,
  refused: 0,
  duplicates: 0,
  waiting: 0,
  ...counts,
});

test('a missing message is lost if the library accepted it, and refused if it did not', () => {
  const ids = { total: 9, accepted: [0, 1, 2, 3, 4, 5], processed: [0, 1, 1, 1, 6], waiting: [0, 2, 3] };
  expect(countFates(ids)).toEqual({ lost: 2, refused: 2, duplicates: 1, waiting: 2 });
});

test.each([
  { real: [{ lost: 5 }], simulated: {}, agrees: true, hidesLoss: false, nearCounts: [] },
  { real: [{ lost: 6 }], simulated: {}, agrees: false, hidesLoss: true, nearCounts: [false] },
  { real: [{}], simulated: { lost: 6 }, agrees: false, hidesLoss: false, nearCounts: [false] },
  { real: [{ lost: 100 }], simulated: { lost: 75 }, agrees: true, hidesLoss: false, nearCounts: [true] },
  { real: [{ lost: 100 }], simulated: { lost: 74 }, agrees: true, hidesLoss: false, nearCounts: [false] },
  {
    real: [{ duplicates: 100 }],
    simulated: { duplicates: 1 },
    agrees: false,
    hidesLoss: false,
    nearCounts: [false],
  },
  {
    real: [{ lost: 90 }],
    simulated: { refused: 90 },
    agrees: false,
    hidesLoss: true,
    nearCounts: [false, false],
  },
  { real: [{}, { lost: 60 }], simulated: {}, agrees: true, hidesLoss: true, nearCounts: [true] },
])('real runs $real against $simulated', ({ real, simulated, ...verdict }) => {
  expect(compareCounts(real.map(buildCounts), buildCounts(simulated))).toMatchObject(verdict);
});

describe('an answer that the catalog marks as recorded', () => {
  const consumerQuestions = new Set(['prefetched', 'autoAcked', 'running']);
  const answers = Object.entries(MESSAGE_HANDLING).flatMap(([client, handling]) =>
    Object.entries(handling).flatMap(([question, answer]) =>
      answer.basis === 'recorded' ? [{ client, question, situation: answer.situation }] : [],
    ),
  );
  const citesRule = ({ situation }: (typeof answers)[number]): boolean => /^[A-Z]+-\d+$/.test(situation);

  test.each(answers.filter((answer) => !citesRule(answer)))(
    '$client, $question: the library ran in $situation',
    ({ client, question, situation }) => {
      const role = consumerQuestions.has(question) ? 'consume' : 'publish';
      expect(LIBRARY_SITUATIONS.find(({ name }) => name === situation)?.role).toBe(role);
      expect(Object.keys(readSituationRecording(situation).drivers)).toContain(client);
    },
  );

  test.each(answers.filter(citesRule))('$client, $question: $situation was observed', ({ situation }) => {
    expect(getRule(situation).confidence).toBe('observed');
  });
});
