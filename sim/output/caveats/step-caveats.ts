/** Steps that took effect, but not quite as they are written. Other steps have a note with their outcome. */
import { hasHit } from '../../world/records/step-report.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatMoment } from '../../text/phrases.ts';

export function listStepCaveats(
  { warnings = [] }: Pick<Scenario, 'warnings'>,
  steps: readonly PerformedStep[] = [],
): readonly string[] {
  return warnings.flatMap(({ step: index, message }) => {
    const step = steps.find(({ row, report }) => row.index === index && row.line > 0 && hasHit(report));
    return step === undefined ? [] : `In the step at ${formatMoment(step.timeUs / 1_000_000)}, ${message}.`;
  });
}
