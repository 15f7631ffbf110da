/** The cause of a problem in words. */
import type { ProblemCause } from '../../analysis/result/problems.ts';
import { getHazard } from '../../catalog/rules/registry.ts';
import { formatCounted } from '../../text/phrases.ts';
import { appendSettings, NO_LINKS } from './why-lines.ts';

/** Words a cause, preceded by the event that decided it if that reads differently. */
export function formatCause(
  cause: Pick<ProblemCause, 'text' | 'settings' | 'decided_by' | 'second_cause'>,
): string {
  const sentences = [cause.decided_by ?? [], cause]
    .flat()
    .map((each) => (each.text === '' ? NO_LINKS : appendSettings(each, each.settings)));
  return [...new Set(sentences), ...describeSecondCause(cause)].join(' ');
}

/** One sentence if a rerun has shown a second cause, and otherwise none. */
export function describeSecondCause({
  second_cause: second,
}: Pick<ProblemCause, 'second_cause'>): readonly string[] {
  if (second === undefined) return [];
  const { id, title } = getHazard(second.hazard);
  return [
    `Manual acknowledgements alone are no cure. With them, a rerun still lost ${formatCounted(second.lost, 'message')}: ${title[0]!.toLowerCase()}${title.slice(1)} (${id}).`,
  ];
}
