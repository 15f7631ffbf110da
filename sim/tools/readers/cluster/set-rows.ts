/** Writes the pods of a cluster as `nodes` of a scenario. Each guess has a comment. */
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import type { FoundSet } from '../kubernetes/manifests/found-set.ts';
import { DraftRow } from './row.ts';

/** Maximum number of pods that a scenario can have. */
export const podsMax = 24;
const setName = /^[a-z](?:[a-z0-9-]{0,60}[a-z0-9])?$/;

/** False for the few sets that a scenario cannot express. Their pods are listed as plain nodes. */
export function canBeSet({ name, replicas }: FoundSet): boolean {
  return setName.test(name) && replicas > 0 && replicas <= podsMax;
}

/** Lines with which the set begins. They are right in every scenario. */
export function setHead({ name, replicas, replicasPart }: FoundSet): readonly string[] {
  const guess = replicasPart === null ? ' # the default: no replica count was found' : '';
  return [
    '',
    'nodes:',
    '  kind: StatefulSet',
    `  name: ${formatFlowValue(name)}`,
    `  replicas: ${replicas}${guess}`,
  ];
}

/** All other keys. A key that the scenario does not know becomes a comment. */
export function setRows({ keys, image }: FoundSet): readonly DraftRow[] {
  const row = (key: string, value: Parameters<typeof DraftRow.setting>[1], remark?: string): DraftRow => {
    const made = DraftRow.setting(key, value, '  ');
    if (remark !== undefined) made.remark(remark);
    return made;
  };
  const patch = /:v?(\d+\.\d+\.\d+)/.exec(image)?.[1];
  return [
    ...(patch === undefined || keys.some(({ key }) => key === 'image')
      ? []
      : [row('image', `rabbitmq:${patch}`)]),
    ...keys.map(({ key, value, remark }) => row(key, value, remark)),
  ];
}

/** The keys under `nodes` whose value is a guess. The image is part of the guess of the version. */
export function listGuessedKeys({ keys }: FoundSet): readonly string[] {
  return keys.filter(({ key, isGuess }) => key !== 'image' && isGuess).map(({ key }) => key);
}
