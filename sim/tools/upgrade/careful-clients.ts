/** The usual way with careful clients: they know all nodes, and send again what was not confirmed. */
import { reread } from '../../find/reread.ts';
import { ifValid } from '../../find/remedies/change.ts';
import { clientsFailOver } from '../../find/remedies/clients-fail-over.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Way } from './ways.ts';

/** `usual` with careful clients; none if all clients are careful already. */
export function withCarefulClients(calm: Scenario, usual: Way): readonly Way[] {
  const unsure = calm.workloads.flatMap((each) => (each.kind === 'publish' && !each.confirms ? [each] : []));
  const changes = [
    ...(clientsFailOver(calm, null)?.changes ?? []),
    ...unsure.flatMap(({ name }) => [
      { path: `workloads.${name}.publish.confirms`, value: true },
      { path: `workloads.${name}.publish.republish_unconfirmed`, value: true },
    ]),
  ];
  const cluster = changes.length === 0 ? null : ifValid(() => reread(calm, changes));
  if (cluster === null) return [];
  const changed = calm.workloads.filter(({ name }) =>
    changes.some(({ path }) => path.startsWith(`workloads.${name}.`)),
  );
  const how = `${usual.how}, with clients that fail over`;
  return [
    {
      ...usual,
      kind: 'other',
      name: how,
      how,
      cluster,
      steps: [
        {
          to: usual.steps[0]!.to,
          title: 'Let clients know all nodes, and let publishers send unconfirmed messages again',
          on: `clients: ${changed.map(({ name }) => name).join(', ')}`,
          commands: [],
          why: 'While a node restarts, its clients are cut off, and its queues can refuse messages.',
          trial: [],
        },
        ...usual.steps,
      ],
    },
  ];
}
