import type { ComponentChildren } from 'preact';
import { englishPlural as s } from '../../texts/plural';
import { myOrder } from './my-order.en';
import { onPaper } from './paper.en';

/** How full the pool is, in the steps that the API shows. The step is 0 until the first one is published. */
const asked = (percent: number): string =>
  ({
    0: 'The quantity is not shown yet',
    25: 'A quarter is asked for',
    50: 'Half is asked for',
    75: 'Three quarters are asked for',
  })[percent] ?? 'Enough is asked for';

export const purchase = {
  stages: ['Needs', 'Offers', 'Buy', 'Deliver', 'Pay'],
  iTake: 'I buy',
  inPacks: (size: string) => `It comes in packages of ${size}.`,
  less: (step: string) => `${step} less`,
  more: (step: string) => `${step} more`,
  showPrice: 'Show my price',
  atMost: 'I pay at most',
  stays: (amount: ComponentChildren) => <>I save {amount}</>,
  priceInWords: (alone: string, together: string, saved: string) =>
    `Alone this costs ${alone}. Together I pay ${together} at most, and save ${saved}.`,
  everythingIn: (alone: string) => `Freight and fees are in it. Alone it costs ${alone}.`,
  prepaid: 'Paid before the order',
  payBefore: (share: string, day: string) => `Members pay ${share} of the cost by ${day}, before the order.`,
  paysBefore: (amount: string, day: string) =>
    `I pay ${amount} by ${day}, before the goods are ordered. It counts towards my bill. If I don’t buy in the end, I get it back.`,
  priceRose:
    'Some members did not pay, so the price has risen above what I agreed to. I can agree to the new price, or take my word back. If I do neither, I buy nothing and get back what I paid.',
  allPaid: 'Everything is paid',
  why: 'How this was calculated',
  pool: asked,
  poolInWords: (percent: number, goal: string, members: number) =>
    `${asked(percent)}. It goes ahead once ${members} members buy ${goal}.`,
  alone: 'alone',
  inSteps: (members: number) =>
    `It goes ahead once ${members} of us buy that much. The quantity is shown in steps, so that nobody sees what one firm buys.`,
  agree: 'What I agree to',
  terms: (of: {
    threshold: string;
    members: number;
    mine: string;
    price: string;
    unit: string;
    until: string;
    days: number;
  }) => [
    `If ${of.threshold} from ${of.members} members come together, I buy my ${of.mine}. If not, nobody buys and nobody pays.`,
    `I never pay more than ${of.price} a ${of.unit}, everything included. If it costs more, I don’t have to buy.`,
    `I pay for what was checked and accepted, within ${of.days} days of the bill.`,
    'If too little comes, everybody gets less by the same share.',
    `My order binds me after ${of.until}, or once the purchase is confirmed, if that is earlier.`,
  ],
  takeBack: 'Take it back',
  myOrder,
  notThisTime: 'Not this time',
  declined: 'My answer is saved: not this time.',
  declineReasons: {
    COST: 'The price',
    COORDINATION: 'Too much to organise',
    TRUST: 'I don’t trust it yet',
    CULTURE: 'I prefer to buy alone',
    ENFORCEMENT: 'Nobody would enforce it',
    OTHER: 'Something else',
  },
  untilClosed: (day: string) => (
    <>
      I can change this until <b>{day}</b>, or until the association takes no more answers, if that is earlier.
    </>
  ),
  untilConfirmed: (day: string) => (
    <>
      I can change this until <b>{day}</b>, or until the purchase is confirmed, if that is earlier.
    </>
  ),
  asked: (amount: string) => `I asked for ${amount}.`,
  committed: (amount: string) => `I buy ${amount}.`,
  ask: (firm: string) => `Ask for this much for ${firm}`,
  commit: (amount: string, firm: string) => `Buy ${amount} for ${firm}`,
  change: (amount: string, firm: string) => `Change to ${amount} for ${firm}`,
  none: 'Nothing was bought together yet.',
  past: 'Before',
  done: {
    title: 'This purchase is done.',
    saved: (amount: string) => `This purchase is done. Together, the members saved ${amount}.`,
  },
  ended: { CLOSED: 'done', FAILED: 'did not go ahead', CANCELLED: 'called off' },

  stillToCome: 'Still to come',
  andMembers: (count: number) => `and ${count} more member${s(count)}`,
  goesAheadHere: 'it goes ahead',
  committedBy: (count: number) => `ordered by ${count}`,
  askedNotCommitted: (amount: string) => `${amount} asked for, not ordered yet`,
  fillingInWords: (committed: string, asked: string, goal: string) =>
    `${committed} are ordered, ${asked} more are asked for. It goes ahead at ${goal}.`,
  lists: {
    noAnswer: (count: number) => `${count} no answer`,
    asked: (count: number) => `${count} asked`,
    declined: (count: number) => `${count} declined`,
    notCommitted: (count: number) => `${count} asked, not ordered yet`,
    committed: (count: number) => `${count} ordered`,
    shares: (count: number) => `What ${count} member${s(count)} get${count === 1 ? 's' : ''}`,
    received: (count: number) => `What ${count} member${s(count)} received`,
    unpaid: (count: number) => `${count} still to pay`,
    paid: (count: number) => `${count} paid`,
  },

  collect: 'Where and when members collect it',
  collectAt: 'Where to collect',
  presentPrice: (price: string) => `If all order what they asked for, it costs ${price}.`,
  onPaper,
  heldBack: {
    why: (members: number, quantity: string, tooLow: number, most: string) =>
      `${members} member${s(members)} ordered ${quantity}, but ${tooLow} of them pay${tooLow === 1 ? 's' : ''} at most ${most}. The price is higher, so their orders don’t count, and too little is left to go ahead.`,
    now: (price: string) =>
      `Ask them whether they agree to at most ${price}. Then enter their orders again, under “Answers from a meeting”.`,
    next: (price: string) =>
      `If they agree to at most ${price}, you can open the purchase again, and everybody orders once more.`,
  },
  aboveReserve: (excess: string, reserve: string) =>
    `The association would pay ${excess}. Its free reserve has ${reserve}. What the reserve does not cover is the association’s loss.`,
  next: 'Next',
  unconfirmed: (count: number) =>
    `${count} answer${s(count)} from a paper still wait${count === 1 ? 's' : ''} for a second person. If it goes ahead now, ${count === 1 ? 'this answer does' : 'these answers do'} not count.`,
  toInvite: (count: number) => `${count} member${s(count)} not invited yet`,
  firm: 'Member',
  takes: (unit: string) => `Buys, ${unit}`,
  most: (currencyPerUnit: string) => `At most, ${currencyPerUnit}`,
  from: (unit: string) => `From this quantity, ${unit}`,
  source: 'Where the price is from',
  quotedOn: 'Date of the price',
  paper: 'Photo or PDF of it',
  supplier: 'Supplier',
  offer: 'Offer',
  whyThis: 'Why, if another one costs less',
  conflict: {
    of: (name: string) => `${name} has an interest in a supplier, and has no part in the choice.`,
    end: 'That is not so, or not any more',
  },
  exchange: {
    pricesIn: 'Prices in',
    rate: (foreignCurrency: string, ownCurrency: string) => `1 ${foreignCurrency} costs, ${ownCurrency}`,
    source: 'Where the rate is from',
    on: 'Date of the rate',
    correct: 'Correct the rate',
  },
  freight: (currency: string) => `Freight, ${currency}`,
  goods: (currency: string) => `Goods, ${currency}`,
  expiresAt: 'Good until',
  came: (unit: string) => `Delivered, ${unit}`,
  noteNumber: 'Delivery note, number',
  accepted: (unit: string) => `Good, ${unit}`,
  rejected: (unit: string) => `Not good, ${unit}`,
  rejectionReasons: {
    DAMAGED: 'Damaged',
    WRONG_SPECIFICATION: 'Not what was ordered',
    QUALITY: 'Poor quality',
    SHORT_WEIGHT: 'Short weight',
    OTHER: 'Something else',
  },
  invoiceNumber: 'Invoice number',
  keepNumber: (number: string) =>
    `After a dispute, a member owes another amount for invoice ${number}, which was taken back. If this invoice replaces it, enter the same number, so that this amount still counts. If it has another number, the member can dispute the new bill.`,
  steps: {
    inviteEnterprises: { title: 'Invite members', go: 'Invite them' },
    registerSupplier: { title: 'Add a supplier', help: 'An offer is always from a supplier.' },
    closeDemand: {
      title: 'Take no more answers',
      go: 'Take no more answers',
      help: 'Members can’t say how much they need any more after that. It happens by itself on the last day.',
    },
    declareBaseline: {
      title: 'What it costs alone',
      help: 'What one member pays without the others, by quantity. Somebody else checks it, before any offer comes in.',
    },
    recordOffer: { title: 'Add an offer' },
    inviteSuppliers: {
      title: 'Ask suppliers for sealed bids',
      go: 'Prepare the invitation',
      help: 'For large purchases. Another person agrees, then each of you sends every supplier half of its link. Nobody reads a bid before two people open them.',
    },
    answerBidder: {
      title: 'Answer a supplier’s question',
      go: 'Tell all of them',
      help: 'All invited suppliers read it, without a name.',
    },
    recordLinksSent: {
      title: 'Send the suppliers their links',
      go: 'I sent them',
      help: 'The buttons beside their names open the message. Each supplier needs both halves of its link, from two people.',
    },
    remindSuppliers: {
      title: 'Remind the suppliers',
      go: 'I reminded them',
      help: 'The deadline is near. The buttons beside their names open the message.',
    },
    openBids: {
      title: 'Open the bids',
      go: 'Open them',
      help: 'It takes two people. The second one opens them all. If there are bids on paper, add them first: one person enters what the paper says, and another compares it.',
    },
    withdrawInvitation: { title: 'Withdraw the invitation', go: 'Withdraw it', help: 'Nobody ever reads the bids.' },
    awardDirectly: { title: 'Choose an offer', go: 'Propose it', help: 'It counts once somebody else agrees.' },
    withdrawAward: {
      title: 'The supplier will not deliver',
      go: 'Propose the next best offer',
      help: 'Members still buy, except those for whom the new price is too high.',
    },
    stateConflictOfInterest: {
      title: 'I have an interest in a supplier',
      go: 'Leave the choice to others',
      help: 'For example, a relative owns it. You can’t choose an offer here any more.',
    },
    confirmPurchase: {
      title: 'Confirm that it goes ahead',
      go: 'It goes ahead',
      help: 'Nobody can change the quantity any more after that.',
    },
    leaveOutUnpaid: {
      title: 'Leave out who has not paid',
      go: 'Leave them out',
      help: 'First look whether the bank’s list has all payments. Others can answer if this raises their price too much.',
    },
    cancelBulkPurchase: { title: 'Call it off', go: 'Call it off' },
    recordDelivery: { title: 'Delivery', help: 'Another person checks it then.' },
    inspectDelivery: { title: 'Check the delivery', go: 'Checked' },
    declareDeliveryComplete: {
      title: 'Nothing more will come',
      go: 'Nothing more will come',
      help: 'What came is shared.',
    },
    absorbExcessCost: {
      title: 'The invoice is above the members’ maximum prices',
      go: 'The association pays the rest',
      help: 'Members pay their maximum prices.',
    },
    recordInvoice: { title: 'The supplier’s invoice' },
    voidInvoice: { title: 'An invoice is wrong', go: 'Take it back', help: 'Nobody owes it any more.' },
  },
  offerCosts: {
    title: (quantity: string) => `What ${quantity} cost with freight and fees`,
    alone: 'If each member buys alone',
    tooLittle: 'Members want less than the smallest order',
    atHalf: (price: string) => `${price} for half of the quantity`,
    atDouble: (price: string) => `${price} for double the quantity`,
    // Takes the other supplier first. The result then takes the same values as `dearerThanAlone`.
    dearerThan: (other: string) => (chosen: string, more: string) =>
      `The offer of ${chosen} was proposed. It costs ${more} more than the offer of ${other}.`,
    dearerThanAlone: (chosen: string, more: string) =>
      `The offer of ${chosen} was proposed. It costs ${more} more than buying alone.`,
  },
  order: {
    title: (supplier: string) => `Send the order to ${supplier}`,
    help: 'The members can’t change their orders any more. Nothing goes to the supplier by itself: send this text.',
    text: 'The order',
    message: (supplier: string, association: string, goods: string) =>
      `Hello ${supplier}, ${association} orders:\n${goods}\nPlease confirm the order and say when you deliver.`,
  },
  record: {
    title: 'So far',
    from: (quantity: string) => `from ${quantity}`,
    invoice: (number: string) => `Invoice ${number}`,
    waits: 'waits for a second person',
    shared: 'shared among members',
    notShared: 'not shared yet',
    came: (day: string) => `Came ${day}`,
    accepted: (amount: string) => `${amount} good`,
    notInspected: 'not checked yet',
    ordered: (supplier: string) => `Order: ${supplier}`,
    awarded: (supplier: string) => `Chosen: ${supplier}`,
    proposed: (supplier: string) => `Proposed: ${supplier}`,
    offer: (supplier: string) => `Offer: ${supplier}`,
    until: (day: string) => `until ${day}`,
    baseline: { DECLARED: 'Not checked yet', VERIFIED: 'Checked' },
  },
  open: {
    title: 'Buy something together',
    name: 'Name',
    cluster: 'For which group',
    item: 'What, exactly',
    unit: 'Unit, such as kg',
    decimals: 'Quantities in steps of',
    least: 'It goes ahead from this quantity',
    packSize: 'Size of a package in the same unit, if there are packages',
    members: 'Members, at least',
    demandUntil: 'Members say how much until',
    commitUntil: 'They order until',
    payBefore: 'Members pay before the order',
    // Written as 1, the last key would come first.
    shares: { '': 'nothing', 0.25: 'a quarter', 0.5: 'half', '1.0': 'everything' },
    payBeforeUntil: 'They pay it until',
    go: 'Open it',
  },
};
