/** A chain of services in words: `449 → 448 → 442 → 323`. */
import { listStagePaths } from '../result/stages.ts';
import type { Work, WorkStage } from '../result/work.ts';
import { formatNumber, list, quote, formatCounted, formatNounWithNames } from './phrases.ts';
import { isSubstantial } from '../result/substantial.ts';

export interface DescribedChain {
  readonly text: string;
  /** The messages that any of its stages has not processed. */
  readonly unfinished: number;
}

/** Each path through the services of a run, the one with most unfinished messages first. */
export function describeChains({ end_to_end: counts }: Work): readonly DescribedChain[] {
  return listStagePaths(counts?.stages ?? [])
    .filter(({ length }) => length > 1)
    .map(describePath)
    .toSorted((a, b) => b.unfinished - a.unfinished);
}

function describePath(path: readonly WorkStage[]): DescribedChain {
  const counts = path.map(({ messages }) => formatNumber(messages)).join(' → ');
  const names = list(path.map(({ consumers }) => consumers.map(quote).join('/')));
  const unfinished = path.reduce((sum, { messages, processed }) => sum + messages - processed, 0);
  const sent = `${counts} messages were sent to ${names}.`;
  if (unfinished === 0) return { text: sent, unfinished };
  // Where messages branch off, join or are filtered, the ends of a path cannot be compared.
  const isOneToOne = path.slice(1).every(({ messages }, nth) => messages === path[nth]!.processed);
  const ending = isOneToOne
    ? `End to end, ${formatNumber(unfinished)} of ${formatNumber(path[0]!.messages)} did not finish.`
    : `They processed ${list(path.map(({ processed }) => formatNumber(processed)))}.`;
  return { text: `${sent} ${ending}`, unfinished };
}

/** Each output of a service has an ID of its own, so these are no duplicates of the later stages. Empty if few. */
export function describeRepeatedOutputs({ end_to_end: chain }: Work): string {
  const stages = chain?.stages.filter(({ repeated = 0 }) => isSubstantial('duplicates', repeated)) ?? [];
  if (stages.length === 0) return '';
  const counts = new Set(stages.map(({ repeated }) => repeated!));
  const messages = `${counts.size > 1 ? 'up to ' : ''}${formatCounted(Math.max(...counts), 'message')}`;
  const consumers = formatNounWithNames(
    'consumer',
    stages.flatMap((stage) => stage.consumers),
  );
  return `Services passed duplicates on under new IDs, so ${consumers} also repeated the work for ${messages}.`;
}
