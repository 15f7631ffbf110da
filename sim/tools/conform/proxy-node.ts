/**
 * A real HAProxy on its own host, in front of the nodes: its `haproxy.cfg`, and its process in a network namespace.
 * Faults act on this process as on a node.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { HttpCheck } from '../../clients/haproxy-check.ts';
import type { Proxy } from '../../scenario/model.ts';
import { amqpPort, type NodeAddress } from './addresses.ts';
import { HostProcess } from './host-process.ts';
import { LaboratoryError } from './laboratory-error.ts';
import type { Computer } from './this-computer.ts';

const startLimitMs = 5_000;
const lookIntervalMs = 50;

const formatMilliseconds = (us: number): string => (us === Infinity ? '0' : `${Math.round(us / 1_000)}ms`);

export class ProxyNode extends HostProcess {
  private readonly program: string;
  private readonly proxy: Proxy;
  private readonly addresses: ReadonlyMap<string, NodeAddress>;

  constructor({ haproxy }: Computer, proxy: Proxy, addresses: ReadonlyMap<string, NodeAddress>) {
    super(addresses.get(proxy.name)!);
    if (haproxy === null)
      throw new LaboratoryError('not installed: haproxy', 'on Debian 12: apt-get install haproxy');
    this.program = haproxy;
    this.proxy = proxy;
    this.addresses = addresses;
  }

  prepare(): void {
    rmSync(this.address.folder, { recursive: true, force: true });
    mkdirSync(this.address.folder, { recursive: true });
    writeFileSync(this.at('haproxy.cfg'), formatProxySettings(this.proxy, this.addresses));
  }

  protected startWords(): readonly string[] {
    return ['netns', 'exec', this.address.namespace, this.program, '-db', '-f', this.at('haproxy.cfg')];
  }

  protected isProgram([program = '']: readonly string[]): boolean {
    return path.basename(program) === 'haproxy';
  }

  /** Starts HAProxy and waits until it runs. Throws LaboratoryError with the output of HAProxy. */
  async boot(): Promise<void> {
    this.start();
    for (let waitedMs = 0; this.processId() === null; waitedMs += lookIntervalMs) {
      if (waitedMs > startLimitMs) throw new LaboratoryError(`${this.name} did not start: ${this.output()}`);
      await setTimeout(lookIntervalMs);
    }
  }
}

/** The check logs in as the default user of the laboratory's nodes, and never with the scenario's credentials. */
function formatHttpCheck({ method, path: page, hasCredentials, passesWith }: HttpCheck): readonly string[] {
  const credentials = btoa('guest:guest');
  return [
    '  option httpchk',
    `  http-check send meth ${method} uri '${page}'${hasCredentials ? ` hdr Authorization "Basic ${credentials}"` : ''}`,
    `  http-check expect status ${passesWith.join() || 100}`,
  ];
}

/** Text of `haproxy.cfg`. */
export function formatProxySettings(proxy: Proxy, addresses: ReadonlyMap<string, NodeAddress>): string {
  const { name, balance, servers, check, connectUs, clientUs, serverUs, retries, redispatch } = proxy;
  const fast = check.fastInterUs === null ? '' : ` fastinter ${formatMilliseconds(check.fastInterUs)}`;
  const down = check.downInterUs === null ? '' : ` downinter ${formatMilliseconds(check.downInterUs)}`;
  const ends = check.shutdownSessions ? ' on-marked-down shutdown-sessions' : '';
  const port = check.port === undefined ? '' : ` port ${check.port}`;
  const every = `check${port} inter ${formatMilliseconds(check.interUs)}${fast}${down}`;
  const health = check.isOff ? '' : ` ${every} rise ${check.rise} fall ${check.fall}${ends}`;
  const lines = [
    'global',
    '  log stdout format raw local0',
    'defaults',
    '  mode tcp',
    '  log global',
    `  timeout connect ${formatMilliseconds(connectUs)}`,
    `  timeout client ${formatMilliseconds(clientUs)}`,
    `  timeout server ${formatMilliseconds(serverUs)}`,
    `  retries ${retries}`,
    ...(redispatch ? ['  option redispatch'] : []),
    `listen ${name}`,
    `  bind :${amqpPort}`,
    `  balance ${balance}`,
    ...(check.answerUs === undefined ? [] : [`  timeout check ${formatMilliseconds(check.answerUs)}`]),
    ...(check.http === undefined ? [] : formatHttpCheck(check.http)),
    ...servers.map((server) => {
      const { ip } = addresses.get(server)!;
      return `  server ${server} ${ip}:${amqpPort}${health}`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}
