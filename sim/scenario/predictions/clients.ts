/** Asks the model's clients how they would behave. */
import { getLibrary, negotiateHeartbeatUs } from '../../clients/library.ts';
import { APPLICATION_BUFFER_BYTES, CLIENT_SEND_BUFFER_BYTES } from '../../world/network/socket-buffer.ts';
import {
  BROKER_RHYTHM,
  computeLongestSilenceUs,
  type HeartbeatRhythm,
} from '../../world/network/heartbeat-rhythm.ts';
import type { Scenario, Workload } from '../model.ts';

/** The heartbeat timeout on which the workload's client library and the first node agree; 0 if heartbeats are off. */
export function predictHeartbeatSeconds({ nodes }: Scenario, workload: Workload): number {
  // The broker watches an AMQP 1.0 receiver by its own setting, whatever the client asks for (A1-13).
  if (workload.protocol?.name === 'amqp10' && workload.kind === 'consume')
    return nodes[0]!.config.heartbeatUs / 1_000_000;
  const library = getLibrary(workload);
  return negotiateHeartbeatUs(library, workload, nodes[0]!.config.heartbeatUs) / 1_000_000;
}

/** The time between two heartbeats of an idle connection; 0 if they are off. Only AMQP sends two in each timeout. */
export function predictHeartbeatIntervalUs(scenario: Scenario, workload: Workload): number {
  const { protocol, heartbeatUs } = workload;
  const isAmqp = protocol === undefined || protocol.name === 'amqp10';
  return isAmqp ? (predictHeartbeatSeconds(scenario, workload) * 1_000_000) / 2 : heartbeatUs;
}

export function predictHeartbeatRhythm(workload: Workload): HeartbeatRhythm {
  return (workload.protocol === undefined ? getLibrary(workload).heartbeatRhythm : undefined) ?? 'steady';
}

/**
 * The longest time for which the workload's idle connection carries no packet (NET-30); Infinity without heartbeats.
 */
export function predictLongestSilenceUs(scenario: Scenario, workload: Workload): number {
  const intervalUs = predictHeartbeatIntervalUs(scenario, workload);
  return computeLongestSilenceUs(
    [predictHeartbeatRhythm(workload), BROKER_RHYTHM].map((rhythm) => ({ rhythm, intervalUs })),
  );
}

/** For how long a publisher keeps writing to a host that no longer answers, until its socket buffer is full. */
export function predictBufferedSeconds(ratePerSecond: number, bodyBytes: number): number {
  return (APPLICATION_BUFFER_BYTES + CLIENT_SEND_BUFFER_BYTES.initial) / (ratePerSecond * bodyBytes);
}
