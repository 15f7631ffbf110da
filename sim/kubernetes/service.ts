/** The Service in front of the pods: each new connection goes to one of the ready pods, at random (KB-20). */
import type { Api } from './api.ts';

export class Service {
  constructor(
    private readonly api: Api,
    readonly name: string,
  ) {}

  /** The pods among the endpoints of the Service, ready or not. */
  listAddressedPods(): readonly string[] {
    return this.api.podList
      .filter(({ phase, deletion }) => phase === 'Running' && deletion === null)
      .map(({ name }) => name);
  }

  /** The pod for a new connection. Without a ready pod, the name of the Service itself, which takes no connection. */
  endpoint(): string {
    const { api, name } = this;
    const ready = api.podList.filter(({ isReady, deletion }) => isReady && deletion === null);
    if (ready.length === 0) return name;
    const random = api.simulation.random.stream('kubernetes/service');
    return ready[random.uniformUs(0, ready.length - 1)]!.name;
  }
}
