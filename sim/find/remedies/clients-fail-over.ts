/**
 * Clients that fail over: publishers and consumers know all nodes, and publishers send again what was not confirmed.
 */
import type { Scenario } from '../../scenario/model.ts';
import type { Change } from './change.ts';
import { nodesFrom, type Proposal } from './situation.ts';

/** The proposal with clients that fail over, or these clients alone. Returns null if all clients already do so. */
export function clientsFailOver(scenario: Scenario, proposal: Proposal | null): Proposal | null {
  const known = new Set(proposal?.changes.map(({ path }) => path));
  const changes = scenario.workloads.flatMap((client): readonly Change[] => {
    const path = `workloads.${client.name}.${client.kind}`;
    const [only, ...others] = client.via;
    const nodes = only?.kind === 'node' && others.length === 0 ? nodesFrom(scenario, only.name) : [];
    const forgets = client.kind === 'publish' && client.confirms && !client.republishUnconfirmed;
    return [
      ...(nodes.length > 1 ? [{ path: `${path}.via`, value: nodes }] : []),
      ...(forgets ? [{ path: `${path}.republish_unconfirmed`, value: true }] : []),
    ];
  });
  const added = changes.filter(({ path }) => !known.has(path));
  if (added.length === 0) return null;
  if (proposal === null) return { words: 'clients fail over', todo: 'Let clients fail over', changes: added };
  return {
    ...proposal,
    todo: `${proposal.todo}, and let clients fail over`,
    changes: [...proposal.changes, ...added],
    withClients: true,
  };
}
