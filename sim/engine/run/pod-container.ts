/** A simulated node as the container of a pod. */
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Container } from '../../kubernetes/container.ts';
import { NodeChecks } from './node-checks.ts';

export class PodContainer extends NodeChecks implements Container {
  get isUp(): boolean {
    return this.node.state !== 'down';
  }

  start(rabbitmq: string | null): void {
    const { node } = this;
    if (rabbitmq === null || getVersion(rabbitmq).name === node.version.name) node.host.start();
    else node.faults.startAs(rabbitmq, () => {});
  }

  terminate(): void {
    const { node } = this;
    // A VM that has not begun its boot has nothing to stop in order.
    if (node.faults.isDown) node.host.kill();
    else node.faults.shutDown(() => {});
  }

  kill(): void {
    this.node.host.kill();
  }

  powerOff(): void {
    this.node.host.powerOff();
  }

  eraseData(): void {
    this.node.faults.wipeDisk();
  }

  forceBoot(): void {
    this.node.commands().membership.forceBoot();
  }
}
