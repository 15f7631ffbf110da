/** Converts a weakness of pods into the finding that all features share. */
import type { Finding } from '../../../analysis/result/finding.ts';
import type { PodFinding } from './check-pods.ts';
import { describePodFix } from './pod-fix.ts';

/** All other kinds of files are the values of a Helm chart. */
const manifestKinds: ReadonlySet<PodFinding['fileKind']> = new Set([
  'scenario',
  'StatefulSet',
  'Deployment',
  'RabbitmqCluster',
]);

export function toPodFinding(
  found: PodFinding,
): Pick<Finding, 'kind' | 'message' | 'location' | 'hazard' | 'fix'> {
  const { file, line, sentences, remedyLines, fileKind, remedy, hazard } = found;
  const place = manifestKinds.has(fileKind) ? 'manifest' : 'values.yaml';
  return {
    kind: remedy === 'budget-selector' ? 'budget' : remedy.replaceAll('-', '_'),
    message: sentences.map((sentence) => `${sentence}.`).join(' '),
    location: { file, line },
    hazard,
    fix: {
      summary: describePodFix(found),
      lines: remedyLines.map(({ syntax, text, hasPlaceholder }) => ({
        place: syntax === 'conf' ? 'rabbitmq.conf' : place,
        text,
        ...((syntax === 'words' || hasPlaceholder) && { in_words: true }),
      })),
      tested: false,
    },
  };
}
