// The heading of a failure on the page of `test` is about the run that "Why" explains.
import { expect, test } from 'vitest';
import { findLeadingFinding } from '../../../sim/commands/test/failure-opening.ts';
import type { CaseReport } from '../../../sim/commands/test/report.ts';

const findings = [
  { kind: 'expectation', message: 'of seed 2', seed: 2, replay: 'run --seed 2' },
  { kind: 'expectation', message: 'of seed 1', seed: 1, replay: 'run --seed 1' },
  { kind: 'expectation', message: 'of a cell', seed: null, replay: 'run --fault kill:a' },
  { kind: 'expectation', message: 'of an aimed run', seed: null, replay: 'run --set chaos.0.at=3s' },
];
const aimed = [{ seed: 1, verdict: 'failed', replay: 'run --set chaos.0.at=3s' }];

test.each([
  ['of seed 1', { seed: 1 }, 'failed'],
  ['of a cell', { seed: 1, replay: 'run --fault kill:a' }, 'failed'],
  ['of an aimed run', { seed: 1 }, 'unknown'],
])('the heading has the finding %s', (message, story, verdict) => {
  const report = {
    findings,
    story,
    runs: [{ seed: 1, verdict }],
    aimed_runs: aimed,
  } as unknown as CaseReport;
  expect(findLeadingFinding(report)?.message).toBe(message);
});
