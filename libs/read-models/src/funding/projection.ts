// Computes the read model of fundings from their events. A funding raises money for a joint action from members'
// pledges and from outside grants. If it reaches its target, pledges are "called", which means that members owe them.
import { funding, isAboutConfirmation, type FundingEvent } from '@jointly/domain';
import { money, sumMoney, type Money } from '@jointly/kernel';
import {
  defineProjection,
  withChange,
  type Recorded,
  type RecordedOfType,
  type Writers,
  type Change,
} from '@jointly/projections';
import { changeFolds, dataWithSealPlaces, listed, withChangesWhere, applyFold, type FoldsInto } from '../documents';
import type { FundingDocument, PledgeDocument } from './documents';

const tables = {
  fundings: listed<FundingDocument, 'action'>({ action: ({ action }) => action.id }, [['action']]),
};
type Tables = Writers<typeof tables>;

type EventOfType<Type extends FundingEvent['type']> = RecordedOfType<FundingEvent, Type>;
type GrantDocument = FundingDocument['grants'][number];
type FundingChange = Partial<FundingDocument>;

const updateFunding = ({ data }: Recorded<FundingEvent>, { fundings }: Tables, change: Change<FundingDocument>): void =>
  fundings.update(data.fundingId, (storedFunding) => withTotals(withChange(storedFunding, change)));

/** Computes the totals of a funding from the pledges and grants that are in effect. */
function withTotals(funding: FundingDocument): FundingDocument {
  const sumAmounts = (contributions: readonly { readonly amount: Money }[]) => {
    const amounts = contributions.map(({ amount }) => amount);
    return sumMoney(amounts, funding.target.currency);
  };
  // A pledge that was corrected to nothing stays withdrawn, whatever happens to its charge.
  const pledges = funding.pledges.map((pledge) =>
    pledge.amount.minor === 0 ? { ...pledge, status: 'WITHDRAWN' as const } : pledge,
  );
  const validPledges = pledges.filter(({ status }) => status !== 'WITHDRAWN');
  return {
    ...funding,
    pledges,
    pledged: sumAmounts(validPledges),
    granted: sumAmounts(funding.grants),
    members: validPledges.length,
  };
}

const updatePledge = (
  event: EventOfType<
    | 'PledgeWithdrawn'
    | 'PledgeLapsed'
    | 'ContributionCalled'
    | 'ContributionSettlementRecorded'
    | 'ContributionReturned'
    | 'ContributionRecalculated'
  >,
  tables: Tables,
  change: Change<PledgeDocument>,
): void =>
  updateFunding(event, tables, ({ pledges }) => ({
    pledges: withChangesWhere(pledges, { enterpriseId: event.data.enterpriseId }, change),
  }));

const updateGrant = (
  event: EventOfType<'GrantBridged' | 'GrantSettlementRecorded' | 'GrantReturned' | 'GrantCorrected'>,
  tables: Tables,
  change: Change<GrantDocument>,
): void =>
  updateFunding(event, tables, ({ grants }) => ({
    grants: withChangesWhere(grants, { id: event.data.grantId }, change),
  }));

const notCalledYet = { called: null, chargeId: null, dueAt: null, borne: null };

const folds: FoldsInto<Tables, FundingEvent> = {
  FundingOpened: (event, { fundings }) => fundings.put(event.data.fundingId, newFunding(event)),
  ...changeFolds(updateFunding)({
    ContributionPledged: addPledge,
    PledgeCorrected: correctPledge,
    GrantRecorded: addGrant,
    FundingDeadlineMoved: ({ data: { closesAt }, recordedAt: movedAt }) => ({ closesAt, movedAt }),
    FundingTargetCorrected: ({ data, recordedAt: targetCorrectedAt }) => ({ target: data.amount, targetCorrectedAt }),
    GrantWithdrawn: ({ data }, { grants }) => ({ grants: grants.filter(({ id }) => id !== data.grantId) }),
    FundingClosed: (event, { pledges }) => {
      const outcome = event.data.reached ? 'REACHED' : 'FAILED';
      return { outcome, closedAt: event.occurredAt, pledges: markNotCalled(pledges) };
    },
    FundingCancelled: cancelFunding,
  }),
  ...changeFolds(updatePledge)({
    PledgeWithdrawn: () => ({ status: 'WITHDRAWN' }),
    PledgeLapsed: () => ({ status: 'WITHDRAWN' }),
    ContributionCalled: ({ data: { chargeId, amount: called, dueAt } }) => ({
      status: 'CALLED',
      called,
      chargeId,
      dueAt,
    }),
    ContributionSettlementRecorded: ({ data }) => ({ status: data.settled ? 'RECEIVED' : 'CALLED' }),
    ContributionRecalculated: ({ data: { amount: called, difference, itemId: chargeId, dueAt } }, { borne }) => {
      // `difference` is how much more the member owes. It is zero if the money had been given back already.
      if (difference.minor === 0) return { status: 'RETURNED', called, borne: borne ?? difference };
      const owesMore = difference.minor > 0;
      return owesMore ? { status: 'CALLED', called, chargeId, dueAt } : { called };
    },
    ContributionReturned: ({ data }) => ({ borne: data.borne }),
  }),
  ...changeFolds(updateGrant)({
    // Somebody advances the grant until it is paid.
    GrantBridged: ({ data }) => ({ bridgeId: data.bridge?.party.id ?? null }),
    GrantSettlementRecorded: ({ data }) => ({ isPaid: data.settled }),
    GrantCorrected: (event) => {
      const { amount, goesBack, difference, grantor } = dataWithSealPlaces(event);
      return {
        amount,
        goesBack,
        ...(grantor && { grantor }),
        ...(goesBack === 'NEVER' && { borne: null }),
        ...(difference.minor > 0 && { isPaid: false, bridgeId: null }),
      };
    },
    GrantReturned: ({ data }) => ({ borne: data.borne }),
  }),
};

const newFunding = ({ data, sequence: since }: EventOfType<'FundingOpened'>): FundingDocument => {
  const { fundingId: id, action, target, closesAt, fixedPledge } = data;
  const zero = money(0, target.currency);
  return {
    id,
    action,
    since,
    target,
    closesAt,
    ...(fixedPledge && { fixedPledge }),
    pledged: zero,
    granted: zero,
    members: 0,
    outcome: null,
    closedAt: null,
    lost: null,
    cancellationReason: null,
    pledges: [],
    grants: [],
  };
};

/** A member's new pledge replaces its earlier one. */
function addPledge({ data }: EventOfType<'ContributionPledged'>, { pledges }: FundingDocument): FundingChange {
  const { enterpriseId, pledgeId: id, amount } = data;
  const pledgesOfOthers = pledges.filter((pledge) => pledge.enterpriseId !== enterpriseId);
  return { pledges: [...pledgesOfOthers, { id, enterpriseId, amount, status: 'PLEDGED', ...notCalledYet }] };
}

/**
 * Sets the amount of a pledge, and adds the pledge if it is missing. `inPlaceOf` names a member for which the pledge
 * was entered by mistake. That member's pledge becomes zero.
 */
function correctPledge({ data }: EventOfType<'PledgeCorrected'>, { pledges }: FundingDocument): FundingChange {
  const { pledgeId: id, enterpriseId, amount, inPlaceOf } = data;
  const newPledge = { id, enterpriseId, amount, status: 'NOT_CALLED', ...notCalledYet } as const;
  const isListed = pledges.some((pledge) => pledge.id === id);
  const correctedPledges = isListed ? withChangesWhere(pledges, { id }, { amount }) : [...pledges, newPledge];
  if (!inPlaceOf) return { pledges: correctedPledges };
  return {
    pledges: withChangesWhere(correctedPledges, { enterpriseId: inPlaceOf }, { amount: money(0, amount.currency) }),
  };
}

function addGrant(event: EventOfType<'GrantRecorded'>, { grants }: FundingDocument): FundingChange {
  const { grantId: id, grantor, amount, goesBack, party } = dataWithSealPlaces(event);
  const partyId = party?.id ?? null;
  const grant = { id, grantor, amount, goesBack, partyId, isPaid: false, bridgeId: null, borne: null };
  return { grants: [...grants, grant] };
}

/**
 * Ends a funding that was cancelled or spent. `borne` is the part of a pledge or grant that its giver does not get
 * back. It is set to the whole amount here. Separate events then lower it for each party that gets something back.
 */
function cancelFunding(event: EventOfType<'FundingCancelled'>, funding: FundingDocument): FundingChange {
  const { lost, isSpent, reason } = dataWithSealPlaces(event);
  const grants = funding.grants.map((grant): GrantDocument => {
    if (grant.goesBack === 'NEVER') return grant;
    return { ...grant, borne: grant.borne ?? grant.amount };
  });
  const pledges = markNotCalled(funding.pledges).map((pledge): PledgeDocument => {
    if (!pledge.called) return pledge;
    return { ...pledge, status: 'RETURNED', borne: pledge.borne ?? pledge.called };
  });
  return {
    grants,
    outcome: isSpent ? 'SPENT' : 'CANCELLED',
    lost,
    cancellationReason: reason ?? null,
    closedAt: funding.closedAt ?? event.occurredAt,
    pledges,
  };
}

/** Marks the open pledges as not called. Separate events follow for those that are called. */
const markNotCalled = (pledges: readonly PledgeDocument[]): readonly PledgeDocument[] =>
  withChangesWhere(pledges, { status: 'PLEDGED' }, { status: 'NOT_CALLED' });

/** The read model of fundings, with an entry for each attempt to fund a joint action. */
export const fundings = defineProjection({
  name: 'fundings',
  foldVersion: 6,
  categories: [funding.category],
  tables,
  fold(event: Recorded<FundingEvent>, tables) {
    // A command from a signed paper waits for a second person. The events of that wait change no funding.
    if (!isAboutConfirmation(event)) applyFold(folds, event, tables);
  },
});
