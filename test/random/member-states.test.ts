import { expect, onTestFinished, test, vi } from 'vitest';
import { checkMemberStates } from '../../bench/random/member-states.ts';
import { QuorumMachine } from '../../sim/rabbitmq/queues/quorum/quorum-machine.ts';
import { TwoBands } from '../../sim/rabbitmq/queues/quorum/waiting-messages.ts';
import { consumer, publisher, run } from '../rabbitmq/queues/quorum/run.ts';

function checkRestart(rabbitmq: string): void {
  const workloads = [publisher('rabbit2', { rate: '5/s', priority: [0, 9] }), consumer('rabbit3')];
  checkMemberStates(() => run({ rabbitmq, workloads, chaos: [{ at: '3s', kill: 'rabbit1', for: '1s' }] }));
}

test.each(['3.13', '4.2', '4.3'])(
  'members and their snapshots stay equal through a restart on %s',
  (rabbitmq) => {
    expect(() => checkRestart(rabbitmq)).not.toThrow();
  },
);

test('the check notices a snapshot that forgets whose turn it is among the priorities', () => {
  const spy = vi.spyOn(TwoBands.prototype, 'copyTurn').mockImplementation(() => new TwoBands());
  onTestFinished(() => spy.mockRestore());
  expect(() => checkRestart('4.2')).toThrow(/a snapshot of q differs .* in: ready/);
});

test('the check notices a member that changes its state outside the log', () => {
  const spy = vi.spyOn(QuorumMachine.prototype, 'tick').mockImplementation(function (this: QuorumMachine) {
    this.state.lastActiveUs += 1;
  });
  onTestFinished(() => spy.mockRestore());
  expect(() => checkRestart('4.2')).toThrow(/the member on .* in: lastActiveUs/);
});
