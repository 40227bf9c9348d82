import { sortBy } from 'es-toolkit';
import type { Reader } from '../reader';
import type { NetworkDocument } from './documents';
import type { OwnNetwork, networks } from './projection';

export class NetworkQueries {
  constructor(private readonly reader: Reader<typeof networks>) {}

  /** All networks, in the order in which they were formed. */
  async networks(): Promise<NetworkDocument[]> {
    const all = sortBy(await this.reader.find('networks'), ['since']);
    const enterprisesWithin = ({ id, enterpriseIds }: OwnNetwork): string[] => [
      ...enterpriseIds,
      ...all.filter(({ parentId }) => parentId === id).flatMap(enterprisesWithin),
    ];
    return all.map((network) => ({ ...network, members: new Set(enterprisesWithin(network)).size }));
  }
}
