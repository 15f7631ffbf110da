/** The memory and disk alarms of the nodes, each with the step or the shortage that raised it. */
import type { Journal } from '../../../kernel/journal.ts';
import { alarmCleared, alarmSet, nodeState } from '../../../world/records/cluster.ts';
import type { AlarmFact, FactLog } from './fact.ts';
import type { LostPeers } from './lost-peers.ts';
import { Spans } from './spans.ts';

const ALARMS_MAX = 1_000;

export class AlarmHistory extends Spans<AlarmFact> {
  constructor(
    journal: Journal,
    log: FactLog,
    private readonly peers: LostPeers,
  ) {
    super(ALARMS_MAX);
    const lastingOn = (node: number): AlarmFact[] =>
      this.lasting().filter((alarm) => alarm.node === journal.text(node));
    journal.on(alarmSet, ({ timeUs, node, resource, because }) => {
      this.begin(
        log.keep({
          kind: 'alarm',
          resource: journal.text(resource),
          fromUs: timeUs,
          untilUs: Infinity,
          ...log.named(timeUs, because, node),
        }),
      );
    });
    journal.on(alarmCleared, ({ timeUs, node, resource }) => {
      for (const alarm of lastingOn(node))
        if (alarm.resource === journal.text(resource)) alarm.untilUs = timeUs;
    });
    // An alarm ends with its application, without an `alarm_cleared`. The next start raises a new one.
    journal.on(nodeState, ({ timeUs, node, state }) => {
      if (!['down', 'stopped', 'paused'].includes(journal.text(state))) return;
      for (const alarm of lastingOn(node)) {
        alarm.untilUs = timeUs;
        alarm.endedWithNode = true;
      }
    });
  }

  /**
   * The oldest alarm that blocks the publishers on this node at this time; null if there never was one. A node keeps
   * the alarm of a silent peer until it detects the loss, so the answer may be an alarm that has ended.
   */
  blocking(node: string, timeUs: number): AlarmFact | null {
    const lost = new Set(this.peers.of(node, timeUs).map(({ peer }) => peer));
    const raised = this.all.filter(({ fromUs }) => fromUs <= timeUs);
    const visibleAlarms = raised.filter((alarm) => !lost.has(alarm.node));
    const endedLast = visibleAlarms.toSorted((a, b) => b.untilUs - a.untilUs)[0];
    return visibleAlarms.find(({ untilUs }) => untilUs > timeUs) ?? endedLast ?? raised.at(-1) ?? null;
  }
}
