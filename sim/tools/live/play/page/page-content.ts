/** Reads the experiment and the other scenarios, which the page carries as data. */
import { readPlaygroundData } from '../../../../core/public/browser.ts';
import type { Override } from '../../../../core/public/language.ts';
import { applyOverrides, type PlayExperiment } from '../../../../core/public/playground.ts';
import type { DetailsAnswer, RunAnswer } from '../engine/engine.ts';
import type { Choosable } from './scenario-picker.ts';

/** What `watership play` or a report has written into the page. */
interface OpenedExperiment {
  readonly experiment: PlayExperiment;
  /** The first outcome. It was computed when the page was written, so that the reader need not wait. */
  readonly ran: RunAnswer | null;
  readonly details: DetailsAnswer | null;
  /** Changes by `--set` that were made before the scenario was read. */
  readonly overrides?: readonly Override[];
}

interface PageContent extends Omit<OpenedExperiment, 'overrides'> {
  /** The scenarios to choose from. Empty if the page was made for a single scenario of its user. */
  readonly scenarios: readonly Choosable[];
}

/** The content of the page. Changes by `--set` are written into the scenario's text, where people see them. */
export async function readPageContent(): Promise<PageContent> {
  const { opened, scenarios } = await readPlaygroundData();
  const { experiment, ran, details, overrides = [] } = opened as OpenedExperiment;
  const { text } = experiment;
  const stored = overrides.length > 0 && { stored: text };
  return {
    experiment: { ...experiment, ...stored, text: applyOverrides(text, overrides) },
    ran,
    details,
    scenarios: scenarios as readonly Choosable[],
  };
}
