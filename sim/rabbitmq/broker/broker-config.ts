/** Settings of a broker, as in its configuration files. */
import type { BrokerDefaults } from '../../catalog/versions/defaults.ts';
import type { FieldValue } from './amqp/basic-message.ts';

/** The modelled settings of `rabbitmq.conf`. Settings that the file does not mention have RabbitMQ's defaults. */
export interface BrokerConfig extends Omit<BrokerDefaults, 'unmodelled'> {
  /** Settings that are not modelled but accepted because of `allowUnmodelled`: key and value as written. */
  readonly unmodelled: { readonly [key: string]: FieldValue };
  /** Not a setting: the fields that the files set. They keep their values in another version, even former defaults. */
  readonly writtenFields?: readonly string[];
  /** Not a setting: the members that the scenario gives a quorum queue, while the cluster is being set up. */
  readonly startingMembers?: (queue: string) => readonly string[] | undefined;
  /** Not a setting: the tags of any member, which real nodes share through Khepri. */
  readonly readNodeTags?: (node: string) => BrokerDefaults['nodeTags'];
}
