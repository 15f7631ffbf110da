/** The versions of RabbitMQ in a run whose nodes have different ones, or change them. */
import type { NodeLane, RunReport } from '../../sim/output/report-data/format/run-report.ts';

/** The versions of a node in order of time, each with its beginning. Empty if the run has one version. */
export function listVersions({
  spans,
}: NodeLane): readonly { readonly fromUs: number; readonly version: string }[] {
  return spans.flatMap(({ fromUs, version }, index) =>
    version === undefined || version === spans[index - 1]?.version ? [] : [{ fromUs, version }],
  );
}

/** All versions in the order in which nodes began to run them: `4.1 and 4.2`. Null if the run has one version. */
export function formatVersions({ nodeLanes }: Pick<RunReport, 'nodeLanes'>): string | null {
  const known = nodeLanes.flatMap(listVersions).toSorted((a, b) => a.fromUs - b.fromUs);
  const names = [...new Set(known.map(({ version }) => version))];
  return names.length === 0 ? null : names.join(', ').replace(/, (?=[^,]*$)/, ' and ');
}
