/** The ports and HTTP pages of the simulated nodes, as the health checks of proxies see them. */
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { findFixedStatus, HTTP_STATUS, type HttpRequest } from '../../catalog/versions/probe-effects.ts';
import type { ServerEndpoints } from '../../clients/haproxy-check.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { PageFacts } from '../../kubernetes/container.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findRelease } from '../../scenario/series.ts';
import { NodeChecks } from './node-checks.ts';
import type { PodParts } from './pods.ts';

export class NodeEndpoints implements ServerEndpoints {
  private readonly checks = new Map<string, NodeChecks>();
  private readonly facts: PageFacts;

  constructor(
    private readonly scenario: Scenario,
    private readonly parts: PodParts,
  ) {
    const targetClusterSizeHint = scenario.statefulSet?.template.targetClusterSizeHint ?? null;
    this.facts = { targetClusterSizeHint, release: null };
  }

  accepts(server: string, port: number): boolean {
    return this.getChecks(server).accepts(port);
  }

  findUsualStatus(server: string, port: number, request: HttpRequest): number {
    return this.findFixedStatus(server, port, request) ?? HTTP_STATUS.ok;
  }

  request(server: string, port: number, request: HttpRequest, answer: (status: number) => void): void {
    if (this.parts.world.nodes.get(server)!.state === 'frozen') return;
    const fixed = this.findFixedStatus(server, port, request);
    if (fixed !== null) return answer(fixed);
    this.getChecks(server).get(request.path, port, this.facts, (isGood) =>
      answer(isGood ? HTTP_STATUS.ok : HTTP_STATUS.unavailable),
    );
  }

  findTrouble(server: string): RecordNumber {
    const { internet, world } = this.parts;
    const node = world.nodes.get(server)!;
    const obstacles = (node.members() ?? []).map((peer) => internet.findObstacle(server, peer));
    return (
      node.commands().maintenance.findAlarm() || (obstacles.find((each) => each !== NO_RECORD) ?? NO_RECORD)
    );
  }

  private findFixedStatus(server: string, port: number, request: HttpRequest): number | null {
    return findFixedStatus(request, port, this.getChecks(server).findRelease(this.facts));
  }

  private getChecks(server: string): NodeChecks {
    const { simulation, internet, world, timings, markRule } = this.parts;
    return getOrInsert(this.checks, server, () => {
      const spec = this.scenario.nodes.find(({ name }) => name === server)!;
      const release = findRelease(this.scenario, spec);
      return new NodeChecks(simulation, internet, world.nodes.get(server)!, timings, markRule, release);
    });
  }
}
