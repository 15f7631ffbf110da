/** Builds the change from polling with `basic.get` to a subscription. */
import type { Scenario } from '../../scenario/model.ts';
import { USUAL_PREFETCH } from '../../scenario/settings/alternatives.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { toList, toMap } from '../../scenario/text/document.ts';
import { createEdit, type Edits } from '../edits/edit.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';
import { toWrittenForm } from '../edits/sites.ts';

/** Turns each affected `get` workload into a consumer. One that never acknowledges only peeks, and is left alone. */
export function subscribePollers(scenario: Scenario, affected: ReadonlySet<string>): Edits {
  return toList(toWrittenForm(scenario)['workloads'])
    .map(toMap)
    .flatMap(({ name, get }) => {
      const { every, ...kept } = toMap(get);
      if (typeof name !== 'string' || !affected.has(name) || every === undefined || kept['ack'] === 'never')
        return [];
      const action = makeAction('subscription');
      const target = `workloads.${name}.consume`;
      return createEdit({
        target,
        entryName: name,
        action,
        changes: [
          { path: target, value: { ...kept, ...(kept['ack'] !== 'auto' && { prefetch: USUAL_PREFETCH }) } },
          { path: `workloads.${name}.get`, value: UNSET },
        ],
        lines: [makeLineSource('instruction', action, name)],
        isCode: true,
      });
    });
}
