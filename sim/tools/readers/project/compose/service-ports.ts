/** Reads which of RabbitMQ's ports a Compose service publishes. */
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Broker } from '../project.ts';
import { toLocation } from '../project-files.ts';
import type { ComposeService } from './services.ts';

export function publishesBrokerPort(service: ComposeService): boolean {
  return service.items('ports').some(({ part }) => parseBrokerPort(service, part) !== null);
}

/** The host address of a port mapping for AMQP or the management UI; null for other ports. */
function parseBrokerPort(
  service: ComposeService,
  port: Part,
): { readonly address: string; readonly port: number } | null {
  const short = /^(?:(.*):(?=[^:]*:))?(?:[^:]*:)?(\d+)(?:\/tcp)?$/.exec(service.text(port));
  const number = Number(port.isMap ? service.text(port.get('target')) : short?.[2]);
  const address = port.isMap ? service.text(port.get('host_ip')) : (short?.[1] ?? '');
  return number === 5_672 || number === 15_672 ? { address, port: number } : null;
}

/** The first port of RabbitMQ that is published on all addresses of the host. */
export function findPublishedPort(service: ComposeService): Broker['guestPort'] {
  for (const { part } of service.items('ports')) {
    const mapping = parseBrokerPort(service, part);
    const hostPort = Number(
      part.isMap ? service.text(part.get('published')) : service.text(part).split(':').at(-2),
    );
    if (mapping !== null && ['', '0.0.0.0'].includes(mapping.address))
      return { port: mapping.port, ...(hostPort > 0 && { hostPort }), location: toLocation(part.place) };
  }
  return null;
}
