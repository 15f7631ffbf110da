/** Matches routing keys against the bindings of one exchange. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { TopicTrie } from '../../rabbitmq/broker/routing/topic-trie.ts';

/**
 * Returns a function that lists the bindings which a routing key matches, possibly more than once. Only direct and
 * topic exchanges decide by the key alone, so for any other type it lists them all.
 */
export function createBindingMatcher<Keyed extends { readonly key: string }>(
  exchangeType: string,
  bindings: readonly Keyed[],
): (routingKey: string) => readonly Keyed[] {
  switch (exchangeType) {
    case 'direct': {
      const byKey = groupBy(bindings, ({ key }) => key);
      return (routingKey) => byKey.get(routingKey) ?? [];
    }
    case 'topic': {
      const trie = new TopicTrie<Keyed>();
      for (const binding of bindings) trie.add(binding.key, binding);
      return (routingKey) => trie.match(routingKey);
    }
    default:
      return () => bindings;
  }
}

/** Returns a function that tells whether a routing key matches the pattern, as on a topic exchange. */
export function createTopicMatcher(pattern: string): (routingKey: string) => boolean {
  const match = createBindingMatcher('topic', [{ key: pattern }]);
  return (routingKey) => match(routingKey).length > 0;
}
