/** Reads the values of runtime parameters in the same way as the plugins that use them. */
import { isTable, type FieldValue } from '../../broker/amqp/basic-message.ts';
import type { AmqpUri } from '../../broker/amqp/uri.ts';
import type { DefinitionProblem } from './definition.ts';
import type { Component } from './parameters.ts';
import { readShovel } from './shovel-definition.ts';
import { readUpstream, readUpstreamSet } from './upstream.ts';

/** The keys that only some releases have, each with the behaviour that says which. */
const NEWER_KEYS = [
  { component: 'federation-upstream', key: 'queue-type', needs: 'upstreamsHaveQueueType' },
  { component: 'shovel', key: 'src-predeclared', needs: 'shovelsHavePredeclared' },
  { component: 'shovel', key: 'dest-predeclared', needs: 'shovelsHavePredeclared' },
  { component: 'shovel', key: 'src-consumer-name', needs: 'shovelsHaveConsumerName' },
] as const;

export function listNewerKeys(component: string, value: FieldValue): readonly (typeof NEWER_KEYS)[number][] {
  return NEWER_KEYS.filter((each) => each.component === component && isTable(value) && each.key in value);
}

/** Returns the problems of a value, and the URIs in it with their keys. */
export function readParameterValue(
  component: Component,
  value: FieldValue,
): {
  readonly problems: readonly DefinitionProblem[];
  readonly uris: readonly (readonly [key: string, uri: AmqpUri])[];
} {
  if (component === 'federation-upstream-set') return { problems: readUpstreamSet(value).problems, uris: [] };
  if (component === 'federation-upstream') {
    const { upstream, problems } = readUpstream('', value);
    return { problems, uris: upstream.uris.map((uri) => ['uri', uri] as const) };
  }
  const { shovel, problems } = readShovel(value);
  const uris = [
    ...shovel.source.uris.map((uri) => ['src-uri', uri] as const),
    ...shovel.destination.uris.map((uri) => ['dest-uri', uri] as const),
  ];
  return { problems, uris };
}
