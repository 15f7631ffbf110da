/** An accepted risk may name a queue as the code writes it, such as `${NAME}`, instead of by its inferred name. */
import type { Cluster } from '../../rules/index.ts';
import type { AcceptedRisk } from './accepted-risks.ts';

export function resolveWrittenNames(risk: AcceptedRisk, clusters: readonly Cluster[]): AcceptedRisk {
  if (risk.only?.list !== 'queues') return risk;
  const { names } = risk.only;
  const meant = clusters
    .flatMap(({ application }) => application?.queues ?? [])
    .flatMap(({ name: { text, written } }) => (written !== undefined && names.includes(written) ? text : []));
  return { ...risk, only: { list: 'queues', names: [...names, ...meant] } };
}
