/** Messages that no queue was meant to take, as a sentence. */
import type { UnroutableSummary } from '../../analysis/result/result.ts';
import { formatCounted, formatNounWithNames } from '../../text/phrases.ts';

/** Names the exchanges and the clients. Empty if there are no such messages. */
export function describeUnroutable(metrics: readonly UnroutableSummary[]): string {
  const events = metrics.filter(({ exchange }) => exchange !== '');
  const answers = metrics.filter(({ exchange }) => exchange === '');
  const exchanges = [...new Set(events.map(({ exchange }) => exchange))];
  const unbound = `no queue had a matching binding to ${formatNounWithNames('exchange', exchanges)}`;
  return `${describe(events, unbound)} ${describe(answers, 'the only recipient had already left')}`.trim();
}

function describe(metrics: readonly UnroutableSummary[], reason: string): string {
  if (metrics.length === 0) return '';
  const count = metrics.reduce((sum, { messages }) => sum + messages, 0);
  const publishers = formatNounWithNames('publisher', [...new Set(metrics.map(({ workload }) => workload))]);
  return `${formatCounted(count, 'message')} from ${publishers} ${count === 1 ? 'was' : 'were'} unroutable because ${reason}.`;
}
