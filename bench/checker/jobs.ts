/**
 * Recomputes the jobs of a run from its recording, one message at a time. Where the records do not say whether anybody
 * wanted a message, the job is optional, and the counts become ranges.
 */
import { getOrInsert, groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { Workload } from '../../sim/scenario/model.ts';
import type { JobState } from '../../sim/scenario/results.ts';
import { getWorkloadQueues } from '../../sim/scenario/workload-clients.ts';
import { DEAD_LETTER_PROBE } from '../../sim/scenario/workload-roles.ts';
import { type Fate, fateOfHeld, fatesOf, streamsOf, wasInFlightAtEnd } from './fates.ts';
import { type TrackedCopy, type TrackedMessage, perRecording, type RunRecording } from './recording.ts';

export interface CheckedJob {
  readonly message: TrackedMessage;
  /** The states that the records allow; usually one. */
  readonly states: readonly JobState[];
  /** The number of such jobs. It is a range if the records do not show who subscribed to the message. */
  readonly min: number;
  readonly max: number;
  /** The clients that have processed it. */
  readonly processors: readonly string[];
}

interface Outcome {
  /** Empty unless one of the completions has published its output. */
  readonly successes: readonly string[];
  readonly completions: readonly string[];
  readonly isRecognised: boolean;
  /** A consumer has it in memory at the end. */
  readonly isInHand: boolean;
}

/** A message that is still in its connection was refused if an alarm keeps it there. */
const UNROUTED_STATES: Partial<Record<Fate, readonly JobState[]>> = {
  waiting: ['waiting'],
  unreachable: ['waiting'],
  returned: ['refused'],
  blocked: ['refused', 'gone'],
  unread: ['refused', 'gone'],
};

export const jobsOf = perRecording((recording): readonly CheckedJob[] => new JobReplay(recording).run());

class JobReplay {
  private readonly consumed: ReadonlySet<string>;
  private readonly linked: ReadonlySet<string>;
  private readonly deleted: ReadonlySet<string>;
  private readonly streams: ReadonlySet<string>;
  private readonly routes = new Map<string, Set<string>>();
  private readonly retries = new Map<TrackedMessage, TrackedMessage[]>();
  private readonly carriers = new Set<TrackedMessage>();
  /** Messages whose consumer reported a success, although it only sent them round again. */
  private readonly passedOn = new Map<TrackedMessage, Set<string>>();
  /** By reader, stream and publisher. */
  private readonly positions = new Map<
    string,
    { readonly first: number; readonly last: number; readonly lastProcessed: number }
  >();
  private readonly mostSubscribers = new Map<string, number>();
  private readonly work = new Map<TrackedMessage, string>();
  private readonly outputs = new Map<string, number>();
  private workQueues: ReadonlySet<string> | undefined;

  constructor(private readonly recording: RunRecording) {
    const list = (type: string): readonly string[] =>
      recording.events(type).map(({ fields }) => String(fields['queue']));
    this.streams = streamsOf(recording);
    this.linked = new Set(list('link_running'));
    this.deleted = new Set(list('queue_deleted'));
    const served = recording.deliveries
      .filter(({ client }) => !client.startsWith('amqp#'))
      .map(({ copy }) => copy.queue);
    this.consumed = new Set([...list('consumer_started'), ...served, ...listPlannedQueues(recording)]);
    for (const [source, targets] of recording.attempts.moves)
      for (const { queue } of targets)
        getOrInsert(this.routes, source.queue, () => new Set<string>()).add(queue);
    this.linkRetries();
    this.countOutputs();
  }

  private linkRetries(): void {
    for (const [message, { cause, isRetry }] of this.recording.attempts.causes) {
      const source = cause.copies.findLast(({ deliveries }) =>
        deliveries.some(({ client }) => client === message.client),
      );
      if (source === undefined || this.isReply(message)) continue;
      const returns = this.listRoots(message).some(({ queue }) =>
        this.listDestinations(queue).includes(source.queue),
      );
      if (!isRetry && !returns) continue;
      getOrInsert(this.retries, cause, () => []).push(message);
      this.carriers.add(message);
      if (!isRetry) getOrInsert(this.passedOn, cause, () => new Set<string>()).add(source.queue);
    }
  }

  run(): readonly CheckedJob[] {
    const originals = this.recording.messages.filter(
      (each) => !this.carriers.has(each) && !this.isReply(each),
    );
    const routed = new Map(originals.map((message) => [message, this.traceRouted(message)]));
    for (const [{ client }, jobs] of routed)
      this.mostSubscribers.set(client, Math.max(this.mostSubscribers.get(client) ?? 1, jobs.length));
    // A queue that failed before a client's first message may have been meant for all of them.
    const failed = new Set(
      this.recording
        .events('queue_deleted', 'queue_down', 'binding_removed')
        .map(({ fields }) => String(fields['queue'])),
    );
    for (const [client, own] of groupBy(originals, (each) => each.client)) {
      const reached = new Set(own.flatMap(({ copies }) => copies.map(({ queue }) => queue)));
      const unreached = [...failed].filter((queue) => !reached.has(queue));
      this.mostSubscribers.set(client, this.mostSubscribers.get(client)! + unreached.length);
    }
    return originals.flatMap((message) =>
      [...routed.get(message)!, ...this.traceUnrouted(message, routed.get(message)!.length)].flatMap(
        (job) => {
          const seen = this.addPublisherView(job);
          // A server has repeated its work, whatever became of the call.
          const isBoth = job.states[0] === 'processed_repeatedly' && seen.states[0] !== job.states[0];
          return isBoth ? [job, seen] : seen;
        },
      ),
    );
  }

  private isReply({ client }: TrackedMessage): boolean {
    const spec = this.recording.clients.get(client);
    return spec !== undefined && 'role' in spec && spec.role === 'server';
  }

  private listRoots({ copies }: TrackedMessage): readonly TrackedCopy[] {
    return copies.filter((copy) => !this.recording.attempts.movedIn.has(copy));
  }

  private listDestinations(queue: string): readonly string[] {
    const seen = new Set([queue]);
    for (const each of seen)
      if (!this.consumed.has(each)) for (const next of this.routes.get(each) ?? []) seen.add(next);
    return [...seen].filter((each) => this.consumed.has(each));
  }

  private listNext(copy: TrackedCopy): readonly TrackedCopy[] {
    const retries = (this.retries.get(copy.message) ?? []).filter((retry) =>
      copy.deliveries.some(({ client }) => client === retry.client),
    );
    return [
      ...(this.recording.attempts.moves.get(copy) ?? []),
      ...retries.flatMap((retry) => this.listRoots(retry)),
    ];
  }

  private listDescendants(copy: TrackedCopy, isOwn = (_next: TrackedCopy) => true): readonly TrackedCopy[] {
    const all = new Set([copy]);
    for (const each of all) for (const next of this.listNext(each).filter(isOwn)) all.add(next);
    return [...all];
  }

  /** True if a dead letter or a retry has reached consumers that get original messages, but none from its home. */
  private servesOthers({ queue, isDeadLetter, message }: TrackedCopy, home: TrackedCopy): boolean {
    if (!isDeadLetter && !this.carriers.has(message)) return false;
    if (queue === home.queue || !this.consumed.has(queue) || !this.consumed.has(home.queue)) return false;
    const { clients, messages } = this.recording;
    const consumesBoth = (spec: Workload): boolean =>
      [queue, home.queue].every((each) => listQueues(spec).some((name) => isNamed(each, name)));
    this.workQueues ??= new Set(
      messages
        .filter((each) => !this.carriers.has(each) && !each.client.startsWith(DEAD_LETTER_PROBE))
        .flatMap((each) => this.listRoots(each))
        .flatMap((root) => (this.isCatchAll(root.queue) ? [] : this.listDestinations(root.queue))),
    );
    return this.workQueues.has(queue) && ![...clients.values()].some(consumesBoth);
  }

  private traceRouted(message: TrackedMessage): readonly CheckedJob[] {
    const jobs: CheckedJob[] = [];
    const homes = new Map<string, { readonly home: TrackedCopy; readonly copies: Set<TrackedCopy> }>();
    for (const root of this.listRoots(message)) {
      const path = new Set([root]);
      const found: TrackedCopy[] = [];
      let isRead = false;
      for (const copy of path) {
        const isStream = this.streams.has(copy.queue);
        const isConsumed = this.consumed.has(copy.queue);
        const isBack = copy.message !== message && message.copies.some(({ queue }) => queue === copy.queue);
        if (isStream && isConsumed && !isBack) jobs.push(...this.traceReaders(copy));
        isRead ||= isStream && isConsumed;
        const next = this.listNext(copy);
        if ((isConsumed && !isStream) || (this.linked.has(copy.queue) && next.length === 0)) found.push(copy);
        else for (const each of next) path.add(each);
      }
      for (const home of found.length > 0 || isRead ? found : [root]) {
        const key = message.attempts > 1 ? home.queue.replace(/@[^@]*$/, '') : home.queue;
        const { copies } = getOrInsert(homes, key, () => ({ home, copies: new Set<TrackedCopy>() }));
        const upstream = [...path].filter(
          (copy) =>
            !found.includes(copy) &&
            !this.streams.has(copy.queue) &&
            this.listDescendants(copy).includes(home),
        );
        for (const copy of [
          ...this.listDescendants(home, (next) => !this.servesOthers(next, home)),
          ...upstream,
        ])
          copies.add(copy);
      }
    }
    const all = [...homes.values()];
    return [...jobs, ...all.map(({ home, copies }) => this.judge(home, [...copies], all))];
  }

  private judge(
    home: TrackedCopy,
    reached: readonly TrackedCopy[],
    all: readonly { readonly home: TrackedCopy; readonly copies: ReadonlySet<TrackedCopy> }[],
  ): CheckedJob {
    if (this.streams.has(home.queue) && this.linked.has(home.queue) && this.locate(home).length > 0)
      return {
        message: home.message,
        min: 1,
        max: 1,
        processors: [],
        states: [this.wasPassedByLink(home) ? 'gone' : 'waiting'],
      };
    const isForeign = (copy: TrackedCopy): boolean =>
      copy.queue !== home.queue && all.some((job) => job.home.queue === copy.queue);
    const byQueue = new Map(
      [...groupBy(reached, ({ queue }) => queue)].map(([queue, copies]) => {
        const own = copies.filter((copy) => this.passedOn.get(copy.message)?.has(queue) !== true);
        const outcomes = own.map((copy) => this.replay(copy));
        const isFinished = outcomes.some((outcome) => outcome.successes.length > 0);
        const successes = isFinished ? outcomes.flatMap(({ completions }) => completions) : [];
        const isShared = queue !== home.queue && all.filter((job) => job.copies.has(copies[0]!)).length > 1;
        if (isForeign(copies[0]!)) return [copies[0]!, successes.slice(1, 2)] as const;
        return [copies[0]!, isShared ? successes.slice(0, 1) : successes] as const;
      }),
    );
    const atHome = [...byQueue].find(([{ queue }]) => queue === home.queue)![1];
    const [elsewhere = []] = [...byQueue]
      .filter(([copy]) => copy.queue !== home.queue && (atHome.length === 0 || !isForeign(copy)))
      .map(([, successes]) => successes)
      .toSorted((a, b) => b.length - a.length);
    const processors = [...atHome, ...elsewhere];
    const strays = this.listDescendants(home).filter((copy) =>
      all.every((job) => job.home.queue !== copy.queue && !job.copies.has(copy)),
    );
    if (processors.length === 1) processors.push(...strays.flatMap((copy) => this.replay(copy).successes));
    const copies = reached.filter((copy) => !isForeign(copy));
    const job = { message: home.message, min: 1, max: 1, processors };
    if (processors.length > 1) return { ...job, states: ['processed_repeatedly'] };
    // A job that was passed on to the home of another job is wherever the copies there are.
    const hasMovedOn = copies.every(
      (copy) =>
        this.listNext(copy).length > 0 && !this.linked.has(copy.queue) && this.locate(copy).length === 0,
    );
    const relevant = hasMovedOn ? reached : copies;
    if (processors.length === 1 || relevant.some((copy) => this.replay(copy).isRecognised))
      return { ...job, states: ['processed_once'] };
    const held = relevant.flatMap((copy) => this.locate(copy).map((state) => ({ state, copy })));
    if (held.length > 0) {
      const isActive = held.some(({ state, copy }) => state === 'waiting' && this.isServed(copy));
      const isReadable = held.some(({ state }) => state === 'waiting');
      const mayExpire = held.some(({ copy }) => this.mayExpireOnward(copy));
      if (isActive || !isReadable) return { ...job, states: ['waiting'] };
      return { ...job, states: mayExpire ? ['parked', 'waiting'] : ['parked'] };
    }
    // Nobody misses what was left for a subscriber that has gone for good.
    const isOptional = copies.some(
      ({ queue }) => this.deleted.has(queue) || queue.startsWith('amq.rabbitmq.reply-to'),
    );
    return { ...job, states: ['gone'], min: isOptional ? 0 : 1 };
  }

  /** True if a link has forwarded a later message of the same stream and publisher. */
  private wasPassedByLink({ queue, message }: TrackedCopy): boolean {
    return [...this.recording.attempts.moves.keys()].some(
      (each) =>
        each.queue === queue &&
        each.message.client === message.client &&
        each.message.sequence > message.sequence,
    );
  }

  private isCatchAll(queue: string): boolean {
    const { topology, source: file } = this.recording.scenario;
    return topology.bindings.some(
      ({ source, destination }) =>
        isNamed(queue, destination) && file.text.includes(`alternate-exchange: ${source}`),
    );
  }

  private isServed(copy: TrackedCopy): boolean {
    return (
      this.consumed.has(copy.queue) ||
      this.linked.has(copy.queue) ||
      (copy.isKeptDeadLetter && !copy.isDeadLetter)
    );
  }

  private mayExpireOnward({ queue }: TrackedCopy): boolean {
    return (
      this.routes.has(queue) ||
      /\.delay\.\d+/.test(queue) ||
      this.recording.scenario.source.text.includes('dead-letter-exchange')
    );
  }

  /** Where the copy is when the workloads end; empty if nobody has it. */
  private locate(copy: TrackedCopy): readonly ('waiting' | 'unreachable')[] {
    const { endUs, attempts } = this.recording;
    const endsLater = [
      ...copy.endings,
      ...(attempts.steps.get(copy) ?? []).filter(({ step }) => step === 'lost'),
    ];
    if (copy.drains > 0 || this.replay(copy).isInHand || endsLater.some(({ timeUs }) => timeUs > endUs))
      return ['waiting'];
    if (copy.destroyedUs > endUs && !copy.isFinished && copy.endings.length === 0) return ['waiting'];
    if (copy.holders.length === 0 || copy.isRemoved) return [];
    const fate = fateOfHeld(copy, this.recording, this.deleted.has(copy.queue));
    return fate === 'waiting' || fate === 'unreachable' ? [fate] : [];
  }

  /** Goes through the records of the consumers of a copy, or of one reader of a stream. */
  private replay(copy: TrackedCopy, reader?: string): Outcome {
    const successes: string[] = [];
    let unsent = 0;
    let inHand = 0;
    let isIdle = false;
    let isRecognised = false;
    let hasFailed = false;
    const steps = this.recording.attempts.steps.get(copy) ?? [];
    for (const { step, client } of steps.filter((each) => reader === undefined || each.client === reader)) {
      const spec = this.recording.clients.get(client);
      const isAuto = spec === undefined ? copy.isAutoAcked : 'ack' in spec && spec.ack === 'auto';
      const isHandedOver = step === 'delivered' && isAuto;
      const reportsWork = spec !== undefined && 'processingTime' in spec;
      if (step === 'early' || (isHandedOver && reportsWork)) inHand += 1;
      if (
        step === 'bulk' ||
        step === 'worked' ||
        (isHandedOver && !reportsWork) ||
        (step === 'acked' && !isIdle)
      )
        successes.push(client);
      if (step === 'output_unsent' && spec?.kind !== 'rpc') unsent += 1;
      if (step === 'skipped' && !isAuto) successes.pop();
      if (['worked', 'forgotten', 'deduplicated', 'skipped', 'republished'].includes(step))
        inHand = Math.max(0, inHand - 1);
      const neverFinishes = spec !== undefined && 'ack' in spec && spec.ack === 'never';
      hasFailed ||= step === 'forgotten' || step === 'skipped';
      isRecognised ||= step === 'deduplicated' && inHand === 0 && !hasFailed && !neverFinishes;
      if (step === 'acked') isIdle = false;
      isIdle ||= step === 'early' || step === 'idle' || (step === 'deduplicated' && !isAuto);
    }
    const owesOutput = unsent > 0 && unsent === successes.length;
    return {
      successes: owesOutput ? [] : successes,
      completions: successes,
      isRecognised: isRecognised && !owesOutput,
      isInHand: inHand > 0,
    };
  }

  private traceReaders(copy: TrackedCopy): readonly CheckedJob[] {
    const { queue, message } = copy;
    const readers = [...this.recording.clients].filter(([, spec]) =>
      listQueues(spec).some((name) => isNamed(queue, name)),
    );
    return readers.map(([client]): CheckedJob => {
      const republished = this.listDescendants(
        copy,
        (next) =>
          next.message.client === client &&
          this.recording.attempts.causes.get(next.message)?.isRetry === true,
      ).slice(1);
      const processors = [copy, ...republished].flatMap((each) => this.replay(each, client).successes);
      const job = { message, processors, min: 1, max: 1 };
      if (processors.length > 0)
        return { ...job, states: [processors.length > 1 ? 'processed_repeatedly' : 'processed_once'] };
      if (republished.length > 0) {
        const last = republished.at(-1)!;
        if (this.replay(last).successes.length > 0 && last.queue !== queue)
          return { ...job, states: ['processed_once'] };
        if (last.queue === queue) return { ...job, states: ['waiting', 'gone'] };
        return { ...job, states: this.locate(last).length === 0 ? ['gone'] : ['parked', 'waiting'] };
      }
      const { first, last, lastProcessed } = getOrInsert(
        this.positions,
        `${client} ${queue} ${message.client}`,
        () => {
          const own = this.recording.copies.filter(
            (each) => each.queue === queue && each.message.client === message.client,
          );
          const read = own.filter(({ deliveries }) => deliveries.some((each) => each.client === client));
          const sequences = (copies: readonly TrackedCopy[]) =>
            copies.map((each) => each.message.sequence).toSorted((a, b) => a - b);
          const done = read.filter((each) => this.replay(each, client).successes.length > 0);
          return {
            first: sequences(read)[0] ?? Infinity,
            last: sequences(read).at(-1) ?? -1,
            lastProcessed: sequences(done).at(-1) ?? -1,
          };
        },
      );
      const isSettled = this.recording.attempts.steps
        .get(copy)
        ?.some((each) => each.client === client && each.step === 'idle');
      const receivedUs = copy.deliveries.findLast((each) => each.client === client)?.timeUs ?? Infinity;
      const isJumpedOver = receivedUs === Infinity && first < message.sequence && message.sequence < last;
      const resumptions = this.recording
        .events('stream_resumed')
        .filter(({ fields }) => fields['workload'] === client && fields['queue'] === queue);
      const isAbandoned = resumptions.some(({ timeUs }) => isJumpedOver || timeUs > receivedUs);
      // No later delivery shows whether the reader resumed before or after this message.
      const mayBeSkipped = message.sequence > last && resumptions.length > 0;
      const isGone =
        this.locate(copy).length === 0 ||
        message.sequence < lastProcessed ||
        isSettled === true ||
        isAbandoned;
      const isUpstream =
        this.locate(copy).length === 0 &&
        message.copies.some(
          (each) =>
            !this.streams.has(each.queue) &&
            this.listDescendants(each).includes(copy) &&
            this.locate(each).length > 0,
        );
      // Where a reader begins depends on its offset and on when it attached.
      return {
        ...job,
        states: isGone && !isUpstream ? ['gone'] : ['waiting', ...(mayBeSkipped ? (['gone'] as const) : [])],
        min: message.sequence < first || this.deleted.has(queue) ? 0 : 1,
      };
    });
  }

  /** The jobs of subscribers whose queues the message did not reach. */
  private traceUnrouted(message: TrackedMessage, routed: number): readonly CheckedJob[] {
    const known = message.copies.some(({ queue }) => this.isCatchAll(queue)) ? 0 : routed;
    const most = this.mostSubscribers.get(message.client)!;
    const job = { message, processors: [] };
    if (message.copies.length > 0)
      return known < most &&
        (this.deleted.size > 0 || this.recording.events('queue_down', 'binding_removed').length > 0)
        ? [{ ...job, states: ['gone'], min: 0, max: most - known }]
        : [];
    if (message.isRolledBack) return [];
    const fate = fatesOf(this.recording).judgeMessage(message);
    const isCall = this.recording.attempts.calls.has(message);
    const missed = message.unroutable?.queue ?? '';
    const mayBeUnwanted = fate === 'unroutable' && (missed === '' || this.deleted.has(missed));
    const states = UNROUTED_STATES[fate] ?? ['gone'];
    return [
      {
        ...job,
        states,
        min: mayBeUnwanted && !isCall ? 0 : 1,
        max: Math.max(most, this.recording.clients.size),
      },
    ];
  }

  private addPublisherView(job: CheckedJob): CheckedJob {
    const { message, states } = job;
    const { attempts, endUs } = this.recording;
    const call = attempts.calls.get(message);
    const has = (record: string): boolean => (call?.get(record) ?? Infinity) <= endUs;
    const isProcessed = states[0]!.startsWith('processed');
    if (has('call_timed_out') || has('call_failed')) return { ...job, states: ['refused'] };
    if (has('call_answered')) return isProcessed ? job : { ...job, states: ['processed_once'] };
    if (call !== undefined && isProcessed) return { ...job, states: ['waiting'], processors: [] };
    const spec = this.recording.clients.get(message.client);
    const output = spec !== undefined && 'publish' in spec ? spec.publish : spec;
    const awaitsConfirm =
      output === undefined
        ? message.nacks > 0
        : ('confirms' in output && output.confirms === true) ||
          ('transaction' in output && !!output.transaction);
    if (states.includes('gone') && wasInFlightAtEnd(message, this.recording))
      return { ...job, states: ['waiting', 'refused', 'gone'] };
    let known = states;
    if (awaitsConfirm && message.confirmedUs === null) {
      known = states.map((state) => (state === 'gone' ? 'refused' : state));
      if (
        message.nacks > 0 &&
        states.includes('waiting') &&
        message.copies.every(({ drains }) => drains === 0)
      )
        known = [...known, 'refused'];
    }
    if (output === undefined && message.confirmedUs === null && states.includes('gone'))
      known = ['gone', 'refused'];
    if (message.returns > 0 && known.includes('gone'))
      known = message.copies.some(({ storedUs }) => storedUs !== null) ? [...known, 'refused'] : ['refused'];
    // A service that gets no confirm processes its input again.
    const isRetried =
      awaitsConfirm &&
      spec !== undefined &&
      'ack' in spec &&
      spec.ack !== 'auto' &&
      known.includes('refused');
    // The last attempt shares the fate of that input.
    if (isRetried) known = [...known, 'waiting', 'gone'];
    // Any other service acknowledges its input, so a refused output is lost, unless an alarm still holds it.
    else if (spec !== undefined && 'ack' in spec && known.includes('refused')) known = [...known, 'gone'];
    // Without confirms, a redelivery of the input can replace a lost output, too.
    const isReplaceable =
      spec?.kind === 'service' &&
      known.includes('gone') &&
      message.confirmedUs === null &&
      message.copies.every(({ deliveries }) => deliveries.length === 0);
    if (isReplaceable) known = [...known, 'waiting'];
    const mayBeSurplus =
      (known.includes('gone') || known.includes('refused')) &&
      (this.outputs.get(this.nameWork(message)) ?? 0) > 1;
    return {
      ...job,
      states: [...new Set(known)],
      min: isRetried || isReplaceable || mayBeSurplus ? 0 : job.min,
    };
  }

  /** The root of a message and the services that it has passed, which all outputs for one input share. */
  private nameWork(message: TrackedMessage): string {
    const known = this.work.get(message);
    return known ?? `${message.client}-${message.sequence}`;
  }

  private countOutputs(): void {
    const { attempts, clients } = this.recording;
    // Short names keep the keys of a loop from growing.
    const names = new Map<string, string>();
    for (const [message, { cause, isRetry }] of attempts.causes) {
      const input = this.nameWork(cause);
      const key = `${input} ${clients.get(message.client)?.name}`;
      const name = isRetry ? input : getOrInsert(names, key, () => `#${names.size}`);
      this.work.set(message, name);
      if (!isRetry) this.outputs.set(name, (this.outputs.get(name) ?? 0) + 1);
    }
  }
}

function listQueues(spec: Workload): readonly string[] {
  return 'role' in spec && spec.role === 'client' ? [] : getWorkloadQueues({ ...spec, numbered: undefined });
}

function isNamed(queue: string, name: string): boolean {
  return (
    queue
      .replace(/@[^@]*$/, '')
      .split('/')
      .at(-1) === name || queue === name
  );
}

/** The queues of consumers that may never have been able to subscribe. */
function listPlannedQueues({ clients, scenario }: RunRecording): readonly string[] {
  const clusters = new Map(scenario.nodes.map(({ name, cluster }) => [name, cluster]));
  for (const { name, servers } of scenario.proxies) clusters.set(name, clusters.get(servers[0]!));
  const firstCluster = scenario.nodes[0]!.cluster;
  return [...clients.values()].flatMap((spec) => {
    const cluster = clusters.get(spec.via[0]!.name) ?? firstCluster;
    const vhost = spec.vhost === undefined || spec.vhost === '/' ? '' : `${spec.vhost}/`;
    return listQueues(spec).map(
      (queue) => `${vhost}${queue}${cluster === firstCluster ? '' : `@${cluster}`}`,
    );
  });
}
