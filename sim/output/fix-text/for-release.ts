/** Adapts edits to the RabbitMQ release of a scenario, which may be older than any simulated one. */
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { isOldRelease } from '../../catalog/versions/old-releases/releases.ts';
import { listNeeds, translateLines } from '../../catalog/versions/old-releases/translate-lines.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findRelease } from '../../scenario/series.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import { listLines } from './edit-lines.ts';

/** A note for the end of an instruction, on what the release lacks for these edits; empty if it lacks nothing. */
export function noteNeeds(scenario: Scenario, edits: Edits): string {
  const release = findRelease(scenario);
  return isOldRelease(release) ? noteLacking(release, ...listNeeds(release, listLines(edits))) : '';
}

export function translateTestedLines(
  scenario: Scenario,
  lines: readonly AdviceLine[],
): readonly AdviceLine[] {
  return translateLines(findRelease(scenario), lines, { isTested: true });
}
