/** An audit as a JUnit report: a suite for each cluster, and a case for each finding, survived failure and gap. */
import type { AuditData } from '../../../../../tools/audit/audit-data.ts';
import type { Remark } from '../../../../../tools/audit/audit-finding.ts';
import type { JudgedFinding } from '../../../../../tools/audit/gate/gate.ts';
import { buildFindingRows, buildNameRows, formatTitle } from '../../../../../tools/audit/words.ts';
import { describeOutcome, isSurvived } from '../../../../../tools/audit/failure-table.ts';
import type { JunitCase, JunitReport } from '../../../junit-xml.ts';

export function buildAuditJunit(data: AuditData): JunitReport {
  const { clusters, findings, assumed, skipped, answer } = data;
  const suites = clusters.map(({ name, tried }) => ({
    name,
    cases: [
      ...findings
        .filter(({ cluster }) => cluster === name)
        .map((finding) => toFindingCase(finding, formatTitle(data, finding))),
      ...tried.filter(isSurvived).map((each) => ({
        name: `survives: ${each.failure}`,
        classname: `${name}.failures`,
        output: [describeOutcome(each)],
      })),
      ...skipped.filter(({ cluster }) => cluster === name).map(toSkippedCase),
    ],
    output: assumed.filter(({ cluster }) => cluster === name).map(({ message }) => `Assumed: ${message}`),
  }));
  // CI systems show a report without failures as green, even if every case was skipped.
  const failsWithoutFinding = !data.passed && !findings.some(({ fails }) => fails);
  const verdict: JunitCase = {
    name: 'the audit ran',
    classname: 'audit',
    problem: failsWithoutFinding
      ? { kind: 'error', message: answer.sentence, lines: answer.caveats }
      : undefined,
    output: [`${answer.label}: ${answer.sentence}`],
  };
  const general = skipped
    .filter(({ cluster }) => !clusters.some(({ name }) => name === cluster))
    .map(toSkippedCase);
  return { name: 'watership audit', suites: [...suites, { name: 'audit', cases: [verdict, ...general] }] };
}

/** A finding that does not fail the audit is skipped, because it has not passed either. */
function toFindingCase(finding: JudgedFinding, title: string): JunitCase {
  const { cluster, kind, fails, severity, state, proven } = finding;
  const lines = [...buildFindingRows(finding), ...buildNameRows(finding)].map(
    ([label, text]) => `${label}: ${text}`,
  );
  const standing = state === 'open' ? `${proven ? 'proven' : 'observed'}, below the threshold` : state;
  return {
    name: title,
    classname: `${cluster}.${kind}`,
    problem: fails
      ? { kind: 'failure', message: title, type: severity, lines }
      : { kind: 'skipped', message: `${severity}, ${standing}`, lines },
  };
}

function toSkippedCase({ cluster, kind, message }: Remark): JunitCase {
  return {
    name: `not checked: ${kind}`,
    classname: cluster ?? 'audit',
    problem: { kind: 'skipped', message },
  };
}
