/**
 * Where a publish of a transaction goes if its queues were deleted, and perhaps declared again, between the publish and
 * the commit (BRK-66). Up to RabbitMQ 3.12 the channel holds the names of the queues, and later their records.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Channel } from './channel.ts';
import { CHANNEL_CRASHED, type ChannelError, deliveryFailed, streamNotFound } from '../errors.ts';
import { getQueueType } from '../queue-facts.ts';
import { type QueueRecord, rabbitQueue } from '../queue-record.ts';
import type { Route } from '../routing/router.ts';

const { BRK_66 } = rulesByName;

/** Returns the route to use at the commit, or the error that closes the connection. */
export function resolveHeldRoute(channel: Channel, route: Route): Route | ChannelError {
  const { config, database, router, vm } = channel.context;
  const held = route.groups.flatMap(({ queues }) => queues);
  const findPresent = ({ name }: QueueRecord): QueueRecord | undefined => database.read(rabbitQueue, name);
  if (held.some((record) => findPresent(record)?.pid !== record.pid)) vm.markRule(BRK_66);
  if (config.commitToDeletedQueue === null) return router.renewed(route);
  for (const record of held) {
    const error = findStateError(channel, record, findPresent(record));
    if (error !== null) return error;
  }
  // A channel writes to the stream that it has registered with, whatever the record says.
  const renew = (record: QueueRecord): QueueRecord => {
    const present = findPresent(record);
    return record.type === 'stream' && present?.type === 'stream' ? present : record;
  };
  return { ...route, groups: route.groups.map(({ type, queues }) => ({ type, queues: queues.map(renew) })) };
}

/** The error with which a channel fails to set up its state for a held queue, or null. */
function findStateError(channel: Channel, held: QueueRecord, present?: QueueRecord): ChannelError | null {
  const { context } = channel;
  if (channel.findPort(held.name) !== undefined) return null;
  if (context.config.commitToDeletedQueue === 'closes') {
    if (present === undefined) return deliveryFailed(held.name);
    return present.type === held.type ? null : CHANNEL_CRASHED;
  }
  if (held.type !== 'stream') return null;
  const isGone =
    present?.type !== held.type || getQueueType(context, held).isRedeclared?.(held, present) === true;
  return isGone ? streamNotFound(held.name) : null;
}
