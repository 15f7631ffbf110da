/** Notes on a consumer that replaces another but binds a different key, which may be a mistake that hides a loss. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import type { History } from '../facts/cluster/history.ts';
import { Handovers } from '../facts/jobs/handovers.ts';
import type { NoteOf } from '../notes/note.ts';

export function noteReplacedKeys(scenario: Scenario, history: History): readonly NoteOf<'key_replaced'>[] {
  if (!scenario.workloads.some((each) => isSubscriber(each) && each.stopUs !== null)) return [];
  const handovers = new Handovers(scenario);
  const byQueue = groupBy(
    scenario.workloads.flatMap(listClientSpecs).filter(isSubscriber),
    ({ vhost = DEFAULT_VHOST, queue }) => formatDisplayName(vhost, queue),
  );
  const notes = [...byQueue]
    .filter(([queue]) => history.queue(queue).deletions.length > 0)
    .flatMap(([queue, subscribers]) =>
      subscribers.flatMap((successor): readonly NoteOf<'key_replaced'>[] => {
        const { name: workload, line, startUs } = successor;
        const predecessors = subscribers.filter(({ stopUs }) => stopUs !== null && stopUs <= startUs);
        const keys = predecessors.length > 0 ? handovers.findReplacedKey(successor, predecessors) : null;
        return keys === null ? [] : [{ kind: 'key_replaced', line, workload, queue, ...keys }];
      }),
    );
  // Each workload gets one note, however many clients it has.
  return [...groupBy(notes, ({ workload }) => workload).values()].map(([first]) => first!);
}
