// Gathers what the results and the books say about one joint action, or about one member in it.
import { clamp, sumBy } from 'es-toolkit';
import type { ResultLine } from '@jointly/indicators';
import { sumAmounts, sumMinor, type ActionRef, type EnterpriseId } from '@jointly/kernel';
import { isOutlay, listInvoices, listItems, listPostings, type AccountItem } from '../../books';
import { assetOf } from '../../moves/machine-bookings';
import { purchaseOf } from '../../moves/purchase-settling';
import { findVersion, recordOf } from '../../moves/record';
import type { Play } from '../../play';
import { sumGivenUp, sumPaidOutside } from './record';

/** A called guarantee and an advance on a grant are loans, and a grant is a gift. They pay for nothing by themselves. */
const isLoanOrGrant = ({ action, against }: { action?: ActionRef; against?: string }): boolean =>
  /^(guarantee|funding)_/.test(action?.part ?? '') && against !== 'capital';

/** A recorded fair names no grantor, so its grant is on the book's own account. */
const isRecordedGrant = ({ action, whose }: AccountItem): boolean =>
  action?.id.startsWith('recorded_campaign_') === true && !['MEMBER', 'SUPPLIER'].includes(whose.party.kind);

export function readPocket(play: Play, { kind, id }: ActionRef, allLines: readonly ResultLine[]) {
  const items = listItems(play.world).filter(({ action, undoes }) => action?.id === id && undoes === undefined);
  const events = play.world.log.filter(({ stream }) => stream.endsWith(`.${id}`));
  const isRunningCampaign = kind === 'campaign' && !events.some(({ type }) => type === 'CampaignEnded');
  return {
    play,
    name: id,
    action: { kind, id },
    /** Whether anything is used up. A campaign holds its value until it ends, and a consortium's business is overhead. */
    counts: kind !== 'consortium' && !isRunningCampaign,
    lines: allLines.filter(({ action }) => action.id === id),
    debts: items.filter((item) => item.kind === 'OBLIGATION' && !isLoanOrGrant(item) && !isRecordedGrant(item)),
    grants: items.filter((item) => item.kind === 'OBLIGATION' && item.against === 'grant'),
    advances: items.filter((item) => item.kind === 'PAYMENT'),
    postings: listPostings(play.world).filter((posting) => posting.action?.id === id && !isLoanOrGrant(posting)),
    invoices: listInvoices(play.world, id),
    events,
    record: kind === 'recordedAction' ? findVersion(play, id) : undefined,
    /** The charges that wait for a monthly invoice. */
    uninvoiced: kind === 'sharedAsset' ? (assetOf(play, id).uninvoiced ?? []) : [],
  };
}
export type Pocket = ReturnType<typeof readPocket>;

/** An outlay is left out, since it takes the place of the supplier's invoice. */
export function narrowToMember(whole: Pocket, member: EnterpriseId) {
  const { play, action } = whole;
  const debts = whole.debts.filter((debt) => debt.whose.party.id === member && !isOutlay(debt));
  const postings = whole.postings.filter((posting) => posting.party.id === member && !isOutlay(posting));
  const prepaid = action.kind === 'bulkPurchase' ? purchaseOf(play, action.id).prepayments.get(member, 0) : 0;
  const reduced = -sumAmounts(postings.filter(({ byDispute }) => byDispute));
  const writtenOff = sumBy(debts, ({ minor, lost }) => (minor > 0 ? lost : 0));
  const givenUp = sumGivenUp(whole.record ? recordOf(play, action.id) : {}, member);
  return {
    ...whole,
    name: `${member} in ${action.id}`,
    member,
    lines: whole.lines.filter(({ enterprise }) => enterprise === member),
    debts,
    postings,
    invoices: whole.invoices.filter(({ enterpriseId }) => enterpriseId === member),
    uninvoiced: whole.uninvoiced.filter(({ enterpriseId }) => enterpriseId === member),
    outlays: whole.debts.filter((debt) => debt.whose.party.id === member && isOutlay(debt)),
    paidOutside: sumPaidOutside(whole.record, member) + givenUp.borne - givenUp.unpaid,
    givenUp,
    /** The prepayment that no bill has used, and how much of it was taken off or written off. */
    prepaid,
    forgivenPrepayment: clamp(reduced + writtenOff, 0, prepaid),
  };
}
export type MemberPocket = ReturnType<typeof narrowToMember>;

/** A member that lets its machine is its supplier. */
export const isRent = ({ itemId }: { itemId: string }): boolean => itemId.includes('_owner');

export const sumBalance = ({ postings }: Pocket, accounts: RegExp): number =>
  sumMinor(postings.flatMap(({ lines }) => lines).filter(({ account }) => accounts.test(account)));

export const sumTransfers = ({ postings }: Pocket, against: string, to: string): number =>
  sumAmounts(postings.filter((posting) => posting.against === against && posting.to === to));

export const sumAmount = (lines: readonly ResultLine[], name: keyof ResultLine['amounts']): number =>
  sumBy(lines, ({ amounts }) => amounts[name] ?? 0);
