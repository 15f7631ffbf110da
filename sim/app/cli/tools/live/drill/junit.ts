/** The result of a drill as a JUnit report: one test case for each failover. */
import type { DrillResult, FailoverResult } from '../../../../../tools/drill/drill.ts';
import type { JunitCase, JunitProblem, JunitReport } from '../../../junit-xml.ts';

export function buildDrillJunit({ failovers, caveats }: DrillResult): JunitReport {
  // CI systems show a suite of skipped tests as green.
  const results = failovers.every(({ outcome }) => outcome === 'skipped')
    ? failovers.map((failover): FailoverResult => ({ ...failover, outcome: 'inconclusive' }))
    : failovers;
  return {
    name: 'watership drill',
    suites: [{ name: 'drill', cases: results.map(toJunitCase), output: caveats }],
  };
}

function toJunitCase({ name, outcome, back_s: seconds, reason, remedy }: FailoverResult): JunitCase {
  const message = reason ?? 'the application did not recover';
  const problems: Record<typeof outcome, JunitProblem | undefined> = {
    recovered: undefined,
    skipped: { kind: 'skipped', message },
    inconclusive: { kind: 'error', message, type: 'unknown' },
    not_recovered: {
      kind: 'failure',
      message,
      type: 'not_recovered',
      lines: remedy === null ? [message] : [message, remedy],
    },
  };
  return { name, classname: 'drill', seconds: seconds ?? undefined, problem: problems[outcome] };
}
