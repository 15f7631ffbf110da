/** The keys of a service: those of a consumer, and the message that it publishes. */
import * as z from 'zod';
import { isFrameworkName } from '../../frameworks/frameworks.ts';
import { readField } from '../../text/document.ts';
import { isIdempotent } from '../../workload-roles.ts';
import { isWritten } from '../../settings/alternatives.ts';
import { fact, IN_CLIENT, IN_CLIENT_CODE, setting, type SettingContext } from '../../settings/setting.ts';
import { application } from '../application.ts';
import { fieldTable, flag, oneOrMore, shortText, size } from '../../values/values.ts';
import { ownQueue } from './client.ts';
import { consumer } from './consume.ts';
import { optionalFlag } from './protocol.ts';

/** A kept ID only helps a consumer that deduplicates, and only if no other message has that ID. */
function canUseKeptIds({ scenario, entry, wouldShareIds }: SettingContext): boolean {
  return (
    scenario.workloads.some((other) => other.name !== entry['name'] && isIdempotent(other)) &&
    !wouldShareIds()
  );
}

/**
 * True if advice may give the service a second connection. A transaction needs one channel, and a framework decides
 * this by its own settings unless the key is written.
 */
function canAddConnection({ entry, siblings, value }: SettingContext): boolean {
  const hasFramework = isFrameworkName(readField(entry['service'], 'client'));
  return siblings['transaction'] !== true && (value !== undefined || !hasFramework);
}

export const service = z.strictObject({
  ...consumer,
  ...application,
  publish: z
    .strictObject({
      exchange: fact(
        shortText
          .default('')
          .describe('the exchange to publish to; an empty name means the default exchange'),
      ),
      routing_key: fact(
        oneOrMore(shortText).default(['']).describe('the routing key, or a list of keys to use in rotation'),
      ),
      declare: ownQueue
        .optional()
        .describe(
          'declares the queue named by the routing key before every publish, on the channel that publishes; requires the default exchange',
        ),
      confirms: setting(
        flag(
          false,
          'whether the service waits for its outgoing message to be confirmed before acknowledging the incoming one',
        ),
        {
          ...IN_CLIENT_CODE,
          values: [true],
          advice: 'let {name} wait for the confirm before acknowledging',
        },
      ),
      persistent: setting(flag(true, 'whether messages are published as persistent'), {
        ...IN_CLIENT,
        values: [true],
        advice: 'let {name} publish persistent messages',
      }),
      mandatory: setting(flag(false, 'whether unroutable messages are returned to the publisher'), {
        ...IN_CLIENT_CODE,
        values: [true],
        advice: 'let {name} publish with the mandatory flag',
        drawback: 'the publisher must handle returned messages',
      }),
      keep_id: setting(
        flag(
          false,
          'gives each outgoing message the ID of the incoming one, like an order number, so that `dedupe` further down recognises repeated outputs. It also discards different messages with one ID, as after fan-in',
        ),
        {
          ...IN_CLIENT_CODE,
          values: [true],
          applies: canUseKeptIds,
          advice: 'let {name} pass on the ID of each incoming message',
        },
      ),
      own_connection: setting(
        optionalFlag(
          false,
          'whether the service publishes on a second connection, so that an alarm does not block its acknowledgements. Some frameworks always do',
        ),
        {
          ...IN_CLIENT_CODE,
          values: [true],
          applies: canAddConnection,
          advice: 'let {name} publish on a connection of its own',
          label: { '*': 'separate connections' },
        },
      ),
      body: fact(size.default(100).describe('the message size')),
      headers: fact(
        oneOrMore(fieldTable)
          .optional()
          .describe(
            'headers to set on top of those of the incoming message, or a list of header maps to use in rotation',
          ),
      ),
      transaction: setting(
        flag(
          false,
          'publishes the outgoing message and acknowledges the incoming one in a single transaction',
        ),
        { ...IN_CLIENT_CODE, values: [false], applies: isWritten },
      ),
    })
    .describe('the message that the service publishes for each one it processes'),
});
