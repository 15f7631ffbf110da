/** Finds the Compose files of a project, decides which are used together, and groups their brokers into clusters. */
import path from 'node:path';
import { NODE_CLEANUP } from '../../../../catalog/versions/peer-listing.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import { DISCOVERY_BACKEND } from '../../../../scenario/build/config.ts';
import { letsCleanupRemove } from '../../../../catalog/versions/node-cleanup.ts';
import { readImageRelease } from '../../../../scenario/series.ts';
import { joinDefinitions } from '../../cluster/definition-sources.ts';
import { toSettingsFile } from '../settings-file.ts';
import type { FoundCluster } from '../assemble.ts';
import type { Literal, MentionFinder, Mentions } from '../project.ts';
import { isInside, toLocation, type ProjectFiles } from '../project-files.ts';
import { composeSettings, describeProfiles, isJoined } from './compose-settings.ts';
import { type ServiceBroker, readServiceBroker } from './service-broker.ts';
import { findServices, readServices } from './services.ts';
import { readClientServices } from './client-services.ts';

const baseName = /^(?:docker-)?compose\.ya?ml$/;
const cookie = /^RABBITMQ_ERL(?:ANG)?_COOKIE=/m;
const overrideName = /^(?:docker-)?compose\.override\.ya?ml$/;

export function composeClusters(files: ProjectFiles, mentions: MentionFinder): readonly FoundCluster[] {
  const candidates = files.unclaimed.filter(
    ({ file, text }) =>
      (/\.ya?ml$/.test(file) || files.isNamed(file)) &&
      (/^["']?services["']?\s*:/m.test(text) || /compose[^/\\]*\.ya?ml$/.test(file)),
  );
  // A broken Compose file is only worth a remark if its folder has to do with RabbitMQ.
  const folders = [...groupBy(candidates, ({ file }) => path.dirname(file)).values()].filter((group) =>
    group.some(
      ({ file, text }) => files.isNamed(file) || /rabbit|rmq|5672\b|\bbuild\b|\bextends\b/i.test(text),
    ),
  );
  const stacks = folders.flatMap((group) => {
    const documents = group.flatMap(
      ({ file }) => files.documents(file)?.find((each) => isComposeFile(each, files)) ?? [],
    );
    return listStacks(addOverrideFile(documents, files), files);
  });
  const read = stacks.map((stack) => {
    const services = readServices(stack, files);
    return {
      stack,
      services,
      brokers: services.flatMap((service) => readServiceBroker(service, files) ?? []),
    };
  });
  // Files that others extend were claimed above.
  const unclaimed = new Set(files.unclaimed.map(({ file }) => file));
  const own = read.filter(({ stack }) => unclaimed.has(stack[0]!.origin.file));
  const clusters = own.flatMap(({ stack, services, brokers }) => {
    const file = stack.at(-1)!.origin.file;
    const isVariant = stack.length > 1 && !overrideName.test(path.basename(file)) && !files.isNamed(file);
    const changesBroker = brokers.some(({ configuration }) => configuration.files.includes(file));
    if (isVariant && !(changesBroker && unclaimed.has(file))) return [];
    const project = stack
      .map((document) => document.textAt('name'))
      .findLast((name) => /^[\w-]+$/.test(name));
    const entry = isVariant ? file : stack[0]!.origin.file;
    return groupServices(brokers, entry, files, mentions(entry))
      .map((cluster) =>
        cluster.joining !== 'separate' && brokers.flatMap(({ nodes }) => nodes).length > 1
          ? { ...cluster, ...readClientServices(services, brokers, files) }
          : cluster,
      )
      .map((cluster) =>
        cluster.brokers.length > 1 ? { ...cluster, name: project ?? cluster.name } : cluster,
      );
  });
  for (const { origin } of stacks.flat()) files.claim(origin.file);
  return clusters;
}

/** Compose refuses the whole file if one service is not a map. Helm values may have a key `services`, too. */
function isComposeFile(document: Part, files: ProjectFiles): boolean {
  const services = document.get('services')?.entries.filter(([key]) => !key.startsWith('x-')) ?? [];
  const [name, invalid] = services.find(([, { isMap, node }]) => !isMap && node?.tag !== '!reset') ?? [];
  if (invalid === undefined) return findServices(document) !== null;
  const { file } = document.origin;
  if (/compose/.test(path.basename(file)) && /rabbit/i.test(files.textWithoutComments(file)))
    files.skip(
      toLocation(invalid.place),
      `Docker Compose refuses this file, because services.${name} is not a mapping.`,
    );
  return false;
}

/** Compose reads the override file even if it is ignored by Git, or only the base file was named. */
function addOverrideFile(documents: readonly Part[], files: ProjectFiles): readonly Part[] {
  const base = documents.find(({ origin }) => baseName.test(path.basename(origin.file)))?.origin.file;
  if (base === undefined || documents.some(({ origin }) => overrideName.test(path.basename(origin.file))))
    return documents;
  const override = files.resolve(
    path.dirname(base),
    path.basename(base).replace(/\.(?=ya?ml$)/, '.override.'),
  );
  return [...documents, ...((override === null ? null : files.documents(override)) ?? []).slice(0, 1)];
}

/** The lists of files that `docker compose` is likely to be given. A file that cannot run alone extends the base. */
function listStacks(documents: readonly Part[], files: ProjectFiles): readonly (readonly Part[])[] {
  const getFileName = ({ origin }: Part): string => path.basename(origin.file);
  const isPartial = (document: Part): boolean =>
    findServices(document)?.entries.some(
      ([, service]) => !['image', 'build', 'extends'].some((key) => service.has(key)),
    ) ?? true;
  const base =
    documents.find((each) => baseName.test(getFileName(each))) ?? documents.find((each) => !isPartial(each));
  if (base === undefined) return [];
  const others = documents.filter((each) => each !== base);
  const joined = others.filter(
    (each) => overrideName.test(getFileName(each)) || (files.isNamed(each.origin.file) && isPartial(each)),
  );
  const variants = others.filter((each) => !joined.includes(each));
  return [[base, ...joined], ...variants.map((each) => (isPartial(each) ? [base, each] : [each]))];
}

export function groupServices(
  brokers: readonly ServiceBroker[],
  file: string,
  files: ProjectFiles,
  mentions: Mentions,
): readonly FoundCluster[] {
  const nodes = brokers.flatMap((each) => each.nodes);
  if (nodes.length === 0) return [];
  const cluster = (members: readonly ServiceBroker[], joining: FoundCluster['joining']): FoundCluster => {
    const names = members.map(({ broker }) => broker.name);
    const settings = composeSettings(joining === 'separate' ? members.map(keepOneReplica) : members);
    const sources = new Map(
      members.flatMap(({ configuration }) => configuration.definitions).map((each) => [each.text, each]),
    );
    return {
      name: names.length === 1 ? names[0]! : files.displayName(file),
      platform: 'compose',
      entry: file,
      location: members[0]!.broker.location,
      files: [file, ...members.flatMap(({ configuration }) => configuration.files)],
      brokers: members.map(({ broker, configuration: { conf, advanced } }) => ({
        ...broker,
        settings: [...conf, ...advanced].map(({ key, place }) => ({ key, file: place?.file })),
      })),
      joining,
      strangers:
        joining === 'separate' && members[0] === brokers[0] && looksLikeCluster(brokers) ? nodes : [],
      clusterHint: nodes.length === 1 ? findClusterHint(members[0]!, mentions) : describeProfiles(members),
      literals: members.flatMap(findNodeCleanup).slice(0, 1),
      gaps: members.flatMap(({ configuration }) => configuration.gaps),
      kubernetes: null,
      settings: [toSettingsFile(settings)],
      definitions: files.attempt(() => joinDefinitions([...sources.values()])),
      mountsDefinitions: sources.size > 0,
    };
  };
  if (nodes.length === 1 || isJoined(brokers)) return [cluster(brokers, 'configured')];
  const isHidden = brokers.some(
    ({ broker, configuration }) => broker.hasOwnStart || configuration.gaps.length > 0,
  );
  const isScripted = mentions.joining !== null && isInside(mentions.joining, path.dirname(file));
  if (isScripted || ((isHidden || mentions.joining !== null) && looksLikeCluster(brokers)))
    return [cluster(brokers, 'assumed')];
  return brokers.map((each) => cluster([each], 'separate'));
}

function keepOneReplica(broker: ServiceBroker): ServiceBroker {
  return { ...broker, nodes: broker.nodes.slice(0, 1) };
}

/** Numbered services, replicas and a cookie all suggest that the brokers were meant to be one cluster. */
function looksLikeCluster(brokers: readonly ServiceBroker[]): boolean {
  const stems = new Set(brokers.map(({ broker }) => broker.name.replaceAll(/[-_]?\d+/g, '')));
  return stems.size === 1 || brokers.every(({ startText }) => cookie.test(startText));
}

/** The files show one container, but not on how many machines it runs. */
function findClusterHint(broker: ServiceBroker, mentions: Mentions): string | undefined {
  if (broker.isCountUnknown) return 'A variable or the size of a swarm decides how many containers it has.';
  if (isJoined([broker])) return 'It is set up to join other nodes, which may run on other machines.';
  // An image of unknown make may join a cluster by itself.
  const mayJoin = broker.broker.image?.flavour === 'other' || cookie.test(broker.startText);
  return mayJoin && mentions.joining ? `It may join other nodes, as ${mentions.joining} shows.` : undefined;
}

/** Node cleanup that removes nodes, in RabbitMQ itself or in the older autocluster plugin. */
function findNodeCleanup({ broker, configuration, imageName, startText }: ServiceBroker): readonly Literal[] {
  const findSetting = (name: string) => configuration.conf.findLast(({ key }) => key === name);
  const setting = findSetting(NODE_CLEANUP.onlyWarnsKey);
  const backend = findSetting(DISCOVERY_BACKEND)?.value ?? 'classic_config';
  const release = readImageRelease(imageName);
  const isOn =
    (setting?.value === 'false' && (release === undefined || letsCleanupRemove(release, backend))) ||
    (/^AUTOCLUSTER_CLEANUP=true$/m.test(startText) && /^CLEANUP_WARN_ONLY=false$/m.test(startText));
  const location = setting?.place ? toLocation(setting.place) : broker.location;
  return isOn ? [{ kind: 'node_cleanup', location }] : [];
}
