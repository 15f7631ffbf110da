/**
 * Lists what one client depends on, from near to far: its own connection and the state of its queue, then its channel
 * and the replicas behind it, and at last the workloads that feed the queue.
 */
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { DEAD_LETTER_PROBE, isForwarder } from '../../../../scenario/workload-roles.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import { type Span, measureOverlapUs } from '../../../facts/cluster/spans.ts';
import { SHORT_WAIT_US, LONG_WAIT_US } from '../../../facts/messages/accounts.ts';
import { mergeWindows } from '../../../facts/messages/gap-meter.ts';
import type { TracedScenario } from '../../evidence/traced-scenario.ts';
import { type AbsenceContext, AbsenceReasons } from './absence-reasons.ts';
import { ChannelObstacles } from './channel-obstacles.ts';
import { ClientObstacles } from './client-obstacles.ts';
import { ClientPhases } from './client-phases.ts';
import { listBeforeDelay, listDelayObstacles } from './delay-obstacles.ts';
import type { ObstacleTier } from './divide-wait.ts';
import type { QueueUsers } from './identity.ts';
import { listFailingServices, listHandoverGaps, listOwnFailures } from './idle-stages.ts';
import { LastingObstacles } from './lasting-obstacles.ts';
import { LinkObstacles } from './link-obstacles.ts';
import { MessagePaths } from './message-paths.ts';
import { NetworkObstacles } from './network-obstacles.ts';
import { listBlackoutObstacles } from './node-obstacles.ts';
import { type HeldPeriod, limitTo, subtractSpans, type WaitObstacle, hasResumed } from './obstacle.ts';
import { listQueueClients } from './queue-clients.ts';
import { QueueObstacles } from './queue-obstacles.ts';
import { ReplicaObstacles } from './replica-obstacles.ts';

/** One client of a workload. */
export interface WaitingClient {
  readonly workload: Workload;
  readonly name: string;
}

/** A wait is followed to at most so many workloads upstream, instances of each, and queues to which one publishes. */
const SENDERS_MAX = 30;
const INSTANCES_MAX = 4;
const TARGETS_MAX = 50;

/** The waits of a client that one of its own timers can end. */
const TIMED_WAITS: ReadonlySet<string> = new Set(['silence', 'reconnect', 'reopen']);

export class ObstacleTiers {
  readonly clients: ClientObstacles;
  readonly queues: QueueObstacles;
  readonly replicas: ReplicaObstacles;
  private readonly network: NetworkObstacles;
  private readonly channels: ChannelObstacles;
  private readonly links: LinkObstacles;
  private readonly lasting: LastingObstacles;
  private madePaths: MessagePaths | undefined;

  constructor(
    private readonly history: History,
    private readonly scenario: TracedScenario,
    private readonly users: QueueUsers,
  ) {
    const network = (this.network = new NetworkObstacles(history, scenario.chaos));
    const phases = new ClientPhases(history, network, scenario);
    this.clients = new ClientObstacles(history, scenario, phases);
    this.queues = new QueueObstacles(history);
    this.replicas = new ReplicaObstacles(
      history,
      network,
      this.queues,
      new AbsenceReasons(history, scenario, network),
    );
    this.channels = new ChannelObstacles(history, network, phases, this.queues, this.replicas);
    this.links = new LinkObstacles(history, scenario, network);
    this.lasting = new LastingObstacles(history);
  }

  get paths(): MessagePaths {
    return (this.madePaths ??= new MessagePaths(this.scenario.workloads, this.users));
  }

  /** One client for each group of instances that waited as long on the same nodes, as they have the same obstacles. */
  listRepresentatives(period: HeldPeriod): readonly WaitingClient[] {
    const kinds = new Map<string, WaitingClient>();
    for (const workload of period.workloads)
      for (const name of listQueueClients(workload, period)) {
        if (kinds.size >= INSTANCES_MAX * Math.min(period.workloads.length, INSTANCES_MAX)) break;
        const nodes = this.channels.listStays(name, period).map(({ node }) => node);
        const seconds = Math.round(this.clients.measureWaitsUs(name, period) / 1_000_000);
        const key = JSON.stringify([workload.name, nodes, seconds]);
        if (!kinds.has(key)) kinds.set(key, { workload, name });
      }
    return [...kinds.values()];
  }

  list(client: WaitingClient, period: HeldPeriod): readonly ObstacleTier[] {
    const { wants } = period;
    // Slow links are left out of short periods, because they lower throughput and do not stop work at one moment.
    const slowLinks = (): readonly WaitObstacle[] =>
      period.untilUs - period.fromUs < SHORT_WAIT_US ? [] : this.listSlowLinks(client, period);
    if (wants === 'relief') return [...this.listForReceiver(client, period), slowLinks];
    if (wants === 'delivery')
      return [
        ...this.listForReceiver(client, period),
        () => this.replicas.listHeldDeliveries(period.queue, period),
        () => listDelayObstacles(this.history, this.replicas, period),
        () => [
          limitTo(this.listWithoutBacklog(period), () =>
            listBeforeDelay(period, this.paths.findDelayUs(period.queue, this.history.delays), (earlier) =>
              this.listUpstream(earlier),
            ),
          ),
        ],
        // Its own waits come again, now in full: competing consumers may only have been idle because this one held the
        // messages, or was the active consumer.
        () => this.clients.list(client.workload, client.name, period),
        () => listOwnFailures(this.history, client.workload),
      ];
    const senderTiers = this.listForSender(client, period);
    if (wants === 'reply') return [...senderTiers, () => this.listForServers(period)];
    return wants === 'episode' ? [...senderTiers, slowLinks] : senderTiers;
  }

  /** A consumer does not wait for new messages while its queue still has those that were ready when the wait began. */
  private listWithoutBacklog({ queue, fromUs }: HeldPeriod): readonly Span[] {
    const { backlogs, type } = this.history.queue(queue);
    const always = [{ fromUs: -Infinity, untilUs: Infinity }];
    // A stream keeps the messages that its readers have had.
    return type === 'stream' ? always : subtractSpans(always, backlogs.at(fromUs - SHORT_WAIT_US));
  }

  /** The tiers for a shovel or federation link. The queue of the period is its source or its destination. */
  listForLink(link: string | null, period: HeldPeriod): readonly ObstacleTier[] {
    const { links, queues, replicas, channels } = this;
    const nodes = link === null ? [] : links.listNodes(link);
    const { queue, wants } = period;
    const toContext = (server: string): AbsenceContext => ({ queue, wants, server, workload: '' });
    return [
      () => [
        ...this.listQueueStates(period, toContext(nodes[0] ?? '')),
        ...queues.listRefusals(period),
        ...links.listOutages(link, period),
        ...(period.isLasting ? this.lasting.list(period, []) : []),
      ],
      () => (link === null ? [] : [...links.listBlocks([link]), ...links.listConnectionWaits(link, period)]),
      () => [
        ...nodes.flatMap((host) =>
          this.scenario.nodes.flatMap(({ name }) =>
            channels.listWaits(host, toContext(name), period, (each) => each === queue),
          ),
        ),
        ...nodes.flatMap((node) => replicas.listForLeader(toContext(node), period)),
        ...replicas.listSplitBrains(queue, period, period.isLasting),
      ],
      () => queues.listHeldPublishes(period),
    ];
  }

  private createContext(
    { workload, name }: WaitingClient,
    period: HeldPeriod,
    server?: string,
  ): AbsenceContext {
    const { queue, wants } = period;
    return {
      queue,
      wants,
      workload: workload.name,
      isUpstream: period.isUpstream,
      server: server ?? this.channels.listStays(name, period)[0]?.node ?? '',
    };
  }

  private listQueueStates(period: HeldPeriod, context: AbsenceContext): readonly WaitObstacle[] {
    const { queues, replicas } = this;
    return [
      ...queues.listStuck(period),
      ...queues.listLostQuorum(period),
      ...replicas.listOutages(context, period),
      ...queues.listKeptConsumers(period),
      ...queues.listMemberWaits(period),
      ...queues.listSynchronisations(period.queue),
    ];
  }

  /** The recorded waits of the client and of its queue, the deepest first. Its own do not count during `skipped`. */
  private listNearest(
    client: WaitingClient,
    period: HeldPeriod,
    skipped: readonly Span[],
  ): readonly WaitObstacle[] {
    const { clients, queues, replicas } = this;
    const context = this.createContext(client, period);
    const clientObstacles = clients.list(client.workload, client.name, period).map((each) => ({
      ...each,
      ...(TIMED_WAITS.has(each.kind) && {
        listBehind: (held: Span) => this.listBehindTimer(each, context, held, period),
      }),
      spans: subtractSpans(each.spans, skipped),
    }));
    // While a publisher has no connection, the queue's outages are left out: they are not why it could not send.
    const offline =
      (period.unsent ?? 0) > 0
        ? clients.listWaits(client.name).filter(({ kind }) => kind === 'reconnect' || kind === 'server')
        : [];
    const whileConnected = (obstacle: WaitObstacle): WaitObstacle => ({
      ...obstacle,
      spans: subtractSpans(obstacle.spans, offline),
    });
    const servers = this.channels.listStays(client.name, period).map(({ node }) => node);
    return [
      ...queues.listStuck(period),
      ...clientObstacles.filter(({ kind }) => kind === 'frozen'),
      ...queues.listLostQuorum(period).map(whileConnected),
      ...clientObstacles.filter(({ kind }) => kind === 'silence'),
      ...queues.listDeclaredTargets(period),
      ...replicas.listOutages(context, period, hasResumed(period)).map(whileConnected),
      ...queues.listKeptConsumers(period),
      ...queues.listMemberWaits(period),
      ...clientObstacles.filter(({ kind }) => kind !== 'frozen' && kind !== 'silence'),
      ...queues.listRefusals(period),
      ...queues.listSynchronisations(period.queue),
      ...(period.isLasting ? this.lasting.list(period, servers) : []),
    ];
  }

  /**
   * A timer explains no time in which a fault made the work impossible, since a shorter one would have gained nothing
   * then. A brief fault is left to the timer.
   */
  private listBehindTimer(
    wait: WaitObstacle,
    context: AbsenceContext,
    held: Span,
    period: Span,
  ): readonly WaitObstacle[] {
    const phases = wait.listBehind?.(held) ?? [];
    if (phases.length > 0) return phases;
    const ofQueue =
      context.wants === 'confirm' || context.wants === 'delivery'
        ? [
            ...this.queues.listLostQuorum({ ...held, queue: context.queue }),
            ...this.replicas.listUnreplacedOutages(context, held),
          ]
        : [];
    // A queue that is still unavailable when the timer expires only counts if the wait goes on. The client may
    // otherwise have declared it again, or got confirms for unroutable messages.
    const hasHeldUp = ({ untilUs }: Span): boolean =>
      untilUs < held.untilUs || Math.min(untilUs, period.untilUs) > held.untilUs + LONG_WAIT_US;
    return [
      ...ofQueue.filter(({ spans }) => spans.some(hasHeldUp)),
      ...listBlackoutObstacles(this.history, this.scenario.nodes),
    ]
      .filter(({ spans }) => spans.some((span) => measureOverlapUs(span, held) >= LONG_WAIT_US))
      .map((obstacle) => ({ ...obstacle, isConcurrent: true }));
  }

  private listForReceiver(client: WaitingClient, period: HeldPeriod): readonly ObstacleTier[] {
    const { channels, replicas, queues } = this;
    const { queue } = period;
    const outputs = isForwarder(client.workload) ? this.paths.listTargets([client.workload]) : [];
    const host = CLIENT_HOST_PREFIX + client.name;
    return [
      () => this.listNearest(client, period, this.listReady(period)),
      () => [
        ...(period.isLasting ? replicas.listSplitBrains(queue, period, true) : []),
        ...channels.whileConnected(client.name, period, (stay, held) => {
          const context = this.createContext(client, period, stay.node);
          return [
            ...replicas.listForLeader(context, held),
            ...channels.listWaits(host, context, held, (each) => each === queue),
            ...channels.listDelays(client.name, stay, held),
          ];
        }),
      ],
      // A service takes no more input while its outputs wait for their confirms.
      () => (outputs.length === 0 ? [] : this.listForOutputs(client, period, outputs)),
      () => [
        ...replicas.listSplitBrains(queue, period, false),
        ...listHandoverGaps(this.history, queue, this.users.listPossibleConsumers(queue)),
        ...queues.listUnbindings(period),
        ...queues.listHeldLetters(period),
        ...queues.listHeldPublishes(period),
      ],
    ];
  }

  private listForOutputs(
    client: WaitingClient,
    period: HeldPeriod,
    outputs: readonly string[],
  ): readonly WaitObstacle[] {
    const sending = {
      ...period,
      queue: outputs[0]!,
      wants: 'confirm',
      workloads: [client.workload],
    } as const;
    const remark = { kind: 'outputs_unconfirmed', service: client.workload.name } as const;
    const waits = [
      ...(period.isLasting
        ? this.lasting.list(
            sending,
            this.channels.listStays(client.name, period).map(({ node }) => node),
          )
        : []),
      ...this.listChannelWaits(client, sending, outputs),
      ...this.listForTargets(client, sending, outputs),
    ];
    if (!period.isLasting) return waits;
    return [{ ...limitTo([period], () => waits), remark }];
  }

  /** The parts of the period in which one of several competing consumers could have taken a message. */
  private listReady(period: HeldPeriod): readonly Span[] {
    const clients = period.workloads.flatMap((workload) => listQueueClients(workload, period));
    if (clients.length < 2 || this.history.queue(period.queue).type === 'stream') return [];
    return mergeWindows(clients.flatMap((name) => subtractSpans([period], this.clients.listWaits(name))));
  }

  private listForSender(client: WaitingClient, period: HeldPeriod): readonly ObstacleTier[] {
    const listTargets = (): readonly string[] => [
      ...new Set([period.queue, ...(period.targets ?? []), ...this.paths.listTargets([client.workload])]),
    ];
    return [
      () => this.listNearest(client, period, []),
      () => this.listChannelWaits(client, period, listTargets()),
      // For an upstream publisher, only the queues on the path count, because a queue that refuses a message does not
      // keep it from the others.
      () =>
        this.listForTargets(
          client,
          period,
          period.isUpstream ? (period.targets ?? [period.queue]) : listTargets(),
        ),
    ];
  }

  private listChannelWaits(
    client: WaitingClient,
    period: HeldPeriod,
    targets: readonly string[],
  ): readonly WaitObstacle[] {
    const { channels, queues } = this;
    const meant = new Set(targets);
    return [
      ...queues.listOtherRegistrations(period, client.workload, targets),
      ...channels.whileConnected(client.name, period, (stay, held) => [
        ...channels.listWaits(
          CLIENT_HOST_PREFIX + client.name,
          this.createContext(client, period, stay.node),
          held,
          (each) => meant.has(each),
        ),
        ...channels.listDelays(client.name, stay, held),
      ]),
    ];
  }

  /**
   * The states of the queues to which a client publishes. They are listed apart from the waits of its channel, which
   * records none if a queue refuses its publishes, or if they need no confirm.
   */
  private listForTargets(
    client: WaitingClient,
    whole: HeldPeriod,
    targets: readonly string[],
  ): readonly WaitObstacle[] {
    const { channels, queues, replicas } = this;
    return targets.slice(0, TARGETS_MAX).flatMap((queue) => {
      const period = { ...whole, queue };
      return [
        ...queues.listLostQuorum(period),
        ...replicas.listOutages(this.createContext(client, period), period),
        ...queues.listRefusals(period),
        ...queues.listHeldPublishes(period),
        ...channels.whileConnected(client.name, period, ({ node }, held) =>
          replicas.listForLeader(this.createContext(client, period, node), held),
        ),
      ];
    });
  }

  /** What held up the messages before they reached the queue: their publishers, earlier services and links. */
  private listUpstream(period: HeldPeriod): readonly WaitObstacle[] {
    const { history, links, users, queues } = this;
    const upstream = this.paths.findUpstream(period);
    const senders = upstream.workloads
      .filter(({ name }) => !name.startsWith(DEAD_LETTER_PROBE))
      .slice(0, SENDERS_MAX);
    const onPath = new Set(upstream.queues);
    const ofSenders = senders.map((workload) => {
      const base = { ...period, workloads: [workload], isUpstream: true };
      const targets = this.paths.listTargets([workload]).filter((queue) => onPath.has(queue));
      const inputs = this.paths.listInputs(workload).map((queue) => ({ ...base, queue }));
      const sending = { ...base, queue: targets[0] ?? period.queue, targets, wants: 'confirm' } as const;
      const listTiers = (): readonly ObstacleTier[] => [
        ...inputs.flatMap((input) =>
          this.listRepresentatives(input).flatMap((client) => this.listForReceiver(client, input)),
        ),
        () => inputs.flatMap((input) => this.replicas.listHeldDeliveries(input.queue, input)),
        ...this.listRepresentatives(sending).flatMap((client) => this.listForSender(client, sending)),
        () => listFailingServices(history, [workload]),
      ];
      return {
        ...limitTo([{ fromUs: -Infinity, untilUs: Infinity }], () => listTiers().flatMap((tier) => tier())),
        upstream: workload.name,
      };
    });
    const ofLinks = upstream.queues.flatMap((queue) =>
      links
        .listReaders(queue)
        .flatMap((link) =>
          this.listForLink(link, { ...period, queue, workloads: [] }).flatMap((tier) => tier()),
        ),
    );
    const unread = upstream.queues.filter(
      (queue) => queue !== period.queue && users.listPossibleConsumers(queue).length === 0,
    );
    return [
      ...ofLinks,
      ...unread.flatMap((queue) =>
        this.listQueueStates(
          { ...period, queue, workloads: [] },
          { ...period, queue, server: '', workload: '' },
        ),
      ),
      ...upstream.queues.flatMap((queue) => listDelayObstacles(history, this.replicas, { ...period, queue })),
      ...ofSenders,
      ...queues.listFailedRegistrations(period, senders),
    ];
  }

  /** A reply waits for the delivery of its request, and for its way back from the node of the server. */
  private listForServers(period: HeldPeriod): readonly WaitObstacle[] {
    const { channels, replicas } = this;
    const callers = period.workloads.flatMap((workload) =>
      getWorkloadClients(workload)
        .slice(0, INSTANCES_MAX)
        .map(({ name }) => ({ workload, name })),
    );
    const requests = period.queue === '' ? this.paths.listTargets(period.workloads) : [period.queue];
    return requests.flatMap((queue) => {
      const serving = {
        ...period,
        queue,
        wants: 'delivery',
        workloads: this.users.listPossibleConsumers(queue),
      } as const;
      return this.listRepresentatives(serving).flatMap((server) => [
        ...this.listForReceiver(server, serving).flatMap((tier) => tier()),
        ...replicas.listHeldDeliveries(queue, period),
        ...this.listForSender(server, { ...serving, wants: 'confirm' }).flatMap((tier) => tier()),
        ...channels.whileConnected(server.name, period, ({ node }, held) =>
          callers.flatMap((caller) =>
            channels.whileConnected(caller.name, held, (stay, shared) =>
              replicas.listForPeer(
                stay.node,
                node,
                this.createContext(caller, serving, stay.node),
                shared,
                false,
              ),
            ),
          ),
        ),
      ]);
    });
  }

  /** Latency lowers the throughput of a client, on its own link and on the one from its node to the queue's leader. */
  private listSlowLinks({ name }: WaitingClient, period: HeldPeriod): readonly WaitObstacle[] {
    const { history, network } = this;
    const { claimants, mirrors } = history.queue(period.queue).replicas;
    return this.channels.whileConnected(name, period, ({ node, proxy }, held) => {
      const leaders = claimants.between(held.fromUs, held.untilUs).map((each) => each.node);
      const others = mirrors.between(held.fromUs, held.untilUs).map((each) => each.node);
      return [
        ...network.listSlowLinks(CLIENT_HOST_PREFIX + name, proxy ?? node, held),
        ...(proxy === undefined ? [] : network.listSlowLinks(proxy, node, held)),
        ...leaders.flatMap((leader) =>
          [node, ...others].flatMap((peer) => network.listSlowLinks(leader, peer, held)),
        ),
      ];
    });
  }
}
