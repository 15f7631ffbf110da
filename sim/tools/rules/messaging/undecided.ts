/** Names the values that the files leave open, so that silence is not taken for an all-clear. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { Application } from '../../readers/application-facts.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listNames, type Unchecked } from '../rule.ts';
import { computeLongestWorkUs, isSubscriber } from '../../../scenario/workload-roles.ts';
import { findFailover } from '../deciding-facts.ts';

const ERROR_PATHS =
  "The handlers' own error paths were not followed. A handler that swallows an error and acknowledges loses the message, and one that always requeues it loops.";

const ADDRESSES =
  'The addresses to which clients connect were not checked. Simulated clients fail over to any node, but one that knows a single node stops while that node is down.';

/** The other side may be in another repository, or use calls that are not read. */
function describeMissingSide({ publishers, consumers }: Application): readonly Unchecked[] {
  if ((publishers.length === 0) === (consumers.length === 0)) return [];
  const message =
    consumers.length === 0
      ? 'No consumer was recognised in the code, so acknowledgements and prefetch were not checked.'
      : 'No publisher was recognised in the code, so confirms and delivery modes were not checked.';
  return [{ kind: 'one_side', message, location: null }];
}

export function listUndecidedValues(cluster: Cluster): readonly Unchecked[] {
  const { application, isClustered } = cluster;
  if (application === null) return [];
  const { queues, publishers, consumers } = application;
  return [
    ...describe(
      'non_durable_queue',
      'the durability of',
      'queue',
      queues
        .filter(({ durable, isShortLived }) => durable === null && !isShortLived)
        .map(({ name, location }) => ({ name: name.text, location })),
    ),
    ...describe(
      'no_confirms',
      'the use of publisher confirms by',
      'publisher',
      publishers.filter(({ confirms }) => confirms === null),
    ),
    ...describe(
      'transient_messages',
      'the delivery mode of',
      'publisher',
      publishers.filter(({ persistent }) => persistent === null),
    ),
    ...describe(
      'auto_ack',
      'the acknowledgement mode of',
      'consumer',
      consumers.filter(({ autoAck, acknowledgesEarly }) => autoAck === null || acknowledgesEarly === null),
    ),
    ...describe(
      'unlimited_prefetch',
      'the prefetch of',
      'consumer',
      consumers.filter(
        ({ autoAck, prefetch, acknowledges }) =>
          autoAck?.value === false && prefetch === null && !acknowledges,
      ),
    ),
    ...describe(
      'failed_messages',
      'what becomes of the failed messages of',
      'consumer',
      consumers.filter(({ givesUp, requeuesFailures }) => givesUp === null || requeuesFailures === null),
    ),
    ...describe(
      'auto_delete_queue',
      'the auto-delete flag of',
      'queue',
      queues
        .filter(
          ({ autoDelete, durable, isShortLived }) => autoDelete === null && durable !== null && !isShortLived,
        )
        .map(({ name, location }) => ({ name: name.text, location })),
    ),
    ...describeMissingSide(application),
    ...(isClustered && findFailover(cluster).addresses.origin === 'guessed'
      ? [{ kind: 'client_addresses', message: ADDRESSES, location: null }]
      : []),
    ...(consumers.length === 0 ? [] : [{ kind: 'error_paths', message: ERROR_PATHS, location: null }]),
  ];
}

export function noteUnknownFlows({ scenario }: Cluster): readonly Unchecked[] {
  if (!scenario?.workloads.some((each) => isSubscriber(each) && computeLongestWorkUs(each) > 0)) return [];
  const message =
    'Only a run shows whether the consumers keep up with the publishers: "watership test --survives any_node".';
  return [{ kind: 'slow_consumer', message, location: null }];
}

export function listUnreadVariables({ deployment }: Cluster): readonly Unchecked[] {
  return (deployment?.gaps ?? [])
    .filter(({ hides }) => hides === 'variables')
    .map(({ what, location }) => ({
      kind: 'missing_configuration',
      message: `Watership did not find ${what}.`,
      location,
    }));
}

function describe(
  kind: string,
  topic: string,
  noun: string,
  items: readonly { readonly name: string; readonly location: FindingLocation }[],
): readonly Unchecked[] {
  if (items[0] === undefined) return [];
  const message = `Watership could not verify ${topic} ${formatNounWithNames(noun, listNames(items))}.`;
  return [{ kind, message, location: items[0].location }];
}
