// Tries a decision without recording it, and finds the members who would gain by it: on their account, on their record
// of reliability, or by what is billed later. An officer may not decide alone on something by which their own firm
// gains, and `rule.ts` uses these results to enforce that. `known` has the streams that the command has looked up.
import { difference } from 'es-toolkit';
import {
  kindOfCategory,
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
import type { ReturnedGoods } from '../../kinds/bulk-purchase/events/schemas';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { findShortMembers, isReleased, participants } from '../../kinds/joint-sale/rules';
import type { Sale } from '../../kinds/joint-sale/state';
import type { SaleData } from '../../kinds/joint-sale/events';
import type { Round } from '../../kinds/order-round/state';
import type { Asset } from '../../kinds/shared-asset/state/asset';
import { translateToFacts } from '../facts';
import { hasRulesOf } from '../rules-version';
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

/** These post nothing and judge nobody. Bookings are frequent, and a trial would fold and translate each one twice. */
const eventsOfNewBooking = ['BookingRequested', 'BookingConfirmed', 'BookingHeld', 'WaitlistJoined'];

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
  if (decision.events.every(({ type }) => eventsOfNewBooking.includes(type))) return new Map();
  const { association } = command;
  // The trial simulates the decision in memory. It collects all events, and all postings to accounts.
  const trial = new Trial(known, followsAccounts(command, decision));
  trial.add(command, definition.stream(command), state, decision.events);
  const { events, obligations: postings } = trial;

  // An effect on a member's account replaces an effect on its later bills.
  const effects = new Map([...events.flatMap(effectsOnLaterBills), ...effectsOnAccounts(postings, association, known)]);
  const membersBilledTooLittle = events.flatMap((triedEvent) => findGainersByFirstBill(triedEvent, known));
  for (const id of membersBilledTooLittle) effects.set(id, { ...effects.get(id), isGain: true });
  const membersWithClearedRecord = events.flatMap(findClearedRecords);
  for (const id of membersWithClearedRecord) effects.set(id, { ...effects.get(id), isGain: true, clearsRecord: true });
  return effects;
}

/**
 * A credit note is assumed to favour all buyers. Once it changes bills, those show who really gains. A member that pays
 * its maximum price before and after gains nothing.
 */
export function withoutAssumedGains(effects: Effects): Effects {
  const changesBills = [...effects.values()].some(({ owed }) => owed);
  const isAssumed = ({ owed, clearsRecord }: Effect) => changesBills && !owed && !clearsRecord;
  return new Map([...effects].map(([id, effect]) => [id, isAssumed(effect) ? { isGain: false } : effect]));
}

/**
 * Whether the trial also simulates the accounts of suppliers and buyers. It always does, except when an audit repeats a
 * decision of release 0.6. That release did so only if the result of a lot raised the buyer's bill.
 */
function followsAccounts(command: Command, { events }: Decision): boolean {
  if (hasRulesOf(7, command)) return true;
  if (command.type !== 'RecordSaleLotResult') return false;
  return events.some(
    ({ type, data }) => type === 'SaleLotJudged' && (data as SaleData<'SaleLotJudged'>).difference.minor > 0,
  );
}

/**
 * Whether the posting credits a machine's owner with its part of a charge for using the machine, and is no reversal.
 * This credit does not count as a gain. Otherwise the return of a machine would wait for an approval, and so would the
 * next user. The member that used the machine sees its bill and can dispute it.
 */
const isOwnersEarning = ({ itemId, undoes }: Obligation): boolean =>
  chargeOfOwnersPart(itemId) !== undefined && undoes === undefined;

/** Adds up for each member what the postings would add to its debt. */
function effectsOnAccounts(postings: readonly Obligation[], association: AssociationId, known: Known): MemberEffect[] {
  const memberPostings = postings.filter((posting) => posting.party.kind === 'MEMBER' && !isOwnersEarning(posting));
  const accountStreamFor = (posting: Obligation) =>
    accountStream(association, posting.party.id, bookOfCommand(posting));
  // A posting without an amount cancels an earlier item. The amount has to be read from the member's account.
  const cancellations = memberPostings.filter(({ amount }) => !amount);
  const streams = cancellations.map(accountStreamFor);
  const accounts = lookUpFurther<AccountState>(known, Object.fromEntries(streams.map((stream) => [stream, stream])));

  function findPostedAmount(posting: Obligation): Money | undefined {
    if (posting.amount) return posting.amount;
    const account = accounts[accountStreamFor(posting)]?.state;
    return account?.status === 'OPEN' ? calculateAmountToCancel(account, posting) : undefined;
  }

  const debts = new Map<EnterpriseId, Money>();
  for (const posting of memberPostings) {
    const amount = findPostedAmount(posting);
    if (!amount) continue;
    const member = posting.party.id as EnterpriseId;
    const debtSoFar = debts.get(member)?.minor ?? 0;
    debts.set(member, money(debtSoFar + amount.minor, amount.currency));
  }
  return [...debts].map(([id, owed]) => [id, { isGain: owed.minor < 0, owed }]);
}

/** The members that delivered too little to a sale that has ended, and were not released from their promise. */
function findMissingDeliverers(sale: Partial<Sale>): EnterpriseId[] {
  const hasEndedWithContract = sale.ended && sale.contract && sale.status !== 'CANCELLED';
  if (!hasEndedWithContract) return [];
  const endedSale = sale as Sale;
  return findShortMembers(endedSale).filter((id) => !isReleased(endedSale, id));
}

/** Finds the members whose record of reliability would improve, because the event replaces a missed commitment. */
function findClearedRecords({ event, before, after }: TriedEvent): EnterpriseId[] {
  const facts = translateToFacts(before, event, after);
  // A sale states each member's result again whenever it changes, so its facts don't say what they replace.
  const isSale = kindOfCategory(parseStreamId(event.stream).category) === 'jointSale';
  const restatesResultsOfSale = isSale && facts.some(({ fact }) => fact === 'obligationDue');
  if (restatesResultsOfSale)
    return difference(findMissingDeliverers(before as Sale), findMissingDeliverers(after as Sale));
  const members: EnterpriseId[] = [];
  for (const fact of facts) {
    if (fact.fact !== 'obligationDischarged') continue;
    const replacesEarlierResult = fact.supersedes !== undefined;
    const isAtLeastPartlyKept = fact.outcome !== '0';
    if (replacesEarlierResult && isAtLeastPartlyKept) members.push(fact.enterprise);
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
 * - A supplier's credit note (an invoice with `credits`) favours all buyers, or those who gave goods back.
 * - A new date for a sale favours the members that have delivered too little.
 * - The withdrawal of a share in an asset favours the other shareholders.
 * - A new tariff favours the member that owns the asset.
 */
function effectsOnLaterBills({ event: { type, data }, before }: TriedEvent): MemberEffect[] {
  if (type.endsWith('InvoiceRecorded') && data['returned'])
    return listEffects(
      (data['returned'] as Pick<ReturnedGoods, 'enterpriseId'>[]).flatMap(({ enterpriseId }) => enterpriseId ?? []),
    );
  switch (type) {
    case 'InvoiceRecorded': {
      if (!data['credits']) return [];
      const buyers = (before as Purchase).confirmation?.shares.keys() ?? [];
      return listEffects(buyers);
    }
    case 'HandOutApproved':
      return effectsOfHandOut(before as Purchase);
    case 'RoundInvoiceRecorded':
      return data['credits'] ? listEffects((before as Round).baskets.keys()) : [];
    case 'SaleDateMoved': {
      const membersBehind = new Set(findShortMembers(before as Sale));
      return listEffects(participants(before as Sale), (id) => membersBehind.has(id));
    }
    case 'ShareWithdrawn': {
      const sharesByMember = [...(before as Asset).shares];
      const shareholders = sharesByMember.filter(([, shareCount]) => shareCount !== 0).map(([member]) => member);
      return listEffects(shareholders, (id) => id !== data['enterpriseId']);
    }
    case 'TariffSet': {
      const { enterpriseId: ownerId } = (before as Asset).owner;
      return listEffects(ownerId ? [ownerId] : []);
    }
    default:
      return [];
  }
}
