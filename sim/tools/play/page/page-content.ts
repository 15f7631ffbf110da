/** Reads the experiment and the other scenarios, which the page carries as data. */
import { readPlaygroundData } from '../../../../reports/script/start-play.ts';
import type { Override } from '../../../scenario/settings/overrides.ts';
import type { PlayExperiment } from '../../adapters/playground/experiment.ts';
import type { DetailsAnswer, RunReply } from '../engine/engine.ts';
import type { Choosable } from './scenario-picker.ts';

/** What `watership play` or a report has written into the page. */
export interface PageContent {
  readonly experiment: PlayExperiment;
  /** The first outcome, computed when the page was written. A report has none. */
  readonly ran?: RunReply | null;
  readonly details?: DetailsAnswer | null;
  /** Changes by `--set` that were made before the scenario was read. */
  readonly overrides?: readonly Override[];
  /** The scenarios to choose from. Empty if the page was made for a single scenario of its user. */
  readonly scenarios: readonly Choosable[];
}

export async function readPageContent(): Promise<PageContent> {
  const { opened, scenarios } = await readPlaygroundData();
  return { ...(opened as PageContent), scenarios: scenarios as readonly Choosable[] };
}
