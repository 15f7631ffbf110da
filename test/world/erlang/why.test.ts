import { expect, test } from 'vitest';
import { NO_RECORD, type RecordNumber } from '../../../sim/kernel/record-values.ts';
import { pair } from './actor.ts';

// The numbers of records that stand for causes.
const REQUEST = 11 as RecordNumber;
const END = 12 as RecordNumber;
const LATER_END = 13 as RecordNumber;
const CUT = 14 as RecordNumber;

test('a process gives up its messages because of its end, or else because of the latest request', () => {
  const { a, b, callee } = pair();
  expect(a.why.gaveUp(callee)).toBe(0);
  b.why.noteRequest(callee, REQUEST);
  expect(a.why.gaveUp(callee)).toBe(REQUEST);
  b.why.noteEnd(callee, END);
  expect(a.why.gaveUp(callee)).toBe(END);
  expect(a.why.acts(callee)).toBe(REQUEST);
});

test('noteEndUnlessKnown keeps the first cause of an end, and noteEnd replaces that cause', () => {
  const { a, caller } = pair();
  a.why.noteEndUnlessKnown(caller, NO_RECORD);
  a.why.noteEndUnlessKnown(caller, END);
  a.why.noteEndUnlessKnown(caller, LATER_END);
  expect(a.why.ended(caller)).toBe(END);
  a.why.noteEnd(caller, LATER_END);
  expect(a.why.ended(caller)).toBe(LATER_END);
});

test('a cut explains a separation and a slowdown before the nodes notice the cut', () => {
  const { world, a, caller } = pair();
  expect(a.why.apart('b')).toBe(0);
  world.network.link('a', 'b').cut(CUT);
  expect(a.netKernel.isConnected('b')).toBe(true);
  expect(a.why.apart('a')).toBe(0);
  expect(a.why.apartFromAny(['a', 'b'])).toBe(CUT);
  a.why.noteSlowdown(caller);
  expect(a.why.acts(caller)).toBe(CUT);
});
