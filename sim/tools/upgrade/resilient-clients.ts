/** The default strategy with resilient clients, which know every node and republish unconfirmed messages. */
import { type Change, tryIfValid } from '../../fixes/edits/change.ts';
import { listSettingChanges } from '../../fixes/candidates/setting-edits.ts';
import { reread } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';
import { capitalise, listFew } from '../../text/phrases.ts';
import type { UpgradeStrategy } from './strategies.ts';

/** `usual` with careful clients; none if all clients are careful already. */
export function addResilientClients(baseline: Scenario, usual: UpgradeStrategy): readonly UpgradeStrategy[] {
  // One node is down at a time, so a second address is enough.
  const hasSpareAddress = ({ path }: Change): boolean =>
    path.endsWith('.via') &&
    baseline.workloads.some(({ name, via }) => path.startsWith(`workloads.${name}.`) && via.length > 1);
  const changes = listSettingChanges(baseline, ['via', 'republish_unconfirmed']).filter(
    (change) => !hasSpareAddress(change),
  );
  const cluster = changes.length === 0 ? null : tryIfValid(() => reread(baseline, changes));
  if (cluster === null) return [];
  const changed = baseline.workloads.filter(({ name }) =>
    changes.some(({ path }) => path.startsWith(`workloads.${name}.`)),
  );
  const how = `${usual.how}, with clients that fail over`;
  const instruction = formatInstruction(baseline, changes);
  const migrations = usual.migration === 'before' ? 1 : 0;
  return [
    {
      ...usual,
      kind: 'other',
      name: how,
      how,
      cluster,
      clientChange: instruction,
      steps: [
        ...usual.steps.slice(0, migrations),
        {
          to: usual.steps[0]!.to,
          title: capitalise(instruction),
          on: `clients: ${changed.map(({ name }) => name).join(', ')}`,
          commands: [],
          why: 'A restarting node disconnects its clients, and its queues may nack messages.',
          trial: [],
        },
        ...usual.steps.slice(migrations),
      ],
    },
  ];
}

const abilities = [
  ['via', 'fail over to other nodes'],
  ['confirms', 'use publisher confirms'],
  ['republish_unconfirmed', 'republish unconfirmed messages'],
] as const;

/** The changes as one instruction: `make "shop" republish unconfirmed messages`. */
function formatInstruction({ workloads }: Scenario, changes: readonly Change[]): string {
  const paths = new Set(changes.map(({ path }) => path));
  const parts = abilities.flatMap(([key, ability]) => {
    const clients = workloads.filter(({ name, kind }) => paths.has(`workloads.${name}.${kind}.${key}`));
    const names = clients.map(({ name }) => `"${name}"`);
    return names.length === 0 ? [] : [`make ${listFew(names, 'clients')} ${ability}`];
  });
  return parts.join(', and ');
}
