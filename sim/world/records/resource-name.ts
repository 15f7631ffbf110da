/**
 * Names of queues, exchanges and policies with their virtual hosts. Inside a broker, a single text identifies a
 * resource in any virtual host. In the default virtual host it is the plain name. In others it consists of the virtual
 * host, a separator that no name contains, and the name. Clients use plain names, and people see `vhost/name`.
 */

/** The default virtual host, which every cluster has from the beginning. */
export const DEFAULT_VHOST = '/';

const MARK = '\u0001';

/** The broker's full name of a resource in a virtual host. */
export function toResourceName(vhost: string, name: string): string {
  return vhost === DEFAULT_VHOST ? name : `${vhost}${MARK}${name}`;
}

/** The virtual host of a resource. */
export function getVhost(resource: string): string {
  const at = resource.indexOf(MARK);
  return at < 0 ? DEFAULT_VHOST : resource.slice(0, at);
}

/** The plain name of a resource, as the clients of its virtual host use it. */
export function toPlainName(resource: string): string {
  const at = resource.indexOf(MARK);
  return at < 0 ? resource : resource.slice(at + 1);
}

/** The name of a resource as people and the journal see it. Other texts stay unchanged. */
export function toDisplayName(resource: string): string {
  return resource.replace(MARK, '/');
}

/** The name of a resource in a virtual host, as people and the journal see it. */
export function formatDisplayName(vhost: string, name: string): string {
  return toDisplayName(toResourceName(vhost, name));
}

/** The queue in which an upstream keeps the messages of a federated exchange for its downstream. */
export function formatUpstreamQueue(exchange: string, downstream: string): string {
  return `federation: ${exchange} -> ${downstream}`;
}
