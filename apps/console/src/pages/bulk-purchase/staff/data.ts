import type { MemberVisit } from '../../../visit';
import { searchedSupplier } from '../../../parts/pickers/find-supplier';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { onlyActive } from '../../../parts/pickers/parties';
import { loadParticipants } from './participants.query';
import { staffDocument } from './staff.query';

/** Loads a purchase without its participants, which are slow to load in a large association. */
export const loadBarePurchase = async (visit: MemberVisit, id: string) =>
  (await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) })).bulkPurchase;

/** Loads everything that officers see of a purchase. Returns undefined if the purchase does not exist. */
export async function loadStaffData(visit: MemberVisit, id: string, orderBy: 'NAME' | null = null) {
  const data = await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) });
  if (!data.bulkPurchase) return undefined;
  const [participants, members] = await Promise.all([loadParticipants(visit, id, orderBy), membersByName(visit)]);
  const suppliers = onlyActive(data.suppliers?.nodes);
  return {
    ...data,
    // The search for suppliers needs the API's whole result, which says whether there are more. Forms use `suppliers`,
    // which has only the active ones.
    foundSuppliers: data.suppliers,
    suppliers,
    members,
    purchase: { ...data.bulkPurchase, participants },
  };
}

export type StaffData = NonNullable<Awaited<ReturnType<typeof loadStaffData>>>;
export type StaffPurchase = StaffData['purchase'];
export type BarePurchase = Omit<StaffPurchase, 'participants'>;
export type Participant = StaffPurchase['participants'][number];

/** The props of the components that show a purchase to officers. */
export interface OfPurchase {
  readonly purchase: StaffPurchase;
}

/** Whether the member has placed a binding order. */
export const isBound = ({ commitment }: Participant): boolean => commitment?.status === 'BINDING';

/**
 * Lists the members' answers that an officer entered from a signed paper, and that wait for a second person's approval.
 * The API calls a proposal of this kind `WORD`.
 */
export const waitingAnswers = ({ waiting }: StaffPurchase) => waiting.filter(({ kind }) => kind === 'WORD');

/** Whether a record of what members really took still waits for a second person's approval. */
export const isHandOutWaiting = ({ waiting }: StaffPurchase): boolean =>
  waiting.some(({ kind }) => kind === 'HAND_OUT');

export type Offer = StaffPurchase['offers'][number];
export type Baseline = StaffPurchase['baselines'][number];
export type Delivery = NonNullable<StaffPurchase['deliveries']>[number];
export type Invoice = NonNullable<StaffPurchase['invoices']>[number];
