/** A message of the catalog that needs no advice of its own: its component and its arguments supply that. */
import type { Severity } from '../../../../../analysis/result/finding.ts';
import type { DiagnosisFacts, Signature, BrokerComponent } from '../../signature.ts';
import { type ComponentName, components } from '../components.ts';

/**
 * In the description, `{name}` is a phrase of `DiagnosisFacts`. A format has the words with which the message begins:
 * `*` stands for arguments, and `(a|b)` for wording that varies.
 */
type CatalogRow = readonly [severity: Severity, description: string, ...formats: string[]];

type PhraseName = 'node' | 'peer' | 'queue' | 'vhost' | 'user' | 'from' | 'member' | 'shovel' | 'exchange';

export function describeMessages(name: ComponentName, rows: readonly CatalogRow[]): readonly Signature[] {
  const component: BrokerComponent = components[name];
  // In the other messages, what looks like a node can be a user or a part of a URI.
  const namesNodes = component.talksTo === undefined && name !== 'users' && name !== 'definitions';
  return rows.map(([severity, description, ...formats]) => ({
    kind: `${name}_message`,
    variant: description,
    component,
    label: component.label,
    severity,
    formats: formats.map(compileFormat),
    context: [
      ...([
        'queue',
        'exchange',
        'vhost',
        'user',
        'client',
        'group',
        'link',
        'stream',
        'reason',
        'function',
      ] as const),
      ...(description.includes('{peer}') || namesNodes ? (['peer'] as const) : []),
    ],
    summary: (f: DiagnosisFacts) =>
      `${description.replaceAll(/\{(\w+)\}/g, (_, phrase: PhraseName) => f[phrase])}${describeArguments(description, f)}`,
    fix: component.check,
    ...(severity !== 'critical' && { followsOutage: true }),
  }));
}

/** The names that the description leaves out, and the error. */
function describeArguments(description: string, f: DiagnosisFacts): string {
  const parts = [
    !/\{(?:queue|member|exchange)\}/.test(description) &&
      f.value('queue', f.value('exchange', '')) &&
      f.queueOrExchange,
    f.value('stream', '') && `stream ID ${f.value('stream', '')}`,
    !description.includes('{peer}') && f.value('peer', '') && `node ${f.peer}`,
    f.value('reason', ''),
  ].filter(Boolean);
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

function compileFormat(format: string): RegExp {
  return new RegExp(
    format
      .replaceAll(/[.+?^${}[\]\\]/g, '\\$&')
      .replaceAll('(', '(?:')
      .replaceAll('*', '.{0,700}?'),
  );
}
