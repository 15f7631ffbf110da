import { expect, test } from 'vitest';
import { listLongerOutages } from '../../../sim/commands/test/outage-changes.ts';
import type { Resilience, SurvivalReport } from '../../../sim/commands/test/report.ts';
import { type AddedFaultKind, addedFaultKinds, findFaultScope } from '../../../sim/scenario/results.ts';

/** "mailer" has always waited 85 s, and shares its proxy with "packer". */
function createResilience(kind: AddedFaultKind, packerSeconds: number): Resilience {
  const outages = {
    mailer: { proxies: ['lb1'], seconds: { [kind]: 85 } },
    packer: { proxies: ['lb1', 'lb2'], seconds: { [kind]: packerSeconds } },
  };
  return { outages, deduplicates: {}, latencies: {} } as unknown as Resilience;
}

test.each(addedFaultKinds)("a neighbour's wait only excuses one that chance decides: %s", (kind) => {
  const survival = { resilience: createResilience(kind, 85), cells: [] } as unknown as SurvivalReport;
  const longer = listLongerOutages(createResilience(kind, 1), survival, (name) => name);
  expect(longer).toMatchObject(findFaultScope(kind) === 'any_proxy' ? [{ was: 1, is: 85 }] : []);
});
