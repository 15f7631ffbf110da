import { expect, test } from 'vitest';
import { checkOutage, listOutageExperiments } from '../../../../bench/outages/experiments.ts';

test.each(listOutageExperiments(30))('the outage is as arranged: $name', (experiment) => {
  expect(checkOutage(experiment)).toBeNull();
});
