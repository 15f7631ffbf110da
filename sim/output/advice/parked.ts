/** Tells the user to move parked messages back, because nobody processes them otherwise. */
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { formatCounted, quoteFew } from '../../text/phrases.ts';

/** A sentence on the messages that the run has parked, or else that the fix parks. Empty if neither parks any. */
export function describeReplay(written: AnalysedResult, fixed = written): readonly string[] {
  const listParked = ({ work }: AnalysedResult) => work.groups.filter(({ reason }) => reason === 'set_aside');
  const healthy = listParked(written).filter(({ poison }) => !poison);
  const groups = healthy.length > 0 || listParked(written).length > 0 ? healthy : listParked(fixed);
  if (groups.length === 0) return [];
  const count = groups.reduce((sum, { messages }) => sum + messages, 0);
  const messages = healthy.length > 0 ? `the ${formatCounted(count, 'message')}` : 'failed messages';
  const queues = quoteFew([...new Set(groups.map(({ queue }) => queue))], 'queues');
  return [`Once they can be processed, move ${messages} from ${queues} back with a shovel.`];
}
