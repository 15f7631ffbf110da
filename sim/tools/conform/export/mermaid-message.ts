/** Draws the life of a message. Steps name no senders, so these follow from the rules of the broker. */
import type { RunEvents } from '../../adapters/events/watch-run.ts';
import type { MessageStep } from '../../adapters/events/message-steps.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { chooseVocabulary, type Vocabulary } from '../../../output/words/vocabulary.ts';
import type { Exporter, Write } from './exporter.ts';
import { SequenceDiagram } from './mermaid-text.ts';

/** Most steps in a diagram. A diagram with more arrows cannot be read. */
const stepsMax = 400;

export class MermaidMessage implements Exporter {
  private readonly diagram = new SequenceDiagram();
  private steps = 0;
  /** Channel that routed the message last. `leaders` has the last leader of each queue that had the message. */
  private channel = 0;
  private readonly leaders = new Map<string, number>();
  /** The words of the message's publisher. */
  private readonly words: Vocabulary;

  /** `id` is the ID of the message as in results: `shop-17`. */
  constructor(
    private readonly id: string,
    workloads: Scenario['workloads'],
    private readonly write: Write,
  ) {
    const client = id.replace(/(?: \(will\))?-\d+$/, '');
    const publisher = workloads.flatMap(getWorkloadClients).find(({ name }) => name === client);
    this.words = chooseVocabulary([publisher?.spec.protocol?.name]);
  }

  listen(events: RunEvents): void {
    events.onMessageStep(this.id, (step) => {
      this.steps += 1;
      if (this.steps <= stepsMax) this.draw(step);
    });
  }

  end(): void {
    if (this.steps === 0)
      throw new UsageError(
        `this run has no message "${this.id}"`,
        'a message id is the publisher and a sequence number from 1, such as shop-17',
      );
    if (this.steps > stepsMax) this.write(`%% the first ${stepsMax} of ${this.steps} steps\n`);
    this.write(this.diagram.toString());
  }

  private draw(step: MessageStep): void {
    const { diagram, words } = this;
    const { timeUs, queue, node, role, rule } = step;
    const because = rule === '' ? '' : ` (${rule})`;
    const flagged = 'isRedelivered' in step && step.isRedelivered ? ', flagged redelivered' : '';
    const channelOn = (): number => diagram.participant(`${words.channel} on ${node}`);
    const replicaOn = (): number => diagram.participant(`${queue} ${role} on ${node}`);
    const client = (): number => diagram.participant(step.client);
    switch (step.kind) {
      case 'published': {
        const from = client();
        this.channel = channelOn();
        const again = step.attempt === 1 ? '' : ` again, attempt ${step.attempt}`;
        return diagram.arrow(timeUs, from, this.channel, `publishes ${this.id}${again}`);
      }
      case 'routed':
        this.channel = channelOn();
        return diagram.note(timeUs, this.channel, this.channel, `routes it to ${queue}`);
      case 'delegated': {
        const delegate = diagram.participant(`delegate_${step.delegate} on ${node}`);
        const what = `forwards it to ${step.receivers} processes`;
        return diagram.arrow(timeUs, this.channel, delegate, what);
      }
      case 'copy_stored': {
        const place = replicaOn();
        const { how } = step;
        if (role === 'leader' || how === 'commit') this.leaders.set(queue, place);
        if (how === 'commit')
          return diagram.arrow(timeUs, this.channel, place, 'commits it: a majority has stored it');
        if (how === 'apply') return diagram.note(timeUs, place, place, 'learns that it is committed');
        if (how === 'replicate') return diagram.note(timeUs, place, place, 'replicates it');
        return diagram.arrow(timeUs, this.channel, place, `enqueues it (${how})`);
      }
      case 'copy_confirmed':
        return diagram.arrow(timeUs, replicaOn(), this.channel, 'confirms');
      case 'confirmed':
      case 'nacked':
      case 'returned':
        return diagram.arrow(timeUs, channelOn(), client(), words.answers[step.kind]);
      case 'delivered': {
        const from = this.leaders.get(queue) ?? channelOn();
        return diagram.arrow(timeUs, from, client(), `delivers it through ${node}${flagged}`);
      }
      case 'acked':
        return diagram.arrow(timeUs, client(), this.leaders.get(queue) ?? this.channel, 'acknowledges');
      case 'reject_sent':
        return diagram.arrow(timeUs, client(), this.leaders.get(queue) ?? this.channel, 'rejects');
      case 'copy_taken':
        this.leaders.set(queue, replicaOn());
        return diagram.note(timeUs, replicaOn(), replicaOn(), `hands it to a consumer${flagged}`);
      case 'copy_destroyed':
        return diagram.note(timeUs, replicaOn(), replicaOn(), `loses it: ${step.why}${because}`);
      case 'drained':
        return diagram.arrow(timeUs, replicaOn(), diagram.participant('drain'), 'is emptied');
      case 'other': {
        const text = step.record.replaceAll('_', ' ') + because;
        const inBroker = queue === '' ? channelOn : replicaOn;
        const place = step.client === '' ? inBroker() : client();
        return diagram.note(timeUs, place, place, text);
      }
    }
  }
}
