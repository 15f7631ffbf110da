// Each scenario in test/recordings/clauses/raft/ aims at one branch of Ra or of the quorum client, and `conform --out`
// recorded it on a real cluster. Most seeds must have the real value of the figure that this branch decides.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { collectEvidence, type ConformanceEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import type { ConformanceRecording } from '../../sim/tools/conform/conformance/recording.ts';
import { readRecording } from '../../sim/tools/conform/stored-recording.ts';
import { loadFile, simulate } from '../simulation.ts';

const FOLDER = 'test/recordings/clauses/raft';
const TOLERANCE_MESSAGES = 2;
const TOLERANCE_SECONDS = 3;
const MOST_SEEDS = { seeds: 5, needed: 3 };
const SOME_SEEDS = { seeds: 20, needed: 2 };
const RACE = 'r9-former-leader-ignores-snapshot';

type RecordingCheck = (seed: ConformanceEvidence, real: ConformanceRecording) => boolean;

function haveCounts(...names: readonly string[]): RecordingCheck {
  return ({ metrics }, { figures: counts }) =>
    names.every((name) =>
      counts[name]!.every((real) => Math.abs(metrics[name]! - real) <= TOLERANCE_MESSAGES),
    );
}

const haveOutage: RecordingCheck = ({ compared }, { runs }) =>
  Math.abs(compared!.outage! - runs![0]!.outage!) <= TOLERANCE_SECONDS;

const haveCommandResults: RecordingCheck = ({ answers }, real) =>
  Object.entries(real.answers)
    .filter(([question]) => question.startsWith('rabbitmqctl'))
    .every(([question, counts]) => Object.hasOwn(counts, answers[question]!));

/** The real publisher skipped some turns, so the two queues' deliveries are compared with what was published. */
const haveEveryDeadLetter: RecordingCheck = ({ metrics }, { figures: counts }) =>
  metrics['delivered']! -
    counts['delivered']![0]! -
    2 * (metrics['published']! - counts['published']![0]!) ===
  0;

const CHECKS: Readonly<Record<string, RecordingCheck>> = {
  'r1-snapshot-skips-stale-deliveries': haveCounts('duplicated', 'redelivered'),
  'r1c-control-on-3.13': haveCounts('duplicated', 'redelivered'),
  'r2-rebalance-keeps-dead-letters': haveEveryDeadLetter,
  'r3-drained-peer-is-no-member': haveCommandResults,
  'r4-failed-transfer-keeps-dead-letters': haveCounts('delivered'),
  'r5-consumer-leaves-during-transfer': haveCounts('delivered'),
  'r6-rebalance-waits-for-each-queue': haveCounts('confirmed'),
  'r7-deletion-waits-for-silent-member': haveOutage,
  'r8-first-publish-asks-former-leader': haveCounts('delivered'),
  [RACE]: haveCounts('redelivered'),
};

const names = readdirSync(FOLDER).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);

test.each(names)('%s agrees with the real run', (name) => {
  const scenario = loadFile(`${FOLDER}/${name}.yaml`)[0]!;
  const recording = readRecording(`${FOLDER}/${name}.json`, scenario, (warning) => expect.fail(warning));
  const { seeds, needed } = name === RACE ? SOME_SEEDS : MOST_SEEDS;
  let agreeing = 0;
  for (let seed = 1; seed <= seeds && agreeing < needed; seed += 1)
    if (CHECKS[name]!(collectEvidence(simulate(scenario, { seed }).result), recording)) agreeing += 1;
  expect(agreeing).toBe(needed);
});
