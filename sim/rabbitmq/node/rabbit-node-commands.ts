/**
 * The commands of operators to a node. A command line tool on the node's host reads and changes the node, its broker
 * and its metadata through this class.
 */
import { closeListedConnections, type ClosingRequest } from '../broker/access/connection-tracking.ts';
import { notePurgeRequest } from '../broker/removal-records.ts';
import { isBeingDrained } from '../broker/connections/maintenance.ts';
import type { ProcessConfig } from '../broker/node-context.ts';
import { clearPolicy, listPolicies, setPolicy, type PolicyRecord } from '../broker/policies/policies.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import type { MonitorStatus } from '../partitions/autoheal.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { NODE_MONITOR } from '../partitions/port.ts';
import { cancelSyncQueue, syncQueue } from '../queues/mirrored/operator-calls.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import type { Limit } from '../../catalog/versions/defaults.ts';
import { ApplicationCommands, type Public } from './application-commands.ts';
import { mayJoin } from './boot-gate.ts';
import type { LinkStatus } from './links/link-context.ts';
import type { NodeLinks } from './links/links.ts';
import { components, listParameters, type ParameterKey, type ParameterRecord } from './links/parameters.ts';
import { listNewerKeys } from './links/parameter-values.ts';
import type { MembershipCommands } from './metadata-store.ts';
import type { Answered, ClusterStatus, Done, NodeType, QueueInfo, Refusal } from './node-commands.ts';
import { createMembershipCommands } from './parts.ts';
import { askQueues, listKnownQueues } from './queue-info.ts';
import { RabbitDeclarations } from './rabbit-declarations.ts';
import { RabbitFeatureFlags } from './rabbit-feature-flags.ts';
import { RabbitMaintenance, RabbitStreams } from './rabbit-maintenance.ts';
import type { RabbitNode } from './rabbit-node.ts';
import { RabbitUsers, RabbitVirtualHosts } from './rabbit-virtual-hosts.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';

const { CLU_30, CLU_38 } = rulesByName;

/** The commands as the tools see them. */
export type NodeCommands = Public<RabbitNodeCommands>;

export class RabbitNodeCommands extends ApplicationCommands {
  readonly membership: MembershipCommands;
  readonly maintenance: Public<RabbitMaintenance> = new RabbitMaintenance(this.node, this.because);
  readonly streams: Public<RabbitStreams> = new RabbitStreams(this.node, this.because);
  readonly virtualHosts: Public<RabbitVirtualHosts> = new RabbitVirtualHosts(this.node, this.because);
  readonly users: Public<RabbitUsers> = new RabbitUsers(this.node, this.because);
  readonly declarations: Public<RabbitDeclarations> = new RabbitDeclarations(this.node, this.because);
  readonly links: Public<RabbitLinks> = new RabbitLinks(this.node, this.because);
  readonly featureFlags: Public<RabbitFeatureFlags> = new RabbitFeatureFlags(this.node, this.because);

  constructor(node: RabbitNode, markRule: (rule: { readonly index: number }) => void) {
    const { because } = node.simulation;
    super(node, because);
    this.membership = createMembershipCommands(node.store, node, { markRule, because });
  }

  /** The settings of the node that change a tool's answer. */
  get config(): Partial<
    Pick<ProcessConfig, 'deniedFeatures' | 'defaultQueueType' | 'deniesMirroring' | 'hasConsumerTimeouts'>
  > {
    return this.node.settings.config;
  }

  /** The short name of the node. */
  get name(): string {
    return this.node.name;
  }

  /** The state of the VM for a tool on its host, which waits for a frozen VM and fails if the VM is down. */
  vmState(): 'running' | 'frozen' | 'down' {
    const { vm } = this.node;
    if (vm === null) return 'down';
    return vm.isFrozen ? 'frozen' : 'running';
  }

  /** Calls `lost` if the VM ends while a tool waits for its answer (CLU-38). Returns a function that ends the wait. */
  awaitAnswer(lost: () => void): () => void {
    const { vm } = this.node;
    if (vm === null) return () => {};
    let isAnswered = false;
    const unwatch = this.node.watchVm(() => {
      if (isAnswered) return;
      vm.markRule(CLU_38);
      lost();
    });
    return () => {
      isAnswered = true;
      unwatch();
    };
  }

  /** `rabbit:is_running/0`. False also while the application boots, stops or is paused. */
  isAppRunning(): boolean {
    return this.node.application?.isUp === true;
  }

  /** False while the application boots or is paused, because it would then come up by itself. */
  isAppStopped(): boolean {
    return this.node.state === 'stopped';
  }

  /** The type of the node according to the schema on its disk. */
  nodeType(): NodeType {
    return this.node.store.members().find((member) => member.name === this.node.name)?.type ?? 'disc';
  }

  startApp(done: Done): void {
    if (this.membership.forgetsEarlyStarts && this.node.isStopping) {
      const { simulation } = this.node.vm!;
      const askedAtUs = simulation.nowUs;
      return this.node.onceSettled(() => {
        const waitedMs = Math.round((simulation.nowUs - askedAtUs) / 1_000);
        done({ reason: 'stopped_meanwhile', detail: String(waitedMs) });
      });
    }
    const started = (error: string | null): void => {
      const reason = error === 'nodedown' ? error : 'boot_failed';
      done(error === null ? null : { reason, detail: error });
    };
    this.node.startApplication('start_app', started, this.because);
  }

  stopApp(done: Done): void {
    if (this.node.vm === null) done({ reason: 'nodedown' });
    else this.node.stopApplication('stop_app', () => done(null), this.because);
  }

  /** Stops the application, then the VM. */
  stopAndHalt(done: Done): void {
    if (this.node.vm === null) done({ reason: 'nodedown' });
    else this.node.stop(() => done(null), this.because);
  }

  /** Joins a cluster, if the feature flags of both sides allow it. The answer is true for a node that was a member. */
  joinCluster(target: string, type: NodeType, done: Answered<boolean>): void {
    if (mayJoin(this.node, target)) this.membership.join(target, type, done);
    else done({ reason: 'incompatible_feature_flags' }, false);
  }

  // --- the broker ------------------------------------------------------------------------------------------

  /** Changes a limit until the next start of the application. */
  setResourceLimit(resource: 'memory' | 'disk', limit: Limit, done: Done): void {
    const { application } = this.node;
    application?.resourceMonitors.setLimit(resource, limit, this.because);
    done(application === null ? { reason: 'nodedown' } : null);
  }

  /** Enables or disables the delayed message plugin. Returns false if that changes nothing. */
  switchDelayPlugin(isEnabled: boolean): boolean {
    const { delayPlugin, application } = this.node;
    if (delayPlugin.isEnabled === isEnabled) return false;
    if (isEnabled) delayPlugin.enable(application?.isUp === true ? application.broker : null);
    else delayPlugin.disable(this.because);
    return true;
  }

  /** The answer is the number of connections. */
  closeConnections(request: ClosingRequest, done: Answered<number>): void {
    this.ask(done, 0, (context, steps, answer) => closeListedConnections(context, steps, request, answer));
  }

  setPolicy(policy: PolicyRecord, done: Done): void {
    // `rabbitmqctl` has no message for a timeout here and shows the error as it is.
    const shown = (refusal: Refusal | null): void =>
      done(
        refusal?.reason === 'metadata_timeout'
          ? { reason: 'invalid', detail: '{:error, :timeout}' }
          : refusal,
      );
    this.change(shown, (context, steps, over) => setPolicy(context, steps, policy, over), {
      vhost: policy.vhost,
    });
  }

  clearPolicy(policy: Pick<PolicyRecord, 'vhost' | 'name' | 'operator'>, done: Done): void {
    this.run(done, (context, steps, over) =>
      clearPolicy(context, steps, policy, (found) => over(found ? null : { reason: 'no_such_policy' })),
    );
  }

  /** Removes all mirroring keys from the policies. A policy without any other key is deleted (U-45). */
  removeMirroring(done: Done): void {
    this.change(done, (context, steps, over) => {
      const { database } = context;
      const mirroring = [...listPolicies(database), ...listPolicies(database, true)].filter(
        ({ definition }) => definition['ha-mode'] !== undefined,
      );
      const removeMirroring = (policy: PolicyRecord, next: () => void): void => {
        const definition = omitMirroringKeys(policy.definition);
        if (Object.keys(definition).length === 0) clearPolicy(context, steps, policy, next);
        else setPolicy(context, steps, { ...policy, definition }, next);
      };
      inTurn(mirroring, removeMirroring, over);
    });
  }

  syncQueue(vhost: string, queue: string, done: Done): void {
    this.onQueue(toResourceName(vhost, queue), done, undefined, (record, _type, _context, steps, answer) => {
      const refuse = (): void => answer(undefined, { reason: 'not_mirrored' });
      if (record.type !== 'classic') refuse();
      else syncQueue(steps, record, (outcome) => (outcome === 'not_mirrored' ? refuse() : answer(undefined)));
    });
  }

  cancelSyncQueue(vhost: string, queue: string, done: Done): void {
    this.onQueue(toResourceName(vhost, queue), done, undefined, (record, _type, _context, steps, answer) => {
      if (record.type === 'classic') cancelSyncQueue(steps, record, () => answer(undefined));
      else answer(undefined, { reason: 'not_mirrored' });
    });
  }

  /** The answer is the number of messages that the queue had. */
  deleteQueue(
    vhost: string,
    queue: string,
    options: { readonly ifUnused: boolean; readonly ifEmpty: boolean },
    done: Answered<number>,
  ): void {
    this.onQueue(toResourceName(vhost, queue), done, 0, (record, type, context, steps, answer) => {
      notePurgeRequest(context, steps, record.name);
      type.delete(context, steps, record, options, (outcome) => {
        if (outcome === 'retry') answer(0, { reason: 'not_found' });
        else if ('messageCount' in outcome) answer(outcome.messageCount);
        else if (outcome.code === 540) answer(0, { reason: 'not_implemented', detail: outcome.text });
        else if (outcome.reason !== undefined) answer(0, { reason: outcome.reason });
        else answer(0, { reason: 'not_deleted', detail: outcome.text });
      });
    });
  }

  purgeQueue(vhost: string, queue: string, done: Done): void {
    this.onQueue(toResourceName(vhost, queue), done, undefined, (record, type, context, steps, answer) => {
      notePurgeRequest(context, steps, record.name);
      type.purge(context, steps, record, (count) => {
        // A refusal with an error code means that this type of queue cannot be purged at all.
        const reason = count === 'retry' ? 'not_found' : 'not_supported';
        answer(undefined, typeof count === 'number' ? null : { reason });
      });
    });
  }

  clusterStatus(done: Answered<ClusterStatus | null>): void {
    const { application, vm, store, settings } = this.node;
    if (vm === null) return done({ reason: 'nodedown' }, null);
    const schema = store.members();
    const database = application?.context.database;
    const runningNodes = database?.runningNodes() ?? [];
    const peersApart = application?.isUp === true ? application.listPeersApart() : [];
    const named = (type: NodeType): string[] =>
      schema.filter((member) => member.type === type).map(({ name }) => name);
    const partitions: { node: string; peers: readonly string[] }[] = [];
    const steps = new TaskProcess(vm, 'rabbitmqctl_worker');
    const ask = (node: string, next: () => void): void => {
      const reply = ({ partitions: peers }: MonitorStatus): void => {
        if (peers.length > 0) partitions.push({ node, peers });
        if (peersApart.includes(node)) {
          vm.markRule(CLU_30);
          runningNodes.push(node);
        }
        next();
      };
      steps.call({ node, name: NODE_MONITOR }, { type: 'status' }, { reply, failed: next });
    };
    inTurn([...runningNodes, ...peersApart], ask, () => {
      steps.finish();
      done(null, {
        clusterName: settings.clusterName,
        discNodes: named('disc'),
        ramNodes: named('ram'),
        runningNodes,
        alarms: application?.broker.alarms.list() ?? [],
        partitions,
        underMaintenance: runningNodes.filter((running) => isBeingDrained(database!, running)),
      });
    });
  }

  /** Lists queues on running nodes first, then the others. `done` is not called while a queue does not answer. */
  listQueues(vhost: string, done: Answered<readonly QueueInfo[]>): void {
    this.ask(done, [], (context, steps, answer) =>
      askQueues(context, steps, listKnownQueues(context, vhost), answer),
    );
  }
}

class RabbitLinks extends ApplicationCommands {
  /** Sets a parameter of shovels or federation. The value has been checked before. */
  setParameter(parameter: ParameterRecord, done: Done): void {
    const { config } = this.node.settings;
    const unknown = listNewerKeys(parameter.component, parameter.value).find(({ needs }) => !config[needs]);
    if (unknown !== undefined)
      return done({ reason: 'invalid', detail: `this release has no key "${unknown.key}"` });
    this.changeLinks(parameter, done, (links, steps, settle) =>
      links.set(steps, parameter, () => settle(true)),
    );
  }

  /** If the parameter does not exist, the refusal is `no_such_policy`: RabbitMQ stores policies as parameters, too. */
  clearParameter(parameter: ParameterKey, done: Done): void {
    this.changeLinks(parameter, done, (links, steps, settle) => links.clear(steps, parameter, settle));
  }

  listParameters(vhost: string, done: Answered<readonly ParameterRecord[]>): void {
    this.read(
      done,
      ({ database }) => components.flatMap((component) => listParameters(database, component, vhost)),
      { vhost },
    );
  }

  /** The status of the links that run on this node. */
  linkStatus(kind: LinkStatus['kind'], done: Answered<readonly LinkStatus[]>): void {
    this.read(done, () => this.node.application?.links?.status(kind) ?? []);
  }

  private changeLinks(
    { vhost }: ParameterKey,
    done: Done,
    work: (links: NodeLinks, steps: TaskProcess, settle: (found: boolean) => void) => void,
  ): void {
    this.run(
      done,
      (_context, steps, over) => {
        const links = this.node.application?.links;
        const settle = (found: boolean): void => over(found ? null : { reason: 'no_such_policy' });
        if (links === undefined) settle(false);
        else work(links, steps, settle);
      },
      { vhost },
    );
  }
}

function omitMirroringKeys(definition: PolicyRecord['definition']): PolicyRecord['definition'] {
  return Object.fromEntries(Object.entries(definition).filter(([key]) => !key.startsWith('ha-')));
}
