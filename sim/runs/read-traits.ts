/** What a comparison knows about a configuration without running it. `run` and `compare` rank by the same. */
import type { Scenario } from '../scenario/model.ts';
import { groupBy } from '../kernel/get-or-insert.ts';
import { compareRisks, type RiskFinder, type SetupRisk } from './setup-risks.ts';
import type { ConfigurationRisk, ConfigurationTraits } from '../analysis/sweep/sweep.ts';
import { listLiabilities, countChangedDefaults } from '../scenario/queries/liabilities.ts';
import { describeWrittenFault } from './fault-lengths.ts';
import { DEFAULT_VERSION, toMinorNumber } from '../catalog/versions/versions.ts';
import { findShortestTicktimeUs } from '../scenario/ticktimes.ts';
import { DEFAULT_NET_TICKTIME_US } from '../scenario/schema/cluster.ts';

/** The input of `compareByRisks`. Without `findRisks`, it lacks the findings of `check`. */
export function readTraits(scenario: Scenario, findRisks: RiskFinder | undefined): ConfigurationTraits {
  const { nodes, rabbitmq = DEFAULT_VERSION } = scenario;
  return {
    series: Math.min(...nodes.map(({ rabbitmq: own = rabbitmq }) => toMinorNumber(own))),
    liabilities: [...selectWorstOfEachKind(findRisks?.(scenario).risks ?? []), ...listLiabilities(scenario)],
    fault: describeWrittenFault(scenario),
    ticktimeOffsetUs: findShortestTicktimeUs(scenario) - DEFAULT_NET_TICKTIME_US,
    changedDefaults: countChangedDefaults(scenario),
  };
}

function selectWorstOfEachKind(risks: readonly SetupRisk[]): readonly ConfigurationRisk[] {
  const ranked = risks.filter(({ severity }) => severity !== 'info').toSorted(compareRisks);
  return [...groupBy(ranked, ({ kind }) => kind).values()].map(([worst]) => {
    const { label, kind, severity, title, message } = worst!;
    return {
      name: label,
      removedIn: null,
      finding: { kind, severity, message: `${title}. ${message}`.trimEnd() },
    };
  });
}
