import { plainSnapshot } from '../../../framework/snapshot';
import type { SharedAssetState } from './asset';

/** The state contains no personal data, sealed or not. */
export const snapshot = plainSnapshot<SharedAssetState>(27);
