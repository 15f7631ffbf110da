/** Blue-green: clients move to a second cluster, while shovels or federation bring over the backlog. */
import { computeSettledUs } from '../../../core/public/experiments.ts';
import { setKeys } from '../../../core/public/fixes.ts';
import { type Data, type DataMap, isDataMap, toList, toMap } from '../../../core/public/parsing.ts';
import { compilePattern } from '../../../core/public/rabbitmq.ts';
import { describeRole, isOriginator, type Scenario } from '../../../core/public/scenario.ts';
import { quoteShellWord } from '../../../core/public/wording.ts';
import { type BothClusters, buildBothClusters, nameNewProxy } from './both-clusters.ts';
import { toText } from '../rules/index.ts';
import { formatDeleteCommand, describeSecondSet } from './pods.ts';
import { COMMAND_US, type PlannedStep, SECOND_US, toCommandRow, toWaitRow } from './steps.ts';
import {
  toDraft,
  isTooWide,
  tryLoad,
  listMapRows,
  readNodes,
  findDefaultAddress,
  type WiderCluster,
  changeAddresses,
} from './wider-cluster.ts';

/** How messages of the old cluster come to the second one. */
export type Bridge = 'shovels' | 'federation';

/** Times of the move, from the time at which the clients work steadily. */
const consumersMoveUs = 5 * SECOND_US;
const publishersMoveUs = 25 * SECOND_US;
const endUs = 50 * SECOND_US;

/** Arguments that newer versions refuse or ignore. */
const oldArguments = ['x-queue-master-locator', 'x-queue-version', 'x-queue-mode'];

/** First the consumers move, then the publishers. Null if the new version refuses the queues of the cluster. */
export function planSecondCluster(baseline: Scenario, to: string, bridge: Bridge): WiderCluster | null {
  if (isTooWide(baseline)) return null;
  const draft = toDraft(baseline);
  const clusters = buildBothClusters(baseline, draft, to);
  const { moved, news } = clusters;
  const onOld = (row: DataMap): DataMap => ({ ...row, cluster: clusters.old });
  const onNew = (row: DataMap): DataMap => ({ ...row, cluster: clusters.new });
  const queues = listMapRows(draft, 'queues').map((row) => redeclareQueue(row, baseline));
  const policies = listMapRows(draft, 'policies').flatMap((row) => convertPolicy(row, bridge));
  if (!isTakenBy(to, { ...draft, nodes: news, queues })) return null;
  const inBoth = (list: string): readonly DataMap[] =>
    listMapRows(draft, list).map((row) => ({ ...row, cluster: [clusters.old, clusters.new] }));
  const later = changeAddresses(draft, findDefaultAddress(baseline), (via) => [
    ...new Set(via.flatMap(moved)),
  ]);
  const links =
    bridge === 'federation' ? buildFederation(baseline, clusters.uris) : { policies: [], parameters: [] };
  const scenario = tryLoad(
    setKeys(draft, {
      ...clusters.nodes,
      exchanges: inBoth('exchanges'),
      bindings: inBoth('bindings'),
      queues: [...listMapRows(draft, 'queues').map(onOld), ...queues.map(onNew)],
      policies: [
        ...listMapRows(draft, 'policies').map(onOld),
        ...[...policies, ...links.policies].map(onNew),
      ],
      parameters: [...listMapRows(draft, 'parameters').map(onOld), ...links.parameters.map(onNew)],
      proxies: [
        ...toList(draft['proxies']),
        ...listMapRows(later, 'proxies').map((row) => ({ ...row, name: nameNewProxy(toText(row['name'])) })),
      ],
      workloads: baseline.workloads.flatMap((workload, index) =>
        handOverClient(
          computeSettledUs(baseline),
          workload,
          toList(draft['workloads'])[index],
          toList(later['workloads'])[index],
        ),
      ),
    }),
  );
  if (scenario === null) return null;
  return { scenario, steps: planSteps(baseline, to, bridge, clusters) };
}

/** True if a cluster of this version takes the queues and exchanges. */
function isTakenBy(to: string, { nodes, config, vhosts, exchanges, queues }: DataMap): boolean {
  const parts = { name: 'new', rabbitmq: to, nodes: Object.keys(readNodes({ nodes: nodes ?? [] })) };
  return tryLoad(setKeys(parts, { config, vhosts, exchanges, queues })) !== null;
}

/** The upstream of each virtual host, and the policy with which its queues fetch messages from the old cluster. */
function buildFederation(
  { topology }: Scenario,
  uris: readonly string[],
): { readonly policies: readonly DataMap[]; readonly parameters: readonly DataMap[] } {
  const vhosts = [...new Set(topology.queues.map(({ vhost }) => vhost))];
  return {
    policies: vhosts.map((vhost) => ({
      name: 'from-old',
      vhost,
      pattern: '.*',
      'apply-to': 'queues',
      priority: -1_000,
      definition: { 'federation-upstream': 'old' },
    })),
    parameters: vhosts.map((vhost) => ({
      component: 'federation-upstream',
      name: 'old',
      vhost,
      value: { uri: uris, 'ack-mode': 'on-confirm' },
    })),
  };
}

/** The commands that create a shovel for each queue of the old cluster. */
function listShovelCommands({ topology }: Scenario, uris: readonly string[]): readonly string[] {
  return topology.queues.map(({ name, vhost, arguments: { 'x-queue-type': type } }) => {
    const path = vhost === '/' ? '' : `/${encodeURIComponent(vhost)}`;
    const value = {
      'src-uri': uris.map((uri) => uri + path),
      'src-queue': name,
      'dest-uri': `amqp://${path}`,
      'dest-queue': name,
      'ack-mode': 'on-confirm',
      // Otherwise a stream gives only what is published from then on.
      ...(type === 'stream' && { 'src-consumer-args': { 'x-stream-offset': 'first' } }),
    };
    return ['set_parameter', '-p', vhost, 'shovel', `move-${name}`, JSON.stringify(value)]
      .map(quoteShellWord)
      .join(' ');
  });
}

const PLUGINS: Readonly<Record<Bridge, string>> = {
  federation: 'rabbitmq_federation',
  shovels: 'rabbitmq_shovel',
};

/** The command that enables the plugin of the bridge. Pods get the plugin with their manifest. */
function listEnableCommands({ statefulSet }: Scenario, bridge: Bridge): readonly string[] {
  return statefulSet === undefined ? [`rabbitmq-plugins enable ${PLUGINS[bridge]}`] : [];
}

function startStep(
  baseline: Scenario,
  to: string,
  bridge: Bridge,
  { uris, news }: Pick<BothClusters, 'uris' | 'news'>,
): PlannedStep {
  const { statefulSet: set } = baseline;
  const upstream = JSON.stringify({ uri: uris, 'ack-mode': 'on-confirm' });
  return {
    to,
    title: `Start a new ${to} cluster with the same exchanges, queues and bindings`,
    on: news.join(', '),
    commands: [
      ...(set === undefined ? [] : [describeSecondSet(set, to, PLUGINS[bridge])]),
      'rabbitmqctl export_definitions old.json  # on the old cluster',
      '# save it as new.json, without the ha-* policies and with quorum queues in place of mirrored ones',
      'rabbitmqctl import_definitions new.json',
      ...(bridge === 'federation'
        ? [
            ...listEnableCommands(baseline, bridge),
            `rabbitmqctl set_parameter federation-upstream old '${upstream}'`,
            `rabbitmqctl set_policy --apply-to queues --priority -1000 from-old '.*' '{"federation-upstream":"old"}'`,
          ]
        : []),
    ],
    why: 'The old cluster keeps running unchanged until the new one has taken over.',
    trial: [toWaitRow(consumersMoveUs)],
  };
}

function planSteps(
  baseline: Scenario,
  to: string,
  bridge: Bridge,
  { uris, news }: BothClusters,
): readonly PlannedStep[] {
  const [first = ''] = news;
  const { statefulSet: set } = baseline;
  const names = (wanted: boolean): string =>
    baseline.workloads
      .filter((workload) => movesWithPublishers(workload) === wanted)
      .map(({ name }) => name)
      .join(', ') || 'none';
  const shovels = listShovelCommands(baseline, uris);
  return [
    startStep(baseline, to, bridge, { uris, news }),
    {
      to,
      title: 'Move the consumers to the new cluster',
      on: `clients: ${names(false)}`,
      commands:
        bridge === 'federation'
          ? ["# federation pulls in the old cluster's backlog"]
          : [...listEnableCommands(baseline, bridge), ...shovels.map((command) => `rabbitmqctl ${command}`)],
      why: 'Consumers move first, so that no backlog builds up in the new cluster.',
      trial: [
        ...(bridge === 'shovels'
          ? shovels.map((command) => toCommandRow(command, first, 'rabbitmqctl', 0))
          : []),
        toWaitRow(publishersMoveUs - consumersMoveUs),
      ],
    },
    {
      to,
      title: 'Move the publishers to the new cluster',
      on: `clients: ${names(true)}`,
      commands: [],
      why: `Messages already in the old cluster still arrive through ${bridge === 'shovels' ? 'the shovels' : 'federation'}.`,
      trial: [toWaitRow(endUs - publishersMoveUs - COMMAND_US)],
    },
    {
      to,
      title: 'Shut down the old cluster once all its queues are empty',
      on: 'the old cluster',
      commands: [
        'rabbitmqctl list_queues name messages',
        set === undefined ? 'rabbitmqctl stop' : formatDeleteCommand(set),
      ],
      why: 'Any messages still queued there would be lost.',
      no_way_back: 'Once the old cluster is gone, there is nothing to roll back to.',
      trial: [toWaitRow(COMMAND_US)],
    },
  ];
}

/**
 * The queue as it is declared in the second cluster: a mirrored queue becomes a quorum queue, unless a client declares
 * it as it is.
 */
function redeclareQueue(row: DataMap, { topology, workloads }: Scenario): DataMap {
  const { declare_on: _node, type: _type, arguments: written, ...rest } = row;
  const table = Object.entries(toMap(written)).filter(([key]) => !oldArguments.includes(key));
  const isDeclared = workloads.some(
    (each) => 'declare' in each && each.declare !== null && each.queue === row['name'],
  );
  const isMirrored = topology.policies.some(
    ({ pattern, definition }) =>
      'ha-mode' in definition && compilePattern(pattern).matches(toText(row['name'])),
  );
  const isQuorum = isMirrored && !isDeclared && row['durable'] !== false && row['auto_delete'] !== true;
  const kept = table.filter(([key]) => !isQuorum || key !== 'x-max-priority');
  return {
    ...rest,
    ...(isQuorum ? { type: 'quorum' } : row['type'] !== undefined && { type: row['type'] }),
    arguments: Object.fromEntries(kept),
  };
}

/**
 * The policy as it is in the second cluster, without mirrors. With federation its queues fetch messages from the old
 * cluster.
 */
function convertPolicy(row: DataMap, bridge: Bridge): readonly DataMap[] {
  const written = toMap(row['definition']);
  const kept = Object.entries(written).filter(
    ([key]) => !key.startsWith('ha-') && key !== 'queue-master-locator',
  );
  const isForExchanges = row['apply-to'] === 'exchanges';
  const definition = {
    ...Object.fromEntries(kept),
    ...(bridge === 'federation' && !isForExchanges && { 'federation-upstream': 'old' }),
  };
  if (Object.keys(definition).length === 0) return [];
  return [
    {
      ...row,
      ...(!isForExchanges && { 'apply-to': row['apply-to'] ?? 'queues' }),
      definition,
    },
  ];
}

/** Splits a client: it works with the old cluster until it moves, and then with the new one. */
function handOverClient(
  settled: number,
  workload: Scenario['workloads'][number],
  old: Data | undefined,
  later: Data | undefined,
): readonly Data[] {
  if (!isDataMap(old) || !isDataMap(later)) return [];
  const { kind, startUs, stopUs } = workload;
  const atUs = settled + (movesWithPublishers(workload) ? publishersMoveUs : consumersMoveUs);
  const part = (row: DataMap, name: string, times: DataMap): DataMap => ({
    ...row,
    name,
    [kind]: { ...toMap(row[kind]), ...times },
  });
  const name = toText(old['name']);
  const seconds = (us: number): string => `${us / SECOND_US}s`;
  const end: DataMap = movesWithPublishers(workload) ? { stop: seconds(settled + endUs) } : {};
  return [
    ...(startUs < atUs ? [part(old, name, { stop: seconds(Math.min(atUs, stopUs ?? atUs)) })] : []),
    ...(stopUs === null || stopUs > atUs
      ? [
          part(later, startUs < atUs ? `${name}-new` : name, {
            start: seconds(Math.max(atUs, startUs)),
            ...end,
          }),
        ]
      : []),
  ];
}

/** An RPC server moves with its callers, because a shovel does not bring replies back. */
function movesWithPublishers(workload: Scenario['workloads'][number]): boolean {
  return isOriginator(workload) || describeRole(workload).requestQueue !== null;
}
