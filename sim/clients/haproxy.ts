/**
 * HAProxy in TCP mode on a host of its own in front of the nodes. It accepts connections on the AMQP port and passes
 * each on to a server that is up according to its checks (CLI-14, CLI-15). An established connection stays until one
 * side ends it (CLI-17).
 *
 * For the network, the proxy is a normal host. Faults of its links and its process therefore have the usual effects.
 * Not modelled: queueing for `maxconn`, `backup` servers, TLS and reloading.
 */
import { AMQP_PORT } from '../rabbitmq/broker/amqp/methods.ts';
import { Priority, type Simulation } from '../kernel/virtual-clock.ts';
import type { Dialling, DialRequest } from '../world/network/dial.ts';
import type { NetworkHost, TcpEnd } from '../world/network/tcp.ts';
import * as records from '../world/records/proxies.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { ClientContext } from './connection.ts';
import { type CheckOptions, type CheckSpec, findLastingFailure, runCheck } from './haproxy-check.ts';
import { ProxySession, type SessionLimits } from './haproxy-session.ts';
import { addCause, cite } from '../world/records/reasons.ts';
import type { ProxyName, NodeName } from '../world/records/names.ts';
import { NO_RECORD, type RecordNumber, type TextId } from '../kernel/record-values.ts';
import { PROTOCOL_PORTS } from '../world/records/protocols.ts';

const { CLI_14, CLI_15, CLI_17, CLI_18, CLI_40 } = rulesByName;

/** The proxy serves each protocol with the same settings. A node opens and closes its ports together. */
const PORTS = new Set([AMQP_PORT, ...Object.values(PROTOCOL_PORTS)]);

export interface ProxyOptions extends CheckOptions {
  readonly name: string;
  readonly balance: Balance;
  /** The nodes in the order of the configuration. Never empty. */
  readonly servers: readonly string[];
  readonly limits: SessionLimits;
}

/** The proxy's host, and the process that runs on it at the moment. */
export class HAProxy {
  readonly name: string;
  private readonly host: NetworkHost;
  private process: ProxyProcess | null;

  /** Creates a proxy that has run for a while: it knows which nodes listen, and checks at a random phase. */
  constructor(
    private readonly context: ClientContext,
    private readonly options: ProxyOptions,
  ) {
    this.name = options.name;
    this.host = context.internet.host(options.name);
    const random = context.internet.simulation.random.stream(`proxy/${options.name}/checks`);
    this.process = new ProxyProcess(context, this.host, options, random.uniformUs(0, options.check.interUs));
  }

  get state(): 'running' | 'frozen' | 'down' {
    if (this.process === null) return 'down';
    return this.process.isFrozen ? 'frozen' : 'running';
  }

  /** Kills the process. The kernel closes its connections. */
  kill(): void {
    this.host.circumstances.outage = this.context.internet.simulation.because;
    this.process?.die();
    this.leave();
  }

  /** Powers the host off. No other host is notified. */
  powerOff(): void {
    this.host.circumstances.outage = this.context.internet.simulation.because;
    this.process?.vanish();
    this.host.powerOff();
    this.leave();
  }

  /** Starts a process, which takes every server for up until the first check. Does nothing if a process is running. */
  start(): void {
    if (this.process !== null) return;
    this.host.circumstances.outage = NO_RECORD;
    this.host.powerOn();
    this.process = new ProxyProcess(this.context, this.host, this.options, null);
    this.note(records.proxyStarted);
  }

  freeze(): void {
    if (this.process === null) return;
    this.host.circumstances.outage = this.context.internet.simulation.because;
    this.process.freeze(true);
  }

  unfreeze(): void {
    if (this.process === null) return;
    this.process.freeze(false);
    this.host.circumstances.outage = NO_RECORD;
  }

  private leave(): void {
    if (this.process !== null) this.note(records.proxyKilled);
    this.process = null;
  }

  private note(type: typeof records.proxyKilled): void {
    this.context.internet.simulation.journal.record(type, { proxy: this.name });
  }
}

/** A running process of HAProxy, with its servers and sessions. */
export class ProxyProcess {
  private readonly simulation: Simulation;
  private readonly nameId: TextId<ProxyName>;
  private readonly servers: readonly ProxyServer[];
  /** The index from which the search for the next server starts. */
  private turn = 0;
  private readonly sessions = new Set<ProxySession>();
  /** Sessions that ended with their client, and may still have data for their server. */
  private readonly halfClosed = new Set<ProxySession>();
  private alive = true;
  /** Actions that wait while the process is frozen. Undefined while the process runs. */
  private backlog: (() => void)[] | undefined;

  /** `phaseUs`: the point in the check interval of a process that has run for a while. Null: it starts now. */
  constructor(
    private readonly context: ClientContext,
    private readonly host: NetworkHost,
    private readonly options: ProxyOptions,
    phaseUs: number | null,
  ) {
    this.simulation = context.internet.simulation;
    this.nameId = this.simulation.journal.intern(options.name);
    const { servers, check } = options;
    this.servers = servers.map((server) => {
      if (phaseUs === null || check.isOff) return new ProxyServer(this, server, check, 'fresh');
      const listens = context.internet.host(server).findAcceptor(AMQP_PORT) !== undefined;
      return new ProxyServer(this, server, check, listens ? 'full' : 'none');
    });
    if (check.http !== undefined) context.markRule(CLI_40);
    // A proxy that has run for a while has long marked down the servers that can never pass.
    for (const server of phaseUs === null ? [] : this.servers) {
      const failure = findLastingFailure(options, server.name);
      if (failure !== null) server.markDown(failure);
    }
    // The first checks are spread over one interval, in the order of the servers.
    this.servers.forEach((server, index) => {
      if (check.isOff) return;
      const spreadUs = Math.floor((check.interUs * index) / servers.length);
      server.begin(phaseUs === null ? spreadUs : (spreadUs + phaseUs) % check.interUs);
    });
    for (const port of PORTS) host.listen(port, (end) => this.accept(end, port));
  }

  // --- its life ------------------------------------------------------------------------------------------------

  die(): void {
    for (const port of PORTS) this.host.stopListening(port);
    this.vanish();
    for (const session of this.sessions) session.abandon(this.host.circumstances.outage);
  }

  vanish(): void {
    this.alive = false;
    this.backlog = undefined;
  }

  get isFrozen(): boolean {
    return this.backlog !== undefined;
  }

  freeze(frozen: boolean): void {
    if (frozen === this.isFrozen) return;
    const { backlog } = this;
    this.backlog = frozen ? [] : undefined;
    for (const session of this.sessions) session.mute(frozen);
    for (const action of backlog ?? []) this.whenAwake(action);
  }

  get isAwake(): boolean {
    return this.backlog === undefined;
  }

  get nowUs(): number {
    return this.simulation.nowUs;
  }

  whenAwake(action: () => void): void {
    if (!this.alive) return;
    if (this.backlog === undefined) action();
    else this.backlog.push(action);
  }

  after(delayUs: number, action: () => void): void {
    this.simulation.after(delayUs, Priority.timer, () => this.whenAwake(action));
  }

  // --- checks --------------------------------------------------------------------------------------------------

  /** Checks a server once. `done` gets the reason if that fails. */
  check(server: string, done: (failure: string | null) => void): void {
    runCheck(this, this.options, server, (failure) => this.whenAwake(() => done(failure)));
  }

  markedDown(server: ProxyServer, reason: string): void {
    this.context.markRule(CLI_15);
    const { journal } = this.simulation;
    const { check, endpoints } = this.options;
    const down = journal.record(records.proxyServerDown, {
      proxy: this.nameId,
      server: server.name,
      reason,
      because:
        this.findObstacle(server) ||
        (check.http === undefined ? NO_RECORD : endpoints.findTrouble(server.name)),
    });
    if (check.http !== undefined) server.httpFailure = { reason, record: down };
    for (const session of this.halfClosed) if (!session.isDelivering) this.halfClosed.delete(session);
    const established = [...this.sessions, ...this.halfClosed].filter((session) => session.server === server);
    if (established.length === 0) return;
    this.context.markRule(CLI_17);
    if (check.shutdownSessions) for (const session of established) session.shutDown(down);
  }

  markedUp(server: ProxyServer): void {
    this.context.markRule(CLI_15);
    server.httpFailure = null;
    this.simulation.journal.record(records.proxyServerUp, { proxy: this.nameId, server: server.name });
  }

  // --- sessions ------------------------------------------------------------------------------------------------

  private accept(end: TcpEnd, port: number): void {
    const session = new ProxySession(this, this.options.limits, end, port);
    this.sessions.add(session);
    if (!this.isAwake) end.mute(true);
    this.whenAwake(() => session.begin());
  }

  /** The server for a new connection, or null if none is up. `avoid` is only taken if there is no other server. */
  choose(avoid: ProxyServer | null): ProxyServer | null {
    this.context.markRule(CLI_14);
    const { servers, turn } = this;
    const { balance } = this.options;
    const up = this.upServers();
    const candidates = up.length > 1 ? up.filter((server) => server !== avoid) : up;
    const fewest = Math.min(...candidates.map(({ sessions }) => sessions));
    const inTurn = balance === 'first' ? servers : [...servers.slice(turn), ...servers.slice(0, turn)];
    const chosen = inTurn.find(
      (server) => candidates.includes(server) && (balance !== 'leastconn' || server.sessions === fewest),
    );
    if (chosen !== undefined) this.turn = (servers.indexOf(chosen) + 1) % servers.length;
    return chosen ?? null;
  }

  /** Why a client gets no server at all. */
  describeNoServer(): string {
    const reasons = new Set(this.servers.flatMap(({ httpFailure }) => httpFailure?.reason ?? []));
    return reasons.size === 0 ? 'no server is up' : `all health checks fail: ${[...reasons].join('; ')}`;
  }

  hasOthers(): boolean {
    return this.upServers().length > 1;
  }

  private upServers(): readonly ProxyServer[] {
    return this.servers.filter(({ isUp }) => isUp);
  }

  dial(request: Omit<DialRequest, 'from'>): Dialling {
    return this.context.internet.dial({ ...request, from: this.host });
  }

  established(session: ProxySession): void {
    this.simulation.journal.record(records.proxySession, {
      proxy: this.nameId,
      server: session.server?.name ?? '',
      client: session.client,
    });
  }

  /** Records that a client waits for a server that does not answer, and returns the record. */
  awaited(server: ProxyServer): RecordNumber {
    const { journal } = this.simulation;
    const { name, limits } = this.options;
    const fields = { proxy: this.nameId, server: server.name, because: this.findObstacle(server) };
    const waiting = journal.record(records.proxyWaiting, fields);
    if (limits.connectUs === Infinity)
      cite(journal, waiting, 'proxy', name, { options: 'no timeout connect' });
    return waiting;
  }

  /** Records that a client gets no server, and returns the record. */
  turnedAway(session: ProxySession, reason: string): RecordNumber {
    const { journal } = this.simulation;
    const tried = session.server === null ? this.servers : [session.server];
    const [because = NO_RECORD, ...others] = tried
      .map((server) => this.findObstacle(server) || (server.httpFailure?.record ?? NO_RECORD))
      .filter((each) => each !== NO_RECORD);
    const refused = journal.record(records.proxyRefused, {
      proxy: this.nameId,
      client: session.client,
      reason,
      because,
    });
    for (const other of others) addCause(journal, refused, other);
    const { name, servers, limits } = this.options;
    const couldRedispatch = session.server !== null && !limits.redispatch && this.hasOthers();
    return cite(
      journal,
      refused,
      'proxy',
      name,
      couldRedispatch ? { options: 'no option redispatch' } : { servers },
    );
  }

  /** Records that a connection is closed for being idle, and returns the record. */
  cutForIdleness(session: ProxySession): RecordNumber {
    const { journal } = this.simulation;
    const { name, limits } = this.options;
    this.context.markRule(CLI_18);
    const timedOut = journal.record(records.proxyTimedOut, {
      proxy: this.nameId,
      client: session.client,
      because: session.front.because,
    });
    return cite(journal, timedOut, 'proxy', name, { options: `timeout ${limits.idleUs / 1_000}ms` });
  }

  /** Records that a reset discards data which a client had sent, and returns the record. */
  discarded({ server, client }: ProxySession, because: RecordNumber): RecordNumber {
    const fields = { proxy: this.nameId, server: server!.name, client, because };
    return this.simulation.journal.record(records.proxyDiscarded, fields);
  }

  private findObstacle(server: ProxyServer): RecordNumber {
    return this.context.internet.findObstacle(this.host.name, server.name);
  }

  ended(session: ProxySession): void {
    this.sessions.delete(session);
    if (session.isDelivering) this.halfClosed.add(session);
  }
}

/**
 * A server in HAProxy's view: its health counter and the checks that change it (CLI-15). Not modelled: weights and slow
 * start.
 *
 * Measured on HAProxy 2.6: the next check starts one interval after the end of the last one. If a server drops packets,
 * a check only ends with its timeout of one interval. Such a server is therefore found down about twice as late as a
 * server that refuses connections.
 */
export class ProxyServer {
  /** The connections that were assigned to the server and have not ended, accepted by the server or not. */
  sessions = 0;
  /** Why it was marked down by an HTTP check, with the record of that. Null while it is up. */
  httpFailure: { readonly reason: string; readonly record: RecordNumber } | null = null;
  /**
   * The health counter. The server is up from `rise` on. A server that is down (0) needs `rise` good checks in a row to
   * be up, and a healthy server needs `fall` failed checks in a row to be down.
   */
  private health: number;

  /**
   * `health` is the initial health. `full`: many checks were good. `fresh`: the proxy has just started, and one failed
   * check is enough to mark the server down. `none`: the server is down.
   */
  constructor(
    private readonly proxy: ProxyProcess,
    readonly name: NodeName,
    private readonly check: CheckSpec,
    health: 'full' | 'fresh' | 'none',
  ) {
    this.health = { full: check.rise + check.fall - 1, fresh: check.rise, none: 0 }[health];
  }

  get isUp(): boolean {
    return this.health >= this.check.rise;
  }

  /** Starts the checks after `delayUs`. */
  begin(delayUs: number): void {
    this.proxy.after(delayUs, () =>
      this.proxy.check(this.name, (failure) => {
        if (failure === null) this.passed();
        else this.failed(failure);
        this.begin(this.intervalUs);
      }),
    );
  }

  markDown(reason: string): void {
    while (this.isUp) this.failed(reason);
  }

  private get intervalUs(): number {
    const { interUs, fastInterUs, downInterUs, rise, fall } = this.check;
    if (this.health === rise + fall - 1) return interUs;
    return (this.health === 0 ? downInterUs : fastInterUs) ?? interUs;
  }

  private passed(): void {
    const { rise, fall } = this.check;
    const wasUp = this.isUp;
    if (this.health < rise + fall - 1) this.health += 1;
    if (this.health >= rise) this.health = rise + fall - 1;
    if (this.isUp && !wasUp) this.proxy.markedUp(this);
  }

  private failed(reason: string): void {
    const wasUp = this.isUp;
    this.health -= 1;
    if (this.health < this.check.rise) this.health = 0;
    if (wasUp && !this.isUp) this.proxy.markedDown(this, reason);
  }
}

/**
 * The choice of a server for a new connection (CLI-14). `roundrobin` takes the servers in turn. `leastconn` takes the
 * server with the fewest connections, and equal servers in turn. `first` takes the first server that is up. All weights
 * are equal. There is no `maxconn`, so a server is never full.
 */
type Balance = 'roundrobin' | 'leastconn' | 'first';
