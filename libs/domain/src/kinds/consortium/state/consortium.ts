import type { Static } from '@sinclair/typebox';
import type { Map, OrderedMap } from 'immutable';
import { sum } from 'es-toolkit';
import type { EnterpriseId, Instant, Money, PersonId } from '@jointly/kernel';
import type { UnconfirmedCommands } from '../../../authority/unconfirmed-commands';
import type { Choice, ConsortiumPhase, Outsiders } from '../events/enums';
import type { MeetingCalled, Motion, Result, Count } from '../events/meeting';
import type { BookOwner, Statutes } from '../../../book-owner/state';
import type { Absent } from '../../../framework/existing';

/** An enterprise has signed the statutes, for a number of shares. */
export interface Signature {
  readonly shares: number;
  /** The version of the statutes that it signed. */
  readonly version: number;
  /** The member that sells it these shares; absent for new shares. */
  readonly sellerId?: EnterpriseId;
  /** Whether the seller has agreed. */
  readonly agreed?: true | undefined;
}

/** The votes on an item, as the tellers counted them. */
interface Report extends Count {
  readonly reportId: string;
  readonly by: PersonId;
  /** Set for a candidate whose count is confirmed, while others for the same office are not counted yet. */
  readonly isConfirmed?: true;
}

/** An item on the agenda of a meeting: its motion, and the votes on it. */
export interface Item {
  readonly motion: Motion;
  readonly ballots: Map<EnterpriseId, Choice>;
  readonly report?: Report | undefined;
  /** The result of its vote, with the rules that were applied. */
  readonly result?: Result;
}

/** An item of an agenda, as events list it. */
export type ListedItem = Static<typeof MeetingCalled.schema>['items'][number];

export interface Meeting {
  readonly title: string;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  /** Whether tellers count the votes in the room. Otherwise members cast their ballots here. */
  readonly byTellers: boolean;
  /** Whether the ballots may be counted as soon as all members have voted. */
  readonly canEndEarly?: true;
  /** The earlier meeting that had no quorum for these items; absent if this is not a second call. */
  readonly secondCallOf?: string;
  readonly items: OrderedMap<string, Item>;
  /** The proxy of each member, in the order in which they were named. */
  readonly proxies: OrderedMap<EnterpriseId, EnterpriseId>;
  /** The statutes and each member's number of votes at the beginning of the meeting; absent before. */
  readonly opened?: { readonly statutes: Statutes; readonly electorate: Map<EnterpriseId, number> };
}

/** What a member owes or owed for shares. */
interface Charge {
  readonly enterpriseId: EnterpriseId;
  readonly shares: number;
  readonly amount: Money;
  /** The unpaid part. */
  readonly open: Money;
  /** Set if a founder pays the association, which holds the money and passes it on to the consortium. */
  readonly isHeld: boolean;
  /** Set for shares that the member signed for, until accounts, a payout or a transfer rest on their number. */
  readonly isCorrectable?: boolean;
  /** Its latest correction. */
  readonly correctionId?: string;
}

/** The shares of a member that left since the last accounts. */
interface Redemption {
  readonly enterpriseId: EnterpriseId;
  /** The number of shares that were paid for. */
  readonly shares: number;
  readonly amount: Money;
}

export interface Guarantee {
  /** The member whose debt is guaranteed. */
  readonly enterpriseId: EnterpriseId;
  /** The creditor; absent if the member owes the debt to the association. */
  readonly supplierId?: string;
  readonly debt: Money;
  /** The part of the debt that is covered, as a fraction: "7/10". */
  readonly part: string;
  /** After the guarantee was called: what the member still owes of what was paid for it. */
  readonly claimed?: Money;
  /**
   * What the creditor's claim cost the consortium (`all`), how much of it the reserves bore, and how much of it
   * mediators have `waived`. In minor units.
   */
  readonly loss?: { readonly all: number; readonly fromReserves: number; readonly waived?: number };
}

/** The shares that a member lost because its guarantee was called. */
interface Forfeit {
  readonly enterpriseId: EnterpriseId;
  readonly redemptionId: string;
  readonly shares: number;
  /** Whether the member was a founder that had not paid for all of them. */
  readonly wasUnpaid: boolean;
  /** The end of its notice period, if it had given notice. */
  readonly leavesAt: Instant | undefined;
}

/** A creditor's claim, with what its withdrawal restores. */
export interface Claim {
  readonly guaranteeId: string;
  readonly amount: Money;
  readonly perShareBefore: Money;
  readonly forfeit: Forfeit | undefined;
}

/** A loan that was decided on and not paid out yet. */
export interface Loan {
  readonly supplierId: string;
  readonly amount: Money;
  readonly dueAt: Instant;
}

/** What limits how many shares an enterprise may hold. */
interface Relation {
  /** Another enterprise that it belongs together with. Both count as one holder. */
  readonly relatedId?: EnterpriseId;
  /** Set if it does not use the consortium, such as an investor. */
  readonly outsiders?: Outsiders;
}

/** The part of an expense that was above the officers' limit. */
export interface Excess {
  readonly amount: Money;
  readonly spentAt: Instant;
  /** The last meeting that had this excess on its agenda. */
  readonly meetingId?: string;
  /** Set if the expense was reversed. */
  readonly isWithdrawn?: true;
}

export interface AnnualAccounts {
  readonly netAssets: Money;
  /** The part of the net assets that nobody can withdraw. */
  readonly reserves: Money;
  /** What is paid back for one share. */
  readonly perShare: Money;
  /** The number of all shares at that time, as `sharesWithValue` counts them. */
  readonly shares: number;
}

export interface Consortium extends BookOwner {
  readonly consortiumId: string;
  readonly clusterId: string;
  readonly title: string;
  readonly paymentDueDays: number;
  readonly registrationDueAt: Instant;
  /** The version of its statutes. */
  readonly version: number;
  /** The earliest version whose signatures still count for the founding; absent until the statutes change. */
  readonly signedFrom?: number;
  readonly registrationNumber?: string;
  /** The signatures of enterprises that are no members yet. */
  readonly signatures: OrderedMap<EnterpriseId, Signature>;
  readonly charges: Map<string, Charge>;
  /** The members that gave notice, each with the end of its notice period. */
  readonly leaving: Map<EnterpriseId, Instant>;
  readonly redeemed: Map<string, Redemption>;
  readonly accounts?: AnnualAccounts;
  /**
   * The net assets above the share capital when the books were last read, less the spending and payouts that were
   * decided since. In minor units.
   */
  readonly bookSurplus?: number;
  readonly guarantees: Map<string, Guarantee>;
  /** Each guarantee as it was before its outstanding debt was last recorded. It limits a correction. */
  readonly earlierGuarantees?: Map<string, Guarantee>;
  /** The claims since the last accounts or payout, in their order. */
  readonly claims?: readonly Claim[];
  /** Carries the shares that a member lost from `SharesRedeemed` to the `GuaranteeCalled` that follows it at once. */
  readonly forfeit?: Forfeit | undefined;
  /** What officers decided to borrow, or to spend since the last accounts, by the id of the decision. */
  readonly officerDecisions?: Map<string, Motion>;
  /** The spending above the officers' limit, by the id of the expense. */
  readonly excesses?: OrderedMap<string, Excess>;
  readonly loans: Map<string, Loan>;
  readonly relations: Map<EnterpriseId, Relation>;
  /** The end of the time in which members may pledge towards the last call for capital. */
  readonly calledUntil?: Instant;
  readonly meetings: OrderedMap<string, Meeting>;
  /** Commands from signed papers that another person still has to confirm. */
  readonly words: UnconfirmedCommands;
}

export type ConsortiumState = Absent | Consortium;

/**
 * Lists the unpaid charges that founders owe to the association, for one member or for all. A charge is left out if its
 * founder holds fewer shares than the charge is for, as when it sold shares and its payment then bounced. The founder
 * still owes that charge, but its remaining shares keep their value.
 */
export const unpaidFounderCharges = ({ shares, charges }: Pick<Consortium, 'shares' | 'charges'>, id?: EnterpriseId) =>
  charges.filter((charge) => {
    const isOfMember = id === undefined || charge.enterpriseId === id;
    const isUnpaidByFounder = charge.isHeld && charge.open.minor > 0;
    return isUnpaidByFounder && isOfMember && charge.shares <= shares.get(charge.enterpriseId, 0);
  });

/**
 * The shares of one member, or of all, that count when value is shared. A founder's shares count only as far as they
 * are paid. Other members' shares count in full, since the consortium deducts what they still owe.
 */
export function sharesWithValue(consortium: Pick<Consortium, 'shares' | 'charges'>, id?: EnterpriseId): number {
  const { shares } = consortium;
  let sharesThatCount = id === undefined ? sum([...shares.values()]) : shares.get(id, 0);
  for (const charge of unpaidFounderCharges(consortium, id).values()) {
    const unpaidShares = (charge.shares * charge.open.minor) / charge.amount.minor;
    sharesThatCount -= unpaidShares;
  }
  return sharesThatCount;
}

/** `signed` and `officers` are the numbers of signatures and of officers. */
type Progress = Pick<Consortium, 'status' | 'enterpriseId'> & { readonly signed: number; readonly officers: number };

export function consortiumPhase({ status, enterpriseId, signed, officers }: Progress): ConsortiumPhase {
  if (status === 'PROPOSED') return signed > 0 ? 'SIGNING' : 'PROPOSED';
  if (status !== 'FOUNDED' || enterpriseId === undefined) return status;
  return officers > 0 ? 'ACTIVE' : 'REGISTERED';
}
