/** The first release that understands each part of the commands of a recovery. */
export const CLI_SYNTAX = {
  /** `list_queues --local`. */
  localQueues: { since: '3.6.6' },
  /** The key `src-delete-after` of a shovel, for `delete-after`. */
  shovelSourceKeys: { since: '3.7.0' },
  /** `--no-table-headers`. */
  tableHeaders: { since: '3.7.11' },
  /** `rabbitmq-diagnostics alarms`. */
  alarms: { since: '3.7.11' },
  /** The column `type` of `list_queues`. */
  queueType: { since: '3.8.0' },
  /** `rabbitmqctl export_definitions` and `import_definitions`. */
  definitions: { since: '3.8.2' },
  /** The column `online` of `list_queues`. Late patches of 3.9 have it too, but 3.8.19 does not. */
  onlineMembers: { since: '3.10.0' },
} as const;

/** The oldest series on which `rabbit_quorum_queue:force_shrink_member_to_current_member/2` was tried. */
export const FORCED_SHRINK_SINCE = '3.13';
