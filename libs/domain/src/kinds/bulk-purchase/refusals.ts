import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

/**
 * The refusals about bulk purchases, by their codes. An entry is a message with `{placeholders}`, or a list that starts
 * with the message. The list may go on with the input field to correct, and with a remedy in capitals, such as 'WAIT'.
 */
export const purchaseRefusals = {
  PURCHASE_IS_OVER: 'This purchase is {status}, so nothing more can be done in it.',
  SHARES_ARE_BEING_TOLD: ['The members’ shares are still being recorded. Try again in a moment.', 'WAIT'],
  STALE_TERMS: [
    'The terms have changed; the current version is {version}. Read them and send this version.',
    'termsVersion',
    'REFRESH',
  ],
  GOODS_BY_HEAD: [
    'The cost of goods is shared by quantity. Choose UNIFORM_PRICE or PROPORTIONAL for GOODS.',
    'terms.allocation.GOODS',
  ],
  TOO_MANY_INVITED: [
    'A purchase can have {most} members at most. Open another purchase for the others.',
    'enterpriseIds',
  ],
  NOT_INVITED: ['The enterprise is not invited to this purchase. Ask a coordinator.', 'enterpriseId', 'ASK_SOMEBODY'],

  DEMAND_CLOSED: ['The demand is closed. The member can commit to a quantity once the award is approved.', 'WAIT'],
  DEMAND_IS_FIXED: [
    'Demand can’t open again, because bids or an award build on it. Move the deadline for commitments instead: invited members can commit without a demand.',
    'demandClosesAt',
  ],
  DEMAND_STILL_OPEN: 'Offers are for the pooled demand. Close the demand first.',
  DEMAND_STANDS: [
    'The enterprise takes part already. It can change or withdraw its demand while demand is open, decline once an offer is awarded, and withdraw its commitment until the deadline.',
    'enterpriseId',
    'REFRESH',
  ],
  NO_DEMAND: 'There is no demand under the current terms. A member can register or renew one while demand is open.',
  NOT_WHOLE_PACKS: 'The goods come in packages of {pack}. Take {less} or {more}.',
  MAXIMUM_BELOW_QUANTITY: ['The flexible maximum can’t be smaller than the quantity.', 'flexibleMaximum'],

  NAMED_TWICE: 'An enterprise is listed twice. Give one price for each enterprise.',
  BASIS_TAKEN: [
    'A baseline with the basis {basis} is verified already. Use that one, or correct it.',
    'baselineId',
    'REFRESH',
  ],
  BASELINES_ARE_FIXED:
    'No baseline can be added or removed any more, because an offer has been recorded. A verified one can be corrected.',
  NO_BASELINE: [
    'No baseline is verified yet. Ask a verifier to verify one before you record an offer.',
    'ASK_SOMEBODY',
  ],
  BASELINE_TOO_OLD: [
    'For the basis {basis}, the price may be at most {days} days older than the purchase. Get a newer price, or declare it as BENCHMARK.',
    'quotedAt',
  ],
  TIERS_NOT_ASCENDING: 'Each tier has to start at a larger quantity than the one before. Sort the tiers.',
  GOODS_ARE_NO_CHARGE: 'The price of the goods belongs into the tiers, not into the charges.',

  SEALED_BIDS_NEEDED: ['Purchases above {limit} need sealed bids here. Invite suppliers to bid.', 'supplierId'],
  BIDS_ARE_SEALED: ['Suppliers’ bids are sealed until {until}. After that, two people open them together.', 'WAIT'],
  PAPER_BID_WAITS: [
    'What was entered from a bid on paper waits for another person. Ask somebody to compare it with the paper.',
    'ASK_SOMEBODY',
  ],
  TOO_LITTLE_TIME_TO_BID:
    'An earlier deadline has to leave suppliers {days} days from its approval. Propose a later one.',
  BIDS_CLOSED: 'The deadline for bids has passed.',
  BID_IS_LATE: 'The deadline has passed. It is on record that you tried later, and this does not count.',
  BIDS_WERE_OPENED:
    'The bids were opened, so a new offer could undercut them. Award one of them, or wait until they expire.',
  OFFER_VOID: [
    'The terms have changed since this offer was made. Ask the supplier for a new offer.',
    'offerId',
    'ASK_SOMEBODY',
  ],
  NOT_THE_BEST_OFFER: [
    'Another offer costs less, with freight and all charges. Choose that one, or say why you choose this one.',
    'reason',
  ],
  ALREADY_AWARDED:
    'An offer has been awarded already, so no second one can be. Until the order, the deadline for commitments can move, and the minimum can fall while they are open. Other terms are fixed.',
  MEMBERS_ARE_COMMITTED:
    'Members are committed under these terms, so the terms can’t change. Award another offer, or call the purchase off and open a new one.',
  NOT_AWARDED: ['No award is approved, and none waits for a decision. Wait until an award is proposed.', 'WAIT'],

  PRICE_IS_KNOWN: 'This purchase has a known price. Correct the purchase as a whole, and have it approved.',
  GOODS_ARE_FIXED:
    'Members were invited, so the goods, their packages and the prepayment can’t change. Nor can the tax on top of their orders rise. Call the purchase off, and open another.',
  LARGEST_BELOW_SMALLEST: ['The smallest possible order is {least}. Allow at least that much.', 'maximumQuantity'],
  MAXIMUM_BELOW_PRICE: [
    'The smallest order costs {price} per unit with all charges. Raise the maximum price or the smallest quantity.',
    'maximumUnitPrice',
  ],
  ABOVE_LARGEST_QUANTITY:
    'At most {most} can be bought in this purchase. Order less, or ask a coordinator to raise the largest quantity.',

  NOT_COMMITTED: ['The enterprise has no commitment in this purchase.', 'enterpriseId', 'REFRESH'],
  COMMITMENTS_CLOSED: 'Commitments are closed. Nobody can join, commit or withdraw any more.',
  COMMITMENTS_STILL_OPEN: 'Commitments are still open. Record a new commitment, which replaces this one.',
  GOODS_HANDED_OUT: 'A hand-out says what members took, and their bills follow it. Correct the hand-out instead.',
  TAKES_PART_ALREADY: [
    'This member has a request or an order of its own. Correct the quantities of both members instead.',
    'enterpriseId',
  ],
  MORE_THAN_ORDERED: ['At most {most} can be moved. Move that much, and then correct the quantity.', 'quantity'],
  ONLY_WHOLE_ORDER_MOVES: ['Until the goods are ordered, only the whole quantity can be moved.', 'quantity'],
  MAXIMUM_BELOW_ORDER_PRICE: [
    'The goods were ordered at a higher price than this. The member has to agree to at least that price, with all charges.',
    'maximumLandedUnitPrice',
  ],
  HANDED_OUT_TO_OTHERS: [
    'Members would then take more than {most} together. First correct the hand-out to what the other members really took.',
    'quantity',
  ],
  BID_DEADLINE_MOVED_AGAIN: 'The deadline for bids has moved again. Tell the suppliers the present one.',
  HAS_ORDER_ALREADY: ['This member has an order. Record a hand-out to give it more of the goods.', 'enterpriseId'],
  MORE_THAN_LEFT_OVER: [
    'Only {most} is left over that nobody has ordered. To pass on goods that a member ordered, move that part of its order.',
    'quantity',
  ],
  MAXIMUM_BELOW_COST: [
    'These goods cost {cost} with all charges. The member has to agree to a price that covers this.',
    'maximumLandedUnitPrice',
  ],
  LAST_ORDER: [
    'This is the only order in the purchase. Move it to the right member, or call off the purchase.',
    'quantity',
  ],
  PREPAYMENT_OUT_OF_TIME: [
    'Members have to pay after commitments close, and more than {days} days before the last day of the order. Choose another day, or allow more days for the order.',
    'terms.prepayment.dueAt',
  ],
  PREPAYMENT_MISSING: [
    'Number of members that have not paid yet what was asked before the order: {members}. Record their payments or, after the last day to pay, leave these members out.',
    'WAIT',
  ],
  STILL_TIME_TO_PREPAY: ['Members can pay until {day}. Wait until then.', 'WAIT'],
  EVERYBODY_PREPAID: 'Every member has paid what was asked before the order. Nobody has to be left out.',
  PRICE_HAS_RISEN: [
    'Members were left out, and the price now exceeds the maximum of others. Wait for their answers until {day}.',
    'WAIT',
  ],
  NO_AWARD: ['There is no approved award yet, so the purchase can’t be confirmed.', 'WAIT'],
  THRESHOLD_NOT_MET: ['The commitments have not reached {quantity} and {members} members yet.', 'WAIT'],
  MINIMUM_ORDER_NOT_REACHED: ['The commitments have not reached the supplier’s minimum order.', 'WAIT'],
  ORDER_NOT_WHOLE_PACKS:
    'Members committed to {quantity}, but the supplier delivers packages of {pack}. Ask them to commit again in whole packages, or choose another offer.',
  DIRECT_AWARD_LIMIT_EXCEEDED:
    'The total is above {limit}, the limit for an award with one approval. Either members commit to less, or you call the purchase off and have a new one awarded with more approvals.',
  ALREADY_CONFIRMED: 'This purchase is confirmed already.',

  GOODS_ACCEPTED:
    'The purchase can’t be cancelled, because goods are accepted or invoiced. If the inspection or the invoice is wrong, withdraw it first.',
  NOT_ORDERED: 'Nothing has been ordered yet. Confirm the purchase first.',
  ABOVE_ACCEPTED: [
    'Together, members can take at most {most}. Members that are not listed count with their planned part. Check the quantities.',
    'members',
  ],
  HAND_OUT_WAITS: [
    'A hand-out waits for approval. Approve or reject it first, so that members get one correct bill.',
    'WAIT',
  ],
  ABOVE_TOLERANCE: [
    'This delivery would exceed the order and its tolerance. Check the quantity, or state how much of it is free.',
    'quantity',
  ],
  ALREADY_INSPECTED: [
    'This delivery is inspected already. An inspector can correct the inspection.',
    'deliveryId',
    'REFRESH',
  ],
  NOT_INSPECTED: ['This delivery is not inspected yet. Inspect it first.', 'deliveryId', 'REFRESH'],
  DELIVERY_ACCEPTED: [
    'Goods of this delivery were accepted, so it can’t be withdrawn. Ask an inspector to record that nothing was accepted.',
    'ASK_SOMEBODY',
  ],
  REASON_NEEDED: ['Say why goods were rejected.', 'rejectionReason'],
  UNINSPECTED_DELIVERY: ['A delivery is not inspected yet. Ask an inspector to inspect it first.', 'ASK_SOMEBODY'],
  DELIVERY_COMPLETE: 'The delivery is complete already. If more goods arrive, record them.',
  DELIVERY_INCOMPLETE: 'The delivery is not complete. Complete it before you hand out goods or share costs.',

  NOTHING_TO_ALLOCATE: 'No cost is left to decide on: every invoice is shared or waits for approval.',
  RESERVE_SHORT: [
    'This needs {excess}, but the association’s free reserve is {reserve}. If the association has more money that its books do not contain yet, enter it as a transfer from RESERVE to BANK. Otherwise, accept the rest as the association’s loss.',
    'asLoss',
  ],
  TOO_MANY_LINES: [
    'With this number of members, an invoice can have {most} lines at most. Combine some lines.',
    'lines',
  ],
  ABOVE_CONTRACT: [
    'The invoices exceed the price of the accepted goods at the awarded price. Record a credit note, correct an invoice, or ask a second person to approve it.',
    'purchaseId',
  ],
  NOT_AWARDED_GOODS: [
    'Only the awarded supplier can invoice goods. Other suppliers can invoice freight, duty and other charges.',
    'lines',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(purchaseRefusals);
