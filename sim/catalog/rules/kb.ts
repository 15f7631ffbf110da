/** KB: Kubernetes around a cluster of RabbitMQ. Rules of Kubernetes itself name its components as their source. */
export const kb = `
KB-1 The StatefulSet controller does one thing at a time
  After each change, the controller goes through the pods in ordinal order and acts only on the first that is missing, finished, terminating or not ready. Scale-downs and updates wait until every pod is ready.
  stateful_set_control:processReplica, stateful_set_control:updateStatefulSet | observed
KB-2 An unready pod blocks all higher ordinals
  With "OrderedReady", the controller does not create, update or remove pods while a pod with a lower ordinal is not ready. There is no timeout.
  stateful_set_control:processReplica | observed
KB-3 "Parallel" creates and deletes all pods at once
  With "podManagementPolicy: Parallel", the controller does not wait for any pod. Only updates still proceed one pod at a time.
  stateful_set_control:runForAll | observed
KB-4 A rolling update only checks higher ordinals
  A rolling update replaces the highest-ordinal pod that has the old template, and moves on once that pod and all pods above it are ready. With "Parallel", the state of lower ordinals is ignored.
  stateful_set_control:updateStatefulSet | observed
KB-8 A volume outlives its pod
  A replacement pod with the same ordinal gets the old data, unless the claim or the disk is gone. Data in an "emptyDir" is deleted with the pod.
  stateful_set_utils:getPersistentVolumeClaimRetentionPolicy | documented
KB-9 DNS records for unready pods
  Without "publishNotReadyAddresses", a headless Service publishes DNS records only for ready pods, so nodes that boot together cannot find each other.
  KB-2, NET-10 | documented
KB-20 What a failed probe does
  A failed readiness probe removes the pod from the Service but leaves its connections open. A failed startup or liveness probe restarts the container with the same data. A response that takes longer than "timeoutSeconds" counts as a failure.
  prober/worker:doProbe | documented
KB-22 Containers are restarted with backoff
  Kubernetes restarts a container immediately the first time, then after 10 s, 20 s and so on, up to 5 min between restarts.
  kuberuntime_manager:computePodActions | documented
KB-23 How a container is stopped
  The preStop hook runs to completion, and then the process is sent SIGTERM. Anything still running at the end of the grace period is killed. The hook's run time counts towards the grace period.
  kuberuntime_container:killContainer | documented
KB-25 When a pod can be evicted
  A pod can be evicted if enough other pods remain ready to satisfy the PodDisruptionBudget. Even an unready pod can be protected from eviction when too few others are ready.
  eviction:Create, eviction:checkAndDecrement | observed
KB-28 Pods on an unreachable worker node are not replaced
  Pods on an unreachable worker node stop getting new clients after 40 to 55 s, and are marked for deletion 5 min later. They are not replaced until the worker node is back, or Kubernetes is told that it is gone.
  node_lifecycle_controller:monitorNodeHealth, podgc/gc_controller:gcOrphaned | observed
KB-29 A forced deletion still sends SIGTERM
  The pod's object is removed at once, but a kubelet that can be reached stops the container gracefully. Some releases grant the pod's whole grace period, and others a few seconds. The model assumes the worst: no preStop hook, and a kill after 2 s. The replacement pod starts after that.
  pod_workers:calculateEffectiveGracePeriod, kuberuntime_container:killContainer; Kubernetes issues 108741 and 120449 | documented
KB-30 Pods survive a short power failure
  A worker node that comes back in time restarts the containers of its pods itself, all at once, regardless of the pod management policy.
  kuberuntime_manager:SyncPod, node_lifecycle_controller:handleDisruption
KB-44 The cluster operator's startup probe counts members
  A pod passes the probe once its cluster has the target number of members, running or not. A RabbitMQ version that lacks the probe's endpoint never passes.
  rabbit_nodes:reached_target_cluster_size/0
KB-64 A pod returns with an empty volume
  The cluster still lists a pod that comes back with an empty volume. Recent versions remove the stale member and let the pod rejoin, while 3.13 and early 4.0 releases reject it until it gives up. Since 4.1, pod 0 does not contact its peers, and forms a second cluster.
  rabbit_db_cluster:join/2, rabbit_peer_discovery_k8s:list_nodes/0
KB-66 The preStop hook waits for quorum plus one
  "await_online_quorum_plus_one" queries each member directly. A member that does not respond within 10 s counts as down, before other nodes have noticed.
  rabbit_nodes:do_filter_running/1, rabbit_upgrade_preparation:do_await_safe_online_quorum/1
`;

/** Hazards of Kubernetes and RabbitMQ together. */
export const kbHazards = `
KB-HAZ-1 stall: After all pods are deleted, the first waits for the others
  When: All pods of an "OrderedReady" StatefulSet are deleted, pod 0 did not stop last, and the readiness probe requires a fully booted node
  What: Pod 0 waits for peers that Kubernetes only creates once pod 0 is ready, so the cluster never starts
  Prevented by: {parallel_pods}; scaling to 0 before planned maintenance, so that pod 0 stops last
  Follows from: KB-1 KB-2 CLU-12
KB-HAZ-2 stall: A single pod cannot form a Khepri quorum
  When: All pods of an "OrderedReady" StatefulSet are deleted, in any order, and the readiness probe requires a fully booted node
  What: Pod 0 cannot elect a leader on its own, and the other pods are never created. "force_boot" does not help
  Prevented by: {parallel_pods}
  Follows from: KB-2 K-17
KB-HAZ-3 stall: A paused pod blocks the creation of its peers
  When: In an "OrderedReady" StatefulSet with "pause_minority", the other pods are lost and pod 0 pauses
  What: The paused pod is not ready, so Kubernetes does not create the others. A "ping" liveness probe still passes
  Prevented by: {parallel_pods}. To recover, delete the paused pod
  Follows from: KB-2 PAR-8
KB-HAZ-4 stall: Unready pods have no DNS records, so none becomes ready
  When: All pods are down, the headless Service lacks "publishNotReadyAddresses", and the readiness probe requires a fully booted node
  What: Each node waits for peers whose names it cannot resolve
  Prevented by: {names_for_all_pods}
  Follows from: KB-9 CLU-13
KB-HAZ-5 stall: A probe kills a booting node
  When: A liveness probe requires a fully booted node, and booting takes longer than the probe allows
  What: Kubernetes kills and restarts the container in an endless loop
  Prevented by: {no_liveness_probe}; a startup probe with a high "failureThreshold"
  Follows from: KB-20 KB-22
KB-HAZ-6 stall: A newer cluster operator probes an endpoint that older brokers lack
  When: The cluster operator is upgraded to 2.22 while RabbitMQ is older than 4.2.4
  What: The first pod of the rolling update is killed every 5 min, and the update stalls
  Prevented by: {legacy_startup_probe}
  Follows from: KB-4 KB-44
KB-HAZ-7 stall: A StatefulSet has more pods than can be scheduled
  When: "replicas" is increased through the cluster operator, and a new pod cannot be scheduled
  What: The cluster never reaches its target size, so every pod that restarts stays unready and is killed again
  Prevented by: adding worker nodes before adding replicas
  Follows from: KB-44 KB-20
KB-HAZ-8 stall: A pod is stuck terminating for a week
  When: A pod's preStop hook waits for quorum plus one, the grace period is long, and another pod is down
  What: The pod stays Terminating and gets no new clients, and its worker node cannot be drained
  Prevented by: making sure that all pods are ready before planned maintenance; "rabbitmq-queues grow" after losing a member
  Needs: rabbitmq-queues
  Follows from: KB-23 KB-66
KB-HAZ-9 stall: The pod on a dead worker node is never replaced
  When: A worker node is lost, but Kubernetes still lists it
  What: Its pod stays Terminating, and one more failure loses quorum
  Prevented by: the "node.kubernetes.io/out-of-service" taint, or "kubectl delete node", once the worker node is known to be off
  Follows from: KB-28
KB-HAZ-10 stall: An alarm locks out the consumers that would clear it
  When: The readiness probe checks for alarms, and a memory or disk alarm is raised while consumers are reconnecting
  What: The Service routes no clients to the pod, so its queues never drain
  Prevented by: {readiness_by_port}
  Follows from: KB-20 BRK-44
KB-HAZ-11 stall: A fixed template does not reach the broken pod
  When: An "OrderedReady" StatefulSet is updated to a template that cannot start, and then to a working one
  What: The controller waits for the broken pod to become ready, and replaces nothing
  Prevented by: deleting the broken pod with "kubectl delete pod" after the fix
  Follows from: KB-1 KB-2 KB-4
KB-HAZ-12 stall: Deleting one of two pods takes down the other
  When: One of two pods is deleted, and the nodes need a majority to serve clients
  What: The remaining pod loses quorum, and serves no clients until the deleted pod is back
  Prevented by: {three_or_five_nodes: three pods}
  Follows from: KB-23 QQ-7
KB-HAZ-13 stall: The PodDisruptionBudget protects pods that are down
  When: More pods are unready than the PodDisruptionBudget allows
  What: Kubernetes refuses every eviction, so the faulty worker node cannot be drained
  Prevented by: {evict_unready}
  Follows from: KB-25
KB-HAZ-14 stall: A rolling update moves on too early
  When: There is no readiness probe, or it passes before the node is usable, as "ping" does during boot
  What: Kubernetes stops the next pod while the previous one is still booting, and the queues lose quorum
  Prevented by: {readiness_by_port}; "minReadySeconds"; {wait_for_quorum}
  Follows from: KB-4 KB-20 QQ-7
KB-HAZ-15 loss: Pod 0 loses its volume and forms a second cluster
  When: With RabbitMQ 4.1 or later, pod 0 starts with an empty volume while the other pods run
  What: Some clients connect to the new cluster, and the messages that they publish never reach the original one
  Prevented by: network volumes; keeping clients away until pod 0 has rejoined
  Follows from: KB-8 KB-64
KB-HAZ-16 loss: A pod that loses its volume cannot rejoin
  When: With RabbitMQ 3.13 or an early 4.0 release, a pod starts with an empty volume while the other pods still list it
  What: The cluster rejects the pod until it gives up and serves clients as a separate cluster
  Prevented by: running "forget_cluster_node" on another pod before the empty one starts; RabbitMQ 4.0.8 or later
  Follows from: KB-8 KB-64
KB-HAZ-17 loss: Without persistent volumes, every update wipes the cluster
  When: Pods keep their data in an "emptyDir", and are restarted one at a time
  What: Each pod comes back without data, and its classic queues are lost
  Prevented by: {persistent_volumes}
  Follows from: KB-8 KB-4
KB-HAZ-18 stall: Two pods are evicted together
  When: Without a PodDisruptionBudget, two worker nodes are drained at once, or one that runs two pods
  What: The remaining pods lose quorum, and serve no clients until both pods are back
  Prevented by: {disruption_budget}
  Follows from: KB-25 QQ-7
KB-HAZ-19 stall: A "Parallel" StatefulSet is updated while a pod is down
  When: The template of a StatefulSet with "podManagementPolicy: Parallel" changes while a pod with a lower ordinal is down
  What: Kubernetes stops a healthy pod as well, and the cluster loses quorum
  Prevented by: making sure that all pods are ready before each update; {wait_for_quorum}, with a long grace period
  Follows from: KB-3 KB-4
KB-HAZ-20 loss: The grace period expires before the node has shut down
  When: "terminationGracePeriodSeconds" is shorter than the shutdown takes, for example with long queues or slow disks
  What: The node is killed and has to run crash recovery. In an upgrade from 3.13 to 4.x, its classic queues come back empty
  Prevented by: {longer_grace_period}
  Follows from: KB-23
KB-HAZ-21 loss: A forced deletion creates two nodes with the same name
  When: A pod or its Node object is force-deleted while the worker node is still running behind a network partition
  What: A second node with the same name starts. With shared storage, both write to it
  Prevented by: force-deleting only once the worker node is known to be off
  Follows from: KB-28
KB-HAZ-22 stall: Scaling down does not remove cluster members
  When: A StatefulSet is scaled down without first removing the nodes from the cluster
  What: The removed pods still count as members, so queues and the metadata store lose quorum
  Prevented by: running "rabbitmq-queues shrink" and "forget_cluster_node" for each pod first; to recover, scaling back up
  Needs: rabbitmq-queues
  Follows from: KB-8 QQ-7
KB-HAZ-23 stall: A container is OOM-killed repeatedly
  When: A container has a memory limit that RabbitMQ is unaware of
  What: No alarm blocks publishers. The container is killed at its limit, recovers the same queues, and is killed again
  Prevented by: {fitting_watermark}; "total_memory_available_override_value" at 80% of the limit
  Needs: total_memory_available_override_value
  Follows from: KB-22 MEM-2
KB-HAZ-24 loss: Node cleanup removes a pod that is only restarting
  When: "cluster_formation.node_cleanup.only_log_warning = false" is set, and a pod is down during one of the checks
  What: The pod is removed from the cluster along with its queues, and cannot rejoin
  Prevented by: "only_log_warning = true", omitting the setting, or RabbitMQ 4.3.7
  Follows from: CLU-4 CLU-39
KB-HAZ-25 stall: Every deployment generates a new Erlang cookie
  When: A Helm chart generates a new cookie on every deployment, because none is set
  What: The other pods reject the first updated pod, and the update stalls
  Prevented by: a fixed cookie in a Secret
  Follows from: KB-1
`;
