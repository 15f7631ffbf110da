/** Reads the experiment and the other scenarios, which the page carries as data. */
import { getById, unpackText } from '../../../../core/public/browser.ts';
import type { Override } from '../../../../core/public/language.ts';
import { applyOverrides, type PlayExperiment } from '../../../../core/public/playground.ts';
import type { DetailsAnswer, RunAnswer } from '../engine/engine.ts';

export interface PageContent {
  readonly experiment: PlayExperiment;
  /** The first outcome. It was computed when the page was written, so that the reader need not wait. */
  readonly ran: RunAnswer | null;
  readonly details: DetailsAnswer | null;
  /** Changes by `--set` that were made before the scenario was read. */
  readonly overrides?: readonly Override[];
}

/** The content of the page. Changes by `--set` are written into the scenario's text, where people see them. */
export function readPageContent(): PageContent {
  const opened = JSON.parse(getById('experiment').textContent) as PageContent;
  const { experiment, overrides = [] } = opened;
  const { text } = experiment;
  const stored = overrides.length > 0 && { stored: text };
  return { ...opened, experiment: { ...experiment, ...stored, text: applyOverrides(text, overrides) } };
}

/** The scenarios to choose from. Empty if the page was made for a single scenario of its user. */
export async function readScenarios(): Promise<readonly Omit<PlayExperiment, 'seed'>[]> {
  return document.getElementById('scenarios') === null
    ? []
    : (JSON.parse(await unpackText('scenarios')) as readonly Omit<PlayExperiment, 'seed'>[]);
}
