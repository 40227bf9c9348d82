// The commands that open a funding, move its deadline, and close it once the target is reached. A funding collects
// members' pledges and grants for a joint action. It has an `outcome` once it has closed.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  defineIdKind,
  described,
  systemActor,
  type Policy,
  type Command,
  type Instant,
} from '@jointly/kernel';
import {
  isNotClusterAgent,
  noPhoneOrderWaits,
  noWithdrawalWaits,
  requiresRole,
  getRules,
  coordinatorsOnly,
  type AssociationLookups,
} from '../authority';
import { requireExisting } from '../framework/existing';
import { withAssociation } from '../framework/lookups';
import { idSchema, objectSchema } from '../framework/schemas';
import { fundingStream } from '../framework/streams';
import {
  findFundableAction,
  requireActionReference,
  canBeFunded,
  isFundedByMotion,
  withActions,
  type ActionsLookups,
} from '../parts/kinds';
import { closingEvents } from './closing-events';
import { FundingOpened, type FundingEvent } from './events';
import { isAnAmount, isNoOpenFair, fundingCommand, whatIsFunded, type FundRule } from './funding-command';
import { refusal } from './refusals';
import { currentFunding, isEverRaised, isReached, fundingIds } from './rules';
import type { FundingState } from './state';

export const newFundingId = defineIdKind('funding');

const { target, closesAt } = FundingOpened.schema.properties;
const input = objectSchema({ actionId: described(idSchema, whatIsFunded), target, closesAt });
export type OpeningLookups = AssociationLookups & ActionsLookups;
type Rule = Policy<Static<typeof input>, FundingState, OpeningLookups>;

/** Nobody opens a fair's funding by hand until it has raised money once. The approval of its budget opens it. */
const isToBeFunded: Rule = ({ actor }, state, known) => {
  const isOpenedByApproval = 'fair' in known.campaign.state && !isEverRaised(state);
  return actor === systemActor || (canBeFunded(known) && !isOpenedByApproval) ? undefined : refusal('NOTHING_TO_FUND');
};

/** A coordinator opens a funding. But where a consortium calls for capital by a motion, only the system may open it. */
const mayOpen: Rule = (command, state, known) => {
  if (!isFundedByMotion(command.data.actionId)) return requiresRole('COORDINATOR')(command, state, known);
  return command.actor === systemActor ? undefined : refusal('DECIDED_BY_CONSORTIUM');
};

/**
 * Only one funding can be open at a time, and the next begins when the amounts of the last one are paid. A consortium
 * does not have to wait for members that do not pay.
 */
const previousFundingIsFinished: Rule = (_command, state, known) => {
  if (state.status === 'ABSENT') return undefined;
  const { outcome, contributions } = currentFunding(state);
  if (!outcome) return refusal('FUNDING_OPEN');
  const isConsortium = findFundableAction(known)?.kind === 'consortium';
  if (isConsortium || outcome !== 'REACHED') return undefined;
  // `called` is the amount that a member was asked to pay.
  const areAllPaid = contributions.every(({ called, settled }) => !called || settled);
  return areAllPaid ? undefined : refusal('CONTRIBUTIONS_OUTSTANDING');
};

const endsInTheFuture = ({ data, now }: Command<{ readonly closesAt: Instant }>) =>
  data.closesAt > now ? undefined : refusal('DEADLINE_PASSED', { field: 'closesAt' });

const targetIsAnAmount: Rule = (command, _state, { association }) =>
  isAnAmount('target')(requireExisting(association.state), command, {});

export const OpenFunding = defineCommand<Static<typeof input>, FundingState, OpeningLookups, FundingEvent>({
  type: 'OpenFunding',
  description:
    'A coordinator opens the funding of a joint action. Members can then pledge. Below the target, nobody owes anything. One person is enough: it binds no member that does not agree.',
  stream: ({ association, data }) => fundingStream(association, data.actionId),
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    ...withActions(association, data.actionId),
  }),
  input,
  policies: [mayOpen, isNotClusterAgent, isToBeFunded, previousFundingIsFinished, endsInTheFuture, targetIsAnAmount],
  decide: ({ id: commandId, data: { actionId, ...terms } }, _state, known) => {
    // The meeting that called for capital may also have dissolved the consortium.
    if (!canBeFunded(known)) return accept();
    const { paymentDueDays } = getRules(known.association);
    const ids = { action: requireActionReference(known, actionId), fundingId: newFundingId(commandId) };
    const held = 'holdsAmounts' in known.campaign.state && { isHeld: true as const };
    // `roundsAlike` selects the present rule for odd cents, which fundings of earlier releases lack.
    return accept({ type: 'FundingOpened', data: { ...ids, ...terms, paymentDueDays, roundsAlike: true, ...held } });
  },
});

const targetIsReached: FundRule = (fund) =>
  isReached(currentFunding(fund)) ? undefined : refusal('TARGET_NOT_REACHED');

/** After the target was corrected, the funding stays open for a time, so that members can withdraw their pledges. */
const membersHadTimeToWithdraw: FundRule = (fund, { now }) => {
  const { staysOpenUntil: until = now } = currentFunding(fund);
  return now < until ? refusal('TARGET_CORRECTED', { until }) : undefined;
};

export const CloseFunding = fundingCommand({
  type: 'CloseFunding',
  description:
    'A coordinator closes a funding that has reached its target. Members then owe what is needed of their pledges. One person is enough: it carries out what members agreed to.',
  allowed: coordinatorsOnly,
  rules: [noPhoneOrderWaits, noWithdrawalWaits, targetIsReached, membersHadTimeToWithdraw],
  decide: ({ now }, fund) => accept(...closingEvents(fund, 'COORDINATOR', now)),
});

const leavesTimeToWithdraw: FundRule<{ readonly closesAt: Instant }> = (fund, { data: { closesAt } }) => {
  const { staysOpenUntil: earliest = closesAt } = currentFunding(fund);
  return closesAt < earliest ? refusal('NO_TIME_TO_WITHDRAW', { earliest, field: 'closesAt' }) : undefined;
};

export const MoveFundingDeadline = fundingCommand({
  type: 'MoveFundingDeadline',
  description:
    'A coordinator moves the deadline of an open funding. Pledges stay. Members that pledged are told, and can withdraw until the new deadline. One person is enough: it binds no member that does not agree.',
  fields: { closesAt },
  allowed: coordinatorsOnly,
  rules: [isNoOpenFair, (_fund, command) => endsInTheFuture(command), leavesTimeToWithdraw],
  decide: ({ data }, fund) => {
    const funding = currentFunding(fund);
    const eventData = { ...fundingIds(fund, funding), closesAt: data.closesAt };
    return funding.closesAt === data.closesAt ? accept() : accept({ type: 'FundingDeadlineMoved', data: eventData });
  },
});
