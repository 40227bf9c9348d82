// Tries a decision without recording it, and finds the members who would gain by it: on their account, on their record
// of reliability, or by what is billed later.
import { difference } from 'es-toolkit';
import {
  lookUpFurther,
  money,
  parseStreamId,
  type AssociationId,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import type { AnyCommandDefinition, Command, Decision } from '@jointly/kernel';
import { calculateAmountToCancel } from '../../accounts/rules/corrections';
import type { Obligation } from '../../accounts/rules/obligation';
import type { AccountState } from '../../accounts/state/account';
import { chargeOfOwnersPart } from '../../accounts/state/item-ids';
import { bookOfCommand } from '../../framework/lookups';
import { accountStream } from '../../framework/streams';
import { afterHandOut, membersChangedBy } from '../../kinds/bulk-purchase/hand-out/rules';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { findShortMembers, isReleased, participants } from '../../kinds/joint-sale/rules';
import type { Sale } from '../../kinds/joint-sale/state';
import type { Round } from '../../kinds/order-round/state';
import type { Asset } from '../../kinds/shared-asset/state/asset';
import { translateToFacts } from '../facts';
import { findGainersByFirstBill } from './first-bills';
import { Trial, type Known, type TriedEvent } from './trial';

/** What a decision means for one of the members that it concerns. */
export interface Effect {
  readonly isGain: boolean;
  /** What would be added to its debt. It is negative if the member would owe less, or be owed more. */
  readonly owed?: Money;
  /** Set if a missed commitment would no longer count. */
  readonly clearsRecord?: true;
}
export type Effects = ReadonlyMap<EnterpriseId, Effect>;
type MemberEffect = readonly [EnterpriseId, Effect];

/**
 * Returns the effects on each member of a command's decision, and of all commands that would follow from it.
 * @throws LookupsMissing if a stream is needed that is not loaded yet
 */
export function tryOut(
  definition: AnyCommandDefinition,
  command: Command,
  state: unknown,
  known: Known,
  decision: Decision,
): Effects {
  const { association } = command;
  const { events, obligations } = new Trial(known).add(command, definition.stream(command), state, decision.events);
  const effects = new Map([
    ...events.flatMap(effectsOnLaterBills),
    ...effectsOnAccounts(obligations, association, known),
  ]);
  for (const id of events.flatMap((triedEvent) => findGainersByFirstBill(triedEvent, known)))
    effects.set(id, { ...effects.get(id), isGain: true });
  for (const id of events.flatMap(findClearedRecords))
    effects.set(id, { ...effects.get(id), isGain: true, clearsRecord: true });
  return effects;
}

/**
 * Whether the members share the gain: at least two members gain, and they are the majority of the members concerned.
 * For example, when one member takes more goods, all the others pay less.
 */
export function isShared(effects: Effects): boolean {
  const gainerCount = [...effects.values()].filter(({ isGain }) => isGain).length;
  return gainerCount > 1 && gainerCount > effects.size - gainerCount;
}

/**
 * Whether the posting credits a machine's owner with its part of a charge for using the machine, and is no reversal.
 * This credit does not count as a gain. Otherwise the return of a machine would wait for an approval, and so would the
 * next user. The member that used the machine sees its bill and can dispute it.
 */
const isOwnersFirstPart = ({ itemId, undoes }: Obligation): boolean =>
  chargeOfOwnersPart(itemId) !== undefined && undoes === undefined;

/** Adds up for each member what the postings would add to its debt. */
function effectsOnAccounts(postings: readonly Obligation[], association: AssociationId, known: Known): MemberEffect[] {
  const obligations = postings.filter((posting) => posting.party.kind === 'MEMBER' && !isOwnersFirstPart(posting));
  const accountStreamFor = (obligation: Obligation) =>
    accountStream(association, obligation.party.id, bookOfCommand(obligation));
  // A posting without an amount cancels an earlier item. The amount has to be read from the member's account.
  const streams = obligations.filter(({ amount }) => !amount).map(accountStreamFor);
  const accounts = lookUpFurther<AccountState>(known, Object.fromEntries(streams.map((stream) => [stream, stream])));
  const debts = new Map<EnterpriseId, Money>();
  for (const obligation of obligations) {
    const account = accounts[accountStreamFor(obligation)]?.state;
    const owed =
      obligation.amount ?? (account?.status === 'OPEN' ? calculateAmountToCancel(account, obligation) : undefined);
    const id = obligation.party.id as EnterpriseId;
    if (owed) debts.set(id, money((debts.get(id)?.minor ?? 0) + owed.minor, owed.currency));
  }
  return [...debts].map(([id, owed]) => [id, { isGain: owed.minor < 0, owed }]);
}

/** The members that delivered too little to a sale that has ended, and were not released from their promise. */
const findMissingDeliverers = (sale: Partial<Sale>): EnterpriseId[] =>
  sale.ended && sale.contract && sale.status !== 'CANCELLED'
    ? findShortMembers(sale as Sale).filter((id) => !isReleased(sale as Sale, id))
    : [];

/** Finds the members whose record of reliability would improve, because the event replaces a missed commitment. */
function findClearedRecords({ event, before, after }: TriedEvent): EnterpriseId[] {
  const facts = translateToFacts(before, event, after);
  // A sale states each member's result again whenever it changes, so its facts don't say what they replace.
  if (parseStreamId(event.stream).category === 'jointSale' && facts.some(({ fact }) => fact === 'obligationDue'))
    return difference(findMissingDeliverers(before as Sale), findMissingDeliverers(after as Sale));
  const members: EnterpriseId[] = [];
  for (const fact of facts) {
    // `supersedes` names the earlier result that the fact replaces. The outcome '0' means that nothing was kept.
    if (fact.fact === 'obligationDischarged' && fact.supersedes !== undefined && fact.outcome !== '0')
      members.push(fact.enterprise);
  }
  return members;
}

/** One effect for each member that is concerned. `gains` says which of them gain; by default, all do. */
const listEffects = (
  members: Iterable<EnterpriseId>,
  gains: (member: EnterpriseId) => boolean = () => true,
): MemberEffect[] => [...members].map((id) => [id, { isGain: gains(id) }]);

/** Returns the effects of approving a hand-out of goods. A member that took less gains: its bill is lower. */
function effectsOfHandOut(purchase: Purchase): MemberEffect[] {
  if (!purchase.recordedHandOut) return [];
  const { taken: takenQuantities } = purchase.recordedHandOut;
  const acceptedQuantity = ({ accepted }: Pick<Purchase, 'accepted'>, id: EnterpriseId) =>
    Number(accepted?.get(id)?.value ?? 0);
  const after = afterHandOut(purchase, takenQuantities);
  return listEffects(
    membersChangedBy(purchase, takenQuantities),
    (id) => acceptedQuantity(after, id) < acceptedQuantity(purchase, id),
  );
}

/**
 * Returns the effects of events that post nothing yet, but change what will be billed, paid or demanded:
 * - A supplier's credit note (an invoice with `credits`) favours all buyers.
 * - A new date for a sale favours the members that have delivered too little.
 * - The withdrawal of a share in an asset favours the other shareholders.
 * - A new tariff favours the member that owns the asset.
 */
function effectsOnLaterBills({ event: { type, data }, before }: TriedEvent): MemberEffect[] {
  switch (type) {
    case 'InvoiceRecorded':
      return data['credits'] ? listEffects((before as Purchase).confirmation?.shares.keys() ?? []) : [];
    case 'HandOutApproved':
      return effectsOfHandOut(before as Purchase);
    case 'RoundInvoiceRecorded':
      return data['credits'] ? listEffects((before as Round).baskets.keys()) : [];
    case 'SaleDateMoved': {
      const membersBehind = new Set(findShortMembers(before as Sale));
      return listEffects(participants(before as Sale), (id) => membersBehind.has(id));
    }
    case 'ShareWithdrawn':
      return listEffects((before as Asset).shares.filter(Boolean).keys(), (id) => id !== data['enterpriseId']);
    case 'TariffSet': {
      const { enterpriseId: ownerId } = (before as Asset).owner;
      return listEffects(ownerId ? [ownerId] : []);
    }
    default:
      return [];
  }
}
