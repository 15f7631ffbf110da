/** Reads which brokers the variables of the other Compose services name. No value is kept: it may hold a password. */
import path from 'node:path';
import type { BrokerRoute } from '../../cluster-answers.ts';
import { isInside, type ProjectFiles, toLocation } from '../project-files.ts';
import { findBuildContext, readVariables, type ServiceBroker } from './service-broker.ts';
import type { ComposeService } from './services.ts';
import { groupBy } from '../../../../kernel/get-or-insert.ts';
import { isRouteKnown, joinRoutes, listHosts } from '../../broker-hosts.ts';
import type { ProjectCluster } from '../project.ts';
import { readConfigs, readVolumes } from './service-volumes.ts';
import type { Mount } from '../container.ts';

const AMQP_URL = /(?:amqps?|rabbitmq):\/\//;
const ADDRESS_VARIABLE =
  /(?:rabbit|mq|broker|bus).*(?:host|ur[il]|addr|node|server|endpoint|connection)(?:s|es|ess|esses|_?names?|_?string)?[_\d]*$|connectionstrings.*(?:rabbit|mq)/i;
const MANAGEMENT = /^https?:|:156[79][12]\b/;
const OTHER_PURPOSE = /v(?:irtual)?[_.-]?host|management|mgmt|admin|wait/i;
const PROXY = /haproxy|nginx|traefik|envoy/;
const BACKEND = /^[ \t]*(?:server|- address:)(?:[ \t]+\S+)?[ \t"']+([\w.-]+):567[12]\b/gm;
const TOOL_IMAGE = /(?:^|\/)(?:rabbitmq(?:[-_]exporter)?|perf-test)(?:$|[:@])/;
const JOB_WORD =
  /^(?:init\w*|setup|config\w*|join\w*|import|provision\w*|bootstrap|migrat\w+|wait|(?:perf)?tests?|exporter)$/;
const SETUP_WORD =
  /^(?:rabbit(?:mq)?|r?mq|broker|cluster|queues?|polic\w+|definitions|topology|ha|db|perf|for|job)$/;

export function readClientServices(
  services: readonly ComposeService[],
  brokers: readonly ServiceBroker[],
  files: ProjectFiles,
): Pick<ProjectCluster, 'routes' | 'clientServices'> {
  const routes = mapRoutes(services, brokers, files);
  const follow = (values: readonly (string | null)[]): BrokerRoute =>
    joinRoutes(values.flatMap((value) => listHosts(value ?? '')).map((host) => routes.get(host)));
  const clientServices = services
    .filter((each) => !routes.has(each.name) && !isJob(each))
    .flatMap((service) => {
      const all = [...new Map(readVariables(service.omitExample(), files, []))]
        .filter(([name, { value }]) => !OTHER_PURPOSE.test(name) && !MANAGEMENT.test(value ?? ''))
        .map(([name, { value, place }]) => ({ name, value, place, route: follow([value]) }));
      const variables = all
        .filter(({ name, value }) => ADDRESS_VARIABLE.test(name) || AMQP_URL.test(value ?? ''))
        // "Broker" and "bus" may also mean Kafka or Redis.
        .filter(
          ({ name, value, route }) => isRouteKnown(route) || /rabbit|amqp|rmq/i.test(`${name} ${value}`),
        );
      if (variables[0] === undefined) return [];
      const named = follow(variables.map(({ value }) => value));
      const leadsFurther = ({ nodes, usesProxy }: BrokerRoute): boolean =>
        !named.usesProxy && (usesProxy || nodes.some((node) => !named.nodes.includes(node)));
      const unclear =
        variables.find(({ route }) => !isRouteKnown(route)) ?? all.find(({ route }) => leadsFurther(route));
      // A name such as "order-import" fits both a job and an application.
      const mayBeJob = named.nodes.length === 1 && JOB_WORD.test(listWords(service).at(-1) ?? '');
      const cited = unclear ?? variables[0];
      return {
        name: service.name,
        variable: cited.name,
        location: toLocation(cited.place),
        codePath: findBuildContext(service, files) ?? null,
        ...(unclear || mayBeJob ? { nodes: [], usesProxy: false } : named),
      };
    });
  return { routes, clientServices };
}

function listWords({ name }: ComposeService): readonly string[] {
  return name.toLowerCase().match(/[a-z]+/g) ?? [];
}

/** Jobs and monitors address one node on purpose. */
function isJob(service: ComposeService): boolean {
  const words = listWords(service).filter((word) => !SETUP_WORD.test(word));
  return (
    TOOL_IMAGE.test(service.text(service.last('image'))) ||
    (words.length > 0 && words.every((word) => JOB_WORD.test(word)))
  );
}

/** The host names of the brokers, and of the proxies that are seen to lead to all of them. */
function mapRoutes(
  services: readonly ComposeService[],
  brokers: readonly ServiceBroker[],
  files: ProjectFiles,
): ReadonlyMap<string, BrokerRoute> {
  const allNodes = [...new Set(brokers.flatMap(({ nodes }) => nodes))];
  const direct = brokers.flatMap(({ broker, nodes }) =>
    listHostNames(services.find(({ name }) => name === broker.name)!).map((host) => ({
      host,
      nodes: nodes.map((node) => allNodes.indexOf(node)),
      usesProxy: false,
    })),
  );
  const routes = new Map(
    [...groupBy(direct, ({ host }) => host)].map(([host, own]) => [host, joinRoutes(own)]),
  );
  const proxies = services
    .filter((each) => PROXY.test(`${each.name} ${each.text(each.last('image'))}`))
    .filter(
      (each) =>
        joinRoutes(listBackends(each, files).map((host) => routes.get(host))).nodes.length ===
        allNodes.length,
    );
  for (const host of proxies.flatMap(listHostNames)) routes.set(host, { nodes: [], usesProxy: true });
  return routes;
}

function listBackends(proxy: ComposeService, files: ProjectFiles): readonly string[] {
  const readBackends = (source: Mount['source'] | undefined): readonly string[] => {
    const texts =
      typeof source === 'string'
        ? files.found.filter(({ file }) => isInside(path.resolve(file), path.resolve(source)))
        : [source ?? []].flat();
    return texts.flatMap(({ text }) => [...text.matchAll(BACKEND)].map(([, host]) => host!));
  };
  const mounted = [...readVolumes(proxy, files), ...readConfigs(proxy, files)].flatMap(({ source }) =>
    readBackends(source),
  );
  return mounted.length > 0 ? mounted : readBackends(findBuildContext(proxy, files));
}

function listHostNames(service: ComposeService): readonly string[] {
  const aliases = service
    .all('networks')
    .flatMap(({ part }) => part.entries.flatMap(([, network]) => network.itemsAt('aliases')));
  const parts = [service.last('hostname'), service.last('container_name'), ...aliases];
  return [service.name, ...parts.map((part) => service.text(part))];
}
