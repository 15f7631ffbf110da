// Generated from the schema by `npm run build`. Do not edit.

type DefinedValue = string | number | boolean | null | readonly DefinedValue[] | { readonly [key: string]: DefinedValue };

interface DefinedNodesDiskFsync {
  readonly median: string;
  readonly p99: string;
}

interface DefinedNodesDisk {
  /** the fsync latency (default: 2ms) */
  readonly fsync?: string | DefinedNodesDiskFsync;
  /** the size of the volume; unlimited by default */
  readonly size?: string;
  /** the free disk space at the start of the run, before any backlog; defaults to `size` */
  readonly free?: string;
}

interface DefinedNodes {
  /** the RabbitMQ version this node starts with; defaults to the version of the scenario */
  readonly rabbitmq?: string | number;
  /** the node type: a `ram` node keeps its metadata in memory only (default: disc) */
  readonly type?: 'disc' | 'ram';
  /** the Erlang cookie; nodes with different cookies cannot connect (default: watership) */
  readonly cookie?: string;
  /** the cluster this node belongs to, if the scenario has more than one */
  readonly cluster?: string;
  /** the availability zone, data centre or rack of this node */
  readonly zone?: string;
  /** if `false`, the node runs standalone until `join_cluster`. If it also has `running: false` and `cluster_formation` is configured, it performs peer discovery on first boot (default: true) */
  readonly clustered?: boolean;
  /** if `false`, the node stays down until a `start` step (default: true) */
  readonly running?: boolean;
  /** the feature flags this node enables on first boot (`RABBITMQ_FEATURE_FLAGS`); defaults to those of the scenario */
  readonly feature_flags?: ReadonlyArray<string>;
  /** `rabbitmq.conf` settings for this node only */
  readonly config?: { readonly [key: string]: string | number | boolean };
  /** overrides the top-level `net_ticktime` for this node */
  readonly net_ticktime?: string;
  /** the memory of this node; defaults to the top-level `memory` */
  readonly memory?: string;
  /** the disk of this node, written like the top-level `disk` */
  readonly disk?: string | DefinedNodesDisk;
  readonly name: string;
}

interface DefinedNodes2 {
  /** the RabbitMQ version this node starts with; defaults to the version of the scenario */
  readonly rabbitmq?: string | number;
  /** the node type: a `ram` node keeps its metadata in memory only (default: disc) */
  readonly type?: 'disc' | 'ram';
  /** the Erlang cookie; nodes with different cookies cannot connect (default: watership) */
  readonly cookie?: string;
  /** the cluster this node belongs to, if the scenario has more than one */
  readonly cluster?: string;
  /** the availability zone, data centre or rack of this node */
  readonly zone?: string;
  /** if `false`, the node runs standalone until `join_cluster`. If it also has `running: false` and `cluster_formation` is configured, it performs peer discovery on first boot (default: true) */
  readonly clustered?: boolean;
  /** if `false`, the node stays down until a `start` step (default: true) */
  readonly running?: boolean;
  /** the feature flags this node enables on first boot (`RABBITMQ_FEATURE_FLAGS`); defaults to those of the scenario */
  readonly feature_flags?: ReadonlyArray<string>;
  /** `rabbitmq.conf` settings for this node only */
  readonly config?: { readonly [key: string]: string | number | boolean };
  /** overrides the top-level `net_ticktime` for this node */
  readonly net_ticktime?: string;
  /** the memory of this node; defaults to the top-level `memory` */
  readonly memory?: string;
  /** the disk of this node, written like the top-level `disk` */
  readonly disk?: string | DefinedNodesDisk;
}

interface DefinedNodesUpdateStrategyRollingUpdate {
  /** (default: 0) */
  readonly partition?: number;
  /** (default: 1) */
  readonly maxUnavailable?: number;
}

interface DefinedNodesUpdateStrategy {
  /** (default: RollingUpdate) */
  readonly type?: 'RollingUpdate' | 'OnDelete';
  readonly rollingUpdate?: DefinedNodesUpdateStrategyRollingUpdate;
}

interface DefinedNodesStartupProbeExec {
  /** the command, as in a manifest */
  readonly command: string | ReadonlyArray<string>;
}

interface DefinedNodesStartupProbeTcpSocket {
  readonly port: number | 'amqp' | 'amqps' | 'epmd' | 'dist' | 'management' | 'http' | 'stats';
}

interface DefinedNodesStartupProbeHttpGet {
  /** (default: /) */
  readonly path?: string;
  /** (default: 15672) */
  readonly port?: number | 'amqp' | 'amqps' | 'epmd' | 'dist' | 'management' | 'http' | 'stats';
}

interface DefinedNodesStartupProbe {
  /** a RabbitMQ CLI or `curl` command */
  readonly exec?: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec;
  /** a port that must accept a TCP connection */
  readonly tcpSocket?: DefinedNodesStartupProbeTcpSocket;
  /** an HTTP endpoint of the management plugin */
  readonly httpGet?: DefinedNodesStartupProbeHttpGet;
  /** the delay before the first probe (default: 0) */
  readonly initialDelaySeconds?: number;
  /** the interval between probes (default: 10) */
  readonly periodSeconds?: number;
  /** the time after which a probe fails (default: 1) */
  readonly timeoutSeconds?: number;
  /** the number of consecutive failures after which the probe has failed (default: 3) */
  readonly failureThreshold?: number;
  /** the number of consecutive successes after which the probe has passed (default: 1) */
  readonly successThreshold?: number;
  /** the grace period when this probe restarts the container; defaults to that of the pod */
  readonly terminationGracePeriodSeconds?: number;
}

interface DefinedNodesPreStop {
  readonly exec: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec;
}

interface DefinedNodesPodDisruptionBudget {
  /** how many pods may be unavailable */
  readonly maxUnavailable?: number | string;
  /** how many pods must remain available */
  readonly minAvailable?: number | string;
  /** `AlwaysAllow` permits evicting pods that are not ready, regardless of the budget (default: IfHealthyBudget) */
  readonly unhealthyPodEvictionPolicy?: 'IfHealthyBudget' | 'AlwaysAllow';
}

interface DefinedNodesResourcesLimits {
  /** the container's memory limit, which RabbitMQ only knows from `total_memory_available_override_value`. The cluster operator sets that value, and defaults to a limit of 2Gi */
  readonly memory?: string;
  /** accepted, but has no effect */
  readonly cpu?: string | number;
}

interface DefinedNodesResourcesRequests {
  /** accepted, but has no effect */
  readonly memory?: string;
  /** accepted, but has no effect */
  readonly cpu?: string | number;
}

interface DefinedNodesResources {
  /** the limits of the container */
  readonly limits?: DefinedNodesResourcesLimits;
  /** the requests of the container */
  readonly requests?: DefinedNodesResourcesRequests;
}

interface DefinedNodesPersistence {
  /** the size of each volume; 10Gi with the cluster operator */
  readonly storage?: string;
  /** the Helm chart's name for `storage` */
  readonly size?: string;
}

interface DefinedNodesMachines {
  /** the availability zone of the worker node */
  readonly zone?: string;
}

interface DefinedNodes3 {
  /** runs the nodes as Kubernetes pods */
  readonly kind: 'StatefulSet';
  /** pods are named `NAME-0`, `NAME-1` and so on; `via: NAME` connects through the Service (default: rabbitmq) */
  readonly name?: string;
  /** the number of pods (default: 3) */
  readonly replicas?: number;
  /** the Kubernetes version (default: 1.33) */
  readonly kubernetes?: string | number;
  /** the version of the RabbitMQ cluster operator, which supplies the defaults for the keys below */
  readonly operator?: string | number;
  /** the version of the Bitnami Helm chart, which supplies the defaults for the keys below */
  readonly chart?: string | number;
  /** the container image, whose tag is the version that a restarted pod runs; set the top-level `rabbitmq` to match */
  readonly image?: string;
  /** with `OrderedReady`, a pod is created only when all pods before it are ready (default: OrderedReady) */
  readonly podManagementPolicy?: 'OrderedReady' | 'Parallel';
  /** how long a pod must be ready before the rollout moves on (default: 0) */
  readonly minReadySeconds?: number;
  /** how changes to the pod template are rolled out */
  readonly updateStrategy?: DefinedNodesUpdateStrategy;
  /** whether the headless Service publishes DNS records for pods that are not ready */
  readonly publishNotReadyAddresses?: boolean;
  /** how long a container has to shut down before it is killed (default: 30) */
  readonly terminationGracePeriodSeconds?: number;
  /** holds back the other probes until it passes; if it fails, the container is restarted */
  readonly startupProbe?: DefinedNodesStartupProbe | null;
  /** determines whether the Service routes clients to the pod */
  readonly readinessProbe?: DefinedNodesStartupProbe | null;
  /** if it fails, the container is restarted */
  readonly livenessProbe?: DefinedNodesStartupProbe | null;
  /** a hook that runs before the container is stopped */
  readonly preStop?: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec | DefinedNodesPreStop | null;
  /** a hook that runs after the container starts; the pod is neither probed nor ready until it finishes */
  readonly postStart?: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec | DefinedNodesPreStop | null;
  /** how long a new pod waits before starting RabbitMQ; defaults to 30 with the cluster operator from 2.1, otherwise 0 */
  readonly delayStartSeconds?: number;
  /** the chart's `clustering.forceBoot`: runs `force_boot` before every start with existing data */
  readonly forceBoot?: boolean;
  /** the PodDisruptionBudget, which limits evictions */
  readonly podDisruptionBudget?: DefinedNodesPodDisruptionBudget | null;
  /** the kind of storage: volumes follow the pod, stay on its worker node, or are deleted with the pod (default: network) */
  readonly volumes?: 'network' | 'local' | 'emptyDir';
  /** the compute resources of the container, as in a manifest */
  readonly resources?: DefinedNodesResources;
  /** the persistent volumes of the pods */
  readonly persistence?: DefinedNodesPersistence;
  /** the worker nodes and their zones; one per pod by default */
  readonly machines?: ReadonlyArray<string> | { readonly [key: string]: DefinedNodesMachines | null };
  /** how long pods stay on an unreachable worker node before they are evicted; `null` means forever (default: 300) */
  readonly tolerationSeconds?: number | null;
  /** with `required`, no two pods share a worker node (default: preferred) */
  readonly podAntiAffinity?: 'required' | 'preferred';
}

interface DefinedOtherClusters {
  /** the RabbitMQ version this node starts with; defaults to the version of the scenario */
  readonly rabbitmq?: string | number;
  /** the node type: a `ram` node keeps its metadata in memory only (default: disc) */
  readonly type?: 'disc' | 'ram';
  /** the Erlang cookie; nodes with different cookies cannot connect (default: watership) */
  readonly cookie?: string;
  /** the availability zone, data centre or rack of this node */
  readonly zone?: string;
  /** if `false`, the node runs standalone until `join_cluster`. If it also has `running: false` and `cluster_formation` is configured, it performs peer discovery on first boot (default: true) */
  readonly clustered?: boolean;
  /** if `false`, the node stays down until a `start` step (default: true) */
  readonly running?: boolean;
  /** the feature flags this node enables on first boot (`RABBITMQ_FEATURE_FLAGS`); defaults to those of the scenario */
  readonly feature_flags?: ReadonlyArray<string>;
  /** `rabbitmq.conf` settings for this node only */
  readonly config?: { readonly [key: string]: string | number | boolean };
  /** overrides the top-level `net_ticktime` for this node */
  readonly net_ticktime?: string;
  /** the memory of this node; defaults to the top-level `memory` */
  readonly memory?: string;
  /** the disk of this node, written like the top-level `disk` */
  readonly disk?: string | DefinedNodesDisk;
}

interface DefinedClusterPartitionHandlingPauseIfAllDown {
  readonly nodes: ReadonlyArray<string>;
  readonly recover: 'ignore' | 'autoheal';
}

interface DefinedClusterPartitionHandling {
  readonly pause_if_all_down: DefinedClusterPartitionHandlingPauseIfAllDown;
}

interface DefinedLinksBetween {
  /** the name of a zone */
  readonly zone: string;
}

interface DefinedLinksClients {
  /** the one-way latency (default: 100us) */
  readonly latency?: string | DefinedNodesDiskFsync;
  /** how far the latency of a packet may deviate, up or down */
  readonly jitter?: string;
  /** the bandwidth limit; unlimited by default */
  readonly bandwidth?: string;
  /** the packet loss rate; TCP retransmits lost packets */
  readonly loss?: string;
  /** after this long without a packet, a firewall or load balancer drops all packets of a connection, and tells neither end */
  readonly idle_timeout?: string;
}

interface DefinedLinks {
  /** two nodes or proxies, or groups such as `[[a, b], [c, d]]` for every link from one group to another. A group can be `{ zone: a }`, with its nodes, proxies and clients (default: all) */
  readonly between?: 'all' | ReadonlyArray<string | ReadonlyArray<string> | DefinedLinksBetween>;
  /** the sender, to affect one direction only; an alternative to `between` */
  readonly from?: string;
  /** with `from`: the receiver */
  readonly to?: string;
  /** the one-way latency (default: 100us) */
  readonly latency?: string | DefinedNodesDiskFsync;
  /** how far the latency of a packet may deviate, up or down */
  readonly jitter?: string;
  /** the bandwidth limit; unlimited by default */
  readonly bandwidth?: string;
  /** the packet loss rate; TCP retransmits lost packets */
  readonly loss?: string;
  /** after this long without a packet, a firewall or load balancer drops all packets of a connection, and tells neither end */
  readonly idle_timeout?: string;
  /** the same settings for the links between clients and these nodes. With `from`, they apply to what that node sends to clients, and with `to`, to what it receives from them */
  readonly clients?: DefinedLinksClients;
}

interface DefinedLimits {
  /** the maximum number of simulation events (default: 500M) */
  readonly events?: number | string;
  /** the maximum simulated time (default: 48h) */
  readonly virtual_time?: string;
  /** the maximum number of published messages, not counting those that fast-forward computes (default: 20M) */
  readonly messages?: number | string;
}

interface DefinedTimings {
  /** the time from starting the Erlang VM until RabbitMQ is running; median 1.7s to 5.19s, by version */
  readonly vm_boot?: string | DefinedNodesDiskFsync;
  /** the time from `start_app` until RabbitMQ is running; median 680ms to 1.55s, by version, and 4.6 times that after a pause or autoheal on a busy host */
  readonly app_boot?: string | DefinedNodesDiskFsync;
  /** how long RabbitMQ takes to stop; median 73ms, and 400ms for a pause or autoheal on a busy host. Half of all hosts are busy, unless this or `app_boot` is set */
  readonly app_stop?: string | DefinedNodesDiskFsync;
  /** the startup time of a CLI tool; median 337ms to 1.08s, by version */
  readonly cli?: string | DefinedNodesDiskFsync;
  /** the maximum time for nodes to reconnect after a partition heals; by default they reconnect on the next attempt, usually within 2s */
  readonly reconnect?: string | DefinedNodesDiskFsync;
  /** how long the client of an `amqp` step waits for a reply; 5m (15s on RabbitMQ 3.10) */
  readonly answer?: string;
  /** not modelled yet; setting it is an error */
  readonly scheduling_pause?: string | DefinedNodesDiskFsync;
}

interface DefinedVhostsLimits {
  readonly 'max-connections'?: number;
  readonly 'max-queues'?: number;
}

interface DefinedVhosts {
  /** the virtual host name */
  readonly name: string;
  /** the connection and queue limits of the virtual host; -1 means unlimited */
  readonly limits?: DefinedVhostsLimits;
  /** the type of queues declared without one, if they are compatible with it; defaults to `default_queue_type` in `config` (RabbitMQ 3.12 and later) */
  readonly default_queue_type?: 'classic' | 'quorum' | 'stream';
}

interface DefinedUsersLimits {
  readonly 'max-connections'?: number;
  readonly 'max-channels'?: number;
}

interface DefinedUsers {
  /** the user name */
  readonly name: string;
  /** checked when real applications connect to `watership serve`. Simulated clients keep using it, so they cannot log in after a step has changed it */
  readonly password?: string;
  /** like `password`, as RabbitMQ exports it */
  readonly password_hash?: string;
  /** ignored */
  readonly hashing_algorithm?: string;
  /** user tags, such as `administrator` */
  readonly tags?: string | ReadonlyArray<string>;
  /** the user's connection and channel limits; -1 means unlimited */
  readonly limits?: DefinedUsersLimits;
}

interface DefinedPermissions {
  /** the user that is granted the permission */
  readonly user: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** a regular expression matching the resources that the user may declare and delete */
  readonly configure: string;
  /** a regular expression matching the resources that the user may publish to */
  readonly write: string;
  /** a regular expression matching the resources that the user may consume from */
  readonly read: string;
}

interface DefinedTopicPermissions {
  /** the user that is granted the permission */
  readonly user: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** the topic exchange */
  readonly exchange: string;
  /** the routing keys that the user may publish with */
  readonly write: string;
  /** the routing keys that the user may bind with */
  readonly read: string;
}

interface DefinedExchanges {
  /** the exchange name */
  readonly name: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** the exchange type; with `x-consistent-hash`, binding keys are weights, and `x-delayed-message` routes by its argument `x-delayed-type` */
  readonly type: 'direct' | 'fanout' | 'topic' | 'headers' | 'x-consistent-hash' | 'x-delayed-message';
  /** whether it survives a restart (default: true) */
  readonly durable?: boolean;
  /** whether the exchange is deleted when its last binding is removed (default: false) */
  readonly auto_delete?: boolean;
  /** whether only other exchanges may publish to it (default: false) */
  readonly internal?: boolean;
  /** optional arguments, such as `alternate-exchange` */
  readonly arguments?: { readonly [key: string]: DefinedValue };
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedQueuesBacklog {
  /** the number of messages; at most 100,000,000 in a quorum queue, 5,000,000 in a classic queue, and 1,000,000 in a stream or with a message TTL or priorities */
  readonly messages: number | string;
  /** the message size (default: 100B) */
  readonly body?: string;
  /** whether the mirrors of a classic queue have the messages; if not, they are added after the backlog (default: true) */
  readonly synchronised?: boolean;
}

interface DefinedQueues {
  /** the queue name */
  readonly name: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** the queue type; shorthand for the `x-queue-type` argument */
  readonly type?: 'classic' | 'quorum' | 'stream';
  /** whether it survives a restart (default: true) */
  readonly durable?: boolean;
  /** whether the queue is deleted when its last consumer unsubscribes (default: false) */
  readonly auto_delete?: boolean;
  /** optional arguments, such as `x-max-length: 1000` */
  readonly arguments?: { readonly [key: string]: DefinedValue };
  /** keeps the queue of this name in `definitions`, and only adds the keys beside it */
  readonly imported?: true;
  /** the node to declare the queue on; the first running node by default */
  readonly declare_on?: string;
  /** the nodes of a quorum queue's members at the start, the leader first */
  readonly members?: ReadonlyArray<string>;
  /** the persistent messages that the queue holds at the start, or just their number */
  readonly backlog?: number | string | DefinedQueuesBacklog;
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedBindings {
  /** the source exchange */
  readonly source: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** the destination queue or exchange */
  readonly destination: string;
  /** whether the destination is a queue or an exchange (default: queue) */
  readonly destination_type?: 'queue' | 'exchange';
  /** the binding key, or the pattern for a topic exchange (default: ) */
  readonly routing_key?: string;
  /** the headers to match, for a headers exchange */
  readonly arguments?: { readonly [key: string]: DefinedValue };
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedPolicies {
  /** the policy name */
  readonly name: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** a regular expression matching the names of the queues and exchanges that the policy applies to */
  readonly pattern: string;
  /** the kinds of queues or exchanges that the policy applies to (default: all) */
  readonly 'apply-to'?: 'all' | 'queues' | 'exchanges' | 'classic_queues' | 'quorum_queues' | 'streams';
  /** if several policies match, the one with the highest priority applies (default: 0) */
  readonly priority?: number;
  /** the policy keys, such as `ha-mode: all` or `max-length: 1000` */
  readonly definition: { readonly [key: string]: DefinedValue };
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedParameters {
  /** `shovel`, `federation-upstream` or `federation-upstream-set` */
  readonly component: string;
  /** the parameter name */
  readonly name: string;
  /** the virtual host (default: /) */
  readonly vhost?: string;
  /** the parameter value, with the same keys as in RabbitMQ */
  readonly value: DefinedValue;
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedShovels {
  /** the shovel name */
  readonly name: string;
  /** `uris`, `queue`, `declarations` and others, as in `advanced.config` */
  readonly source: { readonly [key: string]: DefinedValue };
  /** `uris`, `publish_fields`, `declarations` and others */
  readonly destination: { readonly [key: string]: DefinedValue };
  /** `on_confirm`, `on_publish` or `no_ack` (default: no_ack) */
  readonly ack_mode?: string;
  /** the delay before the shovel reconnects, in seconds */
  readonly reconnect_delay?: number;
  /** the cluster or clusters to declare it in; the first cluster by default */
  readonly cluster?: string | ReadonlyArray<string>;
}

interface DefinedProxiesCheck {
  /** the port to check, such as `15672`; defaults to that of AMQP */
  readonly port?: number;
  /** the interval between health checks (default: 2s) */
  readonly inter?: string;
  /** the interval while a server is going up or down; defaults to `inter` */
  readonly fastinter?: string;
  /** the interval while a server is down; defaults to `inter` */
  readonly downinter?: string;
  /** the number of consecutive successful checks that mark a server up (default: 2) */
  readonly rise?: number;
  /** the number of consecutive failed checks that mark a server down (default: 3) */
  readonly fall?: number;
  /** `shutdown-sessions` resets the connections to a server when it is marked down */
  readonly 'on-marked-down'?: 'shutdown-sessions';
}

interface DefinedProxies {
  /** the proxy name, used in `via` and `chaos` */
  readonly name: string;
  /** the zone with which this proxy fails; none by default */
  readonly zone?: string;
  /** the load balancing algorithm (default: roundrobin) */
  readonly balance?: 'roundrobin' | 'leastconn' | 'first';
  /** the nodes behind the proxy; all nodes by default */
  readonly servers?: ReadonlyArray<string>;
  /** the health check: the options that follow `check` in HAProxy, a map, or `none` */
  readonly check?: string | DefinedProxiesCheck;
  /** lines of a `listen` section: `timeout connect 5s`, `timeout client 3h`, `timeout server 3h`, `retries 3`, `option redispatch`, `option httpchk GET PATH`, `http-check`, `timeout check 5s` */
  readonly options?: ReadonlyArray<string>;
}

interface DefinedWorkloadsPublishDeclare {
  /** the queue type; shorthand for the `x-queue-type` argument */
  readonly type?: 'classic' | 'quorum' | 'stream';
  /** whether the queue survives a restart; quorum queues and streams are always durable (default: false) */
  readonly durable?: boolean;
  /** whether the queue is deleted with the connection that declared it (default: false) */
  readonly exclusive?: boolean;
  /** whether the queue is deleted when its last consumer unsubscribes (default: false) */
  readonly auto_delete?: boolean;
  /** queue arguments, such as `x-message-ttl` */
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedWorkloadsPublishSupervisor {
  /** the time until the process runs again (default: 1s) */
  readonly delay?: string;
  /** the number of restarts after which the supervisor gives up; unlimited by default */
  readonly max_restarts?: number | string;
}

interface DefinedWorkloadsPublishTransaction {
  readonly messages: number | string;
  /** (default: 0%) */
  readonly rollback?: string;
}

interface DefinedWorkloadsPublishWill {
  /** the topic of the will */
  readonly topic: string;
  /** its quality of service (default: 1) */
  readonly qos?: number;
  /** whether it is retained (default: false) */
  readonly retain?: boolean;
}

interface DefinedWorkloadsPublish {
  /** the exchange to publish to; an empty name means the default exchange (default: ) */
  readonly exchange?: string;
  /** the routing key, or a list of keys to use in rotation (default: ) */
  readonly routing_key?: string | ReadonlyArray<string>;
  /** redeclares the queue named by the routing key before every publish; requires the default exchange */
  readonly declare?: DefinedWorkloadsPublishDeclare;
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops publishing; at the end of the run by default. Without `rate`, confirms or transactions, it also closes its connection at that time */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** with a framework as `client`: the framework's own settings, nested or with dotted keys */
  readonly settings?: { readonly [key: string]: DefinedValue };
  /** the publishing rate; by default, all `messages` are published as fast as possible */
  readonly rate?: string;
  /** how messages are spaced at that `rate`: evenly, or at random (a Poisson process), with the bursts and lulls of independent users (default: even) */
  readonly arrivals?: 'even' | 'random';
  /** the number of messages to publish; at least one of `rate` and `messages` is required */
  readonly messages?: number | string;
  /** ends the process after the last of its `messages`, as a script does. It waits for its confirms or its commit, if it uses any, but does not close its connection (default: false) */
  readonly exit?: boolean;
  /** whether to use publisher confirms (default: false) */
  readonly confirms?: boolean;
  /** whether messages are published as persistent (default: true) */
  readonly persistent?: boolean;
  /** whether unroutable messages are returned to the publisher (default: false) */
  readonly mandatory?: boolean;
  /** the message size (default: 100B) */
  readonly body?: string;
  /** the message headers, or a list of header maps to use in rotation */
  readonly headers?: { readonly [key: string]: DefinedValue } | ReadonlyArray<{ readonly [key: string]: DefinedValue }>;
  /** the per-message TTL */
  readonly expiration?: string;
  /** delays each message by this time, like Celery's `countdown`: a consumer holds it unacknowledged until it is due, unless the publisher's framework uses a delay queue. It is added to the default of `settle` */
  readonly countdown?: string;
  /** the message priority, from 0 to 255, or a list of priorities to use in rotation */
  readonly priority?: number | ReadonlyArray<number>;
  /** how long the client waits for a confirm (default: never) */
  readonly confirm_timeout?: 'never' | string;
  /** whether the application republishes unconfirmed messages, which includes nacked ones unless `republish_nacked` says otherwise (default: false) */
  readonly republish_unconfirmed?: boolean;
  /** whether the application republishes the messages that the broker nacks; by default, only with `republish_unconfirmed: true` or an outbox */
  readonly republish_nacked?: boolean;
  /** keeps the messages that the client cannot send yet: at most this many in memory, or all in a durable `outbox`, which also republishes each message until it is confirmed */
  readonly buffer?: number | string | 'outbox';
  /** the maximum number of outstanding confirms; unlimited by default */
  readonly max_in_flight?: number | string;
  /** publishes in transactions of this many messages; `{ messages: 10, rollback: 5% }` rolls some of them back */
  readonly transaction?: number | string | DefinedWorkloadsPublishTransaction;
  /** reconnects to the next address of `via` after waiting this long for a confirm; by default, the client waits indefinitely. With Spring Boot, `address-shuffle-mode` chooses the address */
  readonly watchdog?: string;
  /** whether the client sends no heartbeats between two publishes; defaults to `true` for pika, celery and symfony (default: false) */
  readonly blocks_heartbeats?: boolean;
  /** starts a new trace in the headers of each message, as Spring Cloud Sleuth does (default: false) */
  readonly trace?: boolean;
  /** the protocol, if it is not AMQP 0-9-1; `mqtt` is MQTT 3.1.1. Each protocol has its own keys */
  readonly protocol?: 'mqtt' | 'mqtt5' | 'stomp' | 'amqp10';
  /** MQTT: the quality of service; RabbitMQ has no QoS 2 (default: 1) */
  readonly qos?: number;
  /** MQTT: the client ID; defaults to the client's name */
  readonly client_id?: string;
  /** MQTT: the keep-alive interval; `0s` disables it (default: 1m) */
  readonly keepalive?: string;
  /** MQTT: how long the client waits for CONNACK (default: 30s) */
  readonly connect_timeout?: string;
  /** MQTT: whether the client tries again after the broker has refused its CONNECT (default: false) */
  readonly reconnect_when_refused?: boolean;
  /** MQTT 5: how long the session outlives its connection (default: 0s) */
  readonly session_expiry?: string;
  /** MQTT: the message that the broker publishes if the connection ends without DISCONNECT */
  readonly will?: DefinedWorkloadsPublishWill;
  /** STOMP: `/queue/NAME`, `/amq/queue/NAME`, `/topic/KEY` or `/exchange/NAME/KEY` */
  readonly destination?: string;
  /** AMQP 1.0: `/queues/NAME` or `/exchanges/NAME/KEY`; before RabbitMQ 4.0, `/amq/queue/NAME` or `/exchange/NAME/KEY` */
  readonly address?: string;
  /** MQTT: the topic, or a list of topics to use in rotation */
  readonly topic?: string | ReadonlyArray<string>;
  /** MQTT: whether the client discards its earlier session when it connects (default: true) */
  readonly clean_session?: boolean;
  /** MQTT: whether messages are retained (default: false) */
  readonly retain?: boolean;
  /** STOMP: whether each SEND asks for a receipt (default: false) */
  readonly receipts?: boolean;
  /** AMQP 1.0: whether messages are sent settled, so that they get no outcome (default: false) */
  readonly settled?: boolean;
}

interface DefinedWorkloadsConsumeBind {
  readonly exchange: string;
  /** (default: ) */
  readonly routing_key?: string;
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedWorkloadsConsumeBatch {
  /** the number of messages in a full batch */
  readonly size: number | string;
  /** how long an incomplete batch waits (default: never) */
  readonly timeout?: 'never' | string;
}

interface DefinedWorkloadsConsumeRetry {
  /** the number of attempts including the first, or `unlimited` (default: 3) */
  readonly attempts?: number | string | 'unlimited';
  /** the delay before the second attempt, or a list with one delay for each retry (default: 1s) */
  readonly delay?: string | ReadonlyArray<string>;
  /** the factor by which each further delay grows (default: 1) */
  readonly multiplier?: number;
  /** the longest delay; unlimited by default */
  readonly max_delay?: string;
  /** the percentage by which a delay varies either way, or `full` for anything from zero to the delay */
  readonly jitter?: 'full' | string;
  /** where a message waits: in its handler, which does nothing else meanwhile; as a copy in a TTL queue that the client declares for each delay; or as a copy with a due time, which a consumer holds unacknowledged (default: in_process) */
  readonly mode?: 'in_process' | 'delay_queue' | 'countdown';
  /** an existing queue to send copies to, whose TTL and dead-letter exchange bring them back */
  readonly queue?: string;
  /** how attempts are counted with a delay queue: in a header of the application's own, or by the broker's `x-death` count (default: header) */
  readonly counter?: 'header' | 'x-death';
}

interface DefinedWorkloadsConsume {
  /** the queue to consume from; a list creates one consumer per queue, all on the same channel. Required unless there is a `protocol` */
  readonly queue?: string | ReadonlyArray<string>;
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops; at the end of the run by default */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** with a framework as `client`: the framework's own settings, nested or with dotted keys */
  readonly settings?: { readonly [key: string]: DefinedValue };
  /** the maximum number of unacknowledged deliveries; 0 means unlimited (2,000 for a quorum queue). Defaults to 250 for spring (default: 0) */
  readonly prefetch?: number | string;
  /** a prefetch limit shared by all consumers on the channel (`basic.qos` with `global`) */
  readonly global_prefetch?: number | string;
  /** the acknowledgement mode: manual after processing, manual when processing starts (`early`), automatic on delivery (`auto`), or never. STOMP has `auto`, which is its default, `client` (cumulative) and `client-individual` (default: manual) */
  readonly ack?: 'manual' | 'early' | 'auto' | 'never' | 'client' | 'client-individual';
  /** how long the consumer takes to process a message (default: 0s) */
  readonly processing_time?: string | DefinedNodesDiskFsync;
  /** the percentage of deliveries that fail. It is drawn for each delivery, so a redelivered message may succeed, except with `refuse_with: crash` (default: 0%) */
  readonly fail?: string;
  /** the percentage of messages that always fail: on every delivery, at every client of the workload, and after dead-lettering or republishing */
  readonly poison?: string;
  /** how many times the consumer rejects each message before processing it successfully, in addition to `fail` */
  readonly fail_first?: number | string;
  /** whether rejected messages are requeued; defaults to `true` for spring, pika and STOMP (default: false) */
  readonly requeue?: boolean;
  /** how the consumer fails a message. `ack` drops it, `nothing` leaves it unacknowledged, and `crash` restarts the consumer after `reconnect`. The default for spring is `nack`. On RabbitMQ 4.3, quorum queues count only `reject` as a failed delivery. With `ack: auto`, a failed message is lost (default: reject) */
  readonly refuse_with?: 'reject' | 'nack' | 'ack' | 'nothing' | 'crash';
  /** consumer arguments, such as `x-priority` */
  readonly arguments?: { readonly [key: string]: DefinedValue };
  /** whether the client requests exclusive access to the queue (default: false) */
  readonly exclusive?: boolean;
  /** declares the queues every time the client connects */
  readonly declare?: DefinedWorkloadsPublishDeclare;
  /** bindings for the declared queue, each with `exchange`, `routing_key` and `arguments` */
  readonly bind?: ReadonlyArray<DefinedWorkloadsConsumeBind>;
  /** `shared` stores each message ID for all of the queue's consumers, in one transaction with the handler's effect. That survives a crash and holds when two copies run at once. `true` only discards what this consumer has already finished; `by_flag` discards every redelivered message, processed or not (default: false) */
  readonly dedupe?: boolean | 'shared' | 'by_flag';
  /** whether the consumer resubscribes after the broker cancels it; defaults to `false` for java, dotnet and bunny. With `never`, it does not subscribe on a new connection or channel either (default: true) */
  readonly resubscribe?: boolean | 'never';
  /** the largest message body that the client library accepts; a larger delivery closes the connection. Defaults to 64 MiB for the Java and .NET clients and their frameworks, and otherwise to no limit */
  readonly max_body?: string;
  /** whether the client supports consumer cancel notifications. If `false`, it is not notified, or its channel is closed (default: true) */
  readonly consumer_cancel_notify?: boolean;
  /** for streams: resumes at the first message that the consumer has not settled; otherwise the consumer restarts from `x-stream-offset` (default: false) */
  readonly track_offset?: boolean;
  /** models a bug in some libraries: deliveries from a closed channel are acknowledged on its replacement. The broker either closes that channel (406) or applies the acknowledgement to a different message (default: false) */
  readonly acks_on_new_channel?: boolean;
  /** reconnects to the next address of `via` after this long without a delivery; by default, the client waits indefinitely */
  readonly watchdog?: string;
  /** a TypeScript or JavaScript module beside the scenario, whose default export handles each message */
  readonly handler?: string;
  /** the number of handlers that run at once on each channel, or `unlimited` (default: 1) */
  readonly concurrency?: number | string | 'unlimited';
  /** the number of channels on the connection, each with its own consumer, prefetch and handlers (default: 1) */
  readonly channels?: number | string;
  /** handles messages in batches, each in one `processing_time`. If one message fails, its whole batch does */
  readonly batch?: DefinedWorkloadsConsumeBatch;
  /** how long a failed attempt takes, which sets the speed of a requeue loop; `processing_time` by default */
  readonly failure_time?: string;
  /** fails an attempt that has run this long; no limit by default */
  readonly time_limit?: string;
  /** tries a failed message again; `refuse_with` applies after the last attempt */
  readonly retry?: DefinedWorkloadsConsumeRetry;
  /** republishes a message to this queue after its last attempt, and declares the queue if the scenario does not */
  readonly error_queue?: string;
  /** whether the error queue stands for a table in the handler's own database, such as a Doctrine failure transport. During `dependency_down`, storing a message there fails and ends the process (default: false) */
  readonly error_queue_needs_dependency?: boolean;
  /** whether a delivery is settled only once the copy for a retry or the error queue, or what `handler` publishes, is confirmed (default: false) */
  readonly confirm_copies?: boolean;
  /** whether the client sends no heartbeats while a handler runs; defaults to `true` for pika and symfony (default: false) */
  readonly blocks_heartbeats?: boolean;
  /** what running handlers do when their channel is lost. `true`: they finish before others start; `false`: they are cancelled. By default they finish beside the handlers of the next channel, without publishing */
  readonly finish_after_disconnect?: boolean;
  /** polls with `basic.get` instead of subscribing, and sleeps this long when the queues are empty */
  readonly poll?: string;
  /** what the process finishes on `stop` and SIGTERM; defaults to `finish_prefetched` within 5 s for spring (default: immediate) */
  readonly shutdown?: 'immediate' | 'finish_running' | 'finish_prefetched';
  /** how long the process waits for that work; by default, until it is killed */
  readonly shutdown_timeout?: string;
  /** the protocol, if it is not AMQP 0-9-1; `mqtt` is MQTT 3.1.1. Each protocol has its own keys */
  readonly protocol?: 'mqtt' | 'mqtt5' | 'stomp' | 'amqp10';
  /** MQTT: the quality of service; RabbitMQ has no QoS 2 (default: 1) */
  readonly qos?: number;
  /** MQTT: the client ID; defaults to the client's name */
  readonly client_id?: string;
  /** MQTT: the keep-alive interval; `0s` disables it (default: 1m) */
  readonly keepalive?: string;
  /** MQTT: how long the client waits for CONNACK (default: 30s) */
  readonly connect_timeout?: string;
  /** MQTT: whether the client tries again after the broker has refused its CONNECT (default: false) */
  readonly reconnect_when_refused?: boolean;
  /** MQTT 5: how long the session outlives its connection (default: 0s) */
  readonly session_expiry?: string;
  /** MQTT: the message that the broker publishes if the connection ends without DISCONNECT */
  readonly will?: DefinedWorkloadsPublishWill;
  /** STOMP: `/queue/NAME`, `/amq/queue/NAME`, `/topic/KEY` or `/exchange/NAME/KEY` */
  readonly destination?: string;
  /** AMQP 1.0: `/queues/NAME` or `/exchanges/NAME/KEY`; before RabbitMQ 4.0, `/amq/queue/NAME` or `/exchange/NAME/KEY` */
  readonly address?: string;
  /** MQTT: the topic filter, or a list of filters; `+` and `#` are wildcards */
  readonly topic?: string | ReadonlyArray<string>;
  /** MQTT: whether the client discards its earlier session when it connects (default: true) */
  readonly clean_session?: boolean;
  /** MQTT 5: the maximum number of unacknowledged deliveries, up to `mqtt.prefetch` */
  readonly receive_maximum?: number | string;
  /** STOMP: whether a subscription to a topic or an exchange keeps its queue between connections; stands for the headers `durable:true, auto-delete:false, exclusive:false` (default: false) */
  readonly durable?: boolean;
  /** AMQP 1.0: whether messages are sent settled, so that they get no outcome (default: false) */
  readonly settled?: boolean;
  /** AMQP 1.0: the link credit, which the receiver renews as messages arrive (default: 1000) */
  readonly credit?: number | string;
  /** AMQP 1.0: the outcome for a message that has failed; `modified` sets `delivery-failed` (default: rejected) */
  readonly outcome?: 'rejected' | 'released' | 'modified';
}

interface DefinedWorkloadsGet {
  /** the queue to poll */
  readonly queue: string;
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops; at the end of the run by default */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** the interval between polls */
  readonly every: string;
  /** the acknowledgement mode: manual, automatic on delivery (`auto`), or never (default: manual) */
  readonly ack?: 'manual' | 'auto' | 'never';
}

interface DefinedWorkloadsServicePublish {
  /** the exchange to publish to; an empty name means the default exchange (default: ) */
  readonly exchange?: string;
  /** the routing key, or a list of keys to use in rotation (default: ) */
  readonly routing_key?: string | ReadonlyArray<string>;
  /** declares the queue named by the routing key before every publish, on the channel that publishes; requires the default exchange */
  readonly declare?: DefinedWorkloadsPublishDeclare;
  /** whether the service waits for its outgoing message to be confirmed before acknowledging the incoming one (default: false) */
  readonly confirms?: boolean;
  /** whether messages are published as persistent (default: true) */
  readonly persistent?: boolean;
  /** whether unroutable messages are returned to the publisher (default: false) */
  readonly mandatory?: boolean;
  /** gives each outgoing message the ID of the incoming one, like an order number, so that `dedupe` further down recognises repeated outputs. It also discards different messages with one ID, as after fan-in (default: false) */
  readonly keep_id?: boolean;
  /** whether the service publishes on a second connection, so that an alarm does not block its acknowledgements. Some frameworks always do (default: false) */
  readonly own_connection?: boolean;
  /** the message size (default: 100B) */
  readonly body?: string;
  /** headers to set on top of those of the incoming message, or a list of header maps to use in rotation */
  readonly headers?: { readonly [key: string]: DefinedValue } | ReadonlyArray<{ readonly [key: string]: DefinedValue }>;
  /** publishes the outgoing message and acknowledges the incoming one in a single transaction (default: false) */
  readonly transaction?: boolean;
}

interface DefinedWorkloadsService {
  /** the queue to consume from; a list creates one consumer per queue, all on the same channel */
  readonly queue: string | ReadonlyArray<string>;
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops; at the end of the run by default */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** with a framework as `client`: the framework's own settings, nested or with dotted keys */
  readonly settings?: { readonly [key: string]: DefinedValue };
  /** the maximum number of unacknowledged deliveries; 0 means unlimited (2,000 for a quorum queue). Defaults to 250 for spring (default: 0) */
  readonly prefetch?: number | string;
  /** a prefetch limit shared by all consumers on the channel (`basic.qos` with `global`) */
  readonly global_prefetch?: number | string;
  /** the acknowledgement mode: manual after processing, manual when processing starts (`early`), automatic on delivery (`auto`), or never (default: manual) */
  readonly ack?: 'manual' | 'early' | 'auto' | 'never';
  /** how long the consumer takes to process a message (default: 0s) */
  readonly processing_time?: string | DefinedNodesDiskFsync;
  /** the percentage of deliveries that fail. It is drawn for each delivery, so a redelivered message may succeed, except with `refuse_with: crash` (default: 0%) */
  readonly fail?: string;
  /** the percentage of messages that always fail: on every delivery, at every client of the workload, and after dead-lettering or republishing */
  readonly poison?: string;
  /** how many times the consumer rejects each message before processing it successfully, in addition to `fail` */
  readonly fail_first?: number | string;
  /** whether rejected messages are requeued; defaults to `true` for spring, pika and STOMP (default: false) */
  readonly requeue?: boolean;
  /** how the consumer fails a message. `ack` drops it, `nothing` leaves it unacknowledged, and `crash` restarts the consumer after `reconnect`. The default for spring is `nack`. On RabbitMQ 4.3, quorum queues count only `reject` as a failed delivery. With `ack: auto`, a failed message is lost (default: reject) */
  readonly refuse_with?: 'reject' | 'nack' | 'ack' | 'nothing' | 'crash';
  /** consumer arguments, such as `x-priority` */
  readonly arguments?: { readonly [key: string]: DefinedValue };
  /** whether the client requests exclusive access to the queue (default: false) */
  readonly exclusive?: boolean;
  /** declares the queues every time the client connects */
  readonly declare?: DefinedWorkloadsPublishDeclare;
  /** bindings for the declared queue, each with `exchange`, `routing_key` and `arguments` */
  readonly bind?: ReadonlyArray<DefinedWorkloadsConsumeBind>;
  /** `shared` stores each message ID for all of the queue's consumers, in one transaction with the handler's effect. That survives a crash and holds when two copies run at once. `true` only discards what this consumer has already finished; `by_flag` discards every redelivered message, processed or not (default: false) */
  readonly dedupe?: boolean | 'shared' | 'by_flag';
  /** whether the consumer resubscribes after the broker cancels it; defaults to `false` for java, dotnet and bunny. With `never`, it does not subscribe on a new connection or channel either (default: true) */
  readonly resubscribe?: boolean | 'never';
  /** the largest message body that the client library accepts; a larger delivery closes the connection. Defaults to 64 MiB for the Java and .NET clients and their frameworks, and otherwise to no limit */
  readonly max_body?: string;
  /** whether the client supports consumer cancel notifications. If `false`, it is not notified, or its channel is closed (default: true) */
  readonly consumer_cancel_notify?: boolean;
  /** for streams: resumes at the first message that the consumer has not settled; otherwise the consumer restarts from `x-stream-offset` (default: false) */
  readonly track_offset?: boolean;
  /** models a bug in some libraries: deliveries from a closed channel are acknowledged on its replacement. The broker either closes that channel (406) or applies the acknowledgement to a different message (default: false) */
  readonly acks_on_new_channel?: boolean;
  /** reconnects to the next address of `via` after this long without a delivery; by default, the client waits indefinitely */
  readonly watchdog?: string;
  /** a TypeScript or JavaScript module beside the scenario, whose default export handles each message */
  readonly handler?: string;
  /** the number of handlers that run at once on each channel, or `unlimited` (default: 1) */
  readonly concurrency?: number | string | 'unlimited';
  /** the number of channels on the connection, each with its own consumer, prefetch and handlers (default: 1) */
  readonly channels?: number | string;
  /** handles messages in batches, each in one `processing_time`. If one message fails, its whole batch does */
  readonly batch?: DefinedWorkloadsConsumeBatch;
  /** how long a failed attempt takes, which sets the speed of a requeue loop; `processing_time` by default */
  readonly failure_time?: string;
  /** fails an attempt that has run this long; no limit by default */
  readonly time_limit?: string;
  /** tries a failed message again; `refuse_with` applies after the last attempt */
  readonly retry?: DefinedWorkloadsConsumeRetry;
  /** republishes a message to this queue after its last attempt, and declares the queue if the scenario does not */
  readonly error_queue?: string;
  /** whether the error queue stands for a table in the handler's own database, such as a Doctrine failure transport. During `dependency_down`, storing a message there fails and ends the process (default: false) */
  readonly error_queue_needs_dependency?: boolean;
  /** whether a delivery is settled only once the copy for a retry or the error queue, or what `handler` publishes, is confirmed (default: false) */
  readonly confirm_copies?: boolean;
  /** whether the client sends no heartbeats while a handler runs; defaults to `true` for pika and symfony (default: false) */
  readonly blocks_heartbeats?: boolean;
  /** what running handlers do when their channel is lost. `true`: they finish before others start; `false`: they are cancelled. By default they finish beside the handlers of the next channel, without publishing */
  readonly finish_after_disconnect?: boolean;
  /** polls with `basic.get` instead of subscribing, and sleeps this long when the queues are empty */
  readonly poll?: string;
  /** what the process finishes on `stop` and SIGTERM; defaults to `finish_prefetched` within 5 s for spring (default: immediate) */
  readonly shutdown?: 'immediate' | 'finish_running' | 'finish_prefetched';
  /** how long the process waits for that work; by default, until it is killed */
  readonly shutdown_timeout?: string;
  /** the message that the service publishes for each one it processes */
  readonly publish: DefinedWorkloadsServicePublish;
}

interface DefinedWorkloadsRpc {
  /** whether the application is the RPC client or the server (default: client) */
  readonly role?: 'client' | 'server';
  /** the request queue */
  readonly queue: string;
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops; at the end of the run by default */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** the request rate; by default, each call waits for the previous one to finish */
  readonly rate?: string;
  /** the number of calls; unlimited by default */
  readonly messages?: number | string;
  /** how long the client waits for a reply; indefinitely by default */
  readonly timeout?: 'never' | string;
  /** client only: uses direct reply-to (`amq.rabbitmq.reply-to`) instead of a reply queue; modelled for RabbitMQ 4.2 and later, with Khepri (default: false) */
  readonly direct_reply_to?: boolean;
  /** the message size (default: 100B) */
  readonly body?: string;
  /** server only: whether to acknowledge a request only after the reply is confirmed (default: false) */
  readonly confirms?: boolean;
  /** server only: the maximum number of unacknowledged requests */
  readonly prefetch?: number | string;
  /** server only: how long it takes to process a request */
  readonly processing_time?: string | DefinedNodesDiskFsync;
  /** server only: the number of requests that are handled at once, or `unlimited` (default: 1) */
  readonly concurrency?: number | string | 'unlimited';
  /** server only: the percentage of requests that always fail, and are rejected without a reply */
  readonly poison?: string;
}

interface DefinedWorkloadsDeclare {
  /** the node or proxy to connect to, or a list of nodes to fail over between; the first node by default, or the Service of a StatefulSet */
  readonly via?: string | ReadonlyArray<string>;
  /** when the client connects (default: 0s) */
  readonly start?: string;
  /** when the client stops; at the end of the run by default */
  readonly stop?: string;
  /** the delay before reconnecting, or `never`; defaults to 5s for java, spring, dotnet and bunny. aio-pika makes its first attempt at once, and then waits 5s (default: 1s) */
  readonly reconnect?: 'never' | string;
  /** whether the client opens a new channel, after `reconnect`, when the broker has closed one; defaults to `false` for java, dotnet and bunny (default: true) */
  readonly reopen_channels?: boolean;
  /** how long an attempt to connect may take, handshake included, or `never`; a named library has its own limits, and amqplib has none (default: 4s) */
  readonly connection_timeout?: 'never' | string;
  /** the requested heartbeat timeout; defaults to 10s for go, and to the broker's for amqplib, pika and bunny, and to `0s` for STOMP and AMQP 1.0, where it is the idle timeout. `0s` disables heartbeats, except with java, spring, dotnet and go, which then accept the broker's value (default: 1m) */
  readonly heartbeat?: string;
  /** the requested maximum frame size; defaults to the broker's. Old versions of amqplib request `4096B`, and RabbitMQ 4.1 and later reject anything below `8192B` */
  readonly frame_max?: string;
  /** the client library or framework to model, which determines recovery behaviour and defaults; `default` is a careful application, `spring-3` is `spring` with shuffled addresses, `dotnet-7.0` stands for 7.0.0 to 7.2.1, and `go` is amqp091-go. Frameworks can publish and consume (default: default) */
  readonly client?: 'default' | 'amqplib' | 'java' | 'spring' | 'spring-3' | 'dotnet' | 'dotnet-7.0' | 'pika' | 'aio-pika' | 'bunny' | 'go' | 'spring-boot' | 'spring-cloud-stream' | 'celery' | 'masstransit' | 'nestjs' | 'golevelup' | 'symfony';
  /** restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process */
  readonly supervisor?: DefinedWorkloadsPublishSupervisor;
  /** the virtual host to connect to (default: /) */
  readonly vhost?: string;
  /** the user to connect as, from `users`; defaults to `guest`, who has full permissions */
  readonly user?: string;
  /** the rate at which the client declares, binds and deletes queues */
  readonly rate: string;
}

interface DefinedWorkloads {
  /** the workload name, used in results, `expect` and `chaos` */
  readonly name: string;
  /** the zone with which these clients fail; none by default */
  readonly zone?: string;
  /** the number of clients, named NAME.1, NAME.2 and so on; `{n}` in a name is replaced by the client number (default: 1) */
  readonly count?: number | string;
  /** a publisher */
  readonly publish?: DefinedWorkloadsPublish;
  /** a consumer */
  readonly consume?: DefinedWorkloadsConsume;
  /** a consumer that polls with `basic.get` */
  readonly get?: DefinedWorkloadsGet;
  /** a service that consumes messages and publishes one for each delivery */
  readonly service?: DefinedWorkloadsService;
  /** an RPC client or server */
  readonly rpc?: DefinedWorkloadsRpc;
  /** an application that creates queue churn by repeatedly declaring, binding and deleting queues */
  readonly declare?: DefinedWorkloadsDeclare;
}

interface DefinedChaosAfter {
  /** the event to wait for; add its fields as sibling keys to narrow the match */
  readonly event: 'nodedown' | 'nodeup' | 'busy_dist_port' | 'rabbit_down' | 'rabbit_up' | 'node_paused' | 'node_resumed' | 'node_stopped' | 'node_started' | 'node_killed' | 'partition_detected' | 'partial_partition_detected' | 'intentional_disconnect' | 'autoheal_requested' | 'autoheal_winner' | 'autoheal_aborted' | 'autoheal_finished' | 'node_restarting' | 'pod_state' | 'probe_failed' | 'eviction_refused' | 'waiting_for_tables' | 'waiting_for_global' | 'queue_promoted' | 'queue_down' | 'queue_up' | 'mirror_added' | 'mirror_removed' | 'mirror_synchronised' | 'member_added' | 'member_removed' | 'sync_started' | 'sync_finished' | 'sync_cancelled' | 'leader_elected' | 'connection_lost' | 'connection_opened' | 'channel_closed' | 'request_abandoned' | 'consumer_died' | 'client_stopped' | 'client_refused' | 'consumer_cancelled' | 'connection_blocked' | 'connection_unblocked' | 'proxy_server_down' | 'proxy_server_up' | 'proxy_session' | 'proxy_refused' | 'proxy_killed' | 'proxy_started' | 'link_running' | 'link_terminated' | 'alarm_set' | 'alarm_cleared' | 'message_lost' | 'message_duplicated' | 'operator' | 'amqp_reply';
  /** the delay after the event (default: 0s) */
  readonly plus?: string;
  readonly node?: DefinedValue;
  readonly peer?: DefinedValue;
  readonly of?: DefinedValue;
  readonly winner?: DefinedValue;
  readonly losers?: DefinedValue;
  readonly by?: DefinedValue;
  readonly state?: DefinedValue;
  readonly why?: DefinedValue;
  readonly probe?: DefinedValue;
  readonly queue?: DefinedValue;
  readonly synchronised?: DefinedValue;
  readonly term?: DefinedValue;
  readonly workload?: DefinedValue;
  readonly code?: DefinedValue;
  readonly text?: DefinedValue;
  readonly client?: DefinedValue;
  readonly request?: DefinedValue;
  readonly reason?: DefinedValue;
  readonly proxy?: DefinedValue;
  readonly server?: DefinedValue;
  readonly link?: DefinedValue;
  readonly type?: DefinedValue;
  readonly resource?: DefinedValue;
  readonly id?: DefinedValue;
  readonly hazard?: DefinedValue;
  readonly rule?: DefinedValue;
  readonly command?: DefinedValue;
  readonly on?: DefinedValue;
  readonly exit?: DefinedValue;
  readonly output?: DefinedValue;
  readonly method?: DefinedValue;
}

interface DefinedChaosOn {
  /** a queue or stream, or `metadata_store`: the node of its leader */
  readonly leader_of?: string;
  /** a queue or stream, or `metadata_store`: the node of a follower, or of the oldest mirror */
  readonly follower_of?: string;
  /** a workload: the node that it last connected to, also through a proxy */
  readonly node_of?: string;
}

interface DefinedChaosDelay {
  /** two nodes or proxies, or groups as in `links`, for both directions */
  readonly between?: 'all' | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  /** the sender, to affect one direction only; an alternative to `between` */
  readonly from?: string | DefinedChaosOn;
  /** with `from`: the receiver */
  readonly to?: string | DefinedChaosOn;
  /** the one-way latency */
  readonly latency: string | DefinedNodesDiskFsync;
  /** how far the latency of a packet may deviate, up or down */
  readonly jitter?: string;
}

interface DefinedChaosDrop {
  /** two nodes or proxies, or groups as in `links`, for both directions */
  readonly between?: 'all' | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  /** the sender, to affect one direction only; an alternative to `between` */
  readonly from?: string | DefinedChaosOn;
  /** with `from`: the receiver */
  readonly to?: string | DefinedChaosOn;
  /** the packet loss rate */
  readonly loss: string;
}

interface DefinedChaosThrottle {
  /** two nodes or proxies, or groups as in `links`, for both directions */
  readonly between?: 'all' | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  /** the sender, to affect one direction only; an alternative to `between` */
  readonly from?: string | DefinedChaosOn;
  /** with `from`: the receiver */
  readonly to?: string | DefinedChaosOn;
  /** the bandwidth limit */
  readonly bandwidth: string;
}

interface DefinedChaosCrashQueue {
  /** the queue */
  readonly queue: string;
  /** the node */
  readonly on: string | DefinedChaosOn;
}

interface DefinedChaosSuspend {
  /** the registered name of the process: `rabbit_node_monitor` */
  readonly process: string;
  /** the node */
  readonly on: string | DefinedChaosOn;
}

interface DefinedChaosAmqpQueueDeclare {
  readonly queue: string;
  /** (default: false) */
  readonly passive?: boolean;
  /** (default: false) */
  readonly durable?: boolean;
  /** (default: false) */
  readonly exclusive?: boolean;
  /** (default: false) */
  readonly auto_delete?: boolean;
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedChaosAmqpQueueDelete {
  readonly queue: string;
  /** (default: false) */
  readonly if_unused?: boolean;
  /** (default: false) */
  readonly if_empty?: boolean;
}

interface DefinedChaosAmqpQueueBind {
  readonly queue: string;
  readonly exchange: string;
  /** (default: ) */
  readonly routing_key?: string;
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedChaosAmqpQueuePurge {
  readonly queue: string;
}

interface DefinedChaosAmqpExchangeDeclare {
  readonly exchange: string;
  /** (default: direct) */
  readonly type?: string;
  /** (default: false) */
  readonly passive?: boolean;
  /** (default: false) */
  readonly durable?: boolean;
  /** (default: false) */
  readonly auto_delete?: boolean;
  /** (default: false) */
  readonly internal?: boolean;
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedChaosAmqpExchangeBind {
  readonly destination: string;
  readonly source: string;
  /** (default: ) */
  readonly routing_key?: string;
  readonly arguments?: { readonly [key: string]: DefinedValue };
}

interface DefinedChaosAmqpExchangeDelete {
  readonly exchange: string;
  /** (default: false) */
  readonly if_unused?: boolean;
}

interface DefinedChaosAmqpBasicPublish {
  /** (default: ) */
  readonly exchange?: string;
  /** (default: ) */
  readonly routing_key?: string;
  /** (default: false) */
  readonly mandatory?: boolean;
  /** (default: true) */
  readonly persistent?: boolean;
  readonly headers?: { readonly [key: string]: DefinedValue };
  readonly priority?: number;
  readonly expiration?: string;
  /** (default: 100B) */
  readonly body?: string;
  readonly transaction?: 'commit' | 'rollback';
}

interface DefinedChaosAmqpTxSelect {
}

interface DefinedChaosAmqpBasicGet {
  readonly queue: string;
  /** (default: true) */
  readonly no_ack?: boolean;
}

interface DefinedChaosAmqp {
  /** declares a queue */
  readonly 'queue.declare'?: DefinedChaosAmqpQueueDeclare;
  /** deletes a queue */
  readonly 'queue.delete'?: DefinedChaosAmqpQueueDelete;
  /** binds a queue to an exchange */
  readonly 'queue.bind'?: DefinedChaosAmqpQueueBind;
  /** removes a queue binding */
  readonly 'queue.unbind'?: DefinedChaosAmqpQueueBind;
  /** purges a queue */
  readonly 'queue.purge'?: DefinedChaosAmqpQueuePurge;
  /** declares an exchange */
  readonly 'exchange.declare'?: DefinedChaosAmqpExchangeDeclare;
  /** binds an exchange to another exchange */
  readonly 'exchange.bind'?: DefinedChaosAmqpExchangeBind;
  /** removes an exchange-to-exchange binding */
  readonly 'exchange.unbind'?: DefinedChaosAmqpExchangeBind;
  /** deletes an exchange */
  readonly 'exchange.delete'?: DefinedChaosAmqpExchangeDelete;
  /** publishes one message, in its own transaction if `transaction` is set */
  readonly 'basic.publish'?: DefinedChaosAmqpBasicPublish;
  /** puts the channel in transaction mode */
  readonly 'tx.select'?: DefinedChaosAmqpTxSelect;
  /** commits an empty transaction; fails without an earlier `tx.select` via the same node */
  readonly 'tx.commit'?: DefinedChaosAmqpTxSelect;
  /** rolls back an empty transaction, on the same condition */
  readonly 'tx.rollback'?: DefinedChaosAmqpTxSelect;
  /** fetches one message */
  readonly 'basic.get'?: DefinedChaosAmqpBasicGet;
}

interface DefinedChaosMoveClients {
  /** the target cluster, or some of its nodes and proxies, as in `via` */
  readonly to: string | ReadonlyArray<string>;
  /** the workloads or individual clients to move; all clients by default */
  readonly clients?: string | ReadonlyArray<string>;
}

interface DefinedChaosSlowDisk {
  /** the node */
  readonly node: string | DefinedChaosOn;
  /** the fsync latency */
  readonly fsync: string | DefinedNodesDiskFsync;
}

interface DefinedChaosNemesis {
  /** the kinds of faults to choose from */
  readonly kinds: ReadonlyArray<'partition' | 'cut' | 'cut_one_way' | 'delay' | 'drop' | 'reset' | 'kill' | 'power_off' | 'freeze' | 'stop_app' | 'cut_clients' | 'slow_disk'>;
  /** the interval between faults */
  readonly every: string;
  /** the minimum and maximum duration of a fault */
  readonly lasting: readonly [string, string];
  /** when to stop injecting faults */
  readonly until: string;
}

interface DefinedChaosApply {
  /** the number of pods (default: 3) */
  readonly replicas?: number;
  /** the Kubernetes version (default: 1.33) */
  readonly kubernetes?: string | number;
  /** the version of the RabbitMQ cluster operator, which supplies the defaults for the keys below */
  readonly operator?: string | number;
  /** the version of the Bitnami Helm chart, which supplies the defaults for the keys below */
  readonly chart?: string | number;
  /** the container image, whose tag is the version that a restarted pod runs; set the top-level `rabbitmq` to match */
  readonly image?: string;
  /** with `OrderedReady`, a pod is created only when all pods before it are ready (default: OrderedReady) */
  readonly podManagementPolicy?: 'OrderedReady' | 'Parallel';
  /** how long a pod must be ready before the rollout moves on (default: 0) */
  readonly minReadySeconds?: number;
  /** how changes to the pod template are rolled out */
  readonly updateStrategy?: DefinedNodesUpdateStrategy;
  /** whether the headless Service publishes DNS records for pods that are not ready */
  readonly publishNotReadyAddresses?: boolean;
  /** how long a container has to shut down before it is killed (default: 30) */
  readonly terminationGracePeriodSeconds?: number;
  /** holds back the other probes until it passes; if it fails, the container is restarted */
  readonly startupProbe?: DefinedNodesStartupProbe | null;
  /** determines whether the Service routes clients to the pod */
  readonly readinessProbe?: DefinedNodesStartupProbe | null;
  /** if it fails, the container is restarted */
  readonly livenessProbe?: DefinedNodesStartupProbe | null;
  /** a hook that runs before the container is stopped */
  readonly preStop?: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec | DefinedNodesPreStop | null;
  /** a hook that runs after the container starts; the pod is neither probed nor ready until it finishes */
  readonly postStart?: string | ReadonlyArray<string> | DefinedNodesStartupProbeExec | DefinedNodesPreStop | null;
  /** how long a new pod waits before starting RabbitMQ; defaults to 30 with the cluster operator from 2.1, otherwise 0 */
  readonly delayStartSeconds?: number;
  /** the chart's `clustering.forceBoot`: runs `force_boot` before every start with existing data */
  readonly forceBoot?: boolean;
  /** the PodDisruptionBudget, which limits evictions */
  readonly podDisruptionBudget?: DefinedNodesPodDisruptionBudget | null;
}

interface DefinedChaos {
  /** when the step runs, measured from the start of the run */
  readonly at?: string;
  /** runs the step after the first matching event since the previous step began; an alternative to `at` */
  readonly after?: DefinedChaosAfter;
  /** how long the fault lasts; by default, until another step ends it */
  readonly for?: string;
  /** with `every`: how many times the step runs in all, up to 1,000 */
  readonly repeat?: number;
  /** with `repeat`: the time from one start of the step to the next */
  readonly every?: string;
  /** with a CLI command: the node to run it on; by default, that of `-n`, or the first node */
  readonly on?: string | DefinedChaosOn;
  /** with `amqp`: the node that the client connects to */
  readonly via?: string | DefinedChaosOn;
  /** with `amqp`: the virtual host */
  readonly vhost?: string;
  /** with `rolling_restart` and `restart_client`: how long each node or client stays down (default: 5s) */
  readonly downtime?: string;
  /** with `restart_client`: how long the process may take to end before it is killed (default: 30s) */
  readonly grace?: string;
  /** with `rolling_restart` and `upgrade`: the pause between nodes (default: 30s) */
  readonly pause?: string;
  /** with `upgrade` and `start`: the version to start the node with */
  readonly to?: string | number;
  /** with `upgrade`: before stopping each node, waits until it is not quorum-critical and puts it into maintenance mode */
  readonly drain?: boolean;
  /** with `upgrade`: a `rabbitmqctl` command to run on the first node once all nodes are upgraded */
  readonly then?: string;
  /** with `upgrade`: the delay between upgrading the last node and running `then` (default: 0s) */
  readonly in?: string;
  /** with `rolling_restart` and `upgrade`: how long to wait for a node to start (default: 2m) */
  readonly give_up?: string;
  /** with `freeze_client`, `at` and `for`: the freeze only lets messages pile up for another fault, so it counts as neither an outage nor a fault */
  readonly staging?: boolean;
  /** with `rabbitmqctl`: runs the command with another CLI tool instead */
  readonly tool?: string;
  readonly partition?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  readonly cut?: 'all' | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  readonly cut_one_way?: ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  readonly delay?: DefinedChaosDelay;
  readonly drop?: DefinedChaosDrop;
  readonly throttle?: DefinedChaosThrottle;
  readonly heal?: 'all' | ReadonlyArray<readonly [string | DefinedChaosOn, string | DefinedChaosOn]>;
  readonly reset?: string | ReadonlyArray<string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween>;
  readonly cut_clients?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly kill?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly power_off?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween;
  readonly wipe_disk?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly freeze?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly unfreeze?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly start?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn> | DefinedLinksBetween;
  readonly crash_queue?: DefinedChaosCrashQueue;
  readonly stop_member?: DefinedChaosCrashQueue;
  readonly suspend?: DefinedChaosSuspend;
  readonly amqp?: DefinedChaosAmqp;
  readonly rabbitmqctl?: string;
  readonly 'rabbitmq-queues'?: string;
  readonly 'rabbitmq-streams'?: string;
  readonly 'rabbitmq-upgrade'?: string;
  readonly 'rabbitmq-diagnostics'?: string;
  readonly 'rabbitmq-plugins'?: string;
  readonly reset_client?: string | ReadonlyArray<string>;
  readonly half_open?: string | ReadonlyArray<string>;
  readonly kill_client?: string | ReadonlyArray<string>;
  readonly kill_handler?: string | ReadonlyArray<string>;
  readonly restart_client?: string | ReadonlyArray<string>;
  readonly dependency_down?: string | ReadonlyArray<string>;
  readonly freeze_client?: string | ReadonlyArray<string>;
  readonly move_clients?: DefinedChaosMoveClients;
  readonly slow_disk?: DefinedChaosSlowDisk;
  readonly fill_disk?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly fill_memory?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly rolling_restart?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly upgrade?: string | DefinedChaosOn | ReadonlyArray<string | DefinedChaosOn>;
  readonly nemesis?: DefinedChaosNemesis;
  readonly kubectl?: string;
  readonly apply?: DefinedChaosApply;
  readonly replace_machines?: string | ReadonlyArray<string>;
  readonly cut_off?: DefinedLinksBetween;
}

interface DefinedExpectLost {
  readonly min?: number | string;
  readonly max?: number | string;
}

interface DefinedExpectWorkByConsumer {
  /** the sum of the six states. With fan-out, a message counts once for each subscriber that should process it */
  readonly total?: number | string | DefinedExpectLost;
  /** messages whose handler succeeded once, however many attempts failed before */
  readonly processed_once?: number | string | DefinedExpectLost;
  /** messages whose handler succeeded more than once */
  readonly processed_repeatedly?: number | string | DefinedExpectLost;
  /** messages kept in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages still queued, unacknowledged or being retried when the run ends */
  readonly waiting?: number | string | DefinedExpectLost;
  /** messages that the publisher could not send or knows to have failed, including calls that timed out */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were lost or dropped unprocessed, without their publisher being notified */
  readonly gone?: number | string | DefinedExpectLost;
  /** the part of `waiting` that a longer run would not process, because its backlog is not draining */
  readonly unfinished?: number | string | DefinedExpectLost;
  /** the part of `parked` that is not poison. It is 0 in a scenario without any consumer */
  readonly parked_healthy?: number | string | DefinedExpectLost;
  /** messages that ended as `intended_loss` allows, or that a subscriber left behind in its temporary queue. They are not part of `total` */
  readonly intended?: number | string | DefinedExpectLost;
}

interface DefinedExpectWork {
  /** the sum of the six states. With fan-out, a message counts once for each subscriber that should process it */
  readonly total?: number | string | DefinedExpectLost;
  /** messages whose handler succeeded once, however many attempts failed before */
  readonly processed_once?: number | string | DefinedExpectLost;
  /** messages whose handler succeeded more than once */
  readonly processed_repeatedly?: number | string | DefinedExpectLost;
  /** messages kept in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages still queued, unacknowledged or being retried when the run ends */
  readonly waiting?: number | string | DefinedExpectLost;
  /** messages that the publisher could not send or knows to have failed, including calls that timed out */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were lost or dropped unprocessed, without their publisher being notified */
  readonly gone?: number | string | DefinedExpectLost;
  /** the part of `waiting` that a longer run would not process, because its backlog is not draining */
  readonly unfinished?: number | string | DefinedExpectLost;
  /** the part of `parked` that is not poison. It is 0 in a scenario without any consumer */
  readonly parked_healthy?: number | string | DefinedExpectLost;
  /** messages that ended as `intended_loss` allows, or that a subscriber left behind in its temporary queue. They are not part of `total` */
  readonly intended?: number | string | DefinedExpectLost;
  /** the same counts per consuming workload */
  readonly by_consumer?: { readonly [key: string]: DefinedExpectWorkByConsumer };
}

interface DefinedExpectMessages {
  /** distinct messages published; a republished message counts once */
  readonly published?: number | string | DefinedExpectLost;
  /** publish attempts, including republishes */
  readonly publishes?: number | string | DefinedExpectLost;
  /** publishes skipped because the publisher had no open channel, also while it first connected */
  readonly skipped_while_disconnected?: number | string | DefinedExpectLost;
  /** messages confirmed by the broker (`basic.ack`) */
  readonly confirmed?: number | string | DefinedExpectLost;
  /** messages nacked by the broker (`basic.nack`) */
  readonly nacked?: number | string | DefinedExpectLost;
  /** publishes that outlasted `confirm_timeout`. The application sees them fail, even if a confirm follows */
  readonly confirm_timeouts?: number | string | DefinedExpectLost;
  /** messages returned to the publisher as unroutable */
  readonly returned?: number | string | DefinedExpectLost;
  /** messages published in a transaction that was rolled back */
  readonly rolled_back?: number | string | DefinedExpectLost;
  /** deliveries to consumers, including duplicates */
  readonly delivered?: number | string | DefinedExpectLost;
  /** distinct messages delivered to at least one consumer, less those that it acknowledged early and then lost */
  readonly delivered_unique?: number | string | DefinedExpectLost;
  /** deliveries with the `redelivered` flag */
  readonly redelivered?: number | string | DefinedExpectLost;
  /** acknowledgements sent by consumers */
  readonly acked?: number | string | DefinedExpectLost;
  /** deliveries of a message that a consumer of the queue had already acknowledged */
  readonly delivered_after_ack?: number | string | DefinedExpectLost;
  /** messages delivered more than once from the same queue or, for a stream, to the same consumer */
  readonly duplicated?: number | string | DefinedExpectLost;
  /** messages first delivered during the final drain */
  readonly drained?: number | string | DefinedExpectLost;
  /** all deliveries during the final drain */
  readonly drained_deliveries?: number | string | DefinedExpectLost;
  /** republished messages that still had several copies in a queue at the final drain, so the next consumer would have received duplicates */
  readonly waiting_twice?: number | string | DefinedExpectLost;
  /** confirmed messages that a failure destroyed or made unreachable before any delivery, or that a consumer acknowledged early and then lost. Messages that a limit, a TTL or a consumer discarded are not included: they are `dropped` */
  readonly confirmed_lost?: number | string | DefinedExpectLost;
  /** the same for messages without a confirm, including nacked ones */
  readonly unconfirmed_lost?: number | string | DefinedExpectLost;
  /** the part of `confirmed_lost` and `unconfirmed_lost` that is in a queue that was unavailable at the end of the run */
  readonly unreachable?: number | string | DefinedExpectLost;
  /** messages that no queue was meant to receive, because there was no subscriber or the only one had left */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that could not be delivered although their queue was running, because a dead consumer still holds them or the queue stopped serving consumers */
  readonly held_back?: number | string | DefinedExpectLost;
  /** messages lost from one queue that were also routed to another. Messages in a deliberately deleted queue count as `purged` */
  readonly lost_from_queue?: number | string | DefinedExpectLost;
  /** messages whose TTL expired */
  readonly expired?: number | string | DefinedExpectLost;
  /** messages republished to a dead-letter exchange */
  readonly dead_lettered?: number | string | DefinedExpectLost;
  /** messages dropped by a queue length limit */
  readonly dropped_by_limit?: number | string | DefinedExpectLost;
  /** messages dropped by the delivery limit of a quorum queue */
  readonly dropped_by_delivery_limit?: number | string | DefinedExpectLost;
  /** delivered but unprocessed messages that the broker dropped to break a dead-letter cycle */
  readonly dropped_in_circles?: number | string | DefinedExpectLost;
  /** messages that consumers requeued and the queue then dropped, because it was full or they had expired */
  readonly dropped_after_return?: number | string | DefinedExpectLost;
  /** messages rejected by a consumer without requeueing */
  readonly rejected?: number | string | DefinedExpectLost;
  /** messages that were purged or deleted with their queue, including those left in an exclusive queue when its client closed the connection */
  readonly purged?: number | string | DefinedExpectLost;
  /** messages first delivered after a later message from the same publisher */
  readonly delivered_out_of_order?: number | string | DefinedExpectLost;
  /** messages first processed after a later message from the same publisher and queue, also because of a retry, a requeue, concurrent handlers or competing consumers */
  readonly out_of_order?: number | string | DefinedExpectLost;
  /** messages delivered while a higher-priority message was waiting */
  readonly delivered_ahead_of_urgent?: number | string | DefinedExpectLost;
  /** messages whose handler started while a higher-priority message was waiting, in the queue or in a prefetch buffer */
  readonly ahead_of_urgent?: number | string | DefinedExpectLost;
  /** stream messages that a consumer skipped: it received later messages from the same publisher */
  readonly missed?: number | string | DefinedExpectLost;
  readonly processed_out_of_order?: number | string | DefinedExpectLost;
  readonly processed_ahead_of_urgent?: number | string | DefinedExpectLost;
}

interface DefinedExpectAvailability {
  /** the longest period without a confirm to any publisher, in seconds */
  readonly longest_without_confirm?: number | string | DefinedExpectLost;
  /** the longest period without a delivery to any consumer, in seconds */
  readonly longest_without_delivery?: number | string | DefinedExpectLost;
  /** the median time from publish to confirm, in seconds */
  readonly confirm_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to confirm, in seconds */
  readonly confirm_latency_p99?: number | string | DefinedExpectLost;
  /** the median time from publish to the end of processing, in seconds, over all processed messages. With `ack: early`, it ends at the acknowledgement */
  readonly end_to_end_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_p99?: number | string | DefinedExpectLost;
  /** the maximum time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_max?: number | string | DefinedExpectLost;
}

interface DefinedExpectWorkloads {
  /** distinct messages published; a republished message counts once */
  readonly published?: number | string | DefinedExpectLost;
  /** publish attempts, including republishes */
  readonly publishes?: number | string | DefinedExpectLost;
  /** publishes skipped because the publisher had no open channel, also while it first connected */
  readonly skipped_while_disconnected?: number | string | DefinedExpectLost;
  /** messages confirmed by the broker (`basic.ack`) */
  readonly confirmed?: number | string | DefinedExpectLost;
  /** messages nacked by the broker (`basic.nack`) */
  readonly nacked?: number | string | DefinedExpectLost;
  /** publishes that outlasted `confirm_timeout`. The application sees them fail, even if a confirm follows */
  readonly confirm_timeouts?: number | string | DefinedExpectLost;
  /** messages returned to the publisher as unroutable */
  readonly returned?: number | string | DefinedExpectLost;
  /** messages published in a transaction that was rolled back */
  readonly rolled_back?: number | string | DefinedExpectLost;
  /** deliveries to consumers, including duplicates */
  readonly delivered?: number | string | DefinedExpectLost;
  /** distinct messages delivered to at least one consumer, less those that it acknowledged early and then lost */
  readonly delivered_unique?: number | string | DefinedExpectLost;
  /** deliveries with the `redelivered` flag */
  readonly redelivered?: number | string | DefinedExpectLost;
  /** acknowledgements sent by consumers */
  readonly acked?: number | string | DefinedExpectLost;
  /** deliveries of a message that a consumer of the queue had already acknowledged */
  readonly delivered_after_ack?: number | string | DefinedExpectLost;
  /** messages delivered more than once from the same queue or, for a stream, to the same consumer */
  readonly duplicated?: number | string | DefinedExpectLost;
  /** messages first delivered during the final drain */
  readonly drained?: number | string | DefinedExpectLost;
  /** all deliveries during the final drain */
  readonly drained_deliveries?: number | string | DefinedExpectLost;
  /** republished messages that still had several copies in a queue at the final drain, so the next consumer would have received duplicates */
  readonly waiting_twice?: number | string | DefinedExpectLost;
  /** confirmed messages that a failure destroyed or made unreachable before any delivery, or that a consumer acknowledged early and then lost. Messages that a limit, a TTL or a consumer discarded are not included: they are `dropped` */
  readonly confirmed_lost?: number | string | DefinedExpectLost;
  /** the same for messages without a confirm, including nacked ones */
  readonly unconfirmed_lost?: number | string | DefinedExpectLost;
  /** the part of `confirmed_lost` and `unconfirmed_lost` that is in a queue that was unavailable at the end of the run */
  readonly unreachable?: number | string | DefinedExpectLost;
  /** messages that no queue was meant to receive, because there was no subscriber or the only one had left */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that could not be delivered although their queue was running, because a dead consumer still holds them or the queue stopped serving consumers */
  readonly held_back?: number | string | DefinedExpectLost;
  /** messages lost from one queue that were also routed to another. Messages in a deliberately deleted queue count as `purged` */
  readonly lost_from_queue?: number | string | DefinedExpectLost;
  /** messages whose TTL expired */
  readonly expired?: number | string | DefinedExpectLost;
  /** messages republished to a dead-letter exchange */
  readonly dead_lettered?: number | string | DefinedExpectLost;
  /** messages dropped by a queue length limit */
  readonly dropped_by_limit?: number | string | DefinedExpectLost;
  /** messages dropped by the delivery limit of a quorum queue */
  readonly dropped_by_delivery_limit?: number | string | DefinedExpectLost;
  /** delivered but unprocessed messages that the broker dropped to break a dead-letter cycle */
  readonly dropped_in_circles?: number | string | DefinedExpectLost;
  /** messages that consumers requeued and the queue then dropped, because it was full or they had expired */
  readonly dropped_after_return?: number | string | DefinedExpectLost;
  /** messages rejected by a consumer without requeueing */
  readonly rejected?: number | string | DefinedExpectLost;
  /** messages that were purged or deleted with their queue, including those left in an exclusive queue when its client closed the connection */
  readonly purged?: number | string | DefinedExpectLost;
  /** messages first delivered after a later message from the same publisher */
  readonly delivered_out_of_order?: number | string | DefinedExpectLost;
  /** messages first processed after a later message from the same publisher and queue, also because of a retry, a requeue, concurrent handlers or competing consumers */
  readonly out_of_order?: number | string | DefinedExpectLost;
  /** messages delivered while a higher-priority message was waiting */
  readonly delivered_ahead_of_urgent?: number | string | DefinedExpectLost;
  /** messages whose handler started while a higher-priority message was waiting, in the queue or in a prefetch buffer */
  readonly ahead_of_urgent?: number | string | DefinedExpectLost;
  /** stream messages that a consumer skipped: it received later messages from the same publisher */
  readonly missed?: number | string | DefinedExpectLost;
  /** the longest period without a confirm to any publisher, in seconds */
  readonly longest_without_confirm?: number | string | DefinedExpectLost;
  /** the longest period without a delivery to any consumer, in seconds */
  readonly longest_without_delivery?: number | string | DefinedExpectLost;
  /** the median time from publish to confirm, in seconds */
  readonly confirm_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to confirm, in seconds */
  readonly confirm_latency_p99?: number | string | DefinedExpectLost;
  /** the median time from publish to the end of processing, in seconds, over all processed messages. With `ack: early`, it ends at the acknowledgement */
  readonly end_to_end_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_p99?: number | string | DefinedExpectLost;
  /** the maximum time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_max?: number | string | DefinedExpectLost;
  /** calls made by an `rpc` client */
  readonly calls?: number | string | DefinedExpectLost;
  /** calls that received a reply */
  readonly calls_answered?: number | string | DefinedExpectLost;
  /** calls that timed out */
  readonly calls_timed_out?: number | string | DefinedExpectLost;
  /** calls that failed because the connection closed */
  readonly calls_failed?: number | string | DefinedExpectLost;
  /** replies that arrived after the caller had stopped waiting */
  readonly late_replies?: number | string | DefinedExpectLost;
  /** the median time from call to reply, in seconds */
  readonly call_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from call to reply, in seconds */
  readonly call_latency_p99?: number | string | DefinedExpectLost;
  /** distinct traces with at least one delivered message */
  readonly traces?: number | string | DefinedExpectLost;
  /** the highest `x-delivery-count` header (failed deliveries) seen from a RabbitMQ 4.3 quorum queue */
  readonly highest_delivery_count?: number | string | DefinedExpectLost;
  /** the highest `x-acquired-count` header (previous deliveries) seen */
  readonly highest_acquired_count?: number | string | DefinedExpectLost;
  /** requests of a `declare` client that received a reply */
  readonly declarations?: number | string | DefinedExpectLost;
  /** the longest wait for such a reply, in seconds */
  readonly longest_declaration?: number | string | DefinedExpectLost;
  readonly processed_out_of_order?: number | string | DefinedExpectLost;
  readonly processed_ahead_of_urgent?: number | string | DefinedExpectLost;
  /** messages that a failure destroyed unprocessed, without their publisher being told */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed */
  readonly dropped?: number | string | DefinedExpectLost;
  /** messages that still wait at the end, and that a longer run would not process */
  readonly stuck?: number | string | DefinedExpectLost;
  /** messages that were sent, but neither confirmed nor processed */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** messages left in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages that were nacked, returned, blocked or never sent, and calls that failed */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages whose work this consumer did more than once, including repeats from upstream */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** messages that were due, whatever became of them. With fan-out, each counts once for each subscriber */
  readonly total?: number | string | DefinedExpectLost;
  /** those of them that were processed, once or more often */
  readonly processed?: number | string | DefinedExpectLost;
  /** messages that were due to this consumer and that it did not process, including those that never arrived */
  readonly unprocessed?: number | string | DefinedExpectLost;
  /** the longest wait of this workload, such as `"< 30s"` */
  readonly outage?: number | string | DefinedExpectLost;
}

interface DefinedExpectQueues {
  /** distinct messages published; a republished message counts once */
  readonly published?: number | string | DefinedExpectLost;
  /** publish attempts, including republishes */
  readonly publishes?: number | string | DefinedExpectLost;
  /** publishes skipped because the publisher had no open channel, also while it first connected */
  readonly skipped_while_disconnected?: number | string | DefinedExpectLost;
  /** messages confirmed by the broker (`basic.ack`) */
  readonly confirmed?: number | string | DefinedExpectLost;
  /** messages nacked by the broker (`basic.nack`) */
  readonly nacked?: number | string | DefinedExpectLost;
  /** publishes that outlasted `confirm_timeout`. The application sees them fail, even if a confirm follows */
  readonly confirm_timeouts?: number | string | DefinedExpectLost;
  /** messages returned to the publisher as unroutable */
  readonly returned?: number | string | DefinedExpectLost;
  /** messages published in a transaction that was rolled back */
  readonly rolled_back?: number | string | DefinedExpectLost;
  /** deliveries to consumers, including duplicates */
  readonly delivered?: number | string | DefinedExpectLost;
  /** distinct messages delivered to at least one consumer, less those that it acknowledged early and then lost */
  readonly delivered_unique?: number | string | DefinedExpectLost;
  /** deliveries with the `redelivered` flag */
  readonly redelivered?: number | string | DefinedExpectLost;
  /** acknowledgements sent by consumers */
  readonly acked?: number | string | DefinedExpectLost;
  /** deliveries of a message that a consumer of the queue had already acknowledged */
  readonly delivered_after_ack?: number | string | DefinedExpectLost;
  /** messages delivered more than once from the same queue or, for a stream, to the same consumer */
  readonly duplicated?: number | string | DefinedExpectLost;
  /** messages first delivered during the final drain */
  readonly drained?: number | string | DefinedExpectLost;
  /** all deliveries during the final drain */
  readonly drained_deliveries?: number | string | DefinedExpectLost;
  /** republished messages that still had several copies in a queue at the final drain, so the next consumer would have received duplicates */
  readonly waiting_twice?: number | string | DefinedExpectLost;
  /** confirmed messages that a failure destroyed or made unreachable before any delivery, or that a consumer acknowledged early and then lost. Messages that a limit, a TTL or a consumer discarded are not included: they are `dropped` */
  readonly confirmed_lost?: number | string | DefinedExpectLost;
  /** the same for messages without a confirm, including nacked ones */
  readonly unconfirmed_lost?: number | string | DefinedExpectLost;
  /** the part of `confirmed_lost` and `unconfirmed_lost` that is in a queue that was unavailable at the end of the run */
  readonly unreachable?: number | string | DefinedExpectLost;
  /** messages that no queue was meant to receive, because there was no subscriber or the only one had left */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that could not be delivered although their queue was running, because a dead consumer still holds them or the queue stopped serving consumers */
  readonly held_back?: number | string | DefinedExpectLost;
  /** messages lost from one queue that were also routed to another. Messages in a deliberately deleted queue count as `purged` */
  readonly lost_from_queue?: number | string | DefinedExpectLost;
  /** messages whose TTL expired */
  readonly expired?: number | string | DefinedExpectLost;
  /** messages republished to a dead-letter exchange */
  readonly dead_lettered?: number | string | DefinedExpectLost;
  /** messages dropped by a queue length limit */
  readonly dropped_by_limit?: number | string | DefinedExpectLost;
  /** messages dropped by the delivery limit of a quorum queue */
  readonly dropped_by_delivery_limit?: number | string | DefinedExpectLost;
  /** delivered but unprocessed messages that the broker dropped to break a dead-letter cycle */
  readonly dropped_in_circles?: number | string | DefinedExpectLost;
  /** messages that consumers requeued and the queue then dropped, because it was full or they had expired */
  readonly dropped_after_return?: number | string | DefinedExpectLost;
  /** messages rejected by a consumer without requeueing */
  readonly rejected?: number | string | DefinedExpectLost;
  /** messages that were purged or deleted with their queue, including those left in an exclusive queue when its client closed the connection */
  readonly purged?: number | string | DefinedExpectLost;
  /** messages first delivered after a later message from the same publisher */
  readonly delivered_out_of_order?: number | string | DefinedExpectLost;
  /** messages first processed after a later message from the same publisher and queue, also because of a retry, a requeue, concurrent handlers or competing consumers */
  readonly out_of_order?: number | string | DefinedExpectLost;
  /** messages delivered while a higher-priority message was waiting */
  readonly delivered_ahead_of_urgent?: number | string | DefinedExpectLost;
  /** messages whose handler started while a higher-priority message was waiting, in the queue or in a prefetch buffer */
  readonly ahead_of_urgent?: number | string | DefinedExpectLost;
  /** stream messages that a consumer skipped: it received later messages from the same publisher */
  readonly missed?: number | string | DefinedExpectLost;
  /** the longest period without a confirm to any publisher, in seconds */
  readonly longest_without_confirm?: number | string | DefinedExpectLost;
  /** the longest period without a delivery to any consumer, in seconds */
  readonly longest_without_delivery?: number | string | DefinedExpectLost;
  /** the median time from publish to confirm, in seconds */
  readonly confirm_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to confirm, in seconds */
  readonly confirm_latency_p99?: number | string | DefinedExpectLost;
  /** the median time from publish to the end of processing, in seconds, over all processed messages. With `ack: early`, it ends at the acknowledgement */
  readonly end_to_end_latency_p50?: number | string | DefinedExpectLost;
  /** the 99th percentile of the time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_p99?: number | string | DefinedExpectLost;
  /** the maximum time from publish to the end of processing, in seconds */
  readonly end_to_end_latency_max?: number | string | DefinedExpectLost;
  readonly processed_out_of_order?: number | string | DefinedExpectLost;
  readonly processed_ahead_of_urgent?: number | string | DefinedExpectLost;
  /** messages that a failure destroyed unprocessed, without their publisher being told */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed */
  readonly dropped?: number | string | DefinedExpectLost;
  /** messages that still wait at the end, and that a longer run would not process */
  readonly stuck?: number | string | DefinedExpectLost;
  /** messages that were sent, but neither confirmed nor processed */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** messages left in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages that were nacked, returned, blocked or never sent, and calls that failed */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were processed more than once */
  readonly duplicates?: number | string | DefinedExpectLost;
}

interface DefinedExpectResources {
  /** the highest resident memory */
  readonly peak_memory_bytes?: number | string | DefinedExpectLost;
  /** the highest disk usage */
  readonly peak_disk_bytes?: number | string | DefinedExpectLost;
  /** the resident memory at the end, before the final drain */
  readonly memory_bytes?: number | string | DefinedExpectLost;
  /** the disk usage at the end, before the final drain */
  readonly disk_bytes?: number | string | DefinedExpectLost;
  /** the number of memory and disk alarms that the node raised */
  readonly alarm_count?: number | string | DefinedExpectLost;
  /** how often the node was OOM-killed; requires `oom_kill` */
  readonly oom_kills?: number | string | DefinedExpectLost;
}

interface DefinedExpectAtQueues {
  /** the queue type */
  readonly type?: 'classic' | 'quorum' | 'stream' | ReadonlyArray<'classic' | 'quorum' | 'stream'>;
  /** the queue state */
  readonly state?: 'running' | 'syncing' | 'down' | 'stopped' | 'crashed' | ReadonlyArray<'running' | 'syncing' | 'down' | 'stopped' | 'crashed'>;
  /** the node that hosts the leader */
  readonly master?: string | ReadonlyArray<string>;
  /** an alias of `master` */
  readonly leader?: string | ReadonlyArray<string>;
  /** the nodes that host mirrors, the oldest first */
  readonly mirrors?: ReadonlyArray<string>;
  /** the nodes that host synchronised mirrors */
  readonly synchronised_mirrors?: ReadonlyArray<string>;
  /** the members of a quorum queue or stream */
  readonly members?: ReadonlyArray<string>;
  /** the members that are online */
  readonly online?: ReadonlyArray<string>;
  /** messages ready for delivery */
  readonly messages_ready?: number | string | DefinedExpectLost | ReadonlyArray<number | string | DefinedExpectLost>;
  /** messages delivered but not yet acknowledged */
  readonly messages_unacknowledged?: number | string | DefinedExpectLost | ReadonlyArray<number | string | DefinedExpectLost>;
  /** requeued messages waiting for a delayed retry */
  readonly messages_delayed?: number | string | DefinedExpectLost | ReadonlyArray<number | string | DefinedExpectLost>;
  /** messages waiting for at-least-once dead-lettering */
  readonly messages_dlx?: number | string | DefinedExpectLost | ReadonlyArray<number | string | DefinedExpectLost>;
}

interface DefinedExpectAt {
  /** a time, `before_drain` (the scenario has finished and clients are still connected) or `end` (the final drain has emptied the queues) */
  readonly time: 'end' | 'before_drain' | string;
  /** the node to query for queue state */
  readonly seen_by?: string;
  /** the state of each node */
  readonly nodes?: { readonly [key: string]: 'running' | 'paused' | 'stopped' | 'down' | 'frozen' | 'booting' | ReadonlyArray<'running' | 'paused' | 'stopped' | 'down' | 'frozen' | 'booting'> };
  /** the partitions that each node reports */
  readonly partitions?: { readonly [key: string]: ReadonlyArray<string> };
  /** the cluster members that each node reports */
  readonly members?: { readonly [key: string]: ReadonlyArray<string> };
  /** the running nodes that each node reports */
  readonly running?: { readonly [key: string]: ReadonlyArray<string> };
  /** queues as reported by `rabbitmqctl list_queues`, or `absent` */
  readonly queues?: { readonly [key: string]: 'absent' | DefinedExpectAtQueues };
  /** the state of each client */
  readonly clients?: { readonly [key: string]: 'connected' | 'disconnected' | 'blocked' | 'cancelled' | ReadonlyArray<'connected' | 'disconnected' | 'blocked' | 'cancelled'> };
}

interface DefinedExpectTimeline {
  /** the event type; add its fields as sibling keys to narrow the match */
  readonly event: 'nodedown' | 'nodeup' | 'busy_dist_port' | 'rabbit_down' | 'rabbit_up' | 'node_paused' | 'node_resumed' | 'node_stopped' | 'node_started' | 'node_killed' | 'partition_detected' | 'partial_partition_detected' | 'intentional_disconnect' | 'autoheal_requested' | 'autoheal_winner' | 'autoheal_aborted' | 'autoheal_finished' | 'node_restarting' | 'pod_state' | 'probe_failed' | 'eviction_refused' | 'waiting_for_tables' | 'waiting_for_global' | 'queue_promoted' | 'queue_down' | 'queue_up' | 'mirror_added' | 'mirror_removed' | 'mirror_synchronised' | 'member_added' | 'member_removed' | 'sync_started' | 'sync_finished' | 'sync_cancelled' | 'leader_elected' | 'connection_lost' | 'connection_opened' | 'channel_closed' | 'request_abandoned' | 'consumer_died' | 'client_stopped' | 'client_refused' | 'consumer_cancelled' | 'connection_blocked' | 'connection_unblocked' | 'proxy_server_down' | 'proxy_server_up' | 'proxy_session' | 'proxy_refused' | 'proxy_killed' | 'proxy_started' | 'link_running' | 'link_terminated' | 'alarm_set' | 'alarm_cleared' | 'message_lost' | 'message_duplicated' | 'operator' | 'amqp_reply';
  readonly node?: DefinedValue;
  readonly peer?: DefinedValue;
  readonly of?: DefinedValue;
  readonly winner?: DefinedValue;
  readonly losers?: DefinedValue;
  readonly by?: DefinedValue;
  readonly state?: DefinedValue;
  readonly why?: DefinedValue;
  readonly probe?: DefinedValue;
  readonly queue?: DefinedValue;
  readonly synchronised?: DefinedValue;
  readonly term?: DefinedValue;
  readonly workload?: DefinedValue;
  readonly code?: DefinedValue;
  readonly text?: DefinedValue;
  readonly client?: DefinedValue;
  readonly request?: DefinedValue;
  readonly reason?: DefinedValue;
  readonly proxy?: DefinedValue;
  readonly server?: DefinedValue;
  readonly link?: DefinedValue;
  readonly type?: DefinedValue;
  readonly resource?: DefinedValue;
  readonly id?: DefinedValue;
  readonly hazard?: DefinedValue;
  readonly rule?: DefinedValue;
  readonly command?: DefinedValue;
  readonly on?: DefinedValue;
  readonly exit?: DefinedValue;
  readonly output?: DefinedValue;
  readonly method?: DefinedValue;
  /** how many times the event must occur; at least once by default */
  readonly count?: number | string | DefinedExpectLost;
  /** ignores events at or before this time */
  readonly after?: string;
  /** ignores events at or after this time */
  readonly before?: string;
  /** the event must not occur */
  readonly never?: true;
  /** for `operator` and `amqp_reply`: `true` matches any failing exit code or reply code, `false` matches success */
  readonly fails?: boolean;
  /** a substring of `output`, `text` or `reason` */
  readonly contains?: string;
}

interface DefinedExpectSeries {
  /** the start of the window, inclusive; the start of the run by default */
  readonly after?: string;
  /** the end of the window, exclusive; the end of the run by default */
  readonly before?: string;
  /** messages that were lost, or were confirmed and became unreachable, in the window */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that were processed more than once, at the delivery that caused it */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** messages that were delivered for the second time in the window */
  readonly duplicated?: number | string | DefinedExpectLost;
  /** deliveries with the redelivered flag in the window */
  readonly redelivered?: number | string | DefinedExpectLost;
  /** unconfirmed messages that failed in the window and never reached a consumer */
  readonly unconfirmed?: number | string | DefinedExpectLost;
}

interface DefinedExpectCauses {
  /** a hazard ID such as HAZ-3, or `unexplained` */
  readonly hazard: string;
  /** the rule responsible, such as MIR-18, or a list of alternatives */
  readonly rule?: string | ReadonlyArray<string>;
  /** what happened to the messages */
  readonly outcome?: 'lost' | 'duplicated' | 'reordered' | 'stuck' | 'missed';
  /** how many messages had this outcome; at least one by default */
  readonly messages?: number | string | DefinedExpectLost;
  /** how many of those messages were confirmed */
  readonly confirmed?: number | string | DefinedExpectLost;
  /** no message may have this outcome */
  readonly never?: true;
}

interface DefinedExpectAccept {
  /** these bindings only, each as `DESTINATION:KEY` */
  readonly idle_binding?: string | ReadonlyArray<string>;
  /** these settings only, as the failure names them */
  readonly ineffective_setting?: string | ReadonlyArray<string>;
  /** these queues only */
  readonly shared_queue?: string | ReadonlyArray<string>;
  /** these risks only, each as `KIND:QUEUE` or `KIND:CLIENT` */
  readonly risk?: string | ReadonlyArray<string>;
}

interface DefinedExpectUnderFaultsKill {
  /** messages that a failure destroyed unprocessed, without their publisher being told */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that were sent, but neither confirmed nor processed */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed */
  readonly dropped?: number | string | DefinedExpectLost;
  /** messages without a subscriber, unless they count as `dropped` */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that still wait at the end, and that a longer run would not process */
  readonly stuck?: number | string | DefinedExpectLost;
  /** messages left in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages that were nacked, returned, blocked or never sent, and calls that failed */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were processed more than once */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** clients that cannot work at the end, even if others have taken over their work */
  readonly not_recovered?: number | string | DefinedExpectLost;
  /** the longest time in which a client could not work, such as `"< 30s"`; 0 allows waits below 0.5 s */
  readonly outage?: number | string | DefinedExpectLost;
  /** the state of the cluster when the run ends, or its worst if several apply; a list allows any of its states */
  readonly ends?: 'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any' | ReadonlyArray<'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any'>;
  /** the limits on message counts */
  readonly messages?: DefinedExpectMessages;
  /** the limits on latencies */
  readonly availability?: DefinedExpectAvailability;
  /** the limits of single workloads, by name */
  readonly workloads?: { readonly [key: string]: DefinedExpectWorkloads };
  /** the limits of single queues, by name */
  readonly queues?: { readonly [key: string]: DefinedExpectQueues };
  /** the limits of single nodes, by name */
  readonly resources?: { readonly [key: string]: DefinedExpectResources };
}

interface DefinedExpectUnderFaults {
  /** the limit on `lost` for every added fault */
  readonly lost?: number | string | DefinedExpectLost;
  /** the limit on `unconfirmed` for every added fault */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** the limit on `dropped` for every added fault */
  readonly dropped?: number | string | DefinedExpectLost;
  /** the limit on `unroutable` for every added fault */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** the limit on `stuck` for every added fault */
  readonly stuck?: number | string | DefinedExpectLost;
  /** the limit on `parked` for every added fault */
  readonly parked?: number | string | DefinedExpectLost;
  /** the limit on `refused` for every added fault */
  readonly refused?: number | string | DefinedExpectLost;
  /** the limit on `duplicates` for every added fault */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** the limit on `not_recovered` for every added fault */
  readonly not_recovered?: number | string | DefinedExpectLost;
  /** the limit on `outage` for every added fault */
  readonly outage?: number | string | DefinedExpectLost;
  /** the limit on `ends` for every added fault */
  readonly ends?: 'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any' | ReadonlyArray<'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any'>;
  /** the limits on message counts */
  readonly messages?: DefinedExpectMessages;
  /** the limits on latencies */
  readonly availability?: DefinedExpectAvailability;
  /** the limits of single workloads, by name */
  readonly workloads?: { readonly [key: string]: DefinedExpectWorkloads };
  /** the limits of single queues, by name */
  readonly queues?: { readonly [key: string]: DefinedExpectQueues };
  /** the limits of single nodes, by name */
  readonly resources?: { readonly [key: string]: DefinedExpectResources };
  /** the limits for `kill` alone */
  readonly kill?: DefinedExpectUnderFaultsKill;
  /** the limits for `power_off` alone */
  readonly power_off?: DefinedExpectUnderFaultsKill;
  /** the limits for `freeze` alone */
  readonly freeze?: DefinedExpectUnderFaultsKill;
  /** the limits for `isolate` alone */
  readonly isolate?: DefinedExpectUnderFaultsKill;
  /** the limits for `rolling_restart` alone */
  readonly rolling_restart?: DefinedExpectUnderFaultsKill;
  /** the limits for `consumer_crash` alone */
  readonly consumer_crash?: DefinedExpectUnderFaultsKill;
  /** the limits for `zone_power_off` alone */
  readonly zone_power_off?: DefinedExpectUnderFaultsKill;
  /** the limits for `zone_cut_off` alone */
  readonly zone_cut_off?: DefinedExpectUnderFaultsKill;
  /** the limits for `proxy_kill` alone */
  readonly proxy_kill?: DefinedExpectUnderFaultsKill;
  /** the limits for `proxy_power_off` alone */
  readonly proxy_power_off?: DefinedExpectUnderFaultsKill;
}

interface DefinedExpectAnyOf {
  /** messages that a failure destroyed unprocessed, without their publisher being told */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that were sent, but neither confirmed nor processed */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed */
  readonly dropped?: number | string | DefinedExpectLost;
  /** messages without a subscriber, unless they count as `dropped` */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that still wait at the end, and that a longer run would not process */
  readonly stuck?: number | string | DefinedExpectLost;
  /** messages left in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages that were nacked, returned, blocked or never sent, and calls that failed */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were processed more than once */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** clients that cannot work at the end, even if others have taken over their work */
  readonly not_recovered?: number | string | DefinedExpectLost;
  /** the longest time in which a client could not work, such as `"< 30s"`; 0 allows waits below 0.5 s */
  readonly outage?: number | string | DefinedExpectLost;
  /** the state of the cluster when the run ends, or its worst if several apply; a list allows any of its states */
  readonly ends?: 'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any' | ReadonlyArray<'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any'>;
  /** messages that were due, whatever became of them. With fan-out, each counts once for each subscriber */
  readonly total?: number | string | DefinedExpectLost;
  /** those of them that were processed, once or more often */
  readonly processed?: number | string | DefinedExpectLost;
  /** `at_least_once`: no message is lost, dropped, stuck or left blocked by an alarm, and only poison messages are parked. `exactly_once`: no duplicates either */
  readonly guarantee?: 'at_least_once' | 'exactly_once';
  readonly work?: DefinedExpectWork;
  /** the broker's counters for the whole run */
  readonly messages?: DefinedExpectMessages;
  /** latencies, and periods in which no client got anything */
  readonly availability?: DefinedExpectAvailability;
  /** outcomes and counters of workloads, by name */
  readonly workloads?: { readonly [key: string]: DefinedExpectWorkloads };
  /** outcomes and counters of queues, by name */
  readonly queues?: { readonly [key: string]: DefinedExpectQueues };
  /** memory and disk per node, in bytes or with a unit, such as `"< 1.5GiB"` */
  readonly resources?: { readonly [key: string]: DefinedExpectResources };
  /** the state of the cluster at a given time, as an operator would see it */
  readonly at?: ReadonlyArray<DefinedExpectAt>;
  /** cluster and client events */
  readonly timeline?: ReadonlyArray<DefinedExpectTimeline>;
  /** message loss, duplicates and redeliveries within a time window */
  readonly series?: ReadonlyArray<DefinedExpectSeries>;
  /** why messages were lost, duplicated, reordered or stuck */
  readonly causes?: ReadonlyArray<DefinedExpectCauses>;
}

interface DefinedExpectHazard {
  /** the hazard ID, such as HAZ-3 */
  readonly id: string;
  /** the rule responsible, such as MIR-18, or a list of alternatives */
  readonly rule?: string | ReadonlyArray<string>;
  /** what happened to the messages */
  readonly outcome?: 'lost' | 'duplicated' | 'reordered' | 'stuck' | 'missed';
  /** how many messages had this outcome; at least one by default */
  readonly messages?: number | string | DefinedExpectLost;
  /** how many of those messages were confirmed */
  readonly confirmed?: number | string | DefinedExpectLost;
  /** the matrix values for which the hazard must occur; it must not occur for any others */
  readonly cells?: { readonly [key: string]: DefinedValue } | ReadonlyArray<{ readonly [key: string]: DefinedValue }>;
  /** the symptoms of a hazard that affects no individual message; they must be absent from the other matrix cells */
  readonly shows?: DefinedExpectAnyOf;
  /** the hazard is timing-dependent, so only one seed per matrix cell has to show it (default: false) */
  readonly sometimes?: boolean;
}

interface DefinedExpect {
  /** messages that a failure destroyed unprocessed, without their publisher being told */
  readonly lost?: number | string | DefinedExpectLost;
  /** messages that were sent, but neither confirmed nor processed */
  readonly unconfirmed?: number | string | DefinedExpectLost;
  /** messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed */
  readonly dropped?: number | string | DefinedExpectLost;
  /** messages without a subscriber, unless they count as `dropped` */
  readonly unroutable?: number | string | DefinedExpectLost;
  /** messages that still wait at the end, and that a longer run would not process */
  readonly stuck?: number | string | DefinedExpectLost;
  /** messages left in a queue that nobody consumes, such as a dead-letter queue */
  readonly parked?: number | string | DefinedExpectLost;
  /** messages that were nacked, returned, blocked or never sent, and calls that failed */
  readonly refused?: number | string | DefinedExpectLost;
  /** messages that were processed more than once */
  readonly duplicates?: number | string | DefinedExpectLost;
  /** clients that cannot work at the end, even if others have taken over their work */
  readonly not_recovered?: number | string | DefinedExpectLost;
  /** the longest time in which a client could not work, such as `"< 30s"`; 0 allows waits below 0.5 s */
  readonly outage?: number | string | DefinedExpectLost;
  /** the state of the cluster when the run ends, or its worst if several apply; a list allows any of its states */
  readonly ends?: 'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any' | ReadonlyArray<'healthy' | 'degraded' | 'node_down' | 'partitioned' | 'queue_down' | 'cluster_down' | 'any'>;
  /** messages that were due, whatever became of them. With fan-out, each counts once for each subscriber */
  readonly total?: number | string | DefinedExpectLost;
  /** those of them that were processed, once or more often */
  readonly processed?: number | string | DefinedExpectLost;
  /** `at_least_once`: no message is lost, dropped, stuck or left blocked by an alarm, and only poison messages are parked. `exactly_once`: no duplicates either */
  readonly guarantee?: 'at_least_once' | 'exactly_once';
  readonly work?: DefinedExpectWork;
  /** the broker's counters for the whole run */
  readonly messages?: DefinedExpectMessages;
  /** latencies, and periods in which no client got anything */
  readonly availability?: DefinedExpectAvailability;
  /** outcomes and counters of workloads, by name */
  readonly workloads?: { readonly [key: string]: DefinedExpectWorkloads };
  /** outcomes and counters of queues, by name */
  readonly queues?: { readonly [key: string]: DefinedExpectQueues };
  /** memory and disk per node, in bytes or with a unit, such as `"< 1.5GiB"` */
  readonly resources?: { readonly [key: string]: DefinedExpectResources };
  /** the state of the cluster at a given time, as an operator would see it */
  readonly at?: ReadonlyArray<DefinedExpectAt>;
  /** cluster and client events */
  readonly timeline?: ReadonlyArray<DefinedExpectTimeline>;
  /** message loss, duplicates and redeliveries within a time window */
  readonly series?: ReadonlyArray<DefinedExpectSeries>;
  /** why messages were lost, duplicated, reordered or stuck */
  readonly causes?: ReadonlyArray<DefinedExpectCauses>;
  /** checks only what is written, and allows all other damage and gaps */
  readonly other_damage?: 'any';
  /** also fails on waits, duplicates and refusals that are not named, and on every gap (default: false) */
  readonly strict?: boolean;
  /** the gaps, risks and hazards that do not fail the check */
  readonly accept?: 'nothing_published' | 'nothing_consumed' | 'idle_consumer' | 'idle_fault' | 'idle_policy' | 'refused_definition' | 'idle_expectation' | 'unsettled' | 'no_version' | 'messages_in_flight' | 'connection_retries' | 'framework_recovery' | 'extra_duplicates' | 'saturated_link' | 'late_rejoin' | 'federation_at_heal' | 'autoheal_dead_letters' | 'recovery_time' | 'feature_flag_pause' | 'broker_cpu' | 'memory_estimate' | 'disk_estimate' | 'untraced_losses' | 'unknown_probe' | 'idle_binding' | 'ineffective_setting' | 'shared_queue' | 'risk' | 'mnesia_split_brain' | 'stalled_quorum_consumer' | 'stalled_stream_client' | 'too_few_nodes' | 'duplicate_federation_link' | 'mirror_confirms_before_pause' | DefinedExpectAccept | ReadonlyArray<'nothing_published' | 'nothing_consumed' | 'idle_consumer' | 'idle_fault' | 'idle_policy' | 'refused_definition' | 'idle_expectation' | 'unsettled' | 'no_version' | 'messages_in_flight' | 'connection_retries' | 'framework_recovery' | 'extra_duplicates' | 'saturated_link' | 'late_rejoin' | 'federation_at_heal' | 'autoheal_dead_letters' | 'recovery_time' | 'feature_flag_pause' | 'broker_cpu' | 'memory_estimate' | 'disk_estimate' | 'untraced_losses' | 'unknown_probe' | 'idle_binding' | 'ineffective_setting' | 'shared_queue' | 'risk' | 'mnesia_split_brain' | 'stalled_quorum_consumer' | 'stalled_stream_client' | 'too_few_nodes' | 'duplicate_federation_link' | 'mirror_confirms_before_pause' | DefinedExpectAccept>;
  readonly allow?: 'nothing_published' | 'nothing_consumed' | 'idle_consumer' | 'idle_fault' | 'idle_policy' | 'refused_definition' | 'idle_expectation' | 'unsettled' | 'no_version' | 'messages_in_flight' | 'connection_retries' | 'framework_recovery' | 'extra_duplicates' | 'saturated_link' | 'late_rejoin' | 'federation_at_heal' | 'autoheal_dead_letters' | 'recovery_time' | 'feature_flag_pause' | 'broker_cpu' | 'memory_estimate' | 'disk_estimate' | 'untraced_losses' | 'unknown_probe' | 'idle_binding' | 'ineffective_setting' | 'shared_queue' | 'risk' | 'mnesia_split_brain' | 'stalled_quorum_consumer' | 'stalled_stream_client' | 'too_few_nodes' | 'duplicate_federation_link' | 'mirror_confirms_before_pause' | DefinedExpectAccept | ReadonlyArray<'nothing_published' | 'nothing_consumed' | 'idle_consumer' | 'idle_fault' | 'idle_policy' | 'refused_definition' | 'idle_expectation' | 'unsettled' | 'no_version' | 'messages_in_flight' | 'connection_retries' | 'framework_recovery' | 'extra_duplicates' | 'saturated_link' | 'late_rejoin' | 'federation_at_heal' | 'autoheal_dead_letters' | 'recovery_time' | 'feature_flag_pause' | 'broker_cpu' | 'memory_estimate' | 'disk_estimate' | 'untraced_losses' | 'unknown_probe' | 'idle_binding' | 'ineffective_setting' | 'shared_queue' | 'risk' | 'mnesia_split_brain' | 'stalled_quorum_consumer' | 'stalled_stream_client' | 'too_few_nodes' | 'duplicate_federation_link' | 'mirror_confirms_before_pause' | DefinedExpectAccept>;
  /** also runs the scenario with added faults. `any_node`: each node in turn is killed, powered off, frozen and isolated, all restart in turn, and the consumers crash. `any_zone`: each zone loses power and is cut off. `any_proxy`: each proxy is killed and loses power */
  readonly survives?: 'any_node' | 'any_zone' | 'any_proxy' | ReadonlyArray<'any_node' | 'any_zone' | 'any_proxy'>;
  /** the limits for the faults that `survives` adds, in place of the upper limits in `expect` */
  readonly under_faults?: DefinedExpectUnderFaults;
  /** by consumer: the routing keys of which it must get every message, as topic patterns. A map gives them by exchange */
  readonly receives?: { readonly [key: string]: string | ReadonlyArray<string> | { readonly [key: string]: string | ReadonlyArray<string> } };
  /** like `receives`, and the consumer must get no other key */
  readonly receives_only?: { readonly [key: string]: string | ReadonlyArray<string> | { readonly [key: string]: string | ReadonlyArray<string> } };
  /** alternative outcomes: every seed must match at least one of these blocks */
  readonly any_of?: ReadonlyArray<DefinedExpectAnyOf>;
  /** every block of `any_of` must be matched by at least one seed (default: false) */
  readonly all_reached?: boolean;
  /** a block that at least one seed must match; with a list, this applies to each block */
  readonly sometimes?: DefinedExpectAnyOf | ReadonlyArray<DefinedExpectAnyOf>;
  /** by a value of the `matrix`: what must also hold in the cells with that value */
  readonly when?: { readonly [key: string]: DefinedExpectAnyOf };
  /** the hazard that the scenario demonstrates, and the matrix cells in which it occurs */
  readonly hazard?: DefinedExpectHazard;
}

export interface ScenarioDefinition {
  /** the name of the scenario in results and reports */
  readonly name: string;
  /** what the scenario is about, in a sentence or two (default: ) */
  readonly description?: string | null;
  /** what the scenario guesses about your system, in a few words each. Every verdict repeats the list, which does not affect the run */
  readonly assumed?: ReadonlyArray<string>;
  /** the RabbitMQ version: 3.10, 3.11, 3.12, 3.13, 4.0, 4.1, 4.2, 4.3 or 4.4. A patch release runs as its series, with the rules that changed within it, and 3.5 to 3.9 run as 3.10 with their own defaults and features (default: 3.10) */
  readonly rabbitmq?: string | number;
  /** the seed of the first run; the same file and seed always produce the same run (default: 1) */
  readonly seed?: number;
  /** the number of runs, with consecutive seeds. By default 1, and 5 in a test of a scenario with a fault */
  readonly seeds?: number | string;
  /** the nodes, as a list of names, a map of names to settings, or a StatefulSet */
  readonly nodes: ReadonlyArray<string> | ReadonlyArray<string | DefinedNodes> | { readonly [key: string]: DefinedNodes2 | null } | DefinedNodes3;
  /** with a StatefulSet: clusters that run outside Kubernetes, with nodes written as in `nodes`. The pods form a cluster named after the StatefulSet */
  readonly other_clusters?: { readonly [key: string]: ReadonlyArray<string> | { readonly [key: string]: DefinedOtherClusters | null } };
  /** how long an unresponsive peer is still considered up (the Erlang kernel's `net_ticktime`) (default: 1m) */
  readonly net_ticktime?: string;
  /** the network partition handling strategy. Pods default to `pause_minority` with the cluster operator and to `autoheal` with the Helm chart (default: ignore) */
  readonly cluster_partition_handling?: 'ignore' | 'pause_minority' | 'autoheal' | DefinedClusterPartitionHandling;
  /** the initial metadata store; a cluster that was upgraded to 4.2 may still use `mnesia` */
  readonly metadata_store?: 'mnesia' | 'khepri';
  /** the feature flags that are initially enabled; defaults to those of a new cluster */
  readonly feature_flags?: ReadonlyArray<string>;
  /** with Khepri: the initial leader of the metadata store (default: the first node) */
  readonly metadata_leader?: string;
  /** `rabbitmq.conf` settings for all nodes */
  readonly config?: { readonly [key: string]: string | number | boolean };
  /** `advanced.config` settings of the `rabbit` application that have no `rabbitmq.conf` equivalent */
  readonly advanced_config?: { readonly [key: string]: string | number | boolean };
  /** network link properties; later entries override earlier ones */
  readonly links?: ReadonlyArray<DefinedLinks>;
  /** the memory of the machine of every node, or of each named node; never the limit of a pod. A relative `vm_memory_high_watermark` is a share of it, except under the operator (default: 8GiB) */
  readonly memory?: string | { readonly [key: string]: string };
  /** the memory limit of every node's container, which RabbitMQ only knows from `total_memory_available_override_value` */
  readonly memory_limit?: string;
  /** the disk of every node: its size, or the same keys as an entry of `disks` */
  readonly disk?: string | DefinedNodesDisk;
  /** disk properties, by node name; they override `disk` */
  readonly disks?: { readonly [key: string]: string | DefinedNodesDisk };
  /** whether a node is killed when it exceeds its memory or its container limit; otherwise the risk is only reported (default: false) */
  readonly oom_kill?: boolean;
  /** limits that abort the run, with the verdict `unknown` */
  readonly limits?: DefinedLimits;
  /** durations that depend on the hardware rather than on RabbitMQ's logic; the defaults were measured on a real cluster */
  readonly timings?: DefinedTimings;
  /** a definitions file exported from a real cluster, loaded before the rest of the scenario */
  readonly definitions?: string;
  /** virtual hosts in addition to `/` */
  readonly vhosts?: ReadonlyArray<DefinedVhosts>;
  /** users in addition to `guest`, who has full permissions */
  readonly users?: ReadonlyArray<DefinedUsers>;
  /** user permissions by virtual host; `guest` has full permissions in any virtual host without an entry here */
  readonly permissions?: ReadonlyArray<DefinedPermissions>;
  /** topic permissions, which restrict the routing keys that a user may use */
  readonly topic_permissions?: ReadonlyArray<DefinedTopicPermissions>;
  /** exchanges in addition to the predeclared ones */
  readonly exchanges?: ReadonlyArray<DefinedExchanges>;
  /** queues that exist at the start of the run */
  readonly queues?: ReadonlyArray<DefinedQueues>;
  /** bindings from exchanges to queues or other exchanges */
  readonly bindings?: ReadonlyArray<DefinedBindings>;
  /** policies, for mirroring, length limits, dead-lettering and so on */
  readonly policies?: ReadonlyArray<DefinedPolicies>;
  /** operator policies, which combine with other policies: the stricter limit and the wider replication win */
  readonly operator_policies?: ReadonlyArray<DefinedPolicies>;
  /** dynamic shovels and federation */
  readonly parameters?: ReadonlyArray<DefinedParameters>;
  /** static shovels, as configured under `rabbitmq_shovel` in `advanced.config` */
  readonly shovels?: ReadonlyArray<DefinedShovels>;
  /** HAProxy load balancers in TCP mode, each on its own host */
  readonly proxies?: ReadonlyArray<DefinedProxies>;
  /** the client applications, such as publishers, consumers, services and RPC clients */
  readonly workloads?: ReadonlyArray<DefinedWorkloads>;
  /** the faults and operator actions, and when they occur */
  readonly chaos?: ReadonlyArray<DefinedChaos>;
  /** by queue, the ways in which its messages may end unprocessed, such as `{ prices: expired }`; or `unroutable` for an exchange to which nobody has to listen. They count as `intended` */
  readonly intended_loss?: { readonly [key: string]: 'expired' | 'dropped_by_limit' | 'dropped_by_delivery_limit' | 'rejected' | 'purged' | 'parked' | 'unroutable' | 'misrouted' | ReadonlyArray<'expired' | 'dropped_by_limit' | 'dropped_by_delivery_limit' | 'rejected' | 'purged' | 'parked' | 'unroutable' | 'misrouted'> };
  /** how long the run continues after the last step and the last `stop` of a client. Without it, the run continues until the cluster and the clients are quiet: at least 20s and at most 15m, or longer for long tasks and retries with limited attempts. With pods it continues for at least 15m */
  readonly settle?: string;
  /** whether to drain the queues at the end, to find out which messages survived (default: true) */
  readonly drain?: boolean;
  /** whether to compute steady traffic in bulk; messages around faults, alarms and limits are still simulated one by one (default: false) */
  readonly fast_forward?: boolean;
  /** checks of the result, and the damage that `test` accepts */
  readonly expect?: DefinedExpect;
  /** values to try, by key path; every combination is run */
  readonly matrix?: { readonly [key: string]: ReadonlyArray<DefinedValue> };
}
