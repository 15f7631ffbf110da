/** Node names such as `mq@host1`. Every simulated node is `rabbit@NAME`, on a host of its own. */
import { isMap, isNode, type Document } from 'yaml';
import { type Data, isDataMap, readField, toList } from '../text/document.ts';
import { OTHER_NODE_NAME } from '../values/spellings.ts';

/** The names of the nodes of all clusters, as written. */
export function listNodeNames({ contents }: Document): readonly string[] {
  if (!isMap(contents)) return [];
  const others = contents.get('other_clusters');
  return [contents.get('nodes'), ...(isMap(others) ? others.items.map(({ value }) => value) : [])]
    .flatMap((nodes) => (isNode(nodes) ? listNames(nodes.toJSON() as Data) : []))
    .filter((name) => typeof name === 'string');
}

/** The simulated name of each such node. It keeps the host, unless that does not tell the nodes apart. */
export function mapNodeNames(document: Document): ReadonlyMap<string, string> {
  const names = listNodeNames(document);
  const hosts = names.map((name) => name.slice(name.indexOf('@') + 1));
  const sharesHosts = new Set(hosts).size < hosts.length;
  return new Map(
    names
      .filter((name) => OTHER_NODE_NAME.test(name))
      .map((name) => {
        const [prefix, host] = name.split('@');
        return [name, `rabbit@${sharesHosts || host === 'localhost' ? prefix : host}`];
      }),
  );
}

function listNames(nodes: Data): readonly Data[] {
  return isDataMap(nodes) ? Object.keys(nodes) : toList(nodes).map((row) => readField(row, 'name') ?? row);
}

/** Replaces whole words, so that command lines are covered, but not the user and host of a URI. */
export function replaceNodeNames(text: string, names: ReadonlyMap<string, string>): string {
  return names.size === 0 ? text : text.replaceAll(/[^\s"'=]+/g, (word) => names.get(word) ?? word);
}
