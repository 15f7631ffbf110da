/** The weaknesses of a scenario's pods and node sizes. */
import { capitalise } from '../../../text/phrases.ts';
import { findWeaknesses } from '../pods/judge.ts';
import { locateWeaknesses } from './check-pods.ts';
import { toPodFinding } from './pod-finding.ts';
import { createProblem } from './problem.ts';
import { isAlarmFromStart, locateSizeProblems } from './resource-warnings.ts';
import { createRisk, type DetectedRisk } from '../rule.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { formatBeyondHeadline } from '../../readers/kubernetes/weakness.ts';
import { toLocation } from '../../readers/project/project-files.ts';

export function checkScenarioNodes({ scenario }: Cluster): readonly DetectedRisk[] {
  if (scenario === null) return [];
  const weaknesses = findWeaknesses(scenario);
  const pods = locateWeaknesses({ scenario, deployment: null }, weaknesses).map((pod) => {
    const first = weaknesses.find(({ headline }) => headline === pod.headline)!;
    const beyondTitle = [formatBeyondHeadline(first), ...pod.sentences.slice(1)]
      .flatMap((sentence) => (sentence === '' ? [] : `${capitalise(sentence)}.`))
      .join(' ');
    return createRisk({ ...toPodFinding(pod), title: pod.headline, detail: { pod, beyondTitle } });
  });
  const sizes = locateSizeProblems([scenario]).map(
    ({ kind, place, title, message, hint, isClose, dependsOnHost }) =>
      createProblem({
        kind: isAlarmFromStart({ kind }) ? kind : 'node_size',
        ...(isClose && { severity: 'warning' }),
        title: capitalise(title),
        message: `${capitalise(message)}.`,
        location: toLocation(place),
        fix: hint,
        detail: {
          isWarning: true,
          storedAs: isClose || dependsOnHost ? [] : [{ kind, text: capitalise(message) }],
        },
      }),
  );
  return [...pods, ...sizes];
}
