/** The rows and cells of the table of behaviours. Each cell says what one release does, and how that is known. */
import type { BrokerVersion } from '../names.ts';

type Basis =
  /** The tag of RabbitMQ, or of the Ra that it ships, at which the row's `source` was read or found absent. */
  | { readonly tag: string }
  /** The name of a program in `test/recordings/differential/corpus.jsonl` that ran on a real broker of this series. */
  | { readonly recording: string }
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

export function defineRow<Value = boolean>(row: BehaviourRow<NoInfer<Value>>): BehaviourRow<Value> {
  return row;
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
