/**
 * Lists the kinds of moves, and what each is about. `{ kind: 'shovel', subjects: { queues: ['orders'], from: 'mq1',
 * to: ['mq2'] } }` is printed as `Shovel queue "orders" from mq1 to mq2`, by its row in output/recovery/moves.ts.
 */
import type { Statement } from '../../analysis/result/statement.ts';

type OnNode = { readonly node: string };
type OnNodes = { readonly nodes: readonly string[] };
type OfQueues = { readonly queues: readonly string[] };
type OfClients = { readonly clients: readonly string[] };

/** The kind is the `move` of a step in JSON. Queues are named by their keys. */
export interface MoveSubjects {
  // Ending a fault
  wait: { readonly until: 'recovered' } | ({ readonly until: 'replicas_removed' } & OnNode);
  heal: null;
  resume: { readonly hosts: readonly string[] };
  restore_dependency: OfClients;
  resume_client: OfClients;
  free: OnNodes & { readonly resource: 'memory' | 'disk' };
  set_vm_memory_high_watermark: OnNodes;
  set_disk_free_limit: OnNodes;
  revive: OnNodes;
  resume_listeners: OnNodes;

  // Precautions
  export_definitions: OnNodes & { readonly hasClassicQueues: boolean };
  copy_data_directory: OnNodes & { readonly stopsFirst: boolean };

  // Starts and restarts
  start:
    | { readonly what: 'hosts'; readonly hosts: readonly string[] }
    | { readonly what: 'zone'; readonly zone: string }
    | ({ readonly what: 'metadata_store' } & OnNode);
  uncordon: OnNodes & { readonly workers: readonly string[] };
  kill_and_start: OnNodes;
  restart: OnNodes & { readonly isInBackground: boolean };
  restart_in_turn: OnNodes;
  recreate_stateful_set: { readonly name: string; readonly isOfOperator: boolean };

  // Membership
  force_boot: OnNode;
  force_standalone: OnNode;
  forget_cluster_node: OnNodes;
  empty_data_directory: OnNode;
  join_cluster: OnNodes & { readonly peer: string };

  // Replicas
  grow: OnNode;
  add_member: OnNode & OfQueues;
  add_replica: OnNode & OfQueues;
  sync_queue: OfQueues;
  force_shrink: OnNode & OfQueues;

  // Queues and clients
  /** Without queues, it declares all exchanges and bindings. */
  declare: OfQueues & { readonly exchanges: readonly string[]; readonly hasBindings: boolean };
  delete_queue: OfQueues;
  restart_client: OfClients;

  // Rescues. The clients are null if the scenario only guesses them.
  move_publishers: { readonly publishers: readonly string[] | null; readonly to: readonly string[] };
  consume: OnNode & OfQueues & { readonly consumers: readonly string[] | null };
  consume_rest: OnNodes;
  shovel: OfQueues & { readonly from: string; readonly to: readonly string[] };
}

export type MoveKind = keyof MoveSubjects;
export type MoveStatement<Kind extends MoveKind = MoveKind> = Statement<MoveSubjects, Kind>;

const TEMPTING_KINDS = ['heal', 'force_boot', 'restart', 'restart_in_turn', 'delete_queue'] as const;

export type TemptingKind = (typeof TEMPTING_KINDS)[number];

/** True if operators tend to try this move first. */
export function isTempting(move: MoveStatement): move is MoveStatement<TemptingKind> {
  return TEMPTING_KINDS.some((kind) => kind === move.kind);
}

/** Keeps only the kind and the subjects of a move. */
export function toMoveStatement<Kind extends MoveKind>({
  kind,
  subjects,
}: MoveStatement<Kind>): MoveStatement<Kind> {
  return { kind, subjects };
}
