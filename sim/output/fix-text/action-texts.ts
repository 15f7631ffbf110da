/** The instruction and the label for each kind of edit, and the clause for each kind of drawback. */
import type { Statement } from '../../analysis/result/statement.ts';
import { formatShortList, list, quote, quoteFew } from '../../text/phrases.ts';
import type {
  ActionSubjects,
  ConversionDetails,
  DrawbackSubjects,
  UpgradeRoute,
} from '../../fixes/edits/edit-kinds.ts';
import { createDescriber } from '../words/statement-texts.ts';
import { describeSetting, pickText } from './setting-texts.ts';
import { toMap } from '../../scenario/text/document.ts';

export interface ActionText {
  /** The change as a noun: `prefetch: 1`. */
  readonly label: string;
  /** In lower case. `{name}` stands for the entries, and `{one|several}` agrees with them. */
  readonly instruction: string;
}

const ENTRY_NOUNS: Readonly<Record<string, string>> = {
  'policies.+': 'policy',
  'queues.+': 'queue',
  'exchanges.+': 'exchange',
  'bindings.+': 'binding',
};

const AT_LEAST_ONCE = 'at-least-once dead-lettering';
const DEAD_LETTER_QUEUE = 'a dead-letter queue';
const QUEUE_NAMES_MAX = 10;

const ACTION_TEXTS: {
  readonly [Kind in keyof ActionSubjects]: (...subjects: ActionSubjects[Kind]) => ActionText;
} = {
  setting: describeSetting,
  declarations: (action, { isOfClient, isRepeated }) => {
    const { label, instruction } = describeAction(action);
    const scoped = isOfClient
      ? instruction.replace('{name}', 'the queues that {name} {declares|declare}')
      : instruction;
    return { label, instruction: scoped + (isRepeated ? ' in every declaration' : '') };
  },
  given: () => ({ label: 'the given fix', instruction: 'apply the given fix' }),
  restore: ({ path, value }) => {
    const { name, destination } = toMap(value);
    const label = `the ${ENTRY_NOUNS[path]} ${name === undefined ? 'to ' : ''}${JSON.stringify(name ?? destination)}`;
    return { label, instruction: `restore ${label}` };
  },

  conversion: (action, details) => {
    const { label, instruction } = describeAction(action);
    return { label, instruction: instruction + remarkOnConversion(details) };
  },
  atLeastOnceConversion: (action) => ({
    label: AT_LEAST_ONCE,
    instruction: `${describeAction(action).instruction} with ${AT_LEAST_ONCE}`,
  }),
  atLeastOnce: () => give(AT_LEAST_ONCE),
  mirrors: () => ({
    label: 'mirrors',
    instruction: 'mirror {name} on all nodes, with automatic synchronisation',
  }),
  replicas: (count) => give(`${count} replicas`),
  deadLetterQueue: () => give(DEAD_LETTER_QUEUE),
  deliveryLimit: (limit, addsQueue) => ({
    label: `delivery-limit: ${limit}${addsQueue ? `, ${DEAD_LETTER_QUEUE}` : ''}`,
    instruction: `limit {name} to ${limit} redeliveries${addsQueue ? ` with ${DEAD_LETTER_QUEUE}` : ''}`,
  }),
  deliveryLimitArgument: (limit) => ({
    label: `x-delivery-limit: ${limit}`,
    instruction: `limit {name} to ${limit} redeliveries`,
  }),
  delayQueues: () => ({
    label: 'delay queues',
    instruction: 'replace the plugin behind {name} with delay queues of quorum type',
  }),
  binding: (exchange, key) => ({
    label: `a binding with the key "${key}"`,
    instruction: `bind {name} to "${exchange}" with the key "${key}"`,
  }),
  predeclaredQueue: () => ({
    label: 'a predeclared queue',
    instruction: 'declare and bind {name} before publishers start',
  }),
  alternateExchange: () => give('an alternate exchange'),

  consumer: () => ({
    label: 'a consumer',
    instruction: 'give {name} a consumer (or delete the queue if nobody needs it)',
  }),
  secondInstance: (place) => {
    if ('proxy' in place)
      return {
        label: 'a second instance',
        instruction: `run another instance of {name}, which "${place.proxy}" sends to another node`,
      };
    const where = 'zone' in place ? `in zone ${place.zone}` : `on ${place.node}`;
    return { label: `an instance ${where}`, instruction: `run another instance of {name} ${where}` };
  },
  subscription: () => ({
    label: 'a subscription',
    instruction: 'let {name} subscribe with basic.consume instead of polling',
  }),
  rollingDeployment: (isInBatches) => ({
    label: 'a rolling deployment',
    instruction: `deploy {name} ${isInBatches ? 'a quarter of its instances' : 'one instance'} at a time`,
  }),
  routingKey: (key) => ({
    label: `routing_key: ${key}`,
    instruction: `let {name} publish with the routing key "${key}"`,
  }),
  noConfirmTimeout: () => ({
    label: 'no confirm timeout',
    instruction: 'remove the confirm timeout of {name}',
  }),
  singlePrefetch: () => ({ label: 'prefetch: 1', instruction: 'give {name} a prefetch of 1' }),
  prefetchPerConsumer: () => ({
    label: 'a prefetch per consumer',
    instruction: 'give {name} a prefetch per consumer instead of a global one',
  }),

  shovelSource: () => ({
    label: 'a durable source queue',
    instruction: 'let {name} consume from a durable queue',
  }),
  noDeliveryLimit: () => ({
    label: 'delivery-limit: -1',
    instruction: 'remove the delivery limit of source queue {name} (delivery-limit: -1)',
  }),
  quorumUpstream: () => ({
    label: 'queue-type: quorum',
    instruction: 'set queue-type of upstream {name} to quorum',
  }),
  mirroredUpstream: (pattern) => ({
    label: 'mirrored federation queues',
    instruction: `mirror the link's queue with a policy for "${pattern}" in the upstream cluster`,
  }),

  threeNodes: (hasOwnZones) => ({
    label: 'three nodes',
    instruction: `run three nodes${hasOwnZones ? ' in three zones' : ''} that clients fail over between`,
  }),
  moreNodes: (size, replicas, changesAddresses) => {
    const details = [
      ...(replicas === null ? [] : [`${replicas} replicas of each quorum queue`]),
      ...(changesAddresses ? ['every address in clients'] : []),
    ];
    return {
      label: `${size} nodes`,
      instruction: `run ${size} nodes in three failure domains${details.length > 0 ? `, with ${details.join(' and ')}` : ''}`,
    };
  },
  oneNodeAtATime: () => ({
    label: 'one node at a time',
    instruction: 'stop one node at a time, waiting until each has rejoined',
  }),
  upgrade: describeUpgrade,
  patchUpgrade: (release) => ({
    label: `RabbitMQ ${release}`,
    instruction: `upgrade to RabbitMQ ${release} or later`,
  }),
};

export function describeAction<Kind extends keyof ActionSubjects>({
  kind,
  subjects,
}: Statement<ActionSubjects, Kind>): ActionText {
  return ACTION_TEXTS[kind](...subjects);
}

function give(label: string): ActionText {
  return { label, instruction: `give {name} ${label}` };
}

function remarkOnConversion({
  replicas,
  becomesDurable,
  refusedArguments,
  isRepeated,
  policies,
}: ConversionDetails): string {
  const ofQueue = [
    ...(replicas === null ? [] : [`with ${replicas} replicas`]),
    ...(becomesDurable ? ['with durable: true'] : []),
    ...(refusedArguments.length > 0 ? [`without ${list(refusedArguments)}`] : []),
    ...(isRepeated ? ['in every declaration'] : []),
  ];
  const ofPolicies = policies.map(({ name, keys, isShared }) =>
    isShared
      ? `with the keys of policy "${name}" except ${list(keys)}`
      : `without ${list(keys)} in policy "${name}"`,
  );
  return [...(ofQueue.length > 0 ? [ofQueue.join(', ')] : []), ...ofPolicies]
    .map((text) => ` (${text})`)
    .join('');
}

function describeUpgrade(series: string, route?: UpgradeRoute): ActionText {
  const { migrated = [], between = [], renamedKeys = [] } = route ?? {};
  const first =
    migrated.length === 0
      ? ''
      : `migrate ${quoteFew(migrated, 'queues')} from mirroring to quorum queues, then `;
  const through = between.length === 0 ? '' : ` (through ${list(between)})`;
  const renames = [...new Set(renamedKeys.map(([from, to]) => `rename ${from} to ${to}`))];
  const last = renames.length === 0 ? '' : `, and ${list(renames)}`;
  return {
    label: `RabbitMQ ${series}`,
    instruction: `${first}upgrade to RabbitMQ ${series}${through}${last}`,
  };
}

export const describeDrawback = createDescriber<DrawbackSubjects>({
  setting: ({ setting, context }, value) => pickText(setting.drawback, value, context)!,
  raisedSetting: ({ drawbackIfRaised }) => drawbackIfRaised!,
  mirrors: () => 'mirrored queues can lose confirmed messages in a network partition',
  lostMirrors: (queues) =>
    `the upgrade leaves ${formatShortList(queues.map(quote), QUEUE_NAMES_MAX)} without mirrors`,
  longUpgrade: (needsFullStop) =>
    `the upgrade takes several steps${needsFullStop ? ' and a full stop' : ''}, which "watership upgrade" plans`,
  endlessRetries: () => 'the link retries without a pause for as long as its destination refuses messages',
  redeclaredLinkQueue: () => "the link's existing queue has to be drained and deleted first",
});
