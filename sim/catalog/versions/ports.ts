/** The default ports of a node, with and without TLS. */

export const AMQP_PORTS: readonly number[] = [5671, 5672];
export const MANAGEMENT_PORTS: readonly number[] = [15_672, 15_671];
export const PROMETHEUS_PORTS: readonly number[] = [15_692, 15_691];
export const HTTP_PORTS: readonly number[] = [...MANAGEMENT_PORTS, ...PROMETHEUS_PORTS];
/** The HTTP ports, and those of streams, MQTT and STOMP. */
export const PLUGIN_PORTS: readonly number[] = [...HTTP_PORTS, 5552, 5551, 1883, 8883, 61_613, 61_614];
/** epmd and the distribution, which listen as long as the VM lives. */
export const VM_PORTS: readonly number[] = [4369, 25_672];
