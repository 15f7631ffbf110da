/** What the line that a finding cites has to say. */
import type { AuditFinding } from '../../sim/tools/audit/audit-finding.ts';

/** Something that is missing is cited at the start of the block, the image or the command in which it belongs. */
const OPENS_BLOCK =
  /^\s*["']?[\w.-]+["']?\s*:\s*(?:[&!{#].*)?$|^\s*- +\w+:|^\s*"?kind"?:|^replicaCount:|^FROM |\b(?:docker|podman)\b.* run\b/i;
/** The value comes from a template's values or from a variable. */
const IS_SUBSTITUTED = /\{\{|\$\{?\w/;

/** For a setting that is written. */
const STATES: Readonly<Record<string, RegExp>> = {
  auto_ack: /\btrue\b|\bnone\b|Transport\.RMQ|ack/i,
  auto_delete_queue: /\btrue\b|declare|auto_?delete|"name"/i,
  consumer_never_acknowledges: /consume/i,
  default_user: /5672|5671|guest|Z3Vlc3Q|loopback|NodePort|LoadBalancer/i,
  definitions_not_loaded: /^\s*\{/,
  early_ack: /Celery\(|acks_late/i,
  end_of_life: /\d/,
  failed_messages_dropped: /group|^\s*[\w.-]+:/,
  free_limit_above_volume: /storage|size|disk_free/,
  invalid_definitions: /\S/,
  lint: /=/,
  mirroring_policy: /ha-mode|policy|"name"|^\s*name:/i,
  missing_plugin: /peer_discovery/,
  no_confirms: /publish|send|Celery\(|confirm|^\s*[\w.-]+:/i,
  no_retries: /UsingRabbitMq/,
  no_users: /RABBITMQ_DEFAULT_USER/,
  node_cleanup: /cleanup/i,
  non_durable_queue: /\bfalse\b|declare|durable|"name"/i,
  requeue_loop: /@Rabbit(?:Listener|Subscribe)/,
  transient_messages: /publish|sendToQueue|Transport\.RMQ|mode|persistent|MessageProperties/i,
  unlimited_prefetch: /consume|qos|prefetch|Transport\.RMQ/i,
  upgrade_mirroring: /ha-mode|policy|"name"|^\s*name:/i,
  wal_above_volume: /storage|size|wal_/,
  unpinned_image: /rabbitmq|\btag\b/i,
};

/** For a setting that is either written or missing. */
const STATES_OR_LACKS: Readonly<Record<string, RegExp>> = {
  budget: /Unavailable|Available|pdb|selector|create/,
  clean_up: /cleanup/i,
  discovery: /cluster|replica/i,
  grace: /terminationGracePeriodSeconds/,
  hook: /preStop/,
  hook_time: /terminationGracePeriodSeconds/,
  host_names: /NODENAME|hostname|mountPath|address_?type/i,
  memory: /mem|resourcesPreset/i,
  memory_with_limit: /resourcesPreset/,
  names: /publishNotReadyAddresses/,
  network_volumes: /storage/i,
  never_join: /replica/,
  no_data_volume: /tmpfs|rabbitmq/,
  node_size: /mem|storage|size|disk/i,
  old_startup_probe: /image|Probe/,
  parallel: /podManagementPolicy/,
  partition_handling: /partition_?handling|cluster_formation|join_cluster|cluster_nodes/i,
  probe_timeout: /Probe|timeout/,
  readiness_probe: /Probe/,
  readiness_probe_and_parallel: /Probe/,
  single_node: /replica|size|count/i,
  startup_probe: /Probe/,
  two_nodes: /replica|size|count/i,
  unstable_node_name: /hostname|NODENAME/,
  volumes: /storage|enabled|emptyDir|persistence|mountPath/,
  wal_above_watermark: /mem|wal_|resourcesPreset/i,
  wal_recovery: /mem|wal_|resourcesPreset/i,
  watermark_above_limit: /mem/i,
  watermark_below_idle: /mem|resourcesPreset/i,
  zones: /zone|affinity|topology/i,
  zone_spread: /affinity|topology/i,
};

/** A finding of another kind has to cite a line with its setting or one of its queues. */
export function supports(line: string, { kind, key, queues, title }: AuditFinding): boolean {
  if (/^\s*(?:#|\/\/|$)/.test(line)) return false;
  const quoted = [...title.matchAll(/"([^"]+)"/g)].map(([, name]) => name!);
  const namesIt = [key ?? [], queues, quoted].flat().some((name) => line.includes(name));
  if (IS_SUBSTITUTED.test(line)) return true;
  if (kind === 'upgrade_faulty_patch') return line.includes(`"${/\d+\.\d+\.\d+/.exec(title)?.[0]}"`);
  if (Object.hasOwn(STATES, kind))
    return STATES[kind]!.test(line) || queues.some((name) => line.includes(name));
  if (Object.hasOwn(STATES_OR_LACKS, kind))
    return STATES_OR_LACKS[kind]!.test(line) || OPENS_BLOCK.test(line);
  return (
    namesIt ||
    key?.split(', ').some((part) => line.includes(part)) === true ||
    /queue|Queue/.test(queues.length > 0 ? line : '')
  );
}
