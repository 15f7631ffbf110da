/** Membership and partition handling, by release. */
import { assumed, defineRow, read } from './cell.ts';

export const cluster = {
  /** True: a node on Khepri refuses `force_reset`. */
  khepriRefusesForceReset: defineRow({
    rules: ['K-18'],
    source: 'rabbit_db:force_reset_using_khepri',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5', { since: { patch: 7, value: true } }),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: deprecated features can be listed and denied, and one command removes mirroring from all policies. */
  hasDeprecatedFeatures: defineRow({
    rules: ['C4-21'],
    source: 'rabbit_deprecated_features:is_permitted',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a joining node takes over the cluster's feature flags, so that it can join older nodes. */
  takesFlagsOnJoin: defineRow({
    rules: [],
    source: 'rabbit_feature_flags:check_node_compatibility',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: the version's metadata store has no partition handling, so no node pauses or restarts. */
  ignoresPartitions: defineRow({
    rules: ['K-30'],
    step: 'confirm',
    source: 'rabbit_node_monitor:handle_dead_node',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { onMnesia: false }),
      '4.3': read(true, 'v4.3.5', { onMnesia: false }),
    },
  }),
  /** True: a member counts as running if it says so. False: if Mnesia runs together with it. */
  asksWhoIsRunning: defineRow({
    rules: ['CLU-30'],
    step: 'connect',
    source: 'rabbit_nodes:do_filter_running',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a queue's process can count as alive on any connected member. False: only where Mnesia runs together. */
  checksLivenessWhenConnected: defineRow({
    rules: ['CLU-32'],
    source: 'rabbit_amqqueue:is_dead_exclusive',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.9'),
      '4.1': read(true, 'v4.1.4'),
      '4.2': read(true, 'v4.2.5'),
      '4.3': read(true, 'v4.3.0'),
    },
  }),
  /** True: `join_cluster` stops a running application, and starts it again. False: it refuses. */
  joinsWhileRunning: defineRow({
    rules: ['CLU-2', 'CLU-3'],
    source: 'rabbit_db_cluster:join',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.9'),
      '4.1': read(true, 'v4.1.4'),
      '4.2': read(true, 'v4.2.5'),
      '4.3': read(true, 'v4.3.0'),
    },
  }),
  /** True: after losing a peer, the node monitor tries to connect to every member before it reacts. */
  dialsLostNodes: defineRow({
    rules: ['V40-4'],
    step: 'close',
    source: 'rabbit_node_monitor:alive_rabbit_nodes',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9', { onMnesia: true }),
      '4.3': read(false, 'v4.3.5', { onMnesia: true }),
    },
  }),
  /** True: the workaround for a start that hangs in `global:sync` has an effect on Erlang/OTP 25.1 and later. */
  unblocksGlobalSync: defineRow({
    rules: ['CLU-29'],
    source: 'rabbit_node_monitor:unblock_global_peer',
    in: {
      '3.10': read(false, 'v3.10.8', { since: { patch: 9, value: true } }),
      '3.11': read(true, 'v3.11.28', { before: { patch: 1, value: false } }),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: the autoheal leader ignores requests while it lists no partition itself. */
  healsListedPartitionsOnly: defineRow({
    rules: ['PAR-34'],
    source: 'rabbit_autoheal:handle_msg',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': assumed(true, '4.2'),
    },
  }),
  /** True: a waiting autoheal winner restarts if another node is named the winner. */
  waitingWinnerYields: defineRow({
    rules: ['PAR-35'],
    source: 'rabbit_autoheal:handle_msg',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': assumed(true, '4.2'),
    },
  }),
  /** True: a forced disconnect from a peer that is already gone does not block the node monitor. */
  skipsNeedlessDisconnect: defineRow({
    rules: ['PAR-36'],
    source: 'rabbit_node_monitor:disconnect',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': assumed(true, '4.2'),
    },
  }),
  /** True: a node announces its application again on every new connection. */
  announcesOnNodeup: defineRow({
    rules: ['PAR-37'],
    step: 'close',
    source: 'rabbit_node_monitor:handle_info',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: the application takes the lock of the feature flags before it stops. */
  locksFlagsToStop: defineRow({
    rules: ['PAR-38'],
    source: 'rabbit:prep_stop',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: with a pausing strategy, channels withhold confirms in a minority, even on Khepri, where no node pauses. */
  guardsConfirms: defineRow({
    rules: ['PAR-10', 'PAR-41', 'K-30'],
    step: 'confirm',
    source: 'rabbit_channel:send_confirms_and_nacks',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: node cleanup spares a member whose VM is connected. False: only one whose Mnesia runs. */
  cleanupSparesConnectedNodes: defineRow({
    rules: ['CLU-39'],
    source: 'rabbit_peer_discovery_cleanup:unreachable_nodes',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.6'),
      '4.4': read(true, 'v4.4.0'),
    },
  }),
  /** True: node cleanup only logs a warning if its backend may omit members that are alive. */
  cleanupNeedsWholeList: defineRow({
    rules: ['CLU-39'],
    source: 'rabbit_peer_discovery_cleanup:effective_warn_only',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.6', { since: { patch: 7, value: true } }),
      '4.4': read(true, 'v4.4.0'),
    },
  }),
  /** True: a node tag can spread the members of a new quorum queue over zones. */
  placesMembersByTag: defineRow({
    rules: ['V44-2'],
    source: 'rabbit_queue_location:select_leader_and_followers',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
      '4.4': read(true, 'v4.4.2'),
    },
  }),
};
