/** The subscriptions of a session, as its connection knows them. Each is a binding of one of its queues (MQ-2). */
import type { FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BindingRecord } from '../../broker/routing/binding.ts';
import { TopicTrie } from '../../broker/routing/topic-trie.ts';
import { grantQos, type MqttSubscription, type Qos, type SubscriptionOptions } from './packets.ts';

const OPTIONS_ARGUMENT = 'x-mqtt-subscription-opts';

export class MqttSubscriptions {
  private readonly byFilter = new Map<string, MqttSubscription>();
  private hasOptions = false;
  private trie: TopicTrie<MqttSubscription> | undefined;

  get filters(): readonly string[] {
    return [...this.byFilter.keys()];
  }

  find(filter: string): MqttSubscription | undefined {
    return this.byFilter.get(filter);
  }

  /** True if the filter is subscribed with the same QoS and options. */
  has({ filter, qos, options }: MqttSubscription): boolean {
    const known = this.byFilter.get(filter);
    return known?.qos === grantQos(qos) && JSON.stringify(known.options) === JSON.stringify(options);
  }

  add(subscription: MqttSubscription): void {
    this.byFilter.set(subscription.filter, subscription);
    this.hasOptions ||= subscription.options !== undefined;
    this.trie = undefined;
  }

  /** Adds the subscription that a binding of a resumed queue stands for. */
  restore({ routingKey: filter, arguments: args }: BindingRecord, qos: Qos): void {
    const options = args[OPTIONS_ARGUMENT] as SubscriptionOptions | undefined;
    this.add({ filter, qos, ...(options && { options }) });
  }

  remove(filter: string): void {
    this.byFilter.delete(filter);
    this.trie = undefined;
  }

  /** The subscriptions that match. Undefined if it makes no difference which do, because none has options. */
  match(routingKey: string): readonly MqttSubscription[] | undefined {
    if (!this.hasOptions) return undefined;
    if (this.trie === undefined) {
      this.trie = new TopicTrie();
      for (const [filter, subscription] of this.byFilter) this.trie.add(filter, subscription);
    }
    return [...new Set(this.trie.match(routingKey))];
  }
}

export function toBindingArguments({ options }: MqttSubscription): FieldTable {
  return options === undefined ? {} : { [OPTIONS_ARGUMENT]: options };
}
