/** The questions and orders of an operator to a node, as data, so that a recorded run can repeat them. */
import type { AccessLimits } from '../../../rabbitmq/broker/access/virtual-hosts.ts';
import type { BindingRecord } from '../../../rabbitmq/broker/routing/binding.ts';
import type { ClusterStatus, FlagRow, QueueInfo, Refusal } from '../../../rabbitmq/node/node-commands.ts';
import type { ExchangeRecord } from '../../../rabbitmq/broker/routing/exchange.ts';
import type { NodeCommands } from '../../../rabbitmq/node/rabbit-node-commands.ts';
import type { ParameterKey, ParameterRecord } from '../../../rabbitmq/node/links/parameters.ts';
import type { PermissionSpec } from '../../../rabbitmq/broker/access/access.ts';
import type { TopicPermissionSpec } from '../../../rabbitmq/broker/access/topic-access.ts';
import type { UserSpec } from '../../../rabbitmq/broker/access/users.ts';
import { validatePolicy } from '../../../rabbitmq/node/operator/policy-validation.ts';
import { PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import type { PolicyRecord } from '../../../rabbitmq/broker/policies/policies.ts';

/** Called once. Without a refusal, `value` is the answer; orders have none. */
export type AnsweredWith<Value> = (refusal: Refusal | null, value?: Value) => void;

/** A question is about one virtual host, or `vhost` has no meaning. `given` has everything else. */
type Ask<Value, Given = undefined> = (
  control: NodeCommands,
  vhost: string,
  given: Given,
  done: AnsweredWith<Value>,
) => void;

interface LimitsOf {
  readonly kind: 'vhost' | 'user';
  readonly subject: string;
  readonly limits: AccessLimits;
}

/** A queue as `list_queues` reports it, with nodes in place of processes. */
export interface ListedQueue extends Omit<
  QueueInfo,
  'pid' | 'ownerPid' | 'slavePids' | 'synchronisedSlavePids'
> {
  /** The node of the queue's process, if it has one. */
  readonly node: string | null;
  readonly mirrors: readonly string[];
  readonly synchronisedMirrors: readonly string[];
}

interface ManagementQueries {
  readonly status: Ask<ClusterStatus | null>;
  readonly vhosts: Ask<readonly string[]>;
  readonly queues: Ask<readonly ListedQueue[]>;
  readonly exchanges: Ask<readonly ExchangeRecord[]>;
  readonly bindings: Ask<readonly BindingRecord[]>;
  readonly policies: Ask<readonly PolicyRecord[]>;
  readonly operatorPolicies: Ask<readonly PolicyRecord[]>;
  readonly parameters: Ask<readonly ParameterRecord[]>;
  readonly permissions: Ask<readonly PermissionSpec[]>;
  readonly topicPermissions: Ask<readonly TopicPermissionSpec[]>;
  readonly users: Ask<readonly UserSpec[]>;
  readonly limits: Ask<readonly (readonly [string, AccessLimits])[], { readonly kind: 'vhost' | 'user' }>;
  readonly featureFlags: Ask<readonly FlagRow[]>;

  readonly addVhost: Ask<void>;
  readonly deleteVhost: Ask<void>;
  readonly setDefaultQueueType: Ask<void, { readonly type: string }>;
  readonly putUser: Ask<void, UserSpec>;
  readonly deleteUser: Ask<void, { readonly name: string }>;
  readonly setPermission: Ask<void, { readonly user: string; readonly permission: PermissionSpec | null }>;
  readonly setTopicPermission: Ask<void, TopicPermissionSpec>;
  readonly clearTopicPermissions: Ask<void, { readonly user: string }>;
  readonly setLimits: Ask<void, LimitsOf>;
  readonly setPolicy: Ask<void, PolicyRecord>;
  readonly clearPolicy: Ask<void, { readonly name: string; readonly operator?: true }>;
  readonly setParameter: Ask<void, ParameterRecord>;
  readonly clearParameter: Ask<void, ParameterKey>;
  readonly syncQueue: Ask<void, { readonly queue: string; readonly cancels: boolean }>;
}

/** The name of a question or an order. */
export type ManagementQuery = keyof ManagementQueries;
/** What a question needs besides its virtual host; undefined if nothing. */
export type GivenTo<Name extends ManagementQuery> = Parameters<ManagementQueries[Name]>[2];
/** The answer to a question. */
export type AnswerTo<Name extends ManagementQuery> = NonNullable<
  Parameters<Parameters<ManagementQueries[Name]>[3]>[1]
>;

const questions: ManagementQueries = {
  status: (control, _vhost, _given, done) => control.clusterStatus(done),
  vhosts: (control, _vhost, _given, done) => control.virtualHosts.list(done),
  queues: (control, vhost, _given, done) =>
    control.listQueues(vhost, (refusal, queues) => done(refusal, queues.map(toListedQueue))),
  exchanges: (control, vhost, _given, done) => control.virtualHosts.listExchanges(vhost, done),
  bindings: (control, vhost, _given, done) => control.virtualHosts.listBindings(vhost, done),
  policies: (control, vhost, _given, done) => control.virtualHosts.listPolicies(vhost, done),
  operatorPolicies: (control, vhost, _given, done) => control.virtualHosts.listPolicies(vhost, done, true),
  parameters: (control, vhost, _given, done) => control.links.listParameters(vhost, done),
  permissions: (control, vhost, _given, done) => control.virtualHosts.listPermissions(vhost, done),
  topicPermissions: (control, vhost, _given, done) => control.virtualHosts.listTopicPermissions(vhost, done),
  users: (control, _vhost, _given, done) => control.users.list(done),
  limits: (control, _vhost, { kind }, done) => control.virtualHosts.listLimits(kind, done),
  featureFlags: (control, _vhost, _given, done) =>
    control.isAppRunning() ? done(null, control.featureFlags.list()) : done({ reason: 'nodedown' }),

  addVhost: (control, vhost, _given, done) => control.virtualHosts.add(vhost, done),
  deleteVhost: (control, vhost, _given, done) => control.virtualHosts.delete(vhost, done),
  setDefaultQueueType: (control, vhost, { type }, done) =>
    control.virtualHosts.setDefaultQueueType(vhost, type, done),
  putUser: ({ users }, _vhost, { name, tags }, done) =>
    users.add(name, (refusal) => {
      if (refusal === null || refusal.reason === 'user_already_exists') users.setTags(name, tags, done);
      else done(refusal);
    }),
  deleteUser: (control, _vhost, { name }, done) => control.users.delete(name, done),
  setPermission: (control, vhost, { user, permission }, done) =>
    control.virtualHosts.setPermission(vhost, user, permission, done),
  setTopicPermission: (control, _vhost, permission, done) =>
    control.virtualHosts.setTopicPermission(permission, done),
  clearTopicPermissions: (control, vhost, { user }, done) =>
    control.virtualHosts.clearTopicPermissions(vhost, user, null, done),
  setLimits: (control, _vhost, { kind, subject, limits }, done) =>
    control.virtualHosts.setLimits(kind, subject, limits, done),
  setPolicy: (control, _vhost, policy, done) => {
    const { pattern, definition, operator = false } = policy;
    const problem = validatePolicy(pattern, definition, operator, control.config);
    if (problem === null) control.setPolicy(policy, done);
    else {
      const complaint = problem instanceof PatternError ? problem.message : problem;
      done({ reason: 'invalid', detail: `Validation failed\n\n${complaint}\n` });
    }
  },
  clearPolicy: (control, vhost, policy, done) => control.clearPolicy({ vhost, ...policy }, done),
  setParameter: (control, _vhost, parameter, done) => control.links.setParameter(parameter, done),
  clearParameter: (control, _vhost, parameter, done) => control.links.clearParameter(parameter, done),
  syncQueue: (control, vhost, { queue, cancels }, done) =>
    cancels ? control.cancelSyncQueue(vhost, queue, done) : control.syncQueue(vhost, queue, done),
};

function toListedQueue({
  pid,
  ownerPid: _owner,
  slavePids,
  synchronisedSlavePids,
  ...queue
}: QueueInfo): ListedQueue {
  return {
    ...queue,
    node: pid?.node ?? null,
    mirrors: slavePids.map(({ node }) => node),
    synchronisedMirrors: synchronisedSlavePids.map(({ node }) => node),
  };
}

/** A question or an order as JSON data. */
export interface NodeQuestion {
  readonly question: ManagementQuery;
  readonly vhost: string;
  readonly given?: GivenTo<ManagementQuery>;
}

export function askNode(
  control: NodeCommands,
  { question, vhost, given }: NodeQuestion,
  done: AnsweredWith<unknown>,
): void {
  const ask = questions[question] as Ask<unknown, unknown>;
  ask(control, vhost, given, done);
}
