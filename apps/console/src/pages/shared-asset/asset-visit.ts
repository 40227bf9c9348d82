import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { useMemberVisit, type MemberVisit } from '../../visit';

/** What differs on the page of an asset: `format` writes times in its time zone, and officers act for no `firm`. */
export const AssetContext = createContext<Partial<Pick<MemberVisit, 'format' | 'firm'>>>({});

/** The visit for bookings and other times of an asset. Days in forms are read in the association's time zone. */
export const useAssetVisit = (): MemberVisit => ({ ...useMemberVisit(), ...useContext(AssetContext) });
