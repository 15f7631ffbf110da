/** The environment variables in which an application finds the MQTT listeners. */

/** Empty if the cluster has no such listeners. */
export function buildMqttVariables(urls: readonly string[]): Readonly<Record<string, string>> {
  const [url] = urls;
  if (url === undefined) return {};
  // Cut out by hand, because `URL` rejects the IPv6 addresses that `--host` allows.
  const colon = url.lastIndexOf(':');
  const host = url.slice(url.indexOf('@') + 1, colon);
  return { MQTT_URL: url, MQTT_URLS: urls.join(','), MQTT_HOST: host, MQTT_PORT: url.slice(colon + 1) };
}
