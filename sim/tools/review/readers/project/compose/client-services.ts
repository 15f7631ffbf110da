/** Reads which brokers the variables of the other Compose services name. No value is kept: it may hold a password. */
import type { ClientService } from '../../cluster-answers.ts';
import { type ProjectFiles, toLocation } from '../project-files.ts';
import { findBuildContext, readVariables, type ServiceBroker } from './service-broker.ts';
import type { ComposeService } from './services.ts';

const AMQP_URL = /(?:amqps?|rabbitmq):\/\//;
const ADDRESS_VARIABLE =
  /(?:rabbit|mq|broker|bus).*(?:host|ur[il]|addr|node|server|endpoint|connection)(?:s|es|ess|esses|_?names?|_?string)?[_\d]*$|connectionstrings.*(?:rabbit|mq)/i;
const MANAGEMENT = /^https?:|:156[79][12]\b/;
const OTHER_PURPOSE = /v(?:irtual)?[_.-]?host|management|mgmt|admin|wait/i;
const PROXY = /haproxy|nginx|traefik|envoy/;
/** Jobs and monitors address one node on purpose. */
const NO_APPLICATION =
  /(?<![a-z])(?:init\w*|setup|config\w*|join\w*|import|provision\w*|bootstrap|migrat\w+|wait|(?:perf)?tests?|exporter|rabbitmq:)(?![a-z])/;

export function listClientServices(
  services: readonly ComposeService[],
  brokers: readonly ServiceBroker[],
  files: ProjectFiles,
): readonly ClientService[] {
  const allNodes = [...new Set(brokers.flatMap(({ nodes }) => nodes))];
  const findBroker = ({ name }: ComposeService) => brokers.find(({ broker }) => broker.name === name);
  const describe = (service: ComposeService): string =>
    `${service.name} ${service.text(service.last('image'))}`;
  const isProxy = (service: ComposeService): boolean => PROXY.test(describe(service));
  const hosts = services.filter((each) => findBroker(each) ?? isProxy(each));
  // One unknown host may be any node, so it leaves the whole list open.
  const findTargets = (value: string | null): readonly ComposeService[] => {
    const found = listHosts(value ?? '').map((host) =>
      hosts.filter((each) => listHostNames(each).includes(host)),
    );
    return found.some((own) => own.length === 0) ? [] : found.flat();
  };
  return services
    .filter(
      (each) => findBroker(each) === undefined && !isProxy(each) && !NO_APPLICATION.test(describe(each)),
    )
    .flatMap((service) => {
      const all = [...new Map(readVariables(service.omitExample(), files, []))]
        .filter(([name, { value }]) => !OTHER_PURPOSE.test(name) && !MANAGEMENT.test(value ?? ''))
        .map(([name, { value, place }]) => ({ name, value, place, targets: findTargets(value) }));
      const variables = all
        .filter(({ name, value }) => ADDRESS_VARIABLE.test(name) || AMQP_URL.test(value ?? ''))
        // "Broker" and "bus" may also mean Kafka or Redis.
        .filter(
          ({ name, value, targets }) => targets.length > 0 || /rabbit|amqp|rmq/i.test(`${name} ${value}`),
        );
      if (variables[0] === undefined) return [];
      const named = variables.flatMap((each) => each.targets);
      const unclear =
        variables.find(({ targets }) => targets.length === 0) ??
        all.find(({ targets }) => !named.some(isProxy) && targets.some((each) => !named.includes(each)));
      const cited = unclear ?? variables[0];
      const targets = unclear ? [] : named;
      const usesProxy = targets.some(isProxy);
      const nodes = new Set(usesProxy ? [] : targets.flatMap((each) => findBroker(each)!.nodes));
      return {
        name: service.name,
        variable: cited.name,
        location: toLocation(cited.place),
        folder: findBuildContext(service, files) ?? null,
        nodes: [...nodes].map((node) => allNodes.indexOf(node)),
        usesProxy,
      };
    });
}

/** The hosts in a list of URLs or of `host:port`, or in a connection string such as `host=a,b;username=c`. */
function listHosts(value: string): readonly string[] {
  return value
    .split(/[\s,;"'[\]]+/)
    .flatMap((item) => /^(?:host=)?(?:\w+:\/\/)?(?:.*@)?([\w.-]+)(?:$|[:/?])/i.exec(item)?.[1] ?? []);
}

function listHostNames(service: ComposeService): readonly string[] {
  const aliases = service
    .all('networks')
    .flatMap(({ part }) => part.entries.flatMap(([, network]) => network.itemsAt('aliases')));
  const parts = [service.last('hostname'), service.last('container_name'), ...aliases];
  return [service.name, ...parts.map((part) => service.text(part))];
}
