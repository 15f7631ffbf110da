/** The rows and cells of the table of behaviours. Each cell says what one release does, and how that is known. */
import { INHERITED, type BrokerVersion } from '../names.ts';

type Basis =
  /** The tag of RabbitMQ, or of the Ra that it ships, at which the row's `source` was read or found absent. */
  | { readonly tag: string }
  /** The name of a program in `test/recordings/differential/corpus.jsonl` that ran on a real broker of this series. */
  | { readonly recording: string }
  | { readonly inheritedFrom: BrokerVersion }
  | { readonly assumedFrom: BrokerVersion };

interface CellExceptions<Value> {
  /** The value before this patch release. `bug` is the rule that describes it, if answers shall warn of it. */
  readonly before?: { readonly patch: number; readonly value: Value; readonly bug?: string };
  /** The value from this patch release on, which is later than the modelled one. */
  readonly since?: { readonly patch: number; readonly value: Value };
  /** The value while a version whose default is Khepri still runs on Mnesia. */
  readonly onMnesia?: Value;
}

export interface BehaviourCell<Value> extends CellExceptions<Value> {
  readonly value: Value;
  readonly basis: Basis;
}

export interface BehaviourRow<Value> {
  /** The rules that describe the behaviour. */
  readonly rules: readonly string[];
  /** Where a client meets it on its way through a failover. Such a row may have no assumed cell. */
  readonly step?: 'connect' | 'declare' | 'publish' | 'confirm' | 'consume' | 'close';
  /** The module and the function or constant that decide it. */
  readonly source?: string;
  readonly in: Readonly<Record<BrokerVersion, BehaviourCell<Value>>>;
}

type InheritedSeries = typeof INHERITED.series;

interface WrittenBehaviourRow<Value> extends Omit<BehaviourRow<Value>, 'in'> {
  readonly in: Omit<BehaviourRow<Value>['in'], InheritedSeries> & Partial<BehaviourRow<Value>['in']>;
}

/** Without a cell of its own, the inherited series behaves as the last patch release of its predecessor. */
export function defineRow<Value = boolean>(row: WrittenBehaviourRow<NoInfer<Value>>): BehaviourRow<Value> {
  const origin = row.in[INHERITED.from];
  const cell = row.in[INHERITED.series] ?? {
    value: (origin.since ?? origin).value,
    onMnesia: origin.onMnesia,
    basis: { inheritedFrom: INHERITED.from },
  };
  return { ...row, in: { ...row.in, [INHERITED.series]: cell } };
}

type CreateCell<Evidence> = <Value>(
  value: Value,
  evidence: Evidence,
  exceptions?: CellExceptions<Value>,
) => BehaviourCell<Value>;

export const read: CreateCell<string> = (value, tag, exceptions) => ({
  value,
  basis: { tag },
  ...exceptions,
});

export const recorded: CreateCell<string> = (value, recording, exceptions) => ({
  value,
  basis: { recording },
  ...exceptions,
});

export const assumed: CreateCell<BrokerVersion> = (value, assumedFrom, exceptions) => ({
  value,
  basis: { assumedFrom },
  ...exceptions,
});
