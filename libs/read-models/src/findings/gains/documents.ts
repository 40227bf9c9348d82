// A "gain" is a posting that lowers the debt of an officer's firm or pays it. A party in which an officer has stated an
// interest counts as such a firm. Gains are found by the lines of the double entry, whatever command posted them.
// This file has what is stored to find them for the auditor's review.
import type { Static } from '@sinclair/typebox';
import { isMoneyAccount, type RecordVersion } from '@jointly/domain';
import { enumSchema, latest, type Instant, type Money } from '@jointly/kernel';
import { documents } from '@jointly/projections';
import type { MarkDetail } from '../review/mark-documents';

export const backingSchema = enumSchema('GainBacking', 'What stands behind a posting in favour of an officer’s firm.', {
  MONEY: 'It went through a bank with evidence, or the buyer or the other members have paid for it.',
  PAPER: 'It has a paper, but no money proves it.',
  WORD: 'It rests only on what the officers entered, or those who should have paid for it have not.',
});

/** A part of a bill that was paid or given up. `minor` is below zero if that was taken back. */
interface Settlement {
  readonly since: number;
  readonly datedAt: Instant;
  readonly minor: number;
  readonly isLost: boolean;
  /** As for savings, only money with evidence backs a gain. A member's set-off is neither money nor a loss. */
  readonly isMoney: boolean;
  /** The posting that settled it. */
  readonly coverId?: string;
}

/** A posting on any party's account, with all that is needed to judge it if it turns out to be a gain. */
export interface FollowedPosting {
  readonly id: string;
  /** The number of the first event about it. */
  readonly since: number;
  readonly at: Instant;
  readonly datedAt: Instant;
  readonly dueAt?: Instant | undefined;
  readonly book: string;
  readonly partyId: string;
  readonly actionId?: string | undefined;
  /** The same for all postings that one command led to. */
  readonly decisionId: string;
  /** Those who entered or approved it, or the purchase behind it. */
  readonly personIds: readonly string[];
  readonly undoes?: string | undefined;
  /** Below zero if the party owes less. */
  readonly amount: Money;
  /** By how much it lowers the party's debt or pays it, in minor units. */
  readonly gained: number;
  /** The ledger accounts of its double entry. Empty for a gain outside the books, such as a lower share in a split. */
  readonly accounts: readonly string[];
  /** Nobody owes a transfer, such as that of a tax or a fee. */
  readonly isTransfer?: boolean;
  readonly isGrant?: boolean;
  /** It refunds deposits that the member has paid on empties. */
  readonly returnsDeposits?: boolean | undefined;
  /** A doubt that follows from its record. */
  readonly doubt?: MarkDetail['doubt'];
  readonly isPayout: boolean;
  readonly hasPaper: boolean;
  /** It is a supplier's bill with a paper, or pays only such bills. */
  readonly hasInvoice: boolean;
  readonly settlements: readonly Settlement[];
  /** For a payment without evidence: the bills that it has settled. */
  readonly unprovenBillIds?: readonly string[];
}

/** What a posting adds to its line in the review. Both have the number of their event in `since`. */
export interface PostingNote extends Pick<FollowedPosting, 'since' | 'datedAt' | 'amount'> {
  readonly gain?: { readonly partyId: string; readonly backing: Static<typeof backingSchema>; readonly minor: number };
  readonly detail?: MarkDetail | undefined;
  /** A payout in cash without a paper or a receiver. The review shows it even if it pays an approved bill. */
  readonly isNeverRoutine?: boolean;
}

/** What the versions of a recorded action have given to whom. It shows whom a correction favours. */
export interface Claims extends Pick<RecordVersion, 'happenedAt' | 'total'> {
  readonly isBilled: boolean;
  /**
   * By member, in minor units. `minor` is what the member is owed less what it owes. If a correction lowers B's share
   * from 100 to 50, it goes from -100 to -50, and `gained` is 50. `unposted` is 50 too if the record was not billed.
   */
  readonly positions: Record<string, Record<'minor' | 'gained' | 'unposted', number>>;
  /** Whether a correction has ever left a member worse off. */
  readonly hasLoser: boolean;
  /** Whether the books have ever paid the supplier's bill. */
  readonly wasSupplierPaid?: boolean;
  /** Those who objected outside the books, and have not confirmed since. */
  readonly objectorIds: readonly string[];
  /** The members that a correction left better off at the cost of others. */
  readonly takerIds: readonly string[];
  /** The payers to which other members have repaid something directly. */
  readonly repaidIds: readonly string[];
  /** The ids of the rows in `postings` that stand for the record's gains outside the books. */
  readonly unpostedIds: readonly string[];
}

export const gainTables = {
  postings: documents<FollowedPosting, 'partyId' | 'actionId' | 'isPayout' | 'latestAt' | 'lostAt'>({
    columns: {
      partyId: 'partyId',
      actionId: ({ actionId = null }) => actionId,
      isPayout: ({ isPayout }) => Number(isPayout),
      latestAt: ({ at, datedAt }) => latest(at, datedAt),
      lostAt: ({ settlements }) => settlements.findLast(({ isLost }) => isLost)?.datedAt ?? null,
    },
    indexes: [
      ['association', 'partyId', 'latestAt'],
      ['association', 'actionId'],
      ['association', 'isPayout', 'latestAt'],
      ['association', 'lostAt'],
    ],
  }),
  /** Unlike the directory, this keeps the interests that have ended. */
  interests: documents<{ readonly partyId: string; readonly personId: string; readonly endedAt: Instant | null }>({
    indexes: [['association']],
  }),
  /** Who proposed or approved something, by the id of the proposal and by that of its joint action. */
  deciders: documents<{ readonly personIds: readonly string[] }>(),
  /** The commands that cited a paper. `memberId` is a member that was itself the supplier. */
  citations: documents<{ readonly memberId: string | undefined }>(),
  claims: documents<Claims>(),
  /** Whether a member returned no more empties than it paid deposits for, by the ids of the round and the member. */
  empties: documents<{ readonly areWithinDeposits: boolean }>(),
  /** The supplier of each agreement, since an interest that is stated on an agreement does not name it. */
  agreements: documents<{ readonly supplierId: string }>(),
};

export const movesMoney = ({ accounts }: FollowedPosting): boolean => accounts.some(isMoneyAccount);
