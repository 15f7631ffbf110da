/** Checks of a broker's container: its data, its node name, its image, its variables and its default user. */
import { computeOverrideBytes } from '../../../scenario/predictions/container-limit.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { describeRelease } from '../../../catalog/versions/releases.ts';
import { capitalise, chooseVerb, formatNounWithNames, list } from '../../../text/phrases.ts';
import { formatConfiguredBytes } from '../../../output/words/bytes.ts';
import type { Broker, ProjectCluster } from '../../readers/project/project.ts';
import { reportUnknown, createProblem, type StaticCheck } from './problem.ts';
import { STARTS_EMPTY } from './pod-fix.ts';
import { adviseLargerLimit, MEMORY_OVERRIDE_NEEDS } from './small-limit.ts';
import { formatVersion } from '../../readers/cluster/broker-version.ts';

interface AffectedBrokers {
  readonly first: Broker;
  readonly group: readonly Broker[];
  readonly names: readonly string[];
  /** `service "mq"`, or `3 services`. */
  readonly subject: string;
  readonly nodes: readonly string[];
}

const nouns: Partial<Record<ProjectCluster['platform'], string>> = {
  compose: 'service',
  docker: 'container',
};

/** The brokers that have the same problem. `getKey` is null for those without it. */
function groupAffectedBrokers(
  { brokers, platform, nodes }: ProjectCluster,
  getKey: (broker: Broker) => string | null,
): readonly AffectedBrokers[] {
  const groups = groupBy(
    brokers.filter((broker) => getKey(broker) !== null),
    (broker) => getKey(broker)!,
  );
  return [...groups.values()].map((group) => {
    const names = group.map(({ name }) => name);
    const subject = formatNounWithNames(nouns[platform] ?? 'broker', names);
    return {
      first: group[0]!,
      group,
      names,
      subject,
      nodes: group.length === brokers.length ? nodes : nodes.filter((node) => names.includes(node)),
    };
  });
}

function nameFile({ file }: Broker['location']): string {
  return file.split(/[\\/]/).at(-1)!;
}

const checkDataVolume: StaticCheck = (cluster) =>
  groupAffectedBrokers(cluster, ({ storage }) =>
    storage === null || storage.kind === 'kept' ? null : storage.kind,
  ).map(({ first, group, names, subject, nodes }) => {
    const { kind, directory, misplaced, location } = first.storage!;
    if (kind === 'unknown')
      return reportUnknown(
        'no_data_volume',
        `Cannot tell whether the data of ${subject} is on a volume`,
        'Watership could not determine its data directory.',
        location,
      );
    const elsewhere = misplaced === undefined ? '' : ` The mount at ${misplaced} does not cover it.`;
    const nameless = group.find(({ hasStableName }) => hasStableName !== true);
    const unnamed = nameless !== undefined;
    const example = (nameless ?? first).name;
    const isRun = cluster.platform === 'docker';
    const hasReplicas = nodes.length > names.length || cluster.strangers.includes(`${first.name}-2`);
    const mount = `Mount a named volume at ${directory}${names.length > 1 ? `, one for each ${isRun ? 'container' : 'service'}` : ''}${unnamed ? ', and set a hostname, because the data belongs to the node name' : ''}.`;
    return createProblem({
      kind: 'no_data_volume',
      title: `${capitalise(subject)} ${kind === 'tmpfs' ? `${chooseVerb(names, 'keeps its', 'keep their')} data in memory only` : `${chooseVerb(names, 'has', 'have')} no persistent volume for RabbitMQ's data`}`,
      message:
        kind === 'tmpfs'
          ? 'The data directory is a tmpfs, so every restart discards all messages, including persistent ones in durable queues.'
          : `No named volume or host folder is mounted at ${directory}.${elsewhere} After ${isRun ? '"docker rm" and a new "docker run"' : '"docker compose down" and "up"'}, the broker starts without its messages, including persistent ones in durable queues.`,
      location,
      locations: group.map(({ storage }) => storage!.location),
      nodes,
      fix: hasReplicas
        ? `Replace the replicas with one service for each node. Give each its own named volume at ${directory} and its own hostname, because the data belongs to the node name.${STARTS_EMPTY}`
        : mount + STARTS_EMPTY,
      lines: isRun
        ? [
            {
              place: 'shell',
              text: `docker run ${unnamed ? `--hostname ${example} ` : ''}--volume ${example}-data:${directory} ...`,
            },
          ]
        : [
            ...(unnamed ? [`hostname: ${example}`] : []),
            `volumes: ["${example}-data:${directory}"] # also list it under the top-level volumes`,
          ].map((text) => ({ place: 'compose.yaml', file: nameFile(location), text })),
    });
  });

/** Without a volume, the advice on the volume covers the hostname. */
const checkNodeName: StaticCheck = (cluster) =>
  groupAffectedBrokers(cluster, ({ storage, hasStableName }) =>
    storage?.kind === 'kept' && hasStableName !== true ? String(hasStableName) : null,
  ).map(({ first, group, names, subject, nodes }) =>
    first.hasStableName === null
      ? reportUnknown(
          'unstable_node_name',
          `Cannot tell whether ${subject} will keep the same node name`,
          'No hostname is set, and Watership could not determine the node name.',
          first.location,
        )
      : createProblem({
          kind: 'unstable_node_name',
          title: `${capitalise(subject)} ${chooseVerb(names, 'has', 'have')} no fixed hostname, so a recreated container ignores the data on its volume`,
          message: `RabbitMQ stores its data under the node name, which contains the hostname. Docker gives each new container a random hostname, even with ${cluster.platform === 'docker' ? '--name, so after an update or "docker rm"' : 'container_name, so after an update or "docker compose down"'} the broker starts empty beside the old data.`,
          location: first.location,
          locations: group.map(({ location }) => location),
          nodes,
          fix:
            nodes.length > names.length
              ? 'Replace the replicas with one service for each node, each with its own hostname and volume.'
              : `Set a${names.length > 1 ? ' different hostname for each' : ' hostname'}. With a new hostname, a running broker starts empty: to keep its data, use the hostname of the running container.`,
          lines: [
            cluster.platform === 'docker'
              ? { place: 'shell', text: `docker run --hostname ${first.name} ...` }
              : {
                  place: 'compose.yaml',
                  file: nameFile(first.location),
                  text: `hostname: ${first.name}`,
                },
          ],
        }),
  );

const checkImages: StaticCheck = (cluster) =>
  groupAffectedBrokers(cluster, ({ image }) => image?.name ?? null).flatMap(
    ({ first, group, subject, nodes }) => {
      const image = first.image!;
      const { name, version, isFloating, location } = image;
      if (version === null)
        return [
          reportUnknown(
            'end_of_life',
            `Cannot tell which RabbitMQ version image ${name || 'of this build'} contains`,
            'Whether it is still supported was not checked.',
            location,
          ),
        ];
      if (!isFloating) return [];
      return createProblem({
        kind: 'unpinned_image',
        title: `The image of ${subject} is not pinned to a release series`,
        message: `Any pull of ${name} can bring a newer series. RabbitMQ does not start on existing data if the upgrade skips a required series or feature flag, and it cannot be downgraded.`,
        location,
        locations: group.map((broker) => broker.image!.location),
        nodes,
        hazard: 'U-HAZ-13',
      });
    },
  );

function listRefusedVariables({ image, variables, hasOwnStart }: Broker): readonly string[] {
  if (image?.flavour !== 'official' || image.version === null || hasOwnStart) return [];
  const { refusedVariables } = describeRelease(formatVersion(image.version)).image;
  return [...variables.keys()].filter((name) => refusedVariables.includes(name));
}

const checkVariables: StaticCheck = (cluster) =>
  groupAffectedBrokers(cluster, (broker) => list(listRefusedVariables(broker)) || null).map(
    ({ first, subject, nodes }) => {
      const refused = listRefusedVariables(first);
      return createProblem({
        kind: 'refused_variable',
        key: refused.toSorted().join(', '),
        title: `${capitalise(subject)} will not start with ${list(refused)}`,
        message: `The entrypoint of ${first.image!.name} exits with "${refused[0]} is set but deprecated" if this variable has a value.`,
        location: first.variables.get(refused[0]!)!,
        nodes,
        fix: `Remove ${chooseVerb(refused, 'the variable', 'the variables')}, and use rabbitmq.conf instead.`,
        needs: ['rabbitmq.conf'],
      });
    },
  );

/**
 * Variables that look official, with the setting that they were meant for. Neither RabbitMQ nor its image reads them.
 */
const imaginedVariables: readonly (readonly [variable: string, key: string, ...needs: string[]])[] = [
  ['RABBITMQ_DISK_FREE_LIMIT', 'disk_free_limit.absolute'],
  ['RABBITMQ_CLUSTER_PARTITION_HANDLING', 'cluster_partition_handling'],
  ['RABBITMQ_CONSUMER_TIMEOUT', 'consumer_timeout', 'consumer_timeout'],
  ['RABBITMQ_LOAD_DEFINITIONS', 'load_definitions', 'load_definitions'],
  ['RABBITMQ_DEFAULT_PASSWORD', 'default_pass'],
];

/** `rabbitmq.conf` can refer to any variable, and so can a start script. */
export const checkIgnoredVariables: StaticCheck = (cluster) => {
  if (cluster.settings.some(({ value }) => value.startsWith('$('))) return [];
  return imaginedVariables.flatMap(([variable, key, ...needs]) => {
    const isIgnored = ({ image, variables: set, hasOwnStart }: Broker): boolean =>
      image?.flavour === 'official' &&
      !hasOwnStart &&
      set.has(variable) &&
      !(key === 'default_pass' && set.has('RABBITMQ_DEFAULT_PASS'));
    if (cluster.settings.some((setting) => setting.key === key)) return [];
    return groupAffectedBrokers(cluster, (broker) => (isIgnored(broker) ? '' : null)).map(
      ({ first, subject, nodes }) =>
        createProblem({
          kind: 'ignored_variable',
          key: variable,
          title: `${variable} has no effect on ${subject}`,
          message: 'Neither RabbitMQ nor its official image reads this variable, so the default applies.',
          location: first.variables.get(variable)!,
          nodes,
          fix: `Set ${key} in rabbitmq.conf.`,
          needs: ['rabbitmq.conf', ...needs],
        }),
    );
  });
};

export const checkUnreadConf: StaticCheck = ({ unreadSettings = [], version }) =>
  unreadSettings.slice(0, 1).map(({ place }) =>
    createProblem({
      kind: 'unread_conf',
      title: `RabbitMQ ${version} does not read rabbitmq.conf`,
      message: 'None of its settings is in force, and a list of peers in it joins no nodes.',
      location: { file: place!.file, line: place!.line },
      fix: 'Write the settings as Erlang terms in rabbitmq.config, or upgrade.',
    }),
  );

function describePorts(brokers: readonly Broker[]): string {
  const hostPorts = new Set(brokers.map(({ guestPort }) => String(guestPort!.hostPort ?? guestPort!.port)));
  if (hostPorts.size > 1) return `ports ${list([...hostPorts])} are published`;
  const { port, hostPort = port } = brokers[0]!.guestPort!;
  return `the container's port ${port} is published${hostPort === port ? '' : ` as ${hostPort}`}`;
}

/** Without one of these, the watermark is a share of the host's memory (MEM-2). */
export const checkMemoryLimit: StaticCheck = (cluster) => {
  const isSet = cluster.settings.some(({ key }) =>
    /^(?:total_memory_available|vm_memory_high_watermark\.absolute)/.test(key),
  );
  if (isSet) return [];
  const findDoubt = ({ memoryLimit: limit, hasOwnStart }: Broker): string | null =>
    limit === undefined ? null : (limit.variable ?? (hasOwnStart ? 'its start command' : ''));
  return groupAffectedBrokers(cluster, findDoubt).map(({ first, subject, nodes }) => {
    const { bytes, location } = first.memoryLimit!;
    const doubt = findDoubt(first)!;
    if (doubt !== '')
      return reportUnknown(
        'memory',
        `Cannot tell whether RabbitMQ in ${subject} knows its memory limit`,
        `It may be set by ${doubt}.`,
        location,
      );
    const larger = adviseLargerLimit(cluster, bytes);
    const line = `total_memory_available_override_value = ${computeOverrideBytes(bytes)}`;
    return createProblem({
      kind: 'memory',
      title: `RabbitMQ in ${subject} does not know its memory limit`,
      message: `Its memory watermark is a share of the host's memory, not of the limit of ${formatConfiguredBytes(bytes)}. On a larger host, the container is OOM-killed before a memory alarm can block publishers.`,
      location,
      nodes,
      hazard: 'KB-HAZ-23',
      fix: larger ?? `In rabbitmq.conf, set ${line} (80% of the limit).`,
      needs: MEMORY_OVERRIDE_NEEDS,
      lines: larger !== null ? [] : [{ place: 'rabbitmq.conf', text: line }],
    });
  });
};

const checkGuest: StaticCheck = (cluster) =>
  groupAffectedBrokers(cluster, ({ guestPort }) =>
    cluster.mentions.guest === null ? guestPort && '' : null,
  ).map(({ first, group, subject, nodes }) =>
    createProblem({
      kind: 'default_user',
      title: `The default user "guest" can log in to ${subject} on a published port`,
      message: `As these files stand, the administrator "guest" has the default password and may log in remotely, and ${describePorts(group)} ${cluster.platform === 'kubernetes' ? 'outside Kubernetes' : 'on every interface of the host'}.`,
      location: first.guestPort!.location,
      locations: group.map(({ guestPort }) => guestPort!.location),
      nodes,
      fix: `${first.guestPort!.isImported ? 'Replace "guest" in the definitions with a user of your own' : 'Set RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS to your own credentials'}${cluster.platform === 'kubernetes' ? '' : ', or publish the port on 127.0.0.1 only'}. On an existing broker, delete "guest".`,
    }),
  );

export const containerChecks: readonly StaticCheck[] = [
  checkVariables,
  checkDataVolume,
  checkNodeName,
  checkGuest,
  checkImages,
];
