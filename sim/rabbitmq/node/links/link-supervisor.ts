/**
 * The supervisor of a shovel, or of all links of one federated exchange or queue (`supervisor2` with a delay). Its
 * first restart is immediate. Each later one, of whichever link, waits for that link's delay (BRK-91).
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { DownMessage, ExitReason, Message } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { allAtOnce } from '../../../kernel/callbacks.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { cite, Wait } from '../../../world/records/reasons.ts';

export interface LinkRestart {
  /** `permanent`: always restarted. `transient`: restarted unless it ended in order. `temporary`: never restarted. */
  readonly kind: 'permanent' | 'transient' | 'temporary';
  readonly delayUs: number;
}

export interface LinkSpec {
  /** The link's name in the journal. */
  readonly name: string;
  /** The name of the upstream. A shovel has none. */
  readonly upstream?: string;
  readonly restart: LinkRestart;
  startWorker(): ErlangProcess;
  /** Called when the link has ended and will not be restarted. */
  ended(supervisor: LinkSupervisor, reason: ExitReason): void;
}

interface SupervisedLink {
  readonly spec: LinkSpec;
  readonly wait: Wait;
  /** Those who wait for the worker to stop. */
  readonly whenStopped: (() => void)[];
  worker: ErlangProcess | undefined;
  timer: EventHandle;
}

interface RestartLink extends Message<'restart'> {
  readonly link: SupervisedLink;
}

const IN_ORDER: readonly ExitReason[] = ['normal', 'shutdown', 'heartbeat_timeout'];

export class LinkSupervisor extends ErlangProcess<RestartLink | DownMessage> {
  private readonly children = new Set<SupervisedLink>();
  private hasRestarted = false;
  private isStopping = false;

  constructor(vm: Vm, name: string, specs: readonly LinkSpec[]) {
    super(vm, name);
    for (const spec of specs) this.add(spec);
  }

  listWorkers(): ErlangProcess[] {
    return [...this.children].flatMap(({ worker }) => worker ?? []);
  }

  /** Stops the links to `upstream`, or all if it is null, and then starts those of `specs` in their place. */
  replace(
    upstream: string | null,
    specs: readonly LinkSpec[],
    because: RecordNumber,
    done: () => void,
  ): void {
    const isAffected = (spec: LinkSpec): boolean => upstream === null || spec.upstream === upstream;
    allAtOnce(
      [...this.children].filter(({ spec }) => isAffected(spec)),
      (link, stopped) => this.stop(link, 'shutdown', because, stopped),
      () => {
        if (!this.isStopping) for (const spec of specs.filter(isAffected)) this.add(spec);
        done();
      },
    );
  }

  private add(spec: LinkSpec): void {
    const wait = new Wait(this.vm.simulation.journal, 'link', spec.name);
    const link: SupervisedLink = { spec, wait, whenStopped: [], worker: undefined, timer: 0 };
    this.children.add(link);
    this.start(link);
  }

  private start(link: SupervisedLink): void {
    link.wait.end();
    link.timer = 0;
    link.worker = link.spec.startWorker();
    this.monitor(link.worker.pid);
  }

  private stop(link: SupervisedLink, reason: ExitReason, because: RecordNumber, done: () => void): void {
    this.cancelTimer(link.timer);
    link.whenStopped.push(done);
    if (link.worker === undefined) return this.remove(link, reason);
    this.vm.why.noteRequest(link.worker, because);
    link.worker.shutdown(reason);
  }

  private remove(link: SupervisedLink, reason: ExitReason): void {
    this.children.delete(link);
    link.spec.ended(this, reason);
    for (const done of link.whenStopped) done();
  }

  protected handleMessage(message: RestartLink | DownMessage): void {
    if (message.type === 'restart') {
      if (this.children.has(message.link)) this.start(message.link);
      return;
    }
    const link = [...this.children].find(({ worker }) => worker?.pid === message.target)!;
    this.workerEnded(link, message.reason);
  }

  private workerEnded(link: SupervisedLink, reason: ExitReason): void {
    const because = this.vm.why.ended(link.worker!);
    link.worker = undefined;
    const { kind, delayUs } = link.spec.restart;
    if (link.whenStopped.length > 0) this.remove(link, 'shutdown');
    else if (reason === 'autodelete') this.remove(link, reason);
    else if (kind === 'temporary' || (kind === 'transient' && IN_ORDER.includes(reason))) {
      if (kind === 'temporary') this.beginWait(link, 'no_restart', because);
      this.remove(link, reason);
    } else if (this.hasRestarted) {
      this.beginWait(link, 'restart', because);
      link.timer = this.startTimer(delayUs, { type: 'restart', link });
    } else {
      this.hasRestarted = true;
      this.start(link);
    }
  }

  private beginWait(
    { spec, wait }: SupervisedLink,
    kind: 'restart' | 'no_restart',
    because: RecordNumber,
  ): void {
    const settings = { 'reconnect-delay': spec.restart.delayUs / 1_000_000 };
    cite(this.vm.simulation.journal, wait.begin(kind, because), 'link', spec.name, settings);
  }

  /** Ends the workers first, so that they close their connections. */
  protected override onShutdown(reason: ExitReason): void {
    this.isStopping = true;
    allAtOnce(
      [...this.children],
      (link, stopped) => this.stop(link, reason, this.vm.why.acts(this), stopped),
      () => this.exit(reason),
    );
  }
}
