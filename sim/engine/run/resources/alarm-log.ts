/** The alarms of a run as the result lists them, each with its cause. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Simulation } from '../../../kernel/virtual-clock.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { bulkPublished } from '../../../world/records/bulk.ts';
import { alarmCleared, alarmSet, nodeState } from '../../../world/records/cluster.ts';
import type { AlarmMetrics } from '../../../world/records/resource-metrics.ts';
import { alarmCause, type Resource, type ShortageCause } from '../../../world/records/resources.ts';
import { SECOND_US } from '../../../time.ts';

const LISTED_ALARMS_MAX = 20;

type OpenAlarm = { -readonly [Field in keyof AlarmMetrics]: AlarmMetrics[Field] };

/** The alarms of all nodes. It must listen from the first record on, because an alarm can precede time 0. */
export class AlarmLog {
  private readonly byNode = new Map<string, NodeAlarmLog>();
  private bulkMessages = 0;
  /** Returns the cause that a node has just recorded. It is set once the nodes exist. */
  causeOn: (node: string) => ShortageCause | null = () => null;

  /** `publishedSingly` returns the number of messages that were published outside bulk periods. */
  constructor({ journal }: Simulation, publishedSingly: () => number) {
    let explained = NO_RECORD;
    journal.on(bulkPublished, ({ elapsedUs, messages }) => {
      if (elapsedUs > 0) this.bulkMessages += messages;
    });
    journal.on(alarmCause, () => {
      explained = journal.recordsWritten;
    });
    journal.on(alarmSet, ({ timeUs, node, resource }) => {
      const name = journal.text(node);
      this.of(name).begin({
        resource: journal.text(resource) as Resource,
        from: timeUs / SECOND_US,
        until: null,
        published: publishedSingly() + this.bulkMessages,
        cause: explained === journal.recordsWritten - 1 ? this.causeOn(name) : null,
      });
    });
    journal.on(alarmCleared, ({ timeUs, node, resource }) =>
      this.of(journal.text(node)).end(timeUs, journal.text(resource)),
    );
    journal.on(nodeState, ({ timeUs, node, state }) => {
      if (['down', 'stopped', 'paused'].includes(journal.text(state)))
        this.of(journal.text(node)).end(timeUs);
    });
  }

  of(node: string): NodeAlarmLog {
    return getOrInsert(this.byNode, node, () => new NodeAlarmLog());
  }
}

class NodeAlarmLog {
  readonly listed: OpenAlarm[] = [];
  count = 0;
  readonly raised = new Set<Resource>();

  begin(alarm: OpenAlarm): void {
    this.count += 1;
    this.raised.add(alarm.resource);
    if (this.listed.length === LISTED_ALARMS_MAX)
      this.listed.splice(
        this.listed.findLastIndex(({ until }) => until !== null),
        1,
      );
    this.listed.push(alarm);
  }

  /** Ends the alarm of a resource, or all alarms. */
  end(timeUs: number, resource?: string): void {
    for (const alarm of this.listed)
      if (alarm.resource === (resource ?? alarm.resource)) alarm.until ??= timeUs / SECOND_US;
  }
}
