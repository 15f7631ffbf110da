/** Counts the messages that the end of a split-brain would have lost if the other side had won. */
import type { Journal } from '../../../kernel/journal.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { outageBegan } from '../../../world/records/cluster.ts';
import type { Accounts } from './accounts.ts';
import type { History } from '../cluster/history.ts';
import type { MessagesAtStake } from '../../result/measured-run.ts';
import { listMessagesOnOneSide } from './at-a-moment.ts';

/** Returns a list that grows when one of several leaders goes down. A paused minority could not win. */
export function watchStakes(
  journal: Journal,
  accounts: Accounts,
  history: History,
): readonly MessagesAtStake[] {
  const stakes: MessagesAtStake[] = [];
  journal.on(outageBegan, ({ node, kind }) => {
    if (journal.text(kind) === 'paused') return;
    const loser = journal.text(node);
    const kept = listMessagesOnOneSide(accounts, history).filter(
      (each) => each.node !== loser && history.queues.listRivalLeaders(each.queue).includes(loser),
    );
    for (const [queue, own] of groupBy(kept, (each) => each.queue))
      stakes.push({ queue, node: own[0]!.node, messages: own.reduce((sum, { count }) => sum + count, 0) });
  });
  return stakes;
}
