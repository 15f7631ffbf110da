/** Changes that cost too much to be patched, and are only named beside the advice. */
import type { Scenario } from '../../scenario/model.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import { listSites } from '../edits/sites.ts';
import type { Trials, TriedRun } from '../trials/trials.ts';
import { listCitedPaths } from './causes.ts';
import { countHitNodes, growCluster, MAJORITY_NODES } from './cluster-size.ts';
import { REPLICAS_MAX } from './replica-count.ts';
import { createEditBelowRange } from './setting-edits.ts';
import { listUpgrades } from './upgrade-edits.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';

/** The cited timeouts that keep an outage long, although they are as short as the guides advise. */
export function listShorterTimeouts(scenario: Scenario, { result }: TriedRun): Edits {
  const cited = result.scorecard.outage.end === 'recovered' ? listCitedPaths(result) : [];
  return listSites(scenario, [])
    .filter(({ path }) => cited.includes(path))
    .flatMap((site) => createEditBelowRange(site) ?? []);
}

/** For a lost majority. More nodes do not help against a partition: one side still has none. */
export function listLargerClusters(scenario: Scenario): Edits {
  const { nodes, chaos } = scenario;
  const separates = chaos.some(({ action }) => getVerb(action).threat === 'partition');
  const hit = countHitNodes(scenario).reduce((sum, count) => sum + count, 0);
  if (separates || 2 * hit < nodes.length || nodes.length >= REPLICAS_MAX) return [];
  return [growCluster(scenario, nodes.length < MAJORITY_NODES ? MAJORITY_NODES : REPLICAS_MAX) ?? []].flat();
}

/** With Khepri, a cluster does not stay partitioned. */
export function listKhepriUpgrades(trials: Trials, scenario: Scenario, taken: Edits): Edits {
  return (chooseMetadataStore(scenario) === 'khepri' ? [] : listUpgrades(scenario)).filter((edit) => {
    const upgraded = trials.apply(listChanges([...taken, edit]));
    return upgraded !== null && chooseMetadataStore(upgraded) === 'khepri';
  });
}
