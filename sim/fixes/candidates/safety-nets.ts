/** Lists the safeguards that must come with a higher limit, because some message will exceed the new limit too. */
import { practices } from '../../catalog/rules/practices.ts';
import { endsInSetting } from '../../catalog/rules/setting-purposes.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { listNamedQueues } from '../edits/declarations.ts';
import { type Edit, type Edits, listChanges, sets } from '../edits/edit.ts';
import { listSites } from '../edits/sites.ts';
import { findAffected } from '../trials/affected.ts';
import type { Trials } from '../trials/trials.ts';
import { addDeadLetterQueue, hasDeadLetterExchange } from './recipes.ts';
import { listEdits } from './setting-edits.ts';
import { isOfPublisher } from './standard-setup.ts';

/** Turns on confirms, if the edits raise a size limit. Republishing would only repeat an oversized message. */
export function listConfirms({ scenario, baseline }: Trials, edits: Edits): Edits {
  if (!edits.some((edit) => raises(edit, 'raisesSizeLimit'))) return [];
  const affected = findAffected(scenario, baseline.run);
  return listSites(scenario, [])
    .filter(({ entryName }) => affected.has(entryName))
    .flatMap((site) => listEdits(site).edits.slice(0, 1))
    .filter((edit) => sets(edit, 'confirms') && isOfPublisher(edit) && edit.direction === undefined);
}

/** Gives a dead-letter queue to each queue whose messages get more attempts, and are discarded after the last. */
export function listDeadLetterQueues(trials: Trials, edits: Edits): Edits {
  const raised = edits.filter((edit) => raises(edit, 'addsAttempts'));
  const fixed = raised.length === 0 ? null : trials.apply(listChanges(edits));
  if (fixed === null) return [];
  const { scenario, baseline } = trials;
  const affected = findAffected(scenario, baseline.run);
  const exposed = new Set(
    raised.flatMap(({ entryName }) => {
      const consumer = fixed.workloads.find(({ name }) => name === entryName);
      if (consumer === undefined)
        return fixed.workloads.flatMap(getWorkloadQueues).filter((name) => affected.has(name));
      return 'errorTarget' in consumer && consumer.errorTarget ? [] : getWorkloadQueues(consumer);
    }),
  );
  const unprotected = listNamedQueues(fixed)
    .filter((queue) => exposed.has(queue.name) && !hasDeadLetterExchange(fixed, queue))
    .map(({ name }) => name);
  return listNamedQueues(scenario)
    .filter(({ name }) => unprotected.includes(name))
    .flatMap((queue) => addDeadLetterQueue(scenario, queue))
    .map((edit) => ({ ...edit, recipe: 'dead_letter_queue' }));
}

/** True if the edit raises a setting of some practice that has this column. */
function raises(edit: Edit, column: 'raisesSizeLimit' | 'addsAttempts'): boolean {
  return (
    edit.direction !== 'lower' &&
    Object.values(practices).some(
      ({ [column]: applies, settings = {} }) =>
        applies === true &&
        Object.keys(settings).some((key) => sets(edit, key) || endsInSetting(edit.target, key)),
    )
  );
}
