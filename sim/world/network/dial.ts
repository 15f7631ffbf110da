/**
 * Opens a TCP connection. The attempt is refused at once if no process listens, and gets no answer if packets are lost.
 * Linux repeats the first packet after a little more than 1, 2, 3, 4, 5, 7, 11 ... seconds. So an attempt that began
 * during a cut succeeds with its first repeat after the cut, or ends before that repeat. A lossy link may lose the
 * packet or its answer (NET-26).
 */
import type { Rule } from '../../catalog/rules/registry.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { Priority, type EventHandle, type Simulation } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { IdleLimit } from './idle-limit.ts';
import type { Link, LinkListener, Network } from './network.ts';
import { TcpStack } from './tcp-stack.ts';
import { NetworkHost, TcpEnd, type TcpOptions } from './tcp.ts';

/** Linux's timer for the first packet, with its tolerance: the sixth repeat comes a little after 7 s, not at 7 s. */
const RETRY_US = 1_030_000;
/**
 * Repeats with this interval (`tcp_syn_linear_timeouts`, since Linux 6.5). After them, each interval is twice the last.
 */
const EVEN_RETRIES = 5;
const HANDSHAKE_BYTES = 40;

export type DialFailure = 'refused' | 'timeout';

export interface DialRequest {
  readonly from: NetworkHost;
  readonly to: string;
  readonly port: number;
  readonly timeoutUs: number;
  readonly options: TcpOptions;
  opened(end: TcpEnd): void;
  failed(reason: DialFailure): void;
}

/** A running attempt to connect. `cancel` ends it without a call of `opened` or `failed`. */
export interface Dialling {
  /** True while none of its packets has got through. */
  readonly isUnanswered: boolean;
  cancel(): void;
}

/** The machines of a simulation and the connections between them. */
export class Internet {
  readonly stack: TcpStack;
  private readonly hosts = new Map<string, NetworkHost>();
  /** The host behind a name at this moment. Only the name of a Service stands for another host. */
  hostBehind: (name: string) => string = (name) => name;
  /** The pods that have an address now. */
  listAddressedPods = (): readonly string[] => [];

  /** `redialUs` draws the time after which an attempt repeats its packet because a cut has ended; null: it does not. */
  constructor(
    readonly simulation: Simulation,
    readonly network: Network,
    readonly redialUs: (() => number) | null = null,
    markRule: (rule: Rule) => void = () => {},
  ) {
    this.stack = new TcpStack(simulation, markRule);
  }

  host(name: string): NetworkHost {
    return getOrInsert(this.hosts, name, () => new NetworkHost(name));
  }

  /** The record of the fault that keeps one host from connecting to another now; `NO_RECORD` if there is none. */
  findObstacle(from: string, to: string): RecordNumber {
    const links = [this.network.link(from, to), this.network.link(to, from)];
    const faulty = links.find(({ isCut }) => isCut) ?? links.find(({ isLossy }) => isLossy);
    return this.host(to).circumstances.outage || (faulty?.because ?? NO_RECORD);
  }

  /** True if a firewall would forget a connection without its traffic. */
  get dependsOnTraffic(): boolean {
    return [...this.hosts.values()].some(({ ends }) => [...ends].some((end) => end.dependsOnTraffic));
  }

  /** The limits of proxies that heartbeats alone may not meet. */
  listTightIdleLimits(): readonly IdleLimit[] {
    return [...this.hosts.values()]
      .flatMap(({ ends }) => [...ends])
      .flatMap((end) => (end.idleLimit && end.canBeSilentFor(end.idleLimit.limitUs) ? end.idleLimit : []));
  }

  dial(request: DialRequest): Dialling {
    const target = this.host(this.hostBehind(request.to));
    return new DialAttempt(this, request, target);
  }
}

/** An attempt to connect, from its first packet to the call of `opened` or `failed`. */
class DialAttempt implements Dialling, LinkListener {
  private readonly simulation: Simulation;
  private readonly outward: Link;
  private readonly homeward: Link;
  private readonly timeout: EventHandle;
  private isOver = false;
  /** True if a first packet has got through, so that no further one is sent. */
  private isUnderWay = false;
  /** True if the target has got a first packet. It then repeats its answer at about the same times as the caller. */
  private hasReachedTarget = false;

  constructor(
    private readonly internet: Internet,
    private readonly request: DialRequest,
    private readonly target: NetworkHost,
  ) {
    const { simulation, network } = internet;
    this.simulation = simulation;
    this.outward = network.link(request.from.name, target.name);
    this.homeward = network.link(target.name, request.from.name);
    this.timeout = simulation.after(request.timeoutUs, Priority.timer, () => this.fail('timeout'));
    this.outward.subscribe(this);
    this.homeward.subscribe(this);
    this.repeat(0, RETRY_US);
  }

  /** Sends the first packet, now and after each interval, until a packet gets through. */
  private repeat(retries: number, retryUs: number): void {
    this.sendFirstPacket();
    if (this.isOver || this.isUnderWay) return;
    const nextUs = retries + 1 < EVEN_RETRIES ? retryUs : 2 * retryUs;
    this.simulation.after(retryUs, Priority.network, () => this.repeat(retries + 1, nextUs));
  }

  get isUnanswered(): boolean {
    return !this.isOver && !this.isUnderWay;
  }

  linkCut(): void {}

  linkHealed(): void {
    const { redialUs } = this.internet;
    if (redialUs === null || this.outward.isCut || this.homeward.isCut) return;
    this.simulation.after(redialUs(), Priority.network, () => this.sendFirstPacket());
  }

  private sendFirstPacket(): void {
    const { outward, homeward } = this;
    if (this.isOver || this.isUnderWay || !this.request.from.powered) return;
    if (outward.isCut || homeward.isCut || !this.target.powered) return;
    this.hasReachedTarget ||= !outward.dropsPacket();
    if (!this.hasReachedTarget || homeward.dropsPacket()) return;
    this.isUnderWay = true;
    const outwardUs = outward.transmitUs(HANDSHAKE_BYTES);
    const homewardUs = homeward.transmitUs(HANDSHAKE_BYTES);
    this.simulation.after(outwardUs, Priority.network, () => this.answer(homewardUs));
  }

  /** Accepts or refuses the connection at the target. The answer arrives after `homewardUs`. */
  private answer(homewardUs: number): void {
    if (this.isOver) return;
    const { simulation, request, target } = this;
    const acceptor = target.findAcceptor(request.port);
    if (acceptor === undefined) {
      simulation.after(homewardUs, Priority.network, () => this.fail('refused'));
      return;
    }
    const hosts = [request.from, target] as const;
    const links = [this.outward, this.homeward] as const;
    const [near, far] = TcpEnd.connect(this.internet.stack, hosts, links, request.options);
    acceptor(far);
    simulation.after(homewardUs, Priority.network, () => this.open(near));
  }

  private open(end: TcpEnd): void {
    if (this.isOver) return end.close('reset');
    this.cancel();
    this.request.opened(end);
    end.notifyOwner();
  }

  private fail(reason: DialFailure): void {
    if (this.isOver) return;
    this.cancel();
    this.request.failed(reason);
  }

  cancel(): void {
    this.isOver = true;
    this.outward.unsubscribe(this);
    this.homeward.unsubscribe(this);
    this.simulation.cancel(this.timeout);
  }
}
