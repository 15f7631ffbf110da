/**
 * Writes the logs that the nodes of a run would have written, in RabbitMQ's own format. Only lines that say something
 * about the cluster and its clients are there. The run begins at midnight of the first day of 2026.
 */
import type { RabbitNodeEvent } from '../../adapters/events/node-events.ts';
import type { OutageKind } from '../../../world/records/cluster.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import { toUtcMs, toWallClock } from '../../incident/logs/calendar.ts';
import { formatConnectionLines } from './connection-lines.ts';

/** Takes a line for the log of a node, without its end. */
export type WriteLine = (node: string, line: string) => void;

const beginMs = toUtcMs(2026, 1, 1, 0);
const usPerMs = 1_000;
/** A cluster that runs at the beginning was started so long before. */
const startedBeforeUs = 60_000_000;
/** From the start of a VM to its first line. */
const firstLineUs = 2_000_000;
const processOfNewVm = 223;
const processLater = 1_500;
type NodeLogLevel = 'info' | 'notice' | 'warning' | 'error';

/** Outages that end the VM. In the others, only the application stops. */
const endsVm: ReadonlySet<OutageKind> = new Set([
  'killed',
  'powered_off',
  'stopped',
  'boot_failed',
  'disk_lost',
]);

interface NodeStart {
  readonly atUs: number;
  readonly version: Version;
}

interface NodeState {
  /** The start that is under way and has no line yet. */
  start: NodeStart | null;
  outage: OutageKind | null;
  clients: number;
}

export class NodeLogs {
  private readonly nodes = new Map<string, NodeState>();
  /** The time of each node's latest message. */
  private readonly lastUs = new Map<string, number>();
  private readonly terms = new Map<string, number>();
  private nowUs = 0;

  constructor(
    private readonly scenario: Scenario,
    private readonly writeLine: WriteLine,
  ) {
    for (const { name } of scenario.nodes) this.nodes.set(name, { start: null, outage: null, clients: 0 });
  }

  add(event: RabbitNodeEvent): void {
    this.nowUs = event.timeUs;
    const { node } = event;
    switch (event.kind) {
      case 'nodedown':
        return this.nodeDown(node, event.peer, event.reason);
      case 'nodeup':
        return this.say(node, 'info', `node ${toFullName(event.peer)} up`);
      case 'rabbit_down':
        return this.rabbitDown(node, event.peer);
      case 'rabbit_up':
        return this.say(node, 'info', `rabbit on node ${toFullName(event.peer)} up`);
      case 'member_forgotten':
        return this.say(event.by, 'info', `Removing node ${toFullName(node)} from cluster`);

      case 'node_state':
        if (event.state === 'booting') this.booting(node, event.version);
        else if (event.state === 'down' && event.why === 'stop') this.vmStopped(node);
        return;
      case 'outage_began':
        return this.outageBegan(node, event.outage);
      case 'node_paused':
        this.say(node, 'warning', 'Cluster minority/secondary status detected - awaiting recovery');
        return this.askedToStop(node);
      case 'node_stopped':
        return this.stopped(node);
      case 'node_started':
      case 'node_resumed':
        return this.started(node);
      case 'boot_failed':
        return this.say(node, 'error', `\nBOOT FAILED\n===========\n${event.reason}`, processOfNewVm);
      case 'waiting_for_tables':
        return this.say(
          node,
          'warning',
          'Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[]}',
        );
      case 'alarm_set':
        return this.say(
          node,
          'warning',
          `${event.resource} resource limit alarm set on node ${toFullName(node)}.`,
        );
      case 'alarm_cleared':
        return this.say(
          node,
          'warning',
          `${event.resource} resource limit alarm cleared on node ${toFullName(node)}`,
        );

      case 'partition_detected':
        return this.say(node, 'error', formatPartition(node, event.peer), 248);
      case 'partial_partition_detected':
        return this.say(node, 'error', formatPartialPartition(event.peer, event.proxy));
      case 'intentional_disconnect':
        return this.say(
          node,
          'error',
          `We will therefore intentionally disconnect from ${toFullName(event.peer)}`,
        );
      case 'autoheal_winner':
        return this.say(node, 'info', formatAutohealDecision(event.winner, event.losers));
      case 'node_restarting':
        this.say(node, 'warning', `Autoheal: we were selected to restart; winner is ${toFullName(event.by)}`);
        return this.askedToStop(node);
      case 'autoheal_finished':
        return this.say(node, 'info', `Autoheal finished according to winner ${toFullName(node)}`);
      case 'autoheal_aborted':
        return this.say(node, 'info', `Autoheal: aborting - ${event.reason}`);

      case 'queue_declared':
        if (event.isQuorum) this.elected(event.queue, node);
        return;
      case 'queue_promoted':
        if (event.isQuorum) return this.elected(event.queue, node);
        return this.sayOfMirrors(
          node,
          event.queue,
          `Promoting mirror <${toFullName(node)}.1.1370.0> to leader`,
        );
      case 'mirror_added':
        return this.sayOfMirrors(
          event.leader,
          event.queue,
          `Adding mirror on node ${toFullName(node)}: <0.1370.0>`,
        );
      case 'metadata_leader':
        return this.say(node, 'notice', `RabbitMQ metadata store: ${this.nextElection('')}`, 340);

      case 'connection_opened':
        return this.connectionOpened(node, event.workload);
      case 'connection_lost':
        return this.connectionLost(node, event.workload);
    }
  }

  end(): void {
    for (const [node, state] of this.nodes) this.writeStart(node, state);
  }

  /** Writes a message of one or more lines. Each of them has the same head, as from RabbitMQ 3.9 on. */
  private say(node: string, level: NodeLogLevel, text: string, process = 461): void {
    const state = this.nodes.get(node);
    if (state === undefined) return;
    this.writeStart(node, state);
    this.sayAt(this.nowUs, node, level, text, process);
  }

  private sayAt(wantedUs: number, node: string, level: NodeLogLevel, text: string, process: number): void {
    // RabbitMQ never writes two messages in the same microsecond.
    const atUs = Math.max(wantedUs, (this.lastUs.get(node) ?? -Infinity) + 1);
    this.lastUs.set(node, atUs);
    const ms = beginMs + Math.floor(atUs / usPerMs);
    const { date, time, milliseconds } = toWallClock(ms);
    const fraction = `${String(milliseconds).padStart(3, '0')}${String(((atUs % usPerMs) + usPerMs) % usPerMs).padStart(3, '0')}`;
    for (const line of text.split('\n'))
      this.writeLine(node, `${date} ${time}.${fraction}+00:00 [${level}] <0.${process}.0> ${line}`);
  }

  /** Writes the first lines of a start that has none yet. They are written late, when the node's next line is known. */
  private writeStart(node: string, state: NodeState): void {
    if (state.start === null) return;
    const { atUs: startUs, version } = state.start;
    state.start = null;
    const isNewVm = state.outage === null || endsVm.has(state.outage);
    const process = isNewVm ? processOfNewVm : processLater;
    const firstUs = isNewVm ? Math.min(startUs + firstLineUs, Math.max(this.nowUs, startUs)) : startUs;
    if (!isNewVm) this.sayAt(firstUs, node, 'info', 'RabbitMQ is asked to start...', processLater - 1);
    this.sayAt(firstUs, node, 'notice', 'Logging: configured log handlers are now ACTIVE', process);
    const { rabbitmq, erlang } = version.release;
    this.sayAt(firstUs, node, 'info', `\n Starting RabbitMQ ${rabbitmq} on Erlang ${erlang} [jit]`, process);
    this.sayAt(firstUs, node, 'info', `\n node           : ${toFullName(node)}`, process);
  }

  private nodeDown(node: string, peer: string, reason: string): void {
    if (reason === 'net_tick_timeout') this.notResponding(node, peer);
    const logged = reason === 'called_anew' ? 'connection_closed' : reason;
    this.say(node, 'info', `node ${toFullName(peer)} down: ${logged}`);
  }

  private rabbitDown(node: string, peer: string): void {
    // RabbitMQ's monitor ends with a pause, and notes no loss of a VM any more.
    const isSilent = [null, 'powered_off'].includes(this.nodes.get(peer)?.outage ?? null);
    if (this.nodes.get(node)?.outage === 'paused' && isSilent) this.notResponding(node, peer);
    this.say(node, 'info', `rabbit on node ${toFullName(peer)} down`);
  }

  /** Erlang itself writes this, also while RabbitMQ does not run. */
  private notResponding(node: string, peer: string): void {
    this.say(
      node,
      'error',
      `** Node ${toFullName(peer)} not responding **\n** Removing (timedout) connection **`,
      238,
    );
  }

  private booting(node: string, version: Version): void {
    const state = this.nodes.get(node);
    // The nodes of a running cluster have been started before the run.
    if (state !== undefined)
      state.start = { atUs: this.nowUs === 0 ? -startedBeforeUs : this.nowUs, version };
  }

  private started(node: string): void {
    this.say(node, 'info', 'Server startup complete; 0 plugins started.');
    const state = this.nodes.get(node);
    if (state !== undefined) state.outage = null;
  }

  private outageBegan(node: string, outage: OutageKind): void {
    const state = this.nodes.get(node);
    if (state === undefined || outage === 'frozen') return;
    // A start that ends early has written its first lines, or a crash loop would not show.
    this.writeStart(node, state);
    if (outage === 'stopped' || outage === 'app_stopped') this.askedToStop(node);
    state.outage = outage;
  }

  private askedToStop(node: string): void {
    this.say(node, 'info', 'RabbitMQ is asked to stop...', processLater);
  }

  private stopped(node: string): void {
    this.say(node, 'info', 'Successfully stopped RabbitMQ and its dependencies', processLater);
    if (this.nodes.get(node)?.outage === 'stopped')
      this.say(node, 'info', 'Halting Erlang VM with the following applications:', processLater);
  }

  /** Kubernetes ends a VM whose application a hook has stopped. */
  private vmStopped(node: string): void {
    const state = this.nodes.get(node);
    if (state === undefined || state.outage === null || endsVm.has(state.outage)) return;
    this.say(node, 'notice', 'SIGTERM received - shutting down\n', 60);
    state.outage = 'stopped';
  }

  private sayOfMirrors(node: string, queue: string, text: string): void {
    this.say(node, 'info', `Mirrored ${formatResource(queue)}: ${text}`, 1_370);
  }

  private elected(queue: string, node: string): void {
    this.say(node, 'notice', `${formatResource(queue)}: ${this.nextElection(queue)}`, 603);
  }

  /** Begins the next term of a Raft group, and returns the line of its new leader. */
  private nextElection(group: string): string {
    const term = (this.terms.get(group) ?? 0) + 1;
    this.terms.set(group, term);
    return `candidate -> leader in term: ${term} machine version: 1`;
  }

  private describeLatestConnection({ clients }: NodeState, workload: string) {
    return formatConnectionLines(
      this.scenario.workloads.find(({ name }) => name === workload)?.protocol,
      clients,
    );
  }

  private connectionOpened(node: string, workload: string): void {
    const state = this.nodes.get(node);
    if (state === undefined) return;
    state.clients += 1;
    this.say(node, 'info', this.describeLatestConnection(state, workload).opened, 2_000);
  }

  private connectionLost(node: string, workload: string): void {
    const state = this.nodes.get(node);
    if (state === undefined || state.outage !== null) return;
    const { lost, levelOfLoss } = this.describeLatestConnection(state, workload);
    this.say(node, levelOfLoss, lost, 2_000);
  }
}

function formatPartition(node: string, peer: string): string {
  const event = `{inconsistent_database, running_partitioned_network, ${toFullName(peer)}}`;
  return `Mnesia(${toFullName(node)}): ** ERROR ** mnesia_event got ${event}\n`;
}

function formatPartialPartition(peer: string, proxy: string): string {
  return [
    'Partial partition detected:',
    ` * We saw DOWN from ${toFullName(peer)}`,
    ` * We can still see ${toFullName(proxy)} which can see ${toFullName(peer)}`,
  ].join('\n');
}

function formatAutohealDecision(winner: string, losers: readonly string[]): string {
  return [
    'Autoheal decision',
    '  * Partitions: []',
    `  * Winner:     ${toFullName(winner)}`,
    `  * Losers:     [${losers.map(toFullName).join(',')}]`,
  ].join('\n');
}

/** The full name of a node, as Erlang writes it. */
function toFullName(node: string): string {
  return /^[a-z][\w@]*$/i.test(`rabbit@${node}`) ? `rabbit@${node}` : `'rabbit@${node}'`;
}

/** A queue as log lines name it, from its name in the journal: `vhost/name`, or the name alone. */
function formatResource(queue: string): string {
  const at = queue.indexOf('/');
  const [vhost, name] = at < 0 ? ['/', queue] : [queue.slice(0, at), queue.slice(at + 1)];
  return `queue '${name}' in vhost '${vhost}'`;
}
