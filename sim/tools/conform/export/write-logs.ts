/** Makes a run and writes the logs of its nodes. Pauses after each slice of the run. */
import { streamNodeEvents } from '../../adapters/events/stream-node-events.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { NodeLogs, type WriteLine } from './node-logs.ts';

export function* writeLogs(scenario: Scenario, writeLine: WriteLine, seed: number): Generator<void, void> {
  const logs = new NodeLogs(scenario, writeLine);
  yield* streamNodeEvents(scenario, seed, (event) => logs.add(event));
  logs.end();
}
