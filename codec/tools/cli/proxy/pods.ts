import { connectCluster } from "../../../client/cluster_client/cluster_client.ts";
import { addContext } from "../../../client/errors/causes.ts";
import { ClientError } from "../../../client/errors/client_error.ts";
import { EndpointType } from "../../../protocol/enums.ts";
import { DescribeCluster } from "../../../protocol/messages/describe-cluster.ts";
import { Metadata } from "../../../protocol/messages/metadata.ts";
import type { ProxyExchange } from "../../../proxy/exchange.ts";
import type { LinkSettings } from "../../../proxy/options.ts";
import { fetchCluster } from "../pods/live_cluster.ts";
import { applyPods, choosePod, type Pods } from "../pods/pod_option.ts";

/**
 * Returns a hook that puts `pods` into the responses that list brokers. It checks them against the
 * cluster first, because most responses leave out a broker that is down.
 */
export async function createPodHook(
  pods: Pods,
  options: LinkSettings & { readonly bootstrapServers: string | readonly string[] },
): Promise<(exchange: ProxyExchange) => void> {
  try {
    await using client = await connectCluster(options);
    applyPods(
      await fetchCluster({
        remainingMs: Infinity,
        call: (api, request) => client.call(api, request),
      }),
      pods,
    );
  } catch (error) {
    throw error instanceof ClientError ? addContext("check the brokers of --pod", error) : error;
  }
  return (exchange) => {
    if (exchange.is(Metadata)) {
      for (const it of exchange.response?.brokers ?? []) {
        it.pod = choosePod(pods, it.nodeId, it.pod);
      }
    } else if (
      exchange.is(DescribeCluster) && exchange.response?.endpointType === EndpointType.BROKER
    ) {
      for (const it of exchange.response.brokers) it.pod = choosePod(pods, it.brokerId, it.pod);
    }
  };
}
