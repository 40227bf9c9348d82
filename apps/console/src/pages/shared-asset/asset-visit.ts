import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { useMemberVisit, type MemberVisit } from '../../visit';

/**
 * The page of an asset overrides two parts of the visit. Its `format` writes times in the asset's time zone, and its
 * `firm` is undefined for somebody who looks at the page as an officer.
 */
export const AssetContext = createContext<Partial<Pick<MemberVisit, 'format' | 'firm'>>>({});

/**
 * Returns the visit with these overrides, for components that show bookings or other times of an asset. Fields for days
 * use the plain visit, because forms are read in the association's time zone.
 */
export const useAssetVisit = (): MemberVisit => ({ ...useMemberVisit(), ...useContext(AssetContext) });
