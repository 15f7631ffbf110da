/**
 * The parts of the model that a version borrows from another one, without a recording of its own. The recordings are
 * in test/recordings/conformance. When a version gets a recording of a part, set its cell to false.
 */
import type { BrokerVersion } from './version.ts';

export interface BorrowedPart {
  /** The part as the subject of a sentence. */
  readonly name: string;
  /** The rules, or whole chapters, by which a run shows that it used the part. */
  readonly rules: readonly string[];
  /** Rules of those chapters that also apply without the part. */
  readonly except?: readonly string[];
  /** The verb of the only fault for which the part is unverified. Absent: any fault. */
  readonly onlyAfter?: string;
  readonly isBorrowedBy: Readonly<Record<BrokerVersion, boolean>>;
  /** The version in which the part was read and recorded. */
  readonly from: BrokerVersion;
}

export const borrowedParts: readonly BorrowedPart[] = [
  {
    name: 'Khepri',
    rules: ['K'],
    // The stream coordinator detects failures as Khepri does (K-8), and blank nodes discover peers (K-20),
    // on either store.
    except: ['K-8', 'K-20', 'K-38'],
    isBorrowedBy: {
      '3.10': false,
      '3.11': false,
      '3.12': false,
      '3.13': true,
      '4.0': true,
      '4.1': true,
      '4.2': false,
      '4.3': false,
      '4.4': true,
    },
    from: '4.3',
  },
  // Streams were read in each release. 4.0 has no recording of one, and 3.11, 3.12 and 4.1 are `unrecorded` anyway.
  {
    name: 'streams',
    rules: ['S4'],
    isBorrowedBy: {
      '3.10': false,
      '3.11': false,
      '3.12': false,
      '3.13': false,
      '4.0': true,
      '4.1': false,
      '4.2': false,
      '4.3': false,
      '4.4': true,
    },
    from: '4.3',
  },
  {
    name: 'classic queue storage',
    rules: ['C4-5'],
    onlyAfter: 'power_off',
    isBorrowedBy: {
      '3.10': false,
      '3.11': false,
      '3.12': false,
      '3.13': false,
      '4.0': true,
      '4.1': true,
      '4.2': true,
      '4.3': false,
      '4.4': true,
    },
    from: '4.3',
  },
];

/**
 * Versions that were never compared with a real broker. Apart from their known differences, they behave as these
 * neighbours.
 */
export const unrecorded: Readonly<Partial<Record<BrokerVersion, readonly BrokerVersion[]>>> = {
  '3.11': ['3.10', '3.13'],
  '4.4': ['4.3'],
};

/** Real behaviour whose cause is unknown, and the versions that have shown it. Runs that could meet it get a note. */
export const UNEXPLAINED: Readonly<Record<'lateRejoin' | 'linkLossAtHeal', readonly string[]>> = {
  lateRejoin: ['4.2'],
  linkLossAtHeal: ['3.13'],
};
