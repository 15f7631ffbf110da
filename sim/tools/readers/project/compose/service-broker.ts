/** Reads the broker that a Compose service runs. */
import { describeRelease } from '../../../../catalog/versions/releases.ts';
import type { Variable } from '../../kubernetes/manifests/variables.ts';
import { admitsGuest, findMemoryVariable, importsGuest, listVariablePlaces } from '../broker.ts';
import { type BrokerContainer, type Configuration, readConfiguration } from '../container.ts';
import { type BuiltImage, isUsualStart, readDockerfile } from '../dockerfile.ts';
import { describeUnsureBroker, parseBrokerImage, stripForeignTag } from '../image.ts';
import { parseEnvFile, keepIfResolved } from '../../environment.ts';
import { findDefaultDockerfile, findOwnImage } from '../own-images.ts';
import type { Broker, BrokerImage } from '../project.ts';
import type { ProjectGap } from '../../cluster/gap.ts';
import { toLocation, type ProjectFiles } from '../project-files.ts';
import { findPublishedPort, publishesBrokerPort } from './service-ports.ts';
import { detectRole } from './service-role.ts';
import { detectStorage, readConfigs, readVolumes } from './service-volumes.ts';
import type { ComposeService } from './services.ts';
import { formatVersion } from '../../cluster/broker-version.ts';

export interface ServiceBroker {
  readonly broker: Broker;
  /** The image, with its tag if that may be a version of RabbitMQ. */
  readonly imageName: string;
  /** Full node names or host names, one for each replica. */
  readonly nodes: readonly string[];
  readonly configuration: Configuration;
  /** Its commands and variables, to search for signs of clustering. They may contain secrets. */
  readonly startText: string;
  readonly memoryBytes: number | null;
  /** True if a variable or the size of a swarm decides how many containers it has. */
  readonly isCountUnknown: boolean;
  /** The profiles of which it needs one to start. Empty if it starts anyway. */
  readonly profiles: readonly string[];
}

/** More replicas than a scenario can have nodes. */
const replicasMax = 1_000;

const WRITES_SETTINGS = /partition_handling|net_ticktime|_ERL_ARGS|RABBITMQ_\w*CONFIG_FILE/;

/** Null if the service is not a broker. */
export function readServiceBroker(service: ComposeService, files: ProjectFiles): ServiceBroker | null {
  const built = findBuiltImage(service, files);
  const written = service.last('image');
  const imageName = built?.base ?? service.text(written);
  const volumes = readVolumes(service, files);
  const gaps: ProjectGap[] = [];
  const variables = new Map([...(built?.variables ?? []), ...readVariables(service, files, gaps)]);
  const replicas = service.omitExample().text(service.last('scale') ?? service.last('deploy', 'replicas'));
  if (replicas === '0') return null;
  const command = ['entrypoint', 'command']
    .flatMap((key) => service.last(key)?.scalars.map(({ text }) => text) ?? [])
    .join(' ');
  const role = detectRole({ service, imageName, built, volumes, command });
  if (role === 'tool' && publishesBrokerPort(service))
    files.skipPart(
      toLocation(service.home.place),
      `Service "${service.name}" was not examined. It publishes a port of RabbitMQ, but its command does not seem to start rabbitmq-server.`,
    );
  if (role === 'unsure')
    files.skipPart(toLocation(service.home.place), describeUnsureBroker(`Service "${service.name}"`), {
      isDoubtful: true,
    });
  if (role !== 'broker') return null;

  const location = toLocation(service.home.place);
  const image = parseBrokerImage(imageName, built?.location ?? written?.valuePlace ?? service.home.place);
  if (image.flavour === 'other')
    gaps.push({ what: 'the configuration inside the image', location: image.location });
  const mounts = [
    ...(built?.mounts ?? []),
    ...volumes.filter(({ kind }) => kind !== 'anonymous'),
    ...readConfigs(service, files),
  ];
  if (WRITES_SETTINGS.test([command, ...(built?.commands ?? [])].join('\n')))
    gaps.push({ what: 'the settings that a command writes', location, mayOverride: true });
  const read = readConfiguration({ mounts, variables }, image.flavour, files);
  const allFiles = [...service.files, ...(built === null ? [] : [built.location.file]), ...read.files];
  const configuration = { ...read, gaps: [...gaps, ...read.gaps], files: allFiles };
  const nodeName = (variables.get('RABBITMQ_NODENAME') ?? variables.get('RABBITMQ_NODE_NAME'))?.value;
  const startText = [
    command,
    ...(built?.commands ?? []),
    ...[...variables].map(([name, { value }]) => `${name}=${value}`),
  ].join('\n');
  const hasOwnStart =
    !isUsualStart(command) ||
    built?.hasOwnStart === true ||
    mounts.some(({ target }) => /entrypoint/.test(target));
  const limit = service.last('deploy', 'resources', 'limits', 'memory') ?? service.last('mem_limit');
  const memoryBytes = parseBytes(service.text(limit));
  return {
    broker: {
      name: service.name,
      location,
      image,
      variables: listVariablePlaces(variables),
      hasOwnStart,
      storage: detectStorage(volumes, variables, image, location),
      hasStableName: hasStableName(
        service,
        nodeName === undefined ? (read.nodeName ?? undefined) : nodeName,
        image,
      ),
      guestPort: findGuestPort(service, { image, mounts, variables, configuration, hasOwnStart }),
      example: service.usedExample,
      ...(memoryBytes !== null && {
        memoryLimit: {
          bytes: memoryBytes,
          location: toLocation(limit!.place),
          variable: findMemoryVariable(variables),
        },
      }),
    },
    imageName: stripForeignTag(imageName),
    isCountUnknown: replicas.includes('${') || service.text(service.last('deploy', 'mode')) === 'global',
    profiles: listNeededProfiles(service),
    nodes: listNodeNames(service, nodeName ?? read.nodeName ?? '', Number(replicas)),
    configuration,
    startText,
    memoryBytes,
  };
}

function listNeededProfiles(service: ComposeService): readonly string[] {
  const active = service.lookup('COMPOSE_PROFILES')?.split(',') ?? [];
  const profiles = service.items('profiles').map(({ part }) => service.text(part));
  return active.includes('*') || profiles.some((each) => active.includes(each)) ? [] : profiles;
}

interface BrokerSetup extends BrokerContainer {
  readonly image: BrokerImage;
  readonly configuration: Configuration;
  readonly hasOwnStart: boolean;
}

/** The port on which `guest` can log in from the network; null if it cannot, or if that is uncertain. */
function findGuestPort(service: ComposeService, setup: BrokerSetup): Broker['guestPort'] {
  const port = findPublishedPort(service);
  if (port === null) return null;
  const { conf, advanced, definitions } = setup.configuration;
  const settings = [...conf, ...advanced];
  const setsLoopbackUsers = settings.some(({ key }) => key.startsWith('loopback_users'));
  const isOpen = isFullyKnown(setup) && (setsLoopbackUsers || !hidesImageDefaults(setup));
  // A start command may write another configuration, but not over a mounted file that sets `loopback_users`.
  if (importsGuest(definitions, settings))
    return isOpen || setsLoopbackUsers ? { ...port, isImported: true } : null;
  return isOpen && admitsGuest(setup.variables, settings) ? port : null;
}

/** True if the official image starts as usual, and all of its configuration was read. */
function isFullyKnown({ image, hasOwnStart, configuration }: BrokerSetup): boolean {
  return image.flavour === 'official' && !hasOwnStart && configuration.gaps.length === 0;
}

/** The image opens `guest` to the network in a file of conf.d, and older images in rabbitmq.conf. */
function hidesImageDefaults({ image, mounts }: BrokerSetup): boolean {
  const hiding = describeRelease(formatVersion(image.version ?? 0)).image.usesConfD
    ? /^\/etc\/rabbitmq(?:\/conf\.d(?:\/10-default.*)?)?$/
    : /^\/etc\/rabbitmq/;
  return mounts.some(({ target }) => hiding.test(target));
}

/** Docker's units are binary. */
const unitBytes: Readonly<Record<string, number>> = { '': 1, k: 1_024, m: 1_048_576, g: 1_073_741_824 };

function parseBytes(size: string): number | null {
  const [, amount, unit = ''] = /^([\d.]+) ?([kmg]?)i?b?$/i.exec(size) ?? [];
  return Number(amount) * unitBytes[unit.toLowerCase()]! || null;
}

/** Undefined if the service is not built; null if the folder was not found. */
export function findBuildContext(service: ComposeService, files: ProjectFiles): string | null | undefined {
  const build =
    service.all('build').findLast(({ part }) => !part.isMap || part.has('context')) ??
    service.all('build').at(-1);
  return (
    build &&
    files.resolve(
      build.folder,
      service.text(build.part.isMap ? build.part.get('context') : build.part) || '.',
    )
  );
}

function findBuiltImage(service: ComposeService, files: ProjectFiles): BuiltImage | null {
  const context = findBuildContext(service, files);
  if (context === undefined) return findOwnImage(service.text(service.last('image')), files);
  const name = service.text(service.last('build', 'dockerfile'));
  const file =
    context && (name === '' ? findDefaultDockerfile(context, files) : files.resolve(context, name));
  const text = file && files.text(file);
  if (!context || !file || !text) return null;
  files.claim(file);
  const given = service.assignments('build', 'args').filter(([, value]) => keepIfResolved(value) !== null);
  const args = new Map(given.map(([name, value]) => [name, value]));
  return readDockerfile(
    { file, text },
    { context, args, target: service.text(service.last('build', 'target')) },
    files,
  );
}

export function readVariables(
  service: ComposeService,
  files: ProjectFiles,
  gaps: ProjectGap[],
): readonly (readonly [string, Variable])[] {
  const ofFiles = service.items('env_file').flatMap(({ part, folder }) => {
    const name = service.text(part.get('path') ?? part);
    const file = files.resolve(folder, name);
    if (file === null)
      gaps.push({ what: `the variables in ${name}`, hides: 'variables', location: toLocation(part.place) });
    return file === null ? [] : [...parseEnvFile(file, files.text(file) ?? '', service.lookup)];
  });
  const own = service
    .assignments('environment')
    .map(([name, value, { place }]) => [name, { value: keepIfResolved(value), place }] as const);
  return [...ofFiles, ...own];
}

/** The node's name decides where its data is, and contains the host name, which Docker invents for each container. */
function hasStableName(
  service: ComposeService,
  nodeName: string | null | undefined,
  { flavour }: BrokerImage,
): boolean | null {
  if (service.last('hostname') !== null || service.text(service.last('network_mode')) === 'host') return true;
  if (nodeName === null || service.last('network_mode')?.text.includes(':') === true) return null;
  if (nodeName !== undefined) return nodeName.includes('@');
  // Bitnami's images call every node rabbit@localhost by default.
  return flavour === 'other' ? null : flavour === 'bitnami';
}

function listNodeNames(service: ComposeService, nodeName: string, replicas: number): readonly string[] {
  if (/^[\w.-]+@(?!localhost$)[\w.-]+$/.test(nodeName)) return [nodeName];
  const hostname = service.text(service.last('hostname'));
  const host = /^\w[\w.-]*$/.test(hostname) && hostname !== 'localhost' ? hostname : service.name;
  if (!Number.isInteger(replicas) || replicas < 2) return [host];
  return Array.from({ length: Math.min(replicas, replicasMax) }, (_, at) => `${host}-${at + 1}`);
}
