/** What a running program needs from a broker, real or simulated. */
import { parseMinorVersion, getVersion } from '../../sim/catalog/versions/versions.ts';
import { NEVER_MS, type OperatorStep } from './program.ts';

/** The settings of both sides. Debian's package permits transient queues where RabbitMQ itself denies them. */
export function chooseSettings(version: string): Readonly<Record<string, boolean | number>> {
  const isDenied = getVersion(parseMinorVersion(version)).defaults.deniedFeatures?.includes(
    'transient_nonexcl_queues',
  );
  return {
    consumer_timeout: NEVER_MS,
    ...(isDenied === true && { 'deprecated_features.permit.transient_nonexcl_queues': true }),
  };
}

/** Settings of both sides that `rabbitmq.conf` does not have. No retry may depend on how long a program takes. */
export const ADVANCED_SETTINGS = { dead_letter_worker_publisher_confirm_timeout: NEVER_MS };

export interface ProgramSocket {
  write(bytes: Buffer): void;
  end(): void;
}

export interface SocketListener {
  received(bytes: Buffer): void;
  closed(): void;
}

export interface BrokerAccess {
  /** True if the broker outlives the program, which then has to remove what it has created. */
  readonly isShared: boolean;
  beginStep?(stepIndex: number): void;
  connect(listener: SocketListener): ProgramSocket;
  /** Waits for input until `isDone` holds. Returns false if the broker takes unreasonably long. */
  waitUntil(isDone: () => boolean): Promise<boolean>;
  /** Waits until the broker has nothing left to do. Returns false if this program keeps it busy. */
  awaitIdle(): Promise<boolean>;
  /** Waits until short consumer timeouts have expired, and channels have checked them. */
  awaitTimeouts(): Promise<void>;
  /** Returns false if the broker refuses the command. */
  operate(step: OperatorStep): Promise<boolean>;
  restart(): Promise<void>;
}
