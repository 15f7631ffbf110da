/** The questions about messages that each client library and framework answers, and the possible answers (CLI-29). */

/** What becomes of the deliveries that no handler has started on when their channel ends. */
export type BufferedDeliveries =
  | { readonly kind: 'dropped' }
  | { readonly kind: 'handled' }
  /**
   * The library handles those that it has received. It does not read its socket while deliveries wait, so the rest may
   * never arrive.
   */
  | { readonly kind: 'handled_if_received' }
  /**
   * The library reads `readBytes` at a time, after it has handled the previous read. It drops the deliveries that it
   * reads together with the end of the channel.
   */
  | { readonly kind: 'last_read_dropped'; readonly readBytes: number }
  /**
   * The library's dispatcher takes `blockSize` deliveries at a time, and takes no more once the connection has been
   * lost for `graceUs`.
   */
  | { readonly kind: 'handled_for_a_time'; readonly graceUs: number; readonly blockSize: number };

export interface HandlingAnswers {
  /** Buffered deliveries with manual acknowledgements. The broker redelivers them, so each one handled is repeated. */
  readonly prefetched: BufferedDeliveries;
  /** Buffered deliveries with automatic acknowledgements. Each one dropped is lost. */
  readonly autoAcked: BufferedDeliveries;
  /** A handler that runs when its channel ends. `finishes_first`: before any handler of the next channel starts. */
  readonly running: { readonly kind: 'finishes' | 'finishes_first' | 'cancelled' };
  /** A message that the broker nacks. `fails`: the caller gets an error. */
  readonly nacked: { readonly kind: 'fails' | 'republished' };
  /** A message whose confirm is outstanding when its channel ends. `times_out`: the caller waits for it regardless. */
  readonly unconfirmed:
    | { readonly kind: 'fails' | 'republished' }
    | { readonly kind: 'times_out'; readonly timeoutUs: number };
  /** A publish without a connection. `connects`: the call opens one, and fails if it cannot. */
  readonly disconnected: { readonly kind: 'fails' | 'buffered' | 'connects' };
  /** A publish that the socket has no room for. `limited`: it fails while the library holds this many messages. */
  readonly fullBuffer:
    | { readonly kind: 'waits' | 'buffered' }
    | { readonly kind: 'limited'; readonly messages: number };
  /** When a publisher reads its socket. `for_replies`: only while it waits for a confirm or another reply. */
  readonly reading: { readonly kind: 'always' | 'when_publishing' | 'for_replies' };
}

export type HandlingQuestion = keyof HandlingAnswers;

export type HandlingEvidence =
  /** The real library did this, in the named situation of `bench libraries` or the experiment behind a rule. */
  | { readonly basis: 'recorded'; readonly situation: string }
  /** Only read in the library's source, at this place. */
  | { readonly basis: 'source'; readonly place: string }
  /**
   * The application decides this, or the library does not offer the mode. The answer is what an application is assumed
   * to do.
   */
  | { readonly basis: 'application' };

export type MessageHandling = {
  readonly [Question in HandlingQuestion]: HandlingAnswers[Question] & HandlingEvidence;
};

/**
 * A question of `MESSAGE_HANDLING` that came up for a workload during a run, so that its answer affected the result.
 */
export interface MetQuestion {
  readonly workload: string;
  readonly question: HandlingQuestion;
}

/** The subject of each question, to complete "what becomes of". */
export const HANDLING_SUBJECTS: Readonly<Record<HandlingQuestion, string>> = {
  prefetched: 'prefetched deliveries',
  autoAcked: 'buffered deliveries',
  running: 'running handlers',
  nacked: 'nacked messages',
  unconfirmed: 'unconfirmed messages',
  disconnected: 'publishes without a connection',
  fullBuffer: 'publishes that find the send buffer full',
  reading: 'a close that reaches an idle publisher',
};
