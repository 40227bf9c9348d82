// An order by phone never replaces an answer that the member gave itself or signed. This file keeps track of those.
import { Set, type Map } from 'immutable';
import type { DomainEvent, EnterpriseId, JsonObject } from '@jointly/kernel';
import { isByPhone, type UnconfirmedCommand, type UnconfirmedCommands } from '../../authority';

/** A joint action or a funding that takes orders by phone. */
export interface AnsweredAction {
  readonly status: string;
  readonly words: UnconfirmedCommands;
  /** The members whose latest answer is their own. A "no" and a withdrawal are answers too. */
  readonly ownAnswers?: Set<EnterpriseId>;
  /** An order round marks each basket instead. */
  readonly baskets?: Map<EnterpriseId, { readonly byPhone?: boolean }>;
}

const answerEvents = [
  'CommitmentMade',
  'CommitmentWithdrawn',
  'InvitationDeclined',
  'SalePromised',
  'ContributionPledged',
  'PledgeWithdrawn',
];

const hasOwnConsent = ({ consent }: JsonObject): boolean =>
  consent !== undefined && !(consent as JsonObject)['byPhone'];

export function withOwnAnswers(action: AnsweredAction, { type, data }: DomainEvent): AnsweredAction {
  const member = data['enterpriseId'] as EnterpriseId;
  if (answerEvents.includes(type) && hasOwnConsent(data))
    return { ...action, ownAnswers: (action.ownAnswers ?? Set()).add(member) };
  // A member that asks for goods after all has taken back its "no".
  if (type === 'DemandRegistered' && action.ownAnswers?.has(member))
    return { ...action, ownAnswers: action.ownAnswers.delete(member) };
  return action;
}

/** Lists the members that have answered themselves, also on a paper that still waits. */
export const listOwnAnswers = ({ ownAnswers, baskets, words }: AnsweredAction): EnterpriseId[] => [
  ...(ownAnswers ?? []),
  ...(baskets?.filter(({ byPhone }) => !byPhone).keys() ?? []),
  ...words
    .valueSeq()
    .filterNot(isByPhone)
    .map(({ enterpriseId }) => enterpriseId),
];

type Answer = { readonly enterpriseId?: string; readonly start?: string; readonly end?: string };

/** Whether one answer takes the place of the other. A member has one answer, but can book several separate times. */
export function isSameQuestion(earlier: Answer, later: Answer): boolean {
  if (earlier.enterpriseId !== later.enterpriseId) return false;
  if (!earlier.start || !earlier.end || !later.start || !later.end) return true;
  return earlier.start < later.end && later.start < earlier.end;
}

/** Whether the event is the member's own answer in place of this waiting order. */
export const isOvertakenBy = ({ said }: UnconfirmedCommand, { type, data }: DomainEvent): boolean =>
  (answerEvents.includes(type) || type === 'BookingRequested') && hasOwnConsent(data) && isSameQuestion(said, data);
