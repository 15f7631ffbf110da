/** Tells the brokers among Compose services from applications, proxies and one-off jobs. */
import { brokerVariable } from '../broker.ts';
import { type BuiltImage, isUsualStart } from '../dockerfile.ts';
import { namesTool, parseImageName } from '../../kubernetes/manifests/broker-image.ts';
import { isNamedLikeBroker, runsBroker } from '../image.ts';
import { publishesBrokerPort } from './service-ports.ts';
import type { Volume } from './service-volumes.ts';
import type { ComposeService } from './services.ts';

/** Proxies, and other brokers on the same port. */
const NOT_A_BROKER =
  /proxy|nginx|traefik|envoy|socat|exporter|lavin|activemq|artemis|qpid|servicebus|eventhubs|solace/;

/** What a service runs. */
export interface ServiceContainer {
  readonly service: ComposeService;
  readonly imageName: string;
  /** Null if the service has no Dockerfile, or it was not found. */
  readonly built: BuiltImage | null;
  readonly volumes: readonly Volume[];
  /** Its `entrypoint` and `command`; empty if it keeps those of the image. */
  readonly command: string;
}

/** `tool`: a one-off job that uses the broker's image for its command line tools. `unsure`: it may be a broker. */
export function detectRole(container: ServiceContainer): 'broker' | 'tool' | 'unsure' | 'other' {
  if (!hasBrokerImage(container)) return mayBeBroker(container) ? 'unsure' : 'other';
  if (runsOnlyTools(container.command)) return 'tool';
  return isSetupService(container) || isClientService(container.service) ? 'other' : 'broker';
}

function hasBrokerImage(container: ServiceContainer): boolean {
  const { service, imageName, built } = container;
  if (runsBroker(imageName, hasBrokerSigns(container)) || startsInstalledServer(container)) return true;
  const isDockerfileMissing = built === null && service.last('build') !== null;
  if (isDockerfileMissing && hasBrokerSettings(container)) return true;
  if (!looksLikeBroker(container)) return false;
  // A Dockerfile that never mentions RabbitMQ may build a proxy for it, so a published port proves nothing.
  const buildsOther = built !== null && !/rabbit/i.test([built.base, ...built.commands].join('\n'));
  return buildsOther ? hasBrokerSettings(container) : hasBrokerSigns(container);
}

/** One sign is enough, unless its name, its command or its Dockerfile shows something else. */
function mayBeBroker(container: ServiceContainer): boolean {
  const { service, imageName, built, command } = container;
  if (NOT_A_BROKER.test(imageName) || namesTool(service.name) || runsOnlyTools(command)) return false;
  if (built !== null && !/rabbit|rmq/i.test([built.base, ...built.commands].join('\n')))
    return hasBrokerSettings(container);
  if (hasBrokerSigns(container)) return true;
  return !namesTool(parseImageName(imageName)) && [imageName, service.name].some(isNamedLikeBroker);
}

/** True if it has a variable, volume or port of RabbitMQ. */
function hasBrokerSigns(container: ServiceContainer): boolean {
  return hasBrokerSettings(container) || publishesBrokerPort(container.service);
}

/** True if it sets a variable of the broker, or mounts one of its directories. */
function hasBrokerSettings({ service, volumes }: ServiceContainer): boolean {
  return (
    service.assignments('environment').some(([name]) => brokerVariable.test(name)) ||
    volumes.some(({ target }) => /^\/(?:var\/lib|etc|bitnami)\/rabbitmq\b/.test(target))
  );
}

/** An installed package is no running node, unless the image starts it or the service publishes its port. */
function startsInstalledServer({ service, built }: ServiceContainer): boolean {
  const serverCommands = built?.commands.filter((line) => /\brabbitmq-server\b/.test(line)) ?? [];
  return serverCommands.some((line) => isUsualStart(line) || publishesBrokerPort(service));
}

function looksLikeBroker({ service, imageName, volumes }: ServiceContainer): boolean {
  if (NOT_A_BROKER.test(imageName)) return false;
  if (/^rabbit(?:[-_]?mq)?[-_]?\d*$/i.test(service.name)) return true;
  // Only a broker has both its port and its data directory, whatever the service is called.
  return publishesBrokerPort(service) && volumes.some(({ target }) => /^\/var\/lib\/rabbitmq\b/.test(target));
}

function runsOnlyTools(command: string): boolean {
  return (
    /rabbitmq(?:ctl|admin)|\bcurl\b/.test(command) && !/rabbitmq-server|entrypoint|run\.sh/.test(command)
  );
}

function isSetupService(container: ServiceContainer): boolean {
  const { service, command } = container;
  return (
    command !== '' &&
    /init|setup|config|join|import|provision/.test(service.name) &&
    !hasBrokerSigns(container)
  );
}

function isClientService(service: ComposeService): boolean {
  return /(?:cli|client|clt|ctl)$/.test(service.name) && service.items('ports').length === 0;
}
