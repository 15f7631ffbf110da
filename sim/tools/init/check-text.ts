/** Makes the scenario of a cluster's files a check of those files: it loads them, or says that it is a copy. */
import { findLoadablePath } from '../../scenario/files/named-file.ts';
import { loadText } from '../../scenario/load.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import type { Scenario } from '../../scenario/model.ts';
import { toPrintable } from '../../text/printable.ts';
import { toRowKey } from '../readers/cluster/definitions.ts';
import type { ScenarioOfCluster } from '../readers/cluster/scenario-of-cluster.ts';
import { planBindingTraffic } from './binding-traffic.ts';

export interface CheckText {
  readonly text: string;
  readonly scenario: Scenario;
  /** Which later edits the scenario sees, in sentences. */
  readonly freshness: string;
}

const COPY = 'The scenario is a copy, and misses later edits of your files';

/** `first` is the scenario of `files`, and `out` the file that gets the text. Throws UsageError. */
export function writeCheckText(
  files: ScenarioOfCluster,
  first: Scenario,
  out: string | undefined,
): CheckText {
  const { exported, isReduced, hasConfiguration, queueUses } = files;
  const isOneFile = exported !== null && exported.places === undefined && !/\.ya?ml$/.test(exported.file);
  const loadedFile =
    isOneFile && !isReduced && out !== undefined ? findLoadablePath(out, exported.file) : undefined;
  const sources = new Set(
    first.topology.bindings.map(({ vhost, source }) => toRowKey({ vhost, source }, 'source')),
  );
  const { text, loadingText } = files.writeCheck(
    first.nodes.map(({ name }) => name),
    {
      isCheck: true,
      furtherMessages: planBindingTraffic(first, queueUses),
      hasBinding: (binding) => sources.has(toRowKey(binding, 'source')),
      loadedFile,
    },
  );
  const scenario = text === files.text ? first : loadText('cluster.yaml', text)[0]!;
  const copy = (ending: string): CheckText => ({ text, scenario, freshness: toPrintable(COPY + ending) });
  if (isReduced) return copy('. It has only the queues that match --queues.');
  if (!isOneFile) return copy(': it can only load a single definitions file.');
  if (loadingText === undefined)
    return copy('. To load the definitions instead, write it beside their file with --out.');
  const obstacle = findLoadingObstacle(out!, loadingText, scenario);
  if (obstacle !== null) return copy(`, because it cannot load ${loadedFile}: ${obstacle}.`);
  const rest = hasConfiguration ? ' It has a copy of your other files, and misses their edits.' : '';
  return {
    text: loadingText,
    scenario,
    freshness: toPrintable(`The scenario loads ${loadedFile}, and sees its later edits.${rest}`),
  };
}

/** Null if the text gives the cluster of the copy. */
function findLoadingObstacle(out: string, text: string, copy: Scenario): string | null {
  try {
    const isSame = identifyTopology(loadText(out, text)[0]!) === identifyTopology(copy);
    return isSame ? null : 'some of its entries had to be adapted';
  } catch (error) {
    if (error instanceof ScenarioError) return error.problems[0]!.message;
    throw error;
  }
}

/** Equal for the same rows, wherever they are written. */
function identifyTopology({ topology }: Scenario): string {
  return Object.values(topology)
    .flat()
    .map((row: object) => JSON.stringify({ ...row, line: 0 }))
    .toSorted()
    .join('\n');
}
