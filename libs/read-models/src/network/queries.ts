import type { Reader } from '../reader';
import type { NetworkDocument } from './documents';
import type { OwnNetwork, networks } from './projection';

export class NetworkQueries {
  constructor(private readonly reader: Reader<typeof networks>) {}

  /** All networks, in the order in which they were formed. */
  async networks(): Promise<NetworkDocument[]> {
    const all = (await this.reader.find('networks')).sort((one, other) => one.since - other.since);
    const within = ({ id, enterpriseIds }: OwnNetwork): string[] => [
      ...enterpriseIds,
      ...all.filter(({ parentId }) => parentId === id).flatMap(within),
    ];
    return all.map((network) => ({ ...network, members: new Set(within(network)).size }));
  }
}
