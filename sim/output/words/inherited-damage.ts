/** What subscribers inherited, in sentences. The counts by consumer lack it, because it has no jobs of its own. */
import {
  type InheritedDamage,
  isServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from '../../analysis/result/services.ts';
import { formatCounted, formatNumber, formatSubject, listFew, quote } from '../../text/phrases.ts';

/** One sentence for each subscriber that inherited any damage. */
export function describeInheritedDamage(graph: ServiceGraph | undefined): readonly string[] {
  const nodes = graph?.nodes ?? [];
  const services = new Set(nodes.flatMap(({ kind, name }) => (kind === 'subscriber' ? name : [])));
  return nodes
    .filter(({ sources }) => sources.some(({ name }) => services.has(name)))
    .flatMap((node) => {
      const clauses = listClauses(node);
      return clauses.length === 0
        ? []
        : `${formatSubject('consumer', node.workloads)} ${clauses.join(', and ')}.`;
    });
}

function listClauses(node: ServiceNode): readonly string[] {
  const damage = node.inherited.filter(isServiceDamage);
  const missed = damage.filter(({ outcome }) => outcome !== 'duplicates');
  const repeated = damage.filter(({ outcome }) => outcome === 'duplicates');
  const formatShare = (own: readonly InheritedDamage[]): string => {
    const origins = listFew([...new Set(own.map(({ origin }) => quote(origin)))], 'services');
    return `${formatNumber(sumDamage(own))} of ${formatCounted(node.due, 'message')} (began at ${origins})`;
  };
  return [
    ...(missed.length > 0 ? [`never got ${formatShare(missed)}`] : []),
    ...(repeated.length > 0 ? [`repeated the work for ${formatShare(repeated)}`] : []),
    ...(node.may_have_missed_more ? [`may have missed ${missed.length > 0 ? 'more' : 'messages'}`] : []),
  ];
}
