// Officers record and withdraw grants from outside. A member or supplier can "bridge" a grant: it advances the money
// until the grantor pays. A `fund` has all fundings of one joint action. A funding has an `outcome` once it has closed.
import { Type } from '@sinclair/typebox';
import { omit } from 'es-toolkit';
import {
  accept,
  daysAfter,
  Decimal,
  described,
  ifSet,
  money,
  newId,
  defineIdKind,
  optional,
  orThrow,
  subtractMoney,
  type Command,
  type JsonObject,
  type StreamState,
} from '@jointly/kernel';
import type { Party } from '../accounts/events';
import { memberParty, supplierParty } from '../accounts/settlement/postings';
import type { AccountState } from '../accounts/state/account';
import { sumPayments } from '../accounts/state/balances';
import {
  isWithinMandate,
  isNotClusterAgent,
  requiresRole,
  coordinatorsAndTreasurers,
  needsSecondPerson,
  undoneByTwo,
  type AssociationLookups,
  type PolicyOn,
} from '../authority';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { amountSchema, idSchema, nameSchema, reasonSchema, type FieldValues, personalText } from '../framework/schemas';
import { bookOf, enterpriseStream, ownAccountStream, supplierStream } from '../framework/streams';
import { mandateFor, type EnterpriseState } from '../party-states/enterprise/state';
import { evidenceSchema } from '../parts/evidence';
import { grantFields, type FundingEvent } from './events';
import { isAnAmount, fundingCommand, type FundRule } from './funding-command';
import { markIfHeld } from './held';
import { finalContributionsRefusal, recalculationEvents, afterReturnField } from './recalculation';
import { refusal } from './refusals';
import { currentFunding, maxContributions, fundingIds } from './rules';
import { withNewGrant, type FundingHistory } from './state';

export const newGrantId = defineIdKind('grant');

/** The status of `supplier` is ABSENT if the command names none. */
type GrantorLookups = AssociationLookups & { readonly supplier: StreamState<{ readonly status: string }> };

/** Looks up the association and the supplier with this id. The default id "none" finds no supplier. */
const withGrantor = ({ association, data }: Pick<Command, 'association' | 'data'>, id = 'none') => ({
  ...withAssociation({ association, data }),
  supplier: supplierStream(association, id),
});

const isKnownGrantor: FundRule<{ readonly grantorId?: string }, GrantorLookups> = (_fund, { data }, { supplier }) =>
  data.grantorId === undefined || supplier.state.status === 'ACTIVE' ? undefined : noSuch('supplier', 'grantorId');

const hasRoomForGrant: FundRule = (fund) =>
  currentFunding(fund).grants.size < maxContributions
    ? undefined
    : refusal('TOO_MANY_PLEDGES', { most: maxContributions });

const fields = {
  grantor: described(personalText(nameSchema), 'The grantor, such as a donor or a ministry.'),
  grantorId: optional(
    idSchema,
    'The grantor, if it is entered as a supplier. It then owes the grant on its account. Members pledge instead.',
  ),
  amount: described(amountSchema, 'The sum of money, with the decimals of its currency.'),
  goesBack: grantFields.goesBack,
  evidence: described(evidenceSchema, 'The letter or contract.'),
};
const lateFields = {
  ...fields,
  sameGrantorAs: optional(Type.Array(idSchema), 'The sender’s waiting changes whose grantor has the same name.'),
};
type NewGrant = FieldValues<typeof lateFields> & { readonly actionId: string };

/** Builds a new grant's event. The days to pay count from the funding's deadline, or from now if it has closed. */
function buildGrantEvent({ id, now, data }: Command<NewGrant>, fund: FundingHistory) {
  const { grantorId, ...grant } = omit(data, ['actionId', 'sameGrantorAs']);
  const funding = currentFunding(fund);
  const dueAt = daysAfter(funding.outcome ? now : funding.closesAt, funding.paymentDueDays);
  const debtorField = grantorId !== undefined && { party: supplierParty(grantorId) };
  const ids = { ...fundingIds(fund, funding), grantId: newGrantId(id) };
  return {
    type: 'GrantRecorded',
    data: { ...grant, ...ids, ...debtorField, dueAt, ...afterReturnField(funding), ...markIfHeld(funding) },
  } as const;
}

export const RecordGrant = fundingCommand({
  type: 'RecordGrant',
  description:
    'A coordinator or treasurer records a grant from an outside party. One person is enough: each payment that follows takes two people.',
  fields,
  lookups: (command) => withGrantor(command, command.data.grantorId),
  allowed: coordinatorsAndTreasurers,
  rules: [isAnAmount('amount'), hasRoomForGrant, isKnownGrantor],
  decide: (command, fund) => accept(buildGrantEvent(command, fund)),
});

const pledgesWereCalled: FundRule = (fund) => {
  const funding = currentFunding(fund);
  return funding.outcome ? finalContributionsRefusal(fund, funding) : refusal('GRANT_NOT_LATE');
};

/** Two grants are the same if one account owes them, or if they have the same grantor's name and the same paper. */
function isSameGrant(waitingInput: JsonObject, input: JsonObject, waitingId: string): boolean {
  const waiting = waitingInput as NewGrant;
  const grant = input as NewGrant;
  if (waiting.grantorId && grant.grantorId) return waiting.grantorId === grant.grantorId;
  return grant.sameGrantorAs?.includes(waitingId) === true && waiting.evidence.sha256 === grant.evidence.sha256;
}

export const AddLateGrant = needsSecondPerson(
  fundingCommand({
    type: 'AddLateGrant',
    description:
      'A coordinator or treasurer adds a grant to the latest funding after its pledges were called. Members’ contributions are calculated again. It replaces the sender’s waiting grant that has the same grantor and paper, or the same grantor’s account. It takes two people.',
    fields: lateFields,
    foundByServer: ['sameGrantorAs'],
    lookups: (command) => withGrantor(command, command.data.grantorId),
    allowed: coordinatorsAndTreasurers,
    rules: [pledgesWereCalled, isAnAmount('amount'), hasRoomForGrant, isKnownGrantor],
    allowedWhenClosed: true,
    replacesWaiting: isSameGrant,
    decide: (command, fund) => {
      const grantEvent = buildGrantEvent(command, fund);
      const funding = withNewGrant(currentFunding(fund), grantEvent.data);
      return accept<FundingEvent>(grantEvent, ...recalculationEvents(command, fund, funding));
    },
  }),
);

/** Finds a grant in any attempt to fund the joint action. */
export function findGrant({ fundings }: FundingHistory, grantId: string) {
  for (const funding of fundings.values()) {
    const grant = funding.grants.get(grantId);
    if (grant) return { funding, grant };
  }
  return undefined;
}

/** Decisions use this after a rule has checked that the grant exists. */
export const getGrant = (fund: FundingHistory, grantId: string) => orThrow(findGrant(fund, grantId), 'the grant');

const isStillOwed: FundRule<{ readonly grantId: string }> = (fund, { data }) => {
  const { party, settled } = findGrant(fund, data.grantId)?.grant ?? {};
  return party && !settled ? undefined : noSuch('grant that somebody owes', 'grantId');
};

/** A grant that has been paid can't simply fail; money that came in is returned by other commands. */
const canBeWithdrawn: FundRule<{ readonly grantId: string }> = (fund, { data }) => {
  const { grant } = findGrant(fund, data.grantId) ?? {};
  if (!grant || grant.owed.minor === 0) return noSuch('grant that is still to come', 'grantId');
  return grant.settled ? refusal('GRANT_SETTLED') : undefined;
};

/** `own` is the book's own account. */
type OwnLookups = AssociationLookups & { readonly own: StreamState<AccountState> };

/** Refuses a grant that is owed on the book's own account (its grantor has none), while a payment for it stands. */
const hasReceivedNoPayment: FundRule<{ readonly grantId: string }, OwnLookups> = (_fund, { data }, { own }) =>
  sumPayments(own.state, data.grantId) > 0 ? refusal('GRANT_SETTLED') : undefined;

const withdrawGrant = fundingCommand({
  type: 'WithdrawGrant',
  description:
    'A coordinator or treasurer records that a grant does not come. Its grantor owes nothing. If somebody advanced it, they are owed the advance. While funding is open, pledges have to reach the target without it. After that, members owe no more than was called, and what is missing can be raised again. It takes two people once the target was reached.',
  fields: {
    grantId: described(idSchema, 'The grant, by the id that it got when it was recorded.'),
    reason: described(reasonSchema, 'Why it does not come.'),
  },
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    own: ownAccountStream(association, bookOf(data.actionId)),
  }),
  allowed: coordinatorsAndTreasurers,
  rules: [canBeWithdrawn, hasReceivedNoPayment],
  allowedWhenClosed: true,
  decide: ({ id, now: dueAt, data: { grantId, reason } }, fund, _known: OwnLookups) => {
    const { funding, grant } = getGrant(fund, grantId);
    // `party` is the grantor, if it has an account. `bridge` names who advances the grant, if anybody does.
    const { party, bridge, owed } = grant;
    const ids = { ...fundingIds(fund, funding), grantId };
    // The grantor no longer owes anything. `GrantReturned` corrects its account by the difference.
    const borne = money(0, fund.currency);
    const correction = {
      itemId: newId('return', id),
      borne,
      difference: subtractMoney(borne, owed),
      dueAt,
      ...markIfHeld(funding),
    };
    return accept<FundingEvent>(
      { type: 'GrantReturned', data: { ...ids, ...ifSet({ party, tradedAt: funding.tradedAt }), ...correction } },
      { type: 'GrantWithdrawn', data: { ...ids, ...ifSet({ bridge }), ...afterReturnField(funding), reason } },
    );
  },
});

export const WithdrawGrant = undoneByTwo(
  withdrawGrant,
  (fund: FundingHistory, { grantId }) => getGrant(fund, grantId).funding.isRaised,
);

/** Both `supplier` and `member` are looked up by `partyId`, and at most one of them exists. */
type BridgeLookups = GrantorLookups & { readonly member: StreamState<EnterpriseState> };

const findParty = (id: string | undefined, known: BridgeLookups): Party | undefined => {
  if (id === undefined) return undefined;
  if (known.member.state.status === 'REGISTERED') return memberParty(id);
  return known.supplier.state.status === 'ACTIVE' ? supplierParty(id) : undefined;
};

const isKnownParty: FundRule<{ readonly partyId?: string }, BridgeLookups> = (_fund, { data: { partyId } }, known) =>
  partyId === undefined || findParty(partyId, known) ? undefined : noSuch('member or supplier', 'partyId');

/** If a member advances the grant, its delegate must send the command. Otherwise a coordinator or treasurer must. */
const speaksForParty: PolicyOn<BridgeLookups> = (command, state, known) => {
  const { state: enterprise } = known.member;
  if (enterprise.status !== 'REGISTERED') return requiresRole('COORDINATOR', 'TREASURER')(command, state, known);
  return mandateFor(enterprise, command.actor, 'PLEDGE', command.now)
    ? undefined
    : refusal('NO_MANDATE', { scope: 'pledge' });
};

/** A delegate's mandate may be limited to an amount. The grant that the member advances must not exceed that limit. */
const isWithinItsMandate: FundRule<{ readonly grantId: string }, BridgeLookups> = (fund, command, known) => {
  const getGrantAmount = () => new Decimal(getGrant(fund, command.data.grantId).grant.owed.minor);
  const { association, member: enterprise } = known;
  if (enterprise.state.status !== 'REGISTERED') return undefined;
  return isWithinMandate('PLEDGE', getGrantAmount)(fund, command, { association, enterprise });
};

export const BridgeGrant = fundingCommand({
  type: 'BridgeGrant',
  description:
    'Records who advances a grant until its grantor pays. A member’s delegate records it for the member, a coordinator or treasurer for others. The party owes the amount now, and is owed it back once the grant is paid or written off. Recording it again replaces the earlier record. One person is enough: each payment that follows takes two people.',
  fields: {
    grantId: described(idSchema, 'The grant. Its grantor must have an account.'),
    partyId: optional(idSchema, 'The enterprise or supplier that advances it. Absent to remove it.'),
    evidence: described(evidenceSchema, 'Its letter or contract.'),
  },
  lookups: (command) => ({
    ...withGrantor(command, command.data.partyId),
    member: enterpriseStream(command.association, command.data.partyId ?? 'none'),
  }),
  allowed: [speaksForParty, isNotClusterAgent],
  rules: [isStillOwed, isKnownParty, isWithinItsMandate],
  allowedWhenClosed: true,
  decide: ({ id, now, data: { grantId, partyId, evidence } }, fund, known: BridgeLookups) => {
    const { funding, grant } = getGrant(fund, grantId);
    const party = findParty(partyId, known);
    const bridge = party && { bridge: { party, itemId: newId('charge', id) } };
    const replacesField = grant.bridge && { replaces: grant.bridge };
    const dueFields = { amount: grant.owed, dueAt: daysAfter(now, funding.paymentDueDays) };
    return accept({
      type: 'GrantBridged',
      data: { ...fundingIds(fund, funding), grantId, ...bridge, ...replacesField, ...dueFields, evidence },
    });
  },
});
