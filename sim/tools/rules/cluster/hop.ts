/**
 * A hop is one leg of an upgrade path, from a release series to the next, with the scenario as each of them loads it.
 */
import { inspectText, loadText } from '../../../scenario/load.ts';
import { listHandlerModules } from '../../../scenario/files/handler-modules.ts';
import type { Problem } from '../../../scenario/problem.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getVersion, type Version } from '../../../catalog/versions/versions.ts';
import { supportsStore } from '../../../catalog/versions/feature-flags.ts';

export interface Hop {
  readonly from: string;
  readonly to: string;
  readonly before: Version;
  readonly after: Version;
  /** The final version of the upgrade path. */
  readonly target: Version;
  /** True if the cluster runs the older series at present. */
  readonly isFirst: boolean;
  /** The scenario as the older series reads it. */
  readonly scenario: Scenario;
  /** Scenario with the defaults of the newer series; null if the newer series refuses the file. */
  readonly next: Scenario | null;
  /** Parts of the file that the newer series refuses and the older one takes. */
  readonly problems: readonly Problem[];
}

/**
 * The hops of an upgrade path that starts at `from`. Throws ScenarioError if that series rejects the file.
 * `enablesKhepri`: the cluster's files do so, which a scenario with an older, assumed version cannot say.
 */
export function planHops(
  scenario: Scenario,
  from: string,
  strategy: readonly string[],
  enablesKhepri: boolean,
): readonly Hop[] {
  const { file, text, overrides = [], allowUnmodelled = false } = scenario.source;
  const addsKhepri =
    enablesKhepri && scenario.metadataStore === undefined && supportsStore(getVersion(from), 'khepri');
  // A series without Mnesia moves the metadata to Khepri, so the file's `metadata_store: mnesia` is no mistake.
  const readingAs = (series: string) => ({
    allowUnmodelled,
    handlers: listHandlerModules(scenario),
    overrides: [
      ...overrides,
      ['rabbitmq', JSON.stringify(series)] as const,
      ...(addsKhepri || (scenario.metadataStore === 'mnesia' && !supportsStore(getVersion(series), 'mnesia'))
        ? [['metadata_store', 'khepri'] as const]
        : []),
    ],
  });
  const [first] = loadText(file, text, readingAs(from));
  const hops: Hop[] = [];
  let older = { series: from, scenario: first ?? scenario };
  for (const to of strategy) {
    const { scenarios, problems } = inspectText(file, text, readingAs(to));
    const next = problems.length === 0 ? (scenarios[0] ?? null) : null;
    const hop = {
      from: older.series,
      to,
      before: getVersion(older.series),
      after: getVersion(to),
      target: getVersion(strategy.at(-1)),
      isFirst: older.series === from,
    };
    hops.push({ ...hop, scenario: older.scenario, next, problems });
    older = { series: to, scenario: next ?? older.scenario };
  }
  return hops;
}
