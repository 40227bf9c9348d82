import type { MemberVisit } from '../../../visit';
import { searchedSupplier } from '../../../parts/pickers/find-supplier';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { onlyActive } from '../../../parts/pickers/parties';
import { loadParticipants } from './participants.query';
import { staffDocument } from './staff.query';

/** Everything that officers see of a purchase. Undefined if the purchase does not exist. */
export async function loadStaffData(visit: MemberVisit, id: string, orderBy: 'NAME' | null = null) {
  const data = await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) });
  if (!data.bulkPurchase) return undefined;
  const [participants, members] = await Promise.all([loadParticipants(visit, id, orderBy), membersByName(visit)]);
  const suppliers = onlyActive(data.suppliers?.nodes);
  return {
    ...data,
    // The search needs the whole answer, which says whether there are more suppliers. Forms offer only the active ones.
    foundSuppliers: data.suppliers,
    suppliers,
    members,
    purchase: { ...data.bulkPurchase, participants },
  };
}

export type StaffData = NonNullable<Awaited<ReturnType<typeof loadStaffData>>>;
export type StaffPurchase = StaffData['purchase'];
export type Participant = StaffPurchase['participants'][number];

/** What the parts of the officers' pages get. */
export interface OfPurchase {
  readonly purchase: StaffPurchase;
}

/** Whether the member has placed a binding order. */
export const isBound = ({ commitment }: Participant): boolean => commitment?.status === 'BINDING';

/** Answers from a signed paper, which count only once a second person has approved them. */
export const waitingAnswers = ({ waiting }: StaffPurchase) => waiting.filter(({ kind }) => kind === 'WORD');

/** Whether a record of what members really took still waits for a second person's approval. */
export const isHandOutWaiting = ({ waiting }: StaffPurchase): boolean =>
  waiting.some(({ kind }) => kind === 'HAND_OUT');

export type Offer = StaffPurchase['offers'][number];
export type Baseline = StaffPurchase['baselines'][number];
export type Delivery = NonNullable<StaffPurchase['deliveries']>[number];
export type Invoice = NonNullable<StaffPurchase['invoices']>[number];
