/**
 * Declares the known gaps, as data: damage that a real cluster can show where the model does not. sim/output has the
 * sentences.
 */
import type { KnownGapName } from '../../scenario/results.ts';
import { defineStatements, type Statement } from '../result/statement.ts';
import type { Note } from './note.ts';

export interface KnownGapSubjects {
  bunnyRecovery: [publishers: readonly string[]];
  libraryBuffer: [publishers: readonly string[]];
  qos0AtCrash: [subscribers: readonly string[]];
  addressResolution: [clients: readonly string[]];
  prefetchReduction: [workers: readonly string[]];
  readsAfterClose: [publishers: readonly string[]];
  lostAcknowledgements: [];
  slowFragments: [from: string, to: string];
  slowReplication: [from: string, to: string];
  lateRejoin: [node: string];
  linkLossAtHeal: [link: string];
  autohealDeadLetters: [queues: readonly string[]];
  deadLettersInFlight: [queues: readonly string[]];
  recoveryTime: [node: string, bytes: number];
  flagPause: [];
  processorLoad: [ratePerSecond: number];
  uncountedMemory: [node: string, holder: 'mailboxes' | 'delayed_messages' | 'shovel', bytes: number];
  nearMemoryLimit: [node: string];
  nearAlarm: [node: string, resource: 'memory' | 'disk'];
  noted: [note: Note];
  probe: [sentence: string];
}

export const makeKnownGapStatement = defineStatements<KnownGapSubjects>();

/** A known gap whose condition a run has met. */
export interface KnownGap {
  readonly name: KnownGapName;
  /**
   * What a real cluster can add. `lasting`: messages that are lost or stuck, or clients that do not recover.
   * `loss`: only lost messages.
   * `repeated_deliveries`: duplicates that every consumer recognises, and so does not process.
   */
  readonly damage: 'lasting' | 'loss' | 'duplicates' | 'repeated_deliveries' | 'waits';
  readonly statement: Statement<KnownGapSubjects>;
}
