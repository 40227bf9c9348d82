// An officer with an interest in a supplier or buyer leaves choosing it, and all approvals about it, to the others.
// If no other officer can approve, this officer does, and the decision is marked for the auditor.
import {
  lookUpFurther,
  firstRefusal,
  streamId,
  type AnyCommandDefinition,
  type Command,
  type PersonId,
  type Refusal,
  type StreamId,
} from '@jointly/kernel';
import type { PartyLookups } from '../../accounts/commands/account-command';
import type { OpenAccount } from '../../accounts/state/account';
import { byInterestedOfficer, listOfficers, type AssociationLookups } from '../../authority';
import { bookOfCommand } from '../../framework/lookups';
import { refusal } from '../../framework/refusals';
import { supplierStream, supplyAgreementStream } from '../../framework/streams';
import { lookUpEnterprises } from '../../kinds/joint-sale/sellers';
import type { Sale } from '../../kinds/joint-sale/state';
import { agreementIdOf } from '../../kinds/order-round/agreement/state';
import type { RecordedAction } from '../../kinds/recorded-action/state';
import { everMandated } from '../../party-states/enterprise/state';
import { hasRulesOf } from '../rules-version';
import { listOutsideParties } from './parties';

const lookUpStates = <State>(streams: StreamId[], known: AssociationLookups) =>
  Object.values(lookUpFurther<State>(known, Object.fromEntries(streams.entries()))).map(({ state }) => state);

/** A correction that moves a payment from another account also concerns whoever paid it there. */
function listPartiesOfMovedPayment(command: Command, state: unknown, { formerAccount }: Partial<PartyLookups>) {
  const { movedFrom } = (state as Partial<OpenAccount>).entered?.get(command.data['itemId'] as string) ?? {};
  return movedFrom && formerAccount ? listOutsideParties(movedFrom, formerAccount.state, command) : [];
}

/** Lists who has stated an interest in a party, or on its agreement in the association's book or in this one. */
function listStatingOfficers(command: Command, state: unknown, known: AssociationLookups) {
  const { association } = command;
  const input = { ...command.data };
  const partyIds = [...listOutsideParties(input, state, command), ...listPartiesOfMovedPayment(command, state, known)];
  const streams = partyIds.flatMap((id) => {
    const books = hasRulesOf(7, command) ? [undefined, bookOfCommand(input['said'] ?? input)] : [];
    const agreements = books.map((book) => supplyAgreementStream(association, agreementIdOf(id, book)));
    return [supplierStream(association, id), ...agreements];
  });
  return lookUpStates<{ conflicts?: PersonId[] }>(streams, known).flatMap(({ conflicts = [] }) => conflicts);
}

/**
 * If the command is about writing off a buyer's bill, lists the members that sold to it. They gain by the write-off,
 * since they keep their proceeds while the association bears the loss.
 */
function listSellers(command: Command, { entered, whose }: Partial<OpenAccount>, known: AssociationLookups) {
  const { association, data } = command;
  const entry = whose?.party.kind === 'SUPPLIER' ? entered?.get(data['itemId'] as string) : undefined;
  if (!hasRulesOf(7, command) || entry?.kind !== 'WRITE_OFF' || !entry.action || entry.amount.minor > 0) return [];
  const { kind, id } = entry.action;
  if (kind !== 'jointSale' && kind !== 'recordedAction') return [];
  const sellerIds = lookUpStates<Sale | RecordedAction>([streamId(kind, association, id)], known)
    .flatMap((sale) => [...('deliveries' in sale ? sale.deliveries.values() : (sale.current?.parts ?? []))])
    .map(({ enterpriseId }) => enterpriseId);
  return lookUpEnterprises(sellerIds, known);
}

/** Returns a function that gives a person's interest in the command as a refusal. @throws LookupsMissing */
function findInterests(command: Command, state: object, known: AssociationLookups) {
  const statingOfficers = listStatingOfficers(command, state, known);
  const sellers = listSellers(command, state, known);
  return (person: PersonId): Refusal | undefined => {
    if (statingOfficers.includes(person)) return refusal('CONFLICT_OF_INTEREST');
    return sellers.some((firm) => everMandated(firm, person)) ? refusal('FAVOURS_OWN_FIRM') : undefined;
  };
}

const choosingCommands = ['AwardDirectly', 'BuyAtKnownPrice', 'ProposeSaleContract', 'ProposeSupplyTerms'];

/** Adds the rule to the commands that choose a party, and to all that approve or reject ("steps"). */
export function withInterestRule(definition: AnyCommandDefinition): AnyCommandDefinition {
  const { type, isStep, policies, findProposer } = definition;
  // `RecordBids` only carries out what two people have decided.
  const isCovered = isStep ? type !== 'RecordBids' : choosingCommands.includes(type);
  if (!isCovered) return definition;

  /** Refuses an officer with an interest, if an impartial one could send the command instead. */
  function leavesItToOthers(command: Command, state: object, known: AssociationLookups) {
    const interestRefusal = findInterests(command, state, known);
    const interest = interestRefusal(command.actor);
    if (!interest || findProposer?.(state, command.data) === command.actor) return undefined;
    const impartialOfficers = listOfficers(known, command.now).filter((officer) => !interestRefusal(officer));
    // The only impartial officer is needed for the approval, and so should not be the one who proposes.
    if (!isStep && impartialOfficers.length < 2) return undefined;
    const couldSendIt = (actor: PersonId) =>
      !firstRefusal(policies, { ...command, actor, isSecond: true }, state, known);
    return impartialOfficers.some(couldSendIt) ? interest : undefined;
  }

  return {
    ...definition,
    policies: [...policies, leavesItToOthers],
    decide(command: Command, state: object, known: AssociationLookups) {
      const isMarked = isStep && findInterests(command, state, known)(command.actor);
      return { ...(isMarked && byInterestedOfficer), ...definition.decide(command, state, known) };
    },
  };
}
