/** The worker's side of the page: receives questions and sends answers, one after the other. */
import { type EngineReply, PlayEngine, type EngineRequest } from './engine.ts';

export interface WorkerQuestion {
  readonly id: number;
  readonly question: EngineRequest;
}

export type PlayWorkerReply =
  | { readonly id: number; readonly answer: EngineReply }
  /** Progress: the run has reached this virtual time. */
  | { readonly id: number; readonly simulatedUs: number }
  /** The message of an error that is a defect in the simulator. */
  | { readonly id: number; readonly error: string };

/** The part of a worker's global scope that this module uses. */
export interface Port {
  addEventListener(type: 'message', listener: (event: { readonly data: WorkerQuestion }) => void): void;
  postMessage(reply: PlayWorkerReply): void;
}

export function serve(port: Port, version: string): void {
  let present = 0;
  const engine = new PlayEngine(version, (simulatedUs) => port.postMessage({ id: present, simulatedUs }));
  port.addEventListener('message', ({ data: { id, question } }) => {
    present = id;
    try {
      port.postMessage({ id, answer: engine.answer(question) });
    } catch (error) {
      port.postMessage({ id, error: error instanceof Error ? error.message : String(error) });
    }
  });
}
