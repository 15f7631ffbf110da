/** The container of a pod, with RabbitMQ inside, as far as the kubelet sees. */
import type { CliTool } from '../catalog/versions/cli-commands.ts';

export interface Container {
  /** Process 1 lives. */
  readonly isUp: boolean;
  /** Starts RabbitMQ with the data on the volume; `rabbitmq` is the minor version of the image, null: as before. */
  start(rabbitmq: string | null): void;
  /** Sends SIGTERM to process 1. */
  terminate(): void;
  kill(): void;
  /** Ends the container with its worker node, without a notice to anybody. */
  powerOff(): void;
  /** Empties the volume. */
  eraseData(): void;
  /** `rabbitmqctl force_boot`, if the volume has data. */
  forceBoot(): void;
  /** Runs one of RabbitMQ's tools inside the container. `done` gets the exit code. */
  run(tool: CliTool, words: readonly string[], facts: PageFacts, done: (exit: number) => void): void;
  /** Asks a page of the management plugin. `done` gets true for an answer below 400. */
  get(path: string, port: number, facts: PageFacts, done: (isGood: boolean) => void): void;
  accepts(port: number): boolean;
}

/** Facts about a pod that some pages and commands answer from. */
export interface PageFacts {
  readonly targetClusterSizeHint: number | null;
  readonly release: string | null;
}
