import type { Asset, Run } from './asset';
import type { AssetPhase } from '../events/enums';

/** The phase of an asset. It follows from its state and from whether a funding was ever opened. */
export function assetPhase({ status, acquisition, commissionedAt, downtime }: Asset, isFunded: boolean): AssetPhase {
  if (status === 'RETIRED') return 'RETIRED';
  if (commissionedAt) return downtime ? 'OUT_OF_SERVICE' : 'AVAILABLE';
  if (acquisition) return 'ACQUIRED';
  return isFunded ? 'FUNDING' : 'PROPOSED';
}

/** Whether the run was neither completed nor cancelled yet. */
export const isUnderway = ({ closedAt }: Run): boolean => closedAt === undefined;
