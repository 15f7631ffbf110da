/** Recognises images of RabbitMQ by their names, whichever registry has them. */

/** Words in the names of images that only belong to RabbitMQ: tools, clients, proxies and the cluster operator. */
const tool =
  /exporter|perf|test|client|consumer|producer|publisher|worker|cli\b|admin|operator|proxy|nginx|envoy|traefik|balancer|\b(?:lb|init|setup|job|backup|sender|receiver|listener|subscriber)\b/;

/** True for the image of a broker, such as `registry:5000/bitnami/rabbitmq:3.13`. */
export function isBrokerImage(image: string): boolean {
  const name = parseImageName(image);
  return name.includes('rabbitmq') && !namesTool(name);
}

export function namesTool(name: string): boolean {
  return tool.test(name);
}

/** The name of an image without its registry, its organisation, its tag and its digest. */
export function parseImageName(image: string): string {
  return image.replace(/@.*$/, '').replace(/^.*\//, '').replace(/:.*$/, '');
}
