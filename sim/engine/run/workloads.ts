/** Clients and proxies of a scenario. The same clients work in the simulator and on real nodes. */
import { MESSAGE_HANDLING } from '../../catalog/clients/message-handling.ts';
import { extend } from '../../kernel/extend.ts';
import type { ClientContext } from '../../clients/connection.ts';
import type { Client } from '../../clients/client.ts';
import type { ClientOptions } from '../../clients/client-process.ts';
import { Consumer } from '../../clients/consumer.ts';
import { Declarer } from '../../clients/declarer.ts';
import { Getter } from '../../clients/getter.ts';
import type { DedupeStores } from '../../clients/handled-messages.ts';
import type { Handler } from '../../clients/handler.ts';
import { createPlainHandler, createRpcHandler, createServiceHandler } from '../../clients/handlers.ts';
import { HAProxy } from '../../clients/haproxy.ts';
import type { ServerEndpoints } from '../../clients/haproxy-check.ts';
import { getLibrary } from '../../clients/library.ts';
import { Publisher } from '../../clients/publisher.ts';
import { RpcClient } from '../../clients/rpc-client.ts';
import { PLAIN_CONSUMER } from '../../clients/subscriber.ts';
import { TwoConnectionConsumer } from '../../clients/two-connection-consumer.ts';
import { UnpooledPublisher } from '../../clients/unpooled-publisher.ts';
import type { Duration, Proxy } from '../../scenario/model.ts';
import { findHandlingClient, getWorkloadClients } from '../../scenario/workload-clients.ts';
import type { ClientSpec, ConsumeSpec, Workload } from '../../scenario/workload-model.ts';
import { loadHandlerModule } from './handler-module.ts';
import { drawUs } from './timings.ts';
import { makeProtocolClient } from './protocol-clients.ts';

/**
 * Delay with which the timer of a real application ends the processing of a message. Measured in the recording
 * `t02-mirrored-master-kill`: a consumer that takes 20 ms for a message falls behind a rate of 50 messages a second by
 * about 5 messages in 7 s.
 */
export const TIMER_SLACK_US = 270;

/** The processing time with which a consumer finishes a message every `intervalUs`. */
export function chooseProcessingTime(intervalUs: number): Duration {
  return { kind: 'fixed', us: Math.max(1, intervalUs - TIMER_SLACK_US) };
}

/** Makes the clients. `originUs` is the virtual time of the scenario's time 0, which must not have passed. */
export function makeClients(
  context: ClientContext,
  workloads: readonly Workload[],
  originUs: number,
): Client[] {
  const dedupeStores: DedupeStores = new Map();
  return workloads.flatMap((workload) =>
    getWorkloadClients(workload).map(({ name, spec }) => {
      const options = toClientOptions(spec, name, originUs);
      const make = (own: ClientOptions): Client => makeClient(context, spec, own, originUs, dedupeStores);
      return spec.protocol === undefined
        ? make(options)
        : makeProtocolClient(context, spec, spec.protocol, options, make);
    }),
  );
}

function toClientOptions(workload: Workload & ClientSpec, name: string, originUs: number): ClientOptions {
  return {
    workload: workload.name,
    ...workload,
    name,
    via: workload.via.map((target) => target.name),
    startUs: originUs + workload.startUs,
    stopUs: workload.stopUs === null ? null : originUs + workload.stopUs,
    library: getLibrary(workload),
    handling: MESSAGE_HANDLING[findHandlingClient(workload)],
    user: workload.user ?? 'guest',
  };
}

function makeClient(
  context: ClientContext,
  workload: Workload,
  options: ClientOptions,
  originUs: number,
  dedupeStores: DedupeStores,
): Client {
  const { simulation } = context.internet;
  const timed = (processingTime: Duration): (() => number) => {
    const random = simulation.random.stream(`client/${options.name}/processing_time`);
    // Real applications have real timers.
    const slackUs = context.connect === undefined ? TIMER_SLACK_US : 0;
    return () => {
      const us = drawUs(processingTime, random);
      return us > 0 ? us + slackUs : 0;
    };
  };
  const customise = ({ handlerModule }: ConsumeSpec, usual: Handler): Handler =>
    handlerModule === undefined
      ? usual
      : loadHandlerModule(handlerModule, {
          workload: workload.name,
          journal: simulation.journal,
          random: simulation.random.stream(`client/${options.name}/handler`),
          nowUs: () => Math.max(0, simulation.nowUs - originUs),
          usual,
        });
  switch (workload.kind) {
    case 'publish':
      return new (workload.closesWhenIdle ? UnpooledPublisher : Publisher)(context, options, workload);
    case 'consume': {
      const isIdle = workload.ack === 'never' && (workload.handlerModule ?? workload.framework) === undefined;
      const handle = isIdle ? null : customise(workload, createPlainHandler(timed(workload.processingTime)));
      return new Consumer(context, options, extend(workload, { handle, dedupeStores }));
    }
    case 'get':
      return new Getter(context, options, workload);
    case 'declare':
      return new Declarer(context, options, workload);
    case 'service': {
      const { publish, processingTime } = workload;
      const service = extend(workload, {
        ...(publish.confirms && { confirms: true }),
        ...(publish.transaction === true && { usesTransactions: true }),
        ...(publish.keepsId && { keepsId: true }),
        handle: customise(workload, createServiceHandler(timed(processingTime), publish)),
        dedupeStores,
      });
      return workload.ownConnection === undefined
        ? new Consumer(context, options, service)
        : new TwoConnectionConsumer(context, options, service, workload.ownConnection);
    }
    case 'rpc': {
      if (workload.role === 'client') return new RpcClient(context, options, workload);
      const handle = createRpcHandler(timed(workload.processingTime), workload.bodyBytes);
      const server = extend(extend(PLAIN_CONSUMER, workload), { ack: 'manual', handle });
      return new Consumer(context, options, server);
    }
  }
}

/**
 * Makes the proxies of a scenario, in front of a cluster that has formed. At time 0 the proxies have run for a while.
 */
export function makeProxies(
  context: ClientContext,
  proxies: readonly Proxy[],
  endpoints: ServerEndpoints,
): ReadonlyMap<string, HAProxy> {
  return new Map(
    proxies.map(({ connectUs, clientUs, serverUs, retries, redispatch, ...options }) => {
      const limits = { connectUs, idleUs: Math.min(clientUs, serverUs), retries, redispatch };
      return [options.name, new HAProxy(context, { ...options, limits, endpoints })];
    }),
  );
}
