/**
 * Ranks configurations by what is known without running them: the findings of `check`, the liabilities of the catalog,
 * the version and the distance from RabbitMQ's defaults. `readTraits` reads these from a scenario.
 */
import { type Severity, SEVERITY_RANK } from '../result/finding.ts';
import type { ConfigurationRisk, ConfigurationTraits } from './sweep.ts';

/** This finding outweighs all others, because any replicas are safer than none. */
const NO_REPLICAS = 'unreplicated_queue';

/** A finding has its own severity. Other liabilities are warnings, or only `info` if they are a removed feature. */
function weighRisk({ finding, removedIn }: ConfigurationRisk): Severity {
  return finding?.severity ?? (removedIn === null ? 'warning' : 'info');
}

function listSortKeys(traits: ConfigurationTraits): readonly number[] {
  const { liabilities, series, changedDefaults = 0, ticktimeOffsetUs = 0 } = traits;
  const count = (severity: Severity): number =>
    liabilities.filter((each) => weighRisk(each) === severity).length;
  return [
    Number(liabilities.some(({ finding }) => finding?.kind === NO_REPLICAS)),
    count('critical'),
    count('warning'),
    count('info'),
    -series,
    changedDefaults,
    Math.abs(ticktimeOffsetUs),
  ];
}

/** Negative if `a` is the safer configuration, positive if `b` is, and 0 if neither is. */
export function compareByRisks(a: ConfigurationTraits, b: ConfigurationTraits): number {
  const ofB = listSortKeys(b);
  const orders = listSortKeys(a).map((key, nth) => key - ofB[nth]!);
  return orders.find((order) => order !== 0) ?? 0;
}

type WithRisks = Pick<ConfigurationTraits, 'liabilities'>;

/** The risks of `own` that some of its `rivals` do without, or have in a milder form. */
export function listOwnLiabilities(
  own: WithRisks,
  rivals: readonly WithRisks[],
): readonly ConfigurationRisk[] {
  const isAsBad = (other: ConfigurationRisk, risk: ConfigurationRisk): boolean =>
    other.name === risk.name && SEVERITY_RANK[weighRisk(other)] <= SEVERITY_RANK[weighRisk(risk)];
  return own.liabilities.filter((risk) =>
    rivals.some((rival) => !rival.liabilities.some((other) => isAsBad(other, risk))),
  );
}

/** The critical findings that come with choosing `own` among its `rivals`. */
export function listOwnCriticalFindings(own: WithRisks, rivals: readonly WithRisks[]) {
  return listOwnLiabilities(own, rivals).flatMap(({ finding }) =>
    finding?.severity === 'critical' ? finding : [],
  );
}
