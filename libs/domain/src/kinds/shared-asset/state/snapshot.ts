import { plainSnapshot } from '../../../framework/snapshot';
import type { SharedAssetState } from './asset';

/**
 * Converts the state of an asset to JSON and back, so that it can be loaded without folding all events. The number is
 * the version of this form, and must be raised when the state's fields change. The state contains no personal data, not
 * even encrypted.
 */
export const snapshot = plainSnapshot<SharedAssetState>(31);
