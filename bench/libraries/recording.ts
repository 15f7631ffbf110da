/** What the consumers of real libraries reported in one fault, and the files that keep it. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { LIBRARY_NAMES } from './faults.ts';

const STORED_RECORDINGS = 'test/recordings/libraries';

/** Seconds from the start of the scenario, what happened, and the node of a new connection. */
const eventShape = z.tuple([z.number(), z.enum(['connected', 'interrupted', 'delivery'])], z.string());
export type ConsumerEvent = z.infer<typeof eventShape>;

const recordingShape = z.strictObject({
  broker: z.string(),
  /** The machine's load average per processor, at the end of the run. */
  load: z.number(),
  libraries: z.record(
    z.enum(LIBRARY_NAMES),
    z.strictObject({ version: z.string(), events: z.array(eventShape) }),
  ),
});
export type LibraryRecording = z.infer<typeof recordingShape>;

export function readLibraryRecording(fault: string): LibraryRecording {
  return recordingShape.parse(JSON.parse(readFileSync(locate(fault), 'utf8')));
}

export function writeLibraryRecording(fault: string, { broker, load, libraries }: LibraryRecording): void {
  const lines = Object.entries(libraries).map(([name, run]) => `    "${name}": ${JSON.stringify(run)}`);
  const head = `  "broker": ${JSON.stringify(broker)},\n  "load": ${load},`;
  writeFileSync(locate(fault), `{\n${head}\n  "libraries": {\n${lines.join(',\n')}\n  }\n}\n`);
}

/** Adds an event, unless it repeats the last one. */
export function addEvent(events: ConsumerEvent[], event: ConsumerEvent): void {
  if (event[1] === 'connected' || events.at(-1)?.[1] !== event[1]) events.push(event);
}

function locate(fault: string): string {
  return path.join(STORED_RECORDINGS, `${fault}.json`);
}
