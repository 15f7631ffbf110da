/** The application under test. It finds the cluster at its start, and ends with its failover. */

/** The time after which a supervisor starts an application again. */
export const RESTART_MS = 1_000;

/** An application as the drill sees it. */
export interface DrillApplication {
  /**
   * Starts the application. The promise may resolve before the application is ready. `authority` is the file with the
   * certificate of the cluster; null: the cluster has none. `mqttUrls` is empty without MQTT listeners.
   */
  start(urls: readonly string[], authority: string | null, mqttUrls: readonly string[]): Promise<void> | void;
  stop(): Promise<void> | void;
  /** How the application has ended by itself, each time: `exit code 1`. */
  readonly ends: readonly string[];
  /**
   * The number of those ends that count as a success, after which only some supervisors restart a program. Absent if
   * the user has said whether the application is restarted.
   */
  readonly cleanEnds?: number;
  /** True if the command that starts the application does not exist. */
  readonly isMissing?: boolean;
  /** True if the application is started again when it ends, as by a supervisor. */
  readonly isSupervised: boolean;
  /** The last lines that the application has printed, with its last error. */
  lastOutput(): string;
  /** Makes the application publish, if it does so only when somebody asks for it. */
  poke?(): Promise<void>;
}
