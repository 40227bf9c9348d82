import { sortBy } from 'es-toolkit';
import type { Reader } from '../reader';
import type { NetworkDocument } from './documents';
import type { OwnNetwork, networks } from './projection';

export class NetworkQueries {
  constructor(private readonly reader: Reader<typeof networks>) {}

  /** All networks, in the order in which they were formed. */
  async networks(): Promise<NetworkDocument[]> {
    const allNetworks = sortBy(await this.reader.find('networks'), ['since']);
    const listEnterprisesWithin = ({ id, enterpriseIds }: OwnNetwork): string[] => [
      ...enterpriseIds,
      ...allNetworks.filter(({ parentId }) => parentId === id).flatMap(listEnterprisesWithin),
    ];
    return allNetworks.map((network) => ({ ...network, members: new Set(listEnterprisesWithin(network)).size }));
  }
}
