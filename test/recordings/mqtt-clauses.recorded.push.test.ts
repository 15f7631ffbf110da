// Each scenario in test/recordings/clauses/mqtt/ aims at one branch of the MQTT plugin. Its figures were counted by
// MQTT.js clients of a real 4.2.5 cluster, because `conform` cannot record MQTT.
import { expect, test } from 'vitest';
import { loadFile, simulate } from '../simulation.ts';
import recorded from './clauses/mqtt/figures.json' with { type: 'json' };

test.each(Object.entries(recorded))('%s has the counts of its real runs', (name, runs) => {
  const { messages } = simulate(loadFile(`test/recordings/clauses/mqtt/${name}.yaml`)[0]!, {}).result;
  for (const real of runs) expect(messages).toMatchObject(real);
});
