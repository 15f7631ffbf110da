/**
 * Promise: a ring process forgets a publication when its acknowledgement arrives, and notices an activity that
 * contradicts what it has seen.
 */
import { describe, expect, it } from 'vitest';
import type { Pid } from '../../../../sim/world/erlang/message.ts';
import { MemberPublications } from '../../../../sim/rabbitmq/queues/mirrored/gm-members.ts';
import type { Batch } from '../../../../sim/rabbitmq/queues/mirrored/instructions.ts';

function batch(number: number): Batch {
  return { type: 'gm', number, instructions: [], bytes: 0, hasControl: false };
}

describe('the memory of one member', () => {
  it('MIR-12: a ring member forgets acknowledged publications', () => {
    const state = new MemberPublications();
    state.publish([batch(0), batch(1)]);
    state.publish([batch(2)]);
    state.acknowledge([0, 1]);
    expect([...state.pending].map(({ number }) => number)).toEqual([2]);
    expect(state.isSettled).toBe(false);
    state.acknowledge([2]);
    expect(state.isSettled).toBe(true);
  });

  it.each([
    ['the next publication and acknowledgement', [6], [5], true],
    ['an acknowledgement that it has seen', [], [4], false],
    ['a publication that it has seen', [5], [], false],
    ['more acknowledgements than it has publications', [], [5, 6], false],
  ])('MIR-54: checks %s', (_what, numbers, acks, isAccepted) => {
    const state = new MemberPublications();
    state.publish([batch(4), batch(5)]);
    state.acknowledge([4]);
    const entry = { member: {} as Pid, publications: numbers.map((number) => batch(number)), acks };
    expect(state.continuesWith(entry, false)).toBe(isAccepted);
  });
});
