// Checks the properties of each chaos verb (`kill`, `cut` and so on) that the compiler cannot enforce. Each test loads
// the example step that the verb has in `verbs`.
import { describe, expect, test, vi } from 'vitest';
import { collectNames } from '../../sim/scenario/build/names.ts';
import { listActionNodes } from '../../sim/scenario/chaos/action-nodes.ts';
import type { ChaosAction, ChaosVerb } from '../../sim/scenario/chaos/actions.ts';
import type { ChaosTarget, RunningStep } from '../../sim/scenario/chaos/target.ts';
import { getVerb, verbs } from '../../sim/scenario/chaos/verbs.ts';
import { fillNames } from '../../sim/scenario/hints/examples.ts';
import { formatStepExample, isAction } from '../../sim/scenario/hints/step-examples.ts';
import { readYaml, toMap } from '../../sim/scenario/text/document.ts';
import { loaded } from './a-file.ts';

const PODS = { kind: 'StatefulSet', machines: { w1: { zone: 'a' }, w2: { zone: 'b' }, w3: { zone: 'c' } } };
/** For each verb that undoes a fault: the step that has to come before it. */
const REPAIRED: Record<string, string> = { heal: 'cut: [a, b]', start: 'kill: a', unfreeze: 'freeze: a' };

/** Loads the verb's example step in a small scenario, and returns its action. */
function loadExample(verb: ChaosVerb): ChaosAction {
  const base = {
    name: 't',
    rabbitmq: '4.2',
    nodes: verbs[verb].example.needsKubernetes ? PODS : ['a', 'b'],
    queues: [{ name: 'q', type: 'quorum' }],
    workloads: [{ name: 'w', consume: { queue: 'q' } }],
  };
  const before = verb in REPAIRED ? `{ at: 1s, ${REPAIRED[verb]} }, ` : '';
  const chaos = fillNames(`chaos: [${before}${formatStepExample(verb)}]`, collectNames(base, new Map()));
  return loaded(JSON.stringify({ ...base, ...toMap(readYaml('', chaos)) })).chaos.at(-1)!.action;
}

/** A stand-in for any object: each of its properties, and each call of it, returns the stand-in again. */
const anything: object = new Proxy(() => {}, {
  get: (_, key) => {
    if (key === Symbol.iterator) return () => [].values();
    return key === Symbol.toPrimitive ? () => '' : anything;
  },
  apply: () => anything,
});

/** Starts the verb's example on a stand-in cluster. True if it asks for a simulated node, which a real one lacks. */
function usesSimulatedNode(verb: ChaosVerb): boolean {
  const simulatedNode = vi.fn<() => object>(() => anything);
  const target = Object.create(anything, { simulatedNode: { value: simulatedNode } }) as ChaosTarget;
  getVerb({ verb }).begin(loadExample(verb), target, anything as RunningStep);
  return simulatedNode.mock.calls.length > 0;
}

describe('every verb', () => {
  const names = Object.keys(verbs).filter(isAction);

  test.each(names)('%s has a valid example', (verb) => {
    expect(loadExample(verb).verb).toBe(verb);
  });

  // `kubectl` is skipped, because it names its pod inside a command line instead of in a field.
  test.each(names.filter((verb) => verb !== 'kubectl' && verbs[verb].example.value.includes('NODE')))(
    '%s keeps its nodes where mapNodes in action-nodes.ts finds them',
    (verb) => expect(listActionNodes(loadExample(verb))).not.toEqual([]),
  );

  test('that needs a simulated node says so in notOnRealCluster', () => {
    expect(usesSimulatedNode('wipe_disk')).toBe(true);
    expect(names.filter((verb) => verbs[verb].notOnRealCluster === null && usesSimulatedNode(verb))).toEqual(
      [],
    );
  });
});
