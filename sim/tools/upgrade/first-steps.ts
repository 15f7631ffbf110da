/** The upgrades from the series without feature flags. No real broker of them was compared, so none is rehearsed. */
import type { UpgradeConclusion } from './verdict.ts';
import { isUncompared, toLastRelease } from '../../catalog/versions/old-releases/releases.ts';
import { lacks, ROLLING_UPGRADES } from '../../catalog/versions/old-releases/additions.ts';
import type { Hop } from '../rules/index.ts';
import { anyNode, installComment, type PlannedStep } from './steps.ts';
import { isBlueGreen, type UpgradeStrategy } from './strategies.ts';
import { nameVerdict } from '../review/verdict-kind.ts';
import { getHeading } from '../../output/words/create-answer.ts';

export type EarlyHop = Pick<Hop, 'from' | 'to'>;

export const isEarly = ({ from }: EarlyHop): boolean => isUncompared(from);
const needsFullStop = ({ from }: EarlyHop): boolean => lacks(from, ROLLING_UPGRADES);

/** `strategies` are those for the rest of the path. The steps of blue-green need commands that these series lack. */
export function prependFirstSteps(
  hops: readonly EarlyHop[],
  order: readonly string[],
  strategies: readonly UpgradeStrategy[],
): readonly UpgradeStrategy[] {
  if (hops.length === 0) return strategies;
  const steps = [planBackup(hops[0]!), ...hops.map((hop) => planHop(hop, order))];
  const rollback = `until the first node starts on ${hops[0]!.to}`;
  if (strategies.length > 0)
    return strategies
      .filter((each) => !isBlueGreen(each))
      .map((each) => ({ ...each, steps: [...steps, ...each.steps], rollback: each.rollback && rollback }));
  const how = hops.some(needsFullStop) ? 'with a full stop' : 'node by node';
  return [
    {
      kind: 'plan',
      name: how,
      how,
      steps,
      rollback,
      instead: '',
      withoutReplica: [],
      whyUntried: 'these series have no model of their own',
    },
  ];
}

function planBackup({ from, to }: EarlyHop): PlannedStep {
  return {
    to,
    title: 'Back up the definitions, and check that all mirrors are synchronised',
    on: anyNode,
    commands: [
      'rabbitmqadmin export before-upgrade.json',
      'rabbitmqctl list_queues name slave_pids synchronised_slave_pids  # in each vhost',
    ],
    why: `The upgrade converts the data of each node, which ${from} then cannot read.`,
    trial: [],
  };
}

function planHop(hop: EarlyHop, order: readonly string[]): PlannedStep {
  const { from, to } = hop;
  const common = {
    to,
    no_way_back: `RabbitMQ does not support downgrading a node to ${from} once it has started on ${to}.`,
    trial: [],
  };
  if (needsFullStop(hop))
    return {
      ...common,
      title: `Stop all nodes, then start them on ${to}`,
      on: `stop ${order.join(', then ')}; start ${order.toReversed().join(', then ')}`,
      commands: [
        '# stop the publishers, and drain the queues: transient messages do not survive a full stop',
        'rabbitmqctl stop  # the last node to stop must be a disc node',
        '# once all nodes are down, copy their data directories',
        installComment(to),
      ],
      why: `Nodes of ${from} cannot form a cluster with another series. The node that stopped last converts the schema, so it starts first.`,
    };
  return {
    ...common,
    title: `Upgrade the nodes to ${to}, one at a time`,
    on: order.join(', then '),
    commands: [
      `# if any node is older than ${ROLLING_UPGRADES.since}, first take all nodes to ${toLastRelease(from)} in the same way`,
      'rabbitmqctl stop',
      installComment(to),
      '# before the next node, wait until all mirrors are synchronised (with manual synchronisation: rabbitmqctl sync_queue)',
    ],
    why: `Only ${ROLLING_UPGRADES.since} and later can run beside ${to}.`,
  };
}

/** The verdict on the rest of the path, with the first steps before it. A path with such steps never just works. */
export function qualifyVerdict(
  verdict: UpgradeConclusion,
  hops: readonly EarlyHop[],
  target: string,
): UpgradeConclusion {
  if (hops.length === 0) return verdict;
  const ways = hops.map((hop) =>
    needsFullStop(hop)
      ? `${hop.from} to ${hop.to} needs a full stop of the cluster.`
      : `${hop.from} to ${hop.to} goes node by node only from ${ROLLING_UPGRADES.since} on.`,
  );
  const opening = `${ways.join(' ')} That part was not rehearsed.`;
  const isOpen = verdict.gravity !== 'bad' && verdict.kind !== 'change_first';
  const prefix = (rest: string): string =>
    isOpen && hops.at(-1)!.to === target ? opening : `${opening} After it: ${rest}`;
  return {
    ...verdict,
    ...(isOpen && {
      ...nameVerdict(hops.some(needsFullStop) ? 'full_stop' : 'not_rehearsed'),
      gravity: 'unsure',
      why: '',
    }),
    heading: prefix(getHeading(verdict)),
    sentence: prefix(verdict.sentence),
  };
}

export function listFirstStepCaveats(hops: readonly EarlyHop[], target: string): readonly string[] {
  return hops.length === 0
    ? []
    : [`A blue-green migration to a new ${target} cluster avoids these steps. It was not planned here.`];
}
