/** The workload of a client, such as `shop` for `shop.2`. */
export function findWorkloadName(client: string): string {
  return client.replace(/\.\d+$/, '');
}
