/** Decides what `crash` and similar words mean, by the names that follow them. */
import { type Document, isMap, isSeq } from 'yaml';
import type { Data } from '../text/document.ts';
import { STEP_SPELLINGS, type StepMeaning } from '../values/spellings.ts';
import { toShortNodeName } from '../values/values.ts';
import { listNodeNames } from './node-names.ts';

/** Calls `refuse` if the step has several meanings, and still returns one, so that the rest of it is checked. */
export function chooseStepMeaning(
  yaml: Document,
  key: string,
  value: Data,
  refuse: (message: string, hint: string) => void,
): StepMeaning {
  const [usual, ofClients] = STEP_SPELLINGS.get(key)!;
  const targets = [value].flat(2);
  const hosts = [...listNodeNames(yaml).map(toShortNodeName), ...listRowNames(yaml, 'proxies')];
  const workloads = ofClients ? listRowNames(yaml, 'workloads') : [];
  const clients = targets
    .filter((name) => typeof name === 'string')
    .filter((name) => workloads.includes(name) || workloads.includes(name.replace(/\.\d+$/, '')));
  const shared = clients.find((name) => hosts.includes(name));
  if (shared !== undefined)
    refuse(`"${shared}" names both a host and a workload`, `write ${key}_node or ${key}_client`);
  else if (clients.length > 0 && targets.some((name) => hosts.includes(name as string)))
    refuse(`"${key}" takes nodes or clients, but not both`, 'write a step for each');
  if (clients.length > 0) return ofClients!;
  if (targets.length > 1 && usual.forSeveral)
    refuse(`"${key}" has two meanings for several nodes`, usual.forSeveral);
  return usual;
}

function listRowNames(yaml: Document, list: string): readonly string[] {
  const rows = yaml.get(list);
  return isSeq(rows) ? rows.items.filter(isMap).map((row) => String(row.get('name'))) : [];
}
