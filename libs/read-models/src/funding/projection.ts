// Computes the read model of fundings from their events.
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

/** Changes a funding, and computes its totals from the pledges and grants that are in effect. */
const update = ({ data }: Recorded<FundingEvent>, { fundings }: Tables, change: Change<FundingDocument>): void =>
  fundings.update(data.fundingId, (known) => {
    const funding = withChange(known, change);
    const { target } = funding;
    const sumOf = (parts: readonly { readonly amount: Money }[]) =>
      sumMoney(
        parts.map(({ amount }) => amount),
        target.currency,
      );
    // A pledge that was corrected to nothing stays withdrawn, whatever happens to its charge.
    const pledges = funding.pledges.map((one) =>
      one.amount.minor === 0 ? { ...one, status: 'WITHDRAWN' as const } : one,
    );
    const validPledges = pledges.filter(({ status }) => status !== 'WITHDRAWN');
    return {
      ...funding,
      pledges,
      pledged: sumOf(validPledges),
      granted: sumOf(funding.grants),
      members: validPledges.length,
    };
  });

const updatePledge = (
  event: RecordedOfType<
    FundingEvent,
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
  update(event, tables, ({ pledges }) => ({
    pledges: withChangesWhere(pledges, { enterpriseId: event.data.enterpriseId }, change),
  }));

const updateGrant = (
  event: RecordedOfType<FundingEvent, 'GrantBridged' | 'GrantSettlementRecorded' | 'GrantReturned' | 'GrantCorrected'>,
  tables: Tables,
  change: Change<FundingDocument['grants'][number]>,
): void =>
  update(event, tables, ({ grants }) => ({ grants: withChangesWhere(grants, { id: event.data.grantId }, change) }));

const notCalledYet = { called: null, chargeId: null, dueAt: null, borne: null };

const folds: FoldsInto<Tables, FundingEvent> = {
  FundingOpened: (event, { fundings }) => fundings.put(event.data.fundingId, newFunding(event)),
  ...changeFolds(update)({
    ContributionPledged: ({ data }, { pledges }) => {
      const { enterpriseId, pledgeId: id, amount } = data;
      const pledge = { id, enterpriseId, amount, status: 'PLEDGED', ...notCalledYet } as const;
      return {
        pledges: [...pledges.filter((other) => other.enterpriseId !== enterpriseId), pledge],
      };
    },
    PledgeCorrected: ({ data: { pledgeId: id, enterpriseId, amount, inPlaceOf } }, { pledges }) => {
      const added = { id, enterpriseId, amount, status: 'NOT_CALLED', ...notCalledYet } as const;
      const all = pledges.some((pledge) => pledge.id === id) ? pledges : [...pledges, added];
      const corrected = withChangesWhere(all, { id }, { amount });
      const nothing = { amount: money(0, amount.currency) };
      return { pledges: inPlaceOf ? withChangesWhere(corrected, { enterpriseId: inPlaceOf }, nothing) : corrected };
    },
    GrantRecorded: (event, { grants }) => {
      const { grantId: id, grantor, amount, goesBack, party } = dataWithSealPlaces(event);
      const grant = {
        id,
        grantor,
        amount,
        goesBack,
        partyId: party?.id ?? null,
        isPaid: false,
        bridgeId: null,
        borne: null,
      };
      return { grants: [...grants, grant] };
    },
    FundingDeadlineMoved: ({ data: { closesAt }, recordedAt: movedAt }) => ({ closesAt, movedAt }),
    FundingTargetCorrected: ({ data, recordedAt: targetCorrectedAt }) => ({ target: data.amount, targetCorrectedAt }),
    GrantWithdrawn: ({ data }, { grants }) => ({ grants: grants.filter(({ id }) => id !== data.grantId) }),
    FundingClosed: (event, { pledges }) => {
      const outcome = event.data.reached ? 'REACHED' : 'FAILED';
      return { outcome, closedAt: event.occurredAt, pledges: withoutCall(pledges) };
    },
    FundingCancelled: (event, { closedAt, grants, pledges }) => {
      const { lost, isSpent, reason } = dataWithSealPlaces(event);
      const outcome = isSpent ? ('SPENT' as const) : ('CANCELLED' as const);
      const ending = { outcome, lost, cancellationReason: reason ?? null };
      // The part of a pledge or grant that was spent or lost is `borne` by its giver: here all of it. Separate events
      // follow for each party that gets a part of it back.
      return {
        grants: grants.map((grant) =>
          grant.goesBack === 'NEVER' ? grant : { ...grant, borne: grant.borne ?? grant.amount },
        ),
        ...ending,
        closedAt: closedAt ?? event.occurredAt,
        pledges: withoutCall(pledges).map((pledge) =>
          pledge.called ? { ...pledge, status: 'RETURNED', borne: pledge.borne ?? pledge.called } : pledge,
        ),
      };
    },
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
      // There is no difference if the money had gone back already.
      if (difference.minor === 0) return { status: 'RETURNED', called, borne: borne ?? difference };
      return difference.minor > 0 ? { status: 'CALLED', called, chargeId, dueAt } : { called };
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

const newFunding = ({ data, sequence: since }: RecordedOfType<FundingEvent, 'FundingOpened'>): FundingDocument => {
  const { fundingId: id, action, target, closesAt } = data;
  const nothing = money(0, target.currency);
  return {
    id,
    action,
    since,
    target,
    closesAt,
    pledged: nothing,
    granted: nothing,
    members: 0,
    outcome: null,
    closedAt: null,
    lost: null,
    cancellationReason: null,
    pledges: [],
    grants: [],
  };
};

/** Marks the open pledges as not called. Separate events follow for those that are called. */
const withoutCall = (pledges: readonly PledgeDocument[]): readonly PledgeDocument[] =>
  withChangesWhere(pledges, { status: 'PLEDGED' }, { status: 'NOT_CALLED' });

/** The read model of fundings, with an entry for each attempt to fund a joint action. */
export const fundings = defineProjection({
  name: 'fundings',
  foldVersion: 6,
  categories: [funding.category],
  tables,
  // What waits for confirmation is shown as a proposal, and changes nothing here.
  fold: (event: Recorded<FundingEvent>, tables) =>
    isAboutConfirmation(event) ? undefined : applyFold(folds, event, tables),
});
