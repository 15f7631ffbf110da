/**
 * The answer of a comparison of two runs, A and B. One run each cannot tell which setting is better in general, so the
 * answer only says what happened on each side.
 */
import { compareKinds, gravityOf, headlineKindOfStored, headlines } from '../outcome.ts';
import type { RunResult, StoredResult } from '../result.ts';
import type { Answer, AnswerTable } from './answer.ts';
import { answerWith } from './answer-with.ts';
import { tallyOf } from './tally.ts';
import { comparedTallies } from './tried.ts';

/** `isSame` tells that nothing at all differs. */
export function answerOfPair(a: StoredResult, b: StoredResult, isSame: boolean): Answer {
  const kindA = headlineKindOfStored(a);
  const kindB = headlineKindOfStored(b);
  const order = compareKinds(kindA, kindB);
  const worse = order <= 0 ? 'A' : 'B';
  const better = order <= 0 ? 'B' : 'A';
  const happened = { A: happenedIn(a), B: happenedIn(b) };
  const sentence = isSame
    ? `On both sides: ${happened.A}`
    : `With ${better}: ${happened[better]} With ${worse}: ${happened[worse]}`;
  const difference = order === 0 ? 'Different' : `${better} is better`;
  return answerWith({
    verdict: isSame ? 'Same' : difference,
    gravity: gravityOf(order <= 0 ? kindA : kindB),
    what_happened: sentence,
    in_short: sentence,
    table: isSame ? null : tableOf(a, b),
  });
}

function happenedIn(result: StoredResult): string {
  return result.answer?.what_happened ?? `This run ${headlines[headlineKindOfStored(result)][2]}.`;
}

/** The figures side by side; null if an earlier release stored a result without them. */
function tableOf(a: StoredResult, b: StoredResult): AnswerTable | null {
  if (!isWhole(a) || !isWhole(b)) return null;
  return comparedTallies(`seed ${a.seed}`, [
    { name: 'A', tally: tallyOf(a) },
    { name: 'B', tally: tallyOf(b) },
  ]);
}

function isWhole(result: StoredResult): result is RunResult {
  return (
    result.standstills !== undefined &&
    result.worst_clients !== undefined &&
    result.availability !== undefined
  );
}
