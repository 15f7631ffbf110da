/** Whether clients can fail over: which addresses they have, and whether they reconnect. */
import { formatNounWithNames, quote } from '../../text/phrases.ts';
import type { Application, AppPublisher } from './application-facts.ts';
import {
  type ClientService,
  type ClusterAnswers,
  type DecidingFact,
  toAnsweredFact,
  toGuessedFact,
} from './cluster-answers.ts';
import { findHostRoute, isRouteKnown, joinRoutes } from './broker-hosts.ts';
import { type ClientFailover, findService, hasCode } from './failover-keys.ts';
import type { ProjectCluster } from './project/project.ts';

export function findClientFailover(
  answers: ClusterAnswers,
  nodeCount: number,
  deployment?: ProjectCluster | null,
  application?: Application | null,
): ClientFailover {
  const clients = [...(application?.publishers ?? []), ...(application?.consumers ?? [])];
  const services = deployment ? listServices(deployment, clients) : [];
  const ranked = services.toSorted((a, b) => (a.nodes.length || nodeCount) - (b.nodes.length || nodeCount));
  const otherFile = [...clients, ...(application?.unread ?? [])]
    .flatMap(({ location }) => location?.file ?? [])
    .find((file) => findService(ranked, file) === undefined);
  const read = readAddresses(ranked, nodeCount, otherFile);
  const isConfirmed = read.origin === 'read' && read.value === answers.addresses?.value;
  const addresses = answers.addresses && !isConfirmed ? toAnsweredFact(answers.addresses) : read;
  const ofCode = readReconnect(clients, application?.unread ?? []);
  return {
    addresses,
    reconnect: answers.reconnect ? toAnsweredFact(answers.reconnect) : ofCode,
    services: addresses.origin === 'read' ? ranked : [],
    hasOtherClients: addresses.origin === 'read' && otherFile !== undefined,
    recovering:
      ofCode.origin === 'read' ? [] : clients.flatMap(({ name, reconnects }) => (reconnects ? name : [])),
  };
}

/** A service's variables override the settings in its code. */
function listServices(
  deployment: ProjectCluster,
  clients: readonly AppPublisher[],
): readonly ClientService[] {
  const { clientServices = [] } = deployment;
  const configured = [...new Map(clients.map((each) => [each.name, each])).values()].flatMap(
    ({ name, address, location: { file } }) =>
      address === undefined || clientServices.some((each) => hasCode(each, file))
        ? []
        : {
            name,
            variable: address.setting,
            location: address.location,
            codePath: file,
            ...joinRoutes(address.hosts.map((host) => findHostRoute(host, deployment))),
          },
  );
  return [...clientServices, ...configured.filter(isRouteKnown)];
}

function readAddresses(
  services: readonly ClientService[],
  nodeCount: number,
  otherFile: string | undefined,
): ClientFailover['addresses'] {
  if (services[0] === undefined) return toGuessedFact('all', 'No address of a client was read.');
  const { nodes, usesProxy, location } = services[0];
  if (nodes.length === 1) return { value: 'one', origin: 'read', location };
  const unclear = services.find((each) => !isRouteKnown(each));
  if (unclear !== undefined)
    return toGuessedFact(
      'all',
      `Variable ${unclear.variable} of service ${quote(unclear.name)} leaves that open.`,
    );
  if (otherFile !== undefined) return toGuessedFact('all', `No address was read for ${otherFile}.`);
  const share = nodes.length < nodeCount ? 'some' : 'all';
  return { value: usesProxy ? 'load_balancer' : share, origin: 'read', location };
}

function readReconnect(
  clients: readonly AppPublisher[],
  [unread]: Application['unread'],
): DecidingFact<boolean> {
  const manual = new Set(clients.flatMap(({ name, reconnects }) => (reconnects ? [] : name)));
  if (manual.size > 0)
    return toGuessedFact(
      true,
      `For ${formatNounWithNames('client', [...manual])}, the library leaves that to you.`,
    );
  if (unread !== undefined)
    return toGuessedFact(
      true,
      `Some client code was not read${unread.location ? ` (${unread.location.file})` : ''}.`,
    );
  if (clients[0] === undefined) return toGuessedFact(true, 'No client code was read.');
  return { value: true, origin: 'read', location: clients[0].location };
}
