/**
 * Names and addresses of the laboratory. Each node of the scenario has a network namespace, a port of the switch, an
 * address and a folder. Names of namespaces and interfaces contain only the node's index. The node's own name stands in
 * the `hosts` file of its namespace, so that RabbitMQ's full name is `rabbit@rabbit1` and sorts as in the scenario.
 */
import path from 'node:path';

/** A process with a number below 100 in this variable has its own names and addresses, so it can run beside others. */
export const LABORATORY_VARIABLE = 'WATERSHIP_LABORATORY';
const number = Number(/^\d\d?$/.exec(process.env[LABORATORY_VARIABLE] ?? '')?.[0] ?? 0);

/** Prefix of all namespaces of the laboratory. Namespaces with this prefix are removed before and after a run. */
export const namespacePrefix = `watership${number || ''}-`;
/**
 * Namespace of the switch that connects all nodes. Faults are rules in this namespace, so the machine's own firewall
 * stays unchanged.
 */
export const switchNamespace = `${namespacePrefix}switch`;
/** The clients' interface in the machine's own namespace, and the port of the switch for this interface. */
export const clientInterface = `watership${number}`;
export const clientPort = 'clients';
/** Network of the laboratory. Its addresses are reserved for measurements (RFC 2544) and routed nowhere. */
const network = `198.18.${77 + number}`;
const networkBits = 24;
export const clientAddress = `${network}.254`;
export const amqpPort = 5672;
/** Parent of the nodes' folders while a laboratory runs. Only root can write there. */
export const stateFolder = `/var/lib/${namespacePrefix}laboratory`;

export interface NodeAddress {
  readonly name: string;
  /** Index of the node, from 1, in file order. */
  readonly index: number;
  /** Full Erlang name, such as `rabbit@rabbit1`. */
  readonly erlangName: string;
  readonly ip: string;
  readonly namespace: string;
  /** Port of the switch to which the node is connected. */
  readonly port: string;
  readonly folder: string;
}

/** Addresses of a scenario's nodes and proxies, by name. */
export function assignAddresses(names: readonly string[]): ReadonlyMap<string, NodeAddress> {
  return new Map(
    names.map((name, at) => {
      const index = at + 1;
      return [
        name,
        {
          name,
          index,
          erlangName: `rabbit@${name}`,
          ip: `${network}.${index}`,
          namespace: `${namespacePrefix}n${index}`,
          port: `n${index}`,
          folder: path.join(stateFolder, `n${index}`),
        },
      ];
    }),
  );
}

/** Folder of a node's database, which the node's disk monitor watches. */
export function locateDatabaseFolder({ folder }: NodeAddress): string {
  return path.join(folder, 'mnesia');
}

/** An address with the size of its network, as `ip` takes it. */
export function toCidr(ip: string): string {
  return `${ip}/${networkBits}`;
}

/**
 * Text of a `hosts` file with the names of all nodes. `machine` is this machine's own name, which command line tools
 * look up.
 */
export function formatHostsFile(addresses: ReadonlyMap<string, NodeAddress>, machine: string): string {
  const own = addresses.has(machine) ? [] : [machine];
  const lines = [`127.0.0.1 ${['localhost', ...own].join(' ')}`];
  for (const { ip, name } of addresses.values()) lines.push(`${ip} ${name}`);
  return `${lines.join('\n')}\n`;
}
