/** Images that the operator and the charts take if a team names none, by their versions. */
import { allowsOnlyOlder } from './chart-range.ts';

type ImageDeployer = 'operator' | 'groundhog2k' | 'cloudpirates' | 'rabbitmq-ha';

/** `VERSION=RELEASE`: from this version of the builder on, new clusters run this release of RabbitMQ. */
const releases: Readonly<Record<ImageDeployer, string>> = {
  operator:
    '0=3.8 1.12=3.9.13 1.13=3.10.1 1.13.1=3.10.2 2.2=3.11.10 2.3=3.11.18 2.4=3.12.2 2.8=3.13.1 2.9=3.13.2 ' +
    '2.10=3.13.7 2.12=4.0.5 2.13=4.1 2.21=4.2.6 2.22.4=4.3.4',
  groundhog2k:
    '0=3.8 0.4=3.9 0.5=3.10 0.6=3.11 0.7=3.12 0.8=3.13 1.0=3.12 1.1=3.13 2.0=4.0 2.1=4.1 2.2=4.2 2.3=4.3',
  'rabbitmq-ha': '0=3.7',
  cloudpirates: '0=4.1 0.7.3=4.2 0.21.3=4.3',
};

/** The image of new clusters. Without an exact version of the builder, the newest possible one counts. */
export function findDefaultImage(builder: ImageDeployer, version: string | undefined): string {
  const rows = releases[builder].split(' ').map((row) => row.split('=') as [from: string, release: string]);
  const row = version === undefined ? undefined : rows.findLast(([from]) => !allowsOnlyOlder(version, from));
  return `rabbitmq:${(row ?? rows.at(-1)!)[1]}`;
}
