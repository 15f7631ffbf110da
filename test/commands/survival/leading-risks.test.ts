// A leading risk states its title once, and then what the title does not say.
import { expect, test } from 'vitest';
import { abridgeRisks, toLeadingRisk } from '../../../sim/commands/survival/index.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';

test.each(['replicas: 3, chart: "14.7"', 'replicas: 2, operator: "2.15"'])(
  'no risk of pods with %s repeats its title',
  (pods) => {
    const [scenario] = parse(`name: x\nrabbitmq: "3.13"\nnodes: { kind: StatefulSet, ${pods} }\n`);
    const { risks } = findSetupRisks(scenario!);
    const counts = risks.map(
      (risk) => abridgeRisks([toLeadingRisk(risk)])[0]!.text.split(risk.title).length - 1,
    );
    expect(new Set(counts)).toEqual(new Set([1]));
  },
);
