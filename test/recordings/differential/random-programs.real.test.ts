// A fixed batch of random programs does the same on Debian's RabbitMQ and in the simulator.

import { expect, onTestFinished, test } from 'vitest';
import { formatDivergence } from '../../../bench/differential/format.ts';
import { generateProgram } from '../../../bench/differential/generate.ts';
import { ProgramJudge } from '../../../bench/differential/judge.ts';
import { usesConsumerTimeout } from '../../../bench/differential/program.ts';
import { TraceRecorder } from '../../../bench/differential/recorder.ts';
import { parseMinorVersion } from '../../../sim/catalog/versions/versions.ts';
import { findBrokers } from '../../../sim/tools/conform/installed-broker.ts';
import { thisComputer } from '../../../sim/tools/conform/this-computer.ts';
import { skipped } from '../../real-broker.ts';

const FIRST_SEED = 1_501;
const COUNT = 40;

test.skipIf(skipped !== '')(`random programs agree with a real broker${skipped}`, async () => {
  const [broker] = findBrokers(thisComputer, '', '/');
  const recorder = new TraceRecorder(broker!);
  onTestFinished(() => recorder.close());
  // Waiting for timeouts would take longer than all other programs together.
  const programs = Array.from({ length: COUNT }, (_, index) =>
    generateProgram(`${FIRST_SEED + index}`),
  ).filter((program) => !usesConsumerTimeout(program));
  const judge = new ProgramJudge(parseMinorVersion(broker!.version)!, recorder);
  const all = await judge.compareAll(programs);
  const stable = all.filter(({ isDiscarded }) => !isDiscarded);
  const defects: string[] = [];
  for (const one of stable)
    if (one.divergence !== undefined && !(await judge.isRace(one))) defects.push(formatDivergence(one));
  expect(defects).toEqual([]);
  expect(stable.length).toBeGreaterThan(0.8 * programs.length);
});
