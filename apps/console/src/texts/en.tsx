import { money } from '../pages/account/en';
import { purchase } from '../pages/bulk-purchase/en';
import { campaign } from '../pages/campaign/en';
import { dispute } from '../pages/dispute/en';
import { equipment } from '../pages/shared-asset/en';
import { meeting } from '../pages/consortium/en';
import { sale } from '../pages/joint-sale/en';
import { mark } from '../pages/quality-mark/en';
import { programme } from '../pages/programme/en';
import { results } from '../pages/results/en';
import { tender } from '../pages/tender/en';
import { enter, people } from '../pages/parties/en';
import { refusalIn } from './refusals';
import { englishPlural as s } from './plural';

export const en = {
  itself: 'English',
  locale: 'en-GB',
  toPage: 'Skip to the content',
  main: 'Main',
  tabs: { home: 'Home', purchases: 'Purchases', equipment: 'Equipment', money: 'Money' },
  roles: {
    COORDINATOR: 'coordinator',
    TREASURER: 'treasurer',
    INSPECTOR: 'inspector',
    VERIFIER: 'verifier',
    MEDIATOR: 'mediator',
    AWARD_COMMITTEE: 'award committee',
    COMMISSION: 'commission',
    CDA: 'development agent',
    AUDITOR: 'auditor',
    PROGRAMME: 'programme',
  },
  leave: 'Sign out',
  leaveAll: 'Sign out everywhere',
  notThere: 'There is nothing here that you may see',
  noRole: 'You have no role in this association at present. Please ask a coordinator.',
  erased: '(name erased)',
  writeDown: 'Save',
  asWhom: 'As whom',
  reason: 'Why',
  download: 'Save this list:',
  asOf: (day: string, time: string) => `No connection. This is how it was on ${day} at ${time}.`,
  daysLeft: (days: number) => (days < 0 ? 'deadline passed' : days === 0 ? 'last day' : `${days} day${s(days)} left`),
  perUnit: (currency: string, unit: string) => `${currency} a ${unit}`,
  /**
   * The API gives its reasons in English. They are replaced here if they name fields of the API, since pages do not show
   * these names.
   */
  refusal: refusalIn({
    CHANGED_SINCE:
      'Nothing was sent: the quantity had changed. This is the price for the new one. Press the button again if you agree.',
    MORE_THAN_OWED: 'This is {more} more than {who} owes. Is it right? Nothing is saved yet.',
    GRAPHQL_VALIDATION_FAILED: 'Something is missing, or is no number. Look at each field.',
    NO_AGENDA: 'Choose at least one question to decide on.',
    WRONG_MOTION: 'Something is missing for a question that is ticked. Fill it in.',
  }),

  money,

  day: {
    title: 'My day',
    others: 'Waits for others',
    nothing: 'Nothing waits for others',
    since: (day: string) => `since ${day}`,
    tasks: (count: number) => (count === 0 ? 'Nothing waits for you' : `${count} task${s(count)} for you`),
    another: 'Sign in to another association',
    totals: 'Totals of a quarter',
    quarter: 'A day in the quarter',
    rate: (one: string, other: string) => `1 ${one} in ${other}`,
    noTotals: 'There are no totals. The quarter has to be over, and at least three members must have taken part.',
  },

  /** Proposals by their kind. WORD is what a member said on a signed paper. */
  decide: {
    title: {
      AWARD: 'Take this offer?',
      BASELINE: 'Is this what it costs alone?',
      BOOKING: 'Accept this booking?',
      MARK: 'Decide this about the quality mark?',
      BUDGET: 'Approve this budget?',
      DISPUTE: 'Is this how the dispute ends?',
      GAIN: 'Is this what they gained?',
      COST: 'Is this what it cost?',
      INVOICE: 'This invoice is not what was agreed. Pay it anyway?',
      PAYMENT: 'Is this payment right?',
      PAYMENT_ACCOUNT: 'Do members pay to this account?',
      STAGE: 'Has the cluster reached this stage?',
      SURPLUS: 'Share this out?',
      TENDER: 'Invite these suppliers to bid?',
      RULES: 'Ask for sealed bids only above this amount? Zero means never.',
      SIGN_IN: 'Hand out these codes?',
      VOTE_COUNT: 'Is this how they voted?',
      ROLE: 'May they have this role?',
      CONTACT: 'Is this their number or address?',
      LOGIN: 'Change how they sign in?',
      MANDATE: 'May they speak for this firm?',
      NETWORK: 'Is this how the network decided?',
      WORD: 'Is this what the paper says?',
    },
    yes: {
      AWARD: 'Take it',
      BASELINE: 'It is',
      BOOKING: 'Accept it',
      MARK: 'Yes',
      BUDGET: 'Approve it',
      DISPUTE: 'It is',
      GAIN: 'It is',
      COST: 'It is',
      INVOICE: 'Pay it',
      PAYMENT: 'It is right',
      PAYMENT_ACCOUNT: 'They do',
      STAGE: 'It has',
      SURPLUS: 'Share it out',
      TENDER: 'Invite them',
      RULES: 'Yes',
      SIGN_IN: 'Hand them out',
      VOTE_COUNT: 'It is',
      ROLE: 'They may',
      CONTACT: 'It is',
      LOGIN: 'Change it',
      MANDATE: 'They may',
      NETWORK: 'It is',
      WORD: 'It is',
    },
    /** What somebody may do for members. */
    scopes: { COMMIT: 'orders', BOOK: 'books', PLEDGE: 'promises money', VOTE: 'votes' },
    /** What was recorded from a paper, the outcome of a dispute, or a decision about the quality mark. */
    said: {
      MakeCommitment: 'buys',
      WithdrawFromPurchase: 'takes its order back',
      PromiseToSell: 'promises',
      RecordSaleDelivery: 'delivered',
      ExcuseSalePromise: 'lost its harvest',
      Pledge: 'gives money',
      WithdrawPledge: 'takes its pledge back',
      TransferShare: 'transfers its share',
      JoinRun: 'joins',
      RequestBooking: 'books',
      RequestRecurringBooking: 'books regularly',
      ConfirmBooking: 'takes its booking',
      CorrectUse: 'had the machine at another time',
      AgreeToShareTransfer: 'agrees to the sale',
      LeaveConsortium: 'leaves',
      SignStatutes: 'signed the statutes',
      GiveProxy: 'lets somebody vote for it',
      CastBallot: 'voted',
      CORRECTED: 'instead',
      EXCUSED: 'was not at fault',
      STANDS: 'nothing changes',
      GRANT: 'give the mark',
      SUSPEND: 'suspend the mark',
      RESTORE: 'the mark is valid again',
      REVOKE: 'withdraw the mark',
    },
    no: 'No',
    atMost: (price: string) => `at most ${price}`,
    paper: 'Look at the paper',
    by: (name: string, day: string) => `${name} entered it on ${day}.`,
    /** For a correction: what it replaces. */
    replaced: {
      times: (times: string) => `Recorded now: ${times}.`,
      bill: (before: string, after: string) => `The bill changes from ${before} to ${after}.`,
    },
    rejectedPapers: 'Entered from a paper, and refused by a second person',
  },

  /** The page that explains what a member saved in a purchase. */
  why: {
    stayed: (firm: string) => `${firm} saved`,
    alone: 'Alone',
    paid: 'Paid',
    left: 'Saved',
    source: (amount: string, source: string, day: string) =>
      `${amount}. Source: ${source}, ${day}, before the first offer.`,
    verified: (name: string) => `Checked by ${name}.`,
    kinds: {
      GOODS: 'The goods',
      FREIGHT: 'Our part of the freight',
      DUTY: 'Our part of the customs duty',
      INSURANCE: 'Our part of the insurance',
      FEE: 'Our part of the fee',
      OTHER: 'Our part of other costs',
    },
  },

  sale,
  tender,

  equipment,

  meeting,

  dispute,

  results,

  programme,

  campaign,

  print: {
    column: { day: 'Day', what: 'What', action: 'Joint action', amount: 'Amount', balance: 'Balance', stage: 'Stage' },
    receipt: 'Receipt',
    statement: 'Statement of account',
    from: 'From',
    until: 'Until',
    these: 'Show these days',
    more: 'There is more than fits here. Choose fewer days.',
    signed: 'Signature of the person who led the meeting',
    seal: 'Keep this paper. With it, you can have it checked that nobody changed our records afterwards.',
    covers: (entry: string) => `This is number ${entry} in our records.`,
  },

  people,

  home: {
    nothing: 'Nothing to do',
    waits: 'Waits',
    look: 'Look at it',
    confirm: (count: number) => `Confirm ${count} payment${s(count)}`,
    takeBack: (count: number) => `Confirm that ${count} payment${s(count)} ${count === 1 ? 'is' : 'are'} taken back`,
    refund: (count: number) => `Pay ${count} refund${s(count)}`,
    pay: (amount: string) => `Pay ${amount}`,
    payTo: (amount: string, supplier: string) => `Pay ${amount} to ${supplier}`,
    how: 'See how',
    say: 'Say how much',
    price: 'See my price',
    enter: 'Enter what was paid',
    book: 'Confirm the booking',
    vote: 'Vote',
    saved: (firm: string) => `${firm} saved by acting together`,
    /** These are shown beside what was saved by buying, and never added to it. */
    brought: {
      HIRE_RATE: 'Saved by sharing instead of hiring:',
      GATE_PRICE: 'Gained by selling together:',
      CAMPAIGN_SALES: 'Sold because of joint campaigns, as we reported it:',
    },
    notYet: 'What we save is shown here after the first purchase',
    paid: 'paid',
    stayed: 'saved',
    nothingToPay: 'Nothing to pay',
    onTime: (kept: number, all: number) => `${kept} of ${all} payments on time.`,
  },

  mark,

  /** Sent to people by e-mail and telephone. The subject has no figures. */
  message: {
    subject: (association: string) => `${association}: something waits for you`,
    bill: 'Your bill',
    payTo: (supplier: string) => `Pay ${supplier}`,
    became: {
      GOES_AHEAD: 'It goes ahead',
      FAILED: 'It does not go ahead',
      CANCELLED: 'It was called off',
      PASSED: 'The vote passed',
      REJECTED: 'The vote did not pass',
      COUNTED: 'The votes are counted',
    },
    pay: 'Pay it',
    until: (day: string) => `until ${day}`,
    stop: 'No more messages',
    title: 'Messages',
    /** Each key names the channels that are switched off. */
    by: {
      'PHONE EMAIL': 'No more messages',
      EMAIL: 'Only by telephone',
      PHONE: 'Only by e-mail',
      '': 'By telephone or e-mail',
    },
    hour: 'Daily message at',
    enter: (association: string) => `Sign in to ${association}`,
  },

  enter,

  purchase,
};

/** The texts that every language must have. */
export type Texts = typeof en;
