/** The steps of a blue-green migration. */
import { describeRole, isOriginator } from '../../scenario/workload-roles.ts';
import { listDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatVhostCommand } from '../rules/index.ts';
import type { BothClusters } from './both-clusters.ts';
import {
  type Bridge,
  type BridgeCommand,
  canFederate,
  describeOwnFederation,
  isStream,
  listFederationCommands,
  listMovedQueues,
  listShovelCommands,
  PASSWORD,
  planBridgeUser,
} from './bridge.ts';
import { describeSecondSet, formatDeleteCommand, typeInPods } from './pods.ts';
import {
  COMMAND_US,
  formatCommands,
  planCommands,
  type PlannedStep,
  type RehearsalRow,
  toCommandRow,
  toWaitRow,
} from './steps.ts';
import { SECOND_US } from '../../time.ts';

/** Times of the move, from the time at which the clients work steadily. */
export const CONSUMERS_MOVE_US = 5 * SECOND_US;
export const PUBLISHERS_MOVE_US = 25 * SECOND_US;
export const MOVE_ENDS_US = 50 * SECOND_US;
/** From the move of the publishers until shovels take over from federation. */
const LEFTOVERS_US = 10 * SECOND_US;

/** An RPC server moves with its callers, because a shovel does not bring replies back. */
export function movesWithPublishers(workload: Scenario['workloads'][number]): boolean {
  return isOriginator(workload) || describeRole(workload).requestQueue !== null;
}

/** `edits` are the remarks that say how the definitions of the new cluster differ. */
export function planBlueGreenSteps(
  baseline: Scenario,
  to: string,
  bridge: Bridge,
  { hosts, olds, news, pods: set }: BothClusters,
  edits: readonly string[],
): readonly PlannedStep[] {
  const { workloads } = baseline;
  const [old = '', fresh = ''] = [olds[0], news[0]];
  const queues = listMovedQueues(baseline);
  const { add, permit, uris } = planBridgeUser(queues, baseline, hosts);
  const access = [
    toCommandRow(add, old, 'rabbitmqctl', SECOND_US),
    ...permit.map((command) => toCommandRow(command, old, 'rabbitmqctl', 0)),
    toWaitRow(SECOND_US),
  ];
  const federated = new Set(
    queues.filter((queue) => bridge === 'federation' && canFederate(queue, baseline)),
  );
  const federation = listFederationCommands([...federated], baseline, uris);
  const shovels = listShovelCommands(
    queues.filter((queue) => !federated.has(queue)),
    baseline,
    uris,
  );
  const leftovers = listShovelCommands([...federated], baseline, uris);
  const plugins = bridge === 'federation' ? ['rabbitmq_federation', 'rabbitmq_shovel'] : ['rabbitmq_shovel'];
  const toRows = (commands: readonly BridgeCommand[]): readonly RehearsalRow[] =>
    commands.map((command) => toCommandRow(command.set, fresh, 'rabbitmqctl', 0));
  const nameClients = (arePublishers: boolean): string =>
    workloads
      .filter((workload) => movesWithPublishers(workload) === arePublishers)
      .map(({ name }) => name)
      .join(', ') || 'none';
  const vhosts = new Set([
    '/',
    ...baseline.topology.vhosts.map(({ name }) => name),
    ...queues.map(({ vhost }) => vhost),
  ]);
  const checks = [...vhosts].map((vhost) =>
    toCommandRow(formatVhostCommand('list_queues', vhost, 'name', 'type', 'messages'), old, 'rabbitmqctl', 0),
  );
  const removals = [...federation, ...shovels, ...leftovers]
    .toReversed()
    .map(({ clear }) => toCommandRow(clear, fresh));
  const copy =
    set === undefined
      ? [`# copy it to the new cluster as new.json${edits.length > 0 ? ', and edit it:' : ''}`]
      : ['cp old.json new.json', ...(edits.length > 0 ? ['# edit new.json:'] : [])];
  const steps: readonly PlannedStep[] = [
    {
      to,
      title: `Start a new ${to} cluster with the same plugins and definitions`,
      on: fresh,
      ...planCommands(
        [...access, ...toRows(federation), toWaitRow(CONSUMERS_MOVE_US - 2 * SECOND_US)],
        fresh,
        [
          // Pods get their plugins with their manifest.
          ...(set === undefined
            ? news.map(
                (node) =>
                  `rabbitmq-plugins enable ${plugins.join(' ')}${node === fresh ? '' : `  # on ${node}`}`,
              )
            : describeSecondSet(set, to, plugins.join(' and '))),
          `rabbitmqctl export_definitions old.json  # on ${old}`,
          ...copy,
          ...edits,
          ...describeOwnFederation([...federated], baseline),
          'rabbitmqctl import_definitions new.json',
          '# the import goes on in the background: wait until the log says that it has finished',
          `# from here on, replace ${PASSWORD} with a new password of letters and digits`,
          ...(set === undefined
            ? []
            : [
                `# in the URIs, replace the host ${set.name} if the Service of the old pods has another name`,
              ]),
        ],
      ),
      why: 'The old cluster keeps running unchanged until the new one has taken over.',
    },
    {
      to,
      title: 'Move the consumers to the new cluster',
      on: `clients: ${nameClients(false)}`,
      ...planCommands([...toRows(shovels), toWaitRow(PUBLISHERS_MOVE_US - CONSUMERS_MOVE_US)], '', [
        "# moved messages arrive from the default exchange, with their queue's name as the routing key",
        ...(bridge === 'shovels'
          ? []
          : [
              `# federation fetches messages only for consumers${shovels.length > 0 ? ', so other queues and streams need a shovel' : ''}`,
            ]),
      ]),
      why: 'Consumers move first, so that no backlog builds up in the new cluster.',
    },
    {
      to,
      title: 'Move the publishers to the new cluster',
      on: `clients: ${nameClients(true)}`,
      why: `Messages already in the old cluster still arrive through ${bridge === 'shovels' ? 'the shovels' : 'federation'}.`,
      ...planCommands(
        [
          toWaitRow(LEFTOVERS_US),
          ...toRows(leftovers),
          toWaitRow(MOVE_ENDS_US - PUBLISHERS_MOVE_US - LEFTOVERS_US - COMMAND_US),
        ],
        '',
        leftovers.length === 0
          ? []
          : [
              '# federation pauses while the consumers are busy, so then shovel what is left in the old cluster',
            ],
      ),
    },
    // How long a backlog takes is not known beforehand, so the rehearsal ends here and checks where the messages are.
    {
      to,
      title: 'Shut down the old cluster once all its queues are empty',
      on: old,
      commands: [
        ...(listDelayedExchanges(baseline).length > 0
          ? ['# no queue shows the messages that the delay plugin holds, so first wait for the longest delay']
          : []),
        '# check every virtual host that this lists, and continue only when each queue has 0 messages',
        'rabbitmqctl list_vhosts',
        ...formatCommands(checks, old),
        ...(queues.some(isStream)
          ? ['# a stream keeps its messages: its copy must have at least as many']
          : []),
        ...(set === undefined
          ? formatCommands(
              olds.toReversed().map((node) => toCommandRow('stop', node)),
              old,
            )
          : [formatDeleteCommand(set)]),
        ...formatCommands(removals, old),
      ],
      why: 'Any messages still queued there would be lost.',
      no_way_back: 'Once the old cluster is gone, there is nothing to roll back to.',
      trial: [...checks, toWaitRow(COMMAND_US)],
    },
  ];
  return set === undefined ? steps : typeInPods(set, [...olds, ...news], steps);
}
