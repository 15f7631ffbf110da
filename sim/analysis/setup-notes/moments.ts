/**
 * Collects the facts about single messages and requests that the notes on a run need. Everything about nodes, queues
 * and clients comes from the history instead.
 */
import type { Journal } from '../../kernel/journal.ts';
import { consumerDied, subscribedLate } from '../../world/records/applications.ts';
import { linkPassesAlarm } from '../../world/records/links.ts';
import { returned } from '../../world/records/messages.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';

/** Deaths of consumers by messages of one queue. */
export interface Deaths {
  readonly queue: string;
  readonly workload: string;
  /** Number of deaths by the id of the message. */
  readonly byMessage: Map<string, number>;
}

export class NoteMoments {
  readonly deaths = new Map<string, Deaths>();
  /** The number of publishes that came back to each client, and the time of the first one. */
  readonly returns = new Map<string, { readonly sinceUs: number; times: number }>();
  /** Late answers to subscriptions, by workload. */
  readonly subscribedLate = new Map<string, { readonly queue: string; readonly waitedUs: number }>();

  /** The number of messages that each link published in spite of an alarm, with the resource of the first alarm. */
  readonly publishedInAlarm = new Map<string, { readonly resource: string; messages: number }>();

  constructor(journal: Journal) {
    const text = (name: number): string => journal.text(name);
    journal.on(linkPassesAlarm, ({ link, resource }) => {
      const first = { resource: text(resource), messages: 0 };
      getOrInsert(this.publishedInAlarm, text(link), () => first).messages += 1;
    });
    journal.on(consumerDied, ({ workload, publisher, sequence, queue }) => {
      const { byMessage } = getOrInsert(this.deaths, text(queue), () => ({
        queue: text(queue),
        workload: text(workload),
        byMessage: new Map<string, number>(),
      }));
      const message = `${text(publisher)}-${sequence}`;
      byMessage.set(message, (byMessage.get(message) ?? 0) + 1);
    });
    journal.on(returned, ({ timeUs, workload }) => {
      getOrInsert(this.returns, text(workload), () => ({ sinceUs: timeUs, times: 0 })).times += 1;
    });
    journal.on(subscribedLate, ({ workload, queue, latencyUs }) =>
      this.subscribedLate.set(text(workload), { queue: text(queue), waitedUs: latencyUs }),
    );
  }
}
