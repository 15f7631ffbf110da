/** Names the definitions that a recovery discards. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { DiscardedDefinition } from '../../analysis/result/recovery.ts';
import { formatCounted, list, quote } from '../../text/phrases.ts';

const NAMED_MAX = 4;

const toNoun = ({ kind }: DiscardedDefinition): string => (kind === 'vhost' ? 'virtual host' : kind);

export function formatDefinition(definition: DiscardedDefinition): string {
  return `${definition.has_other_version ? 'one version of ' : ''}${toNoun(definition)} ${quote(definition.name)}`;
}

/** Many are counted by their kind. */
export function formatDefinitions(definitions: readonly DiscardedDefinition[]): string {
  if (definitions.length <= NAMED_MAX) return list(definitions.map(formatDefinition));
  return list(
    [...groupBy(definitions, toNoun)].map(([noun, { length }]) =>
      formatCounted(length, noun, noun === 'policy' ? 'policies' : undefined),
    ),
  );
}
