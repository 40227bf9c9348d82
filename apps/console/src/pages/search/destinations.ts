// The pages and steps that the search finds, beside the entries of the navigation. Each has the title
// `search.to.<name>`, and the other words that people use for it in `search.words.<name>`.
import type { NameIn } from '@jointly/languages';
import type { Mutation } from '../../api/mutations';
import type { MemberVisit } from '../../visit';

type Role = NonNullable<MemberVisit['who']['me']>['roles'][number];

/** A `MEMBER` acts for a firm. A `FULL_AUDITOR` has a permit without limits. */
type User = Role | 'MEMBER' | 'FULL_AUDITOR' | 'ANYBODY';

export interface Destination {
  /** A step has the name of its mutation. A test then compares its users with the API's permissions. */
  readonly name: NameIn<'search.to'>;
  /** `{firm}` stands for the viewer's firm. */
  readonly path: string;
  /** The entry of the page's menu that is opened. */
  readonly form?: Mutation;
  readonly users: readonly User[];
  /** What the person has to choose on the page before they can take the step. */
  readonly pick?: NameIn<'search.pick'>;
  /** Whether each consortium has this page too, for its own officers. */
  readonly isInEachBook?: boolean;
}

const members: readonly User[] = ['MEMBER'];
const coordinators: readonly User[] = ['COORDINATOR'];
const proposers: readonly User[] = ['COORDINATOR', 'COMMISSION'];
const bookkeepers: readonly User[] = ['COORDINATOR', 'TREASURER'];
const readersOfBooks: readonly User[] = [...bookkeepers, 'FULL_AUDITOR'];
const readersOfLog: readonly User[] = [...bookkeepers, 'AUDITOR'];

const aboutMoney: readonly Destination[] = [
  { name: 'enterPayments', path: 'money/cash', users: bookkeepers },
  { name: 'bank', path: 'money/bank', users: bookkeepers, isInEachBook: true },
  { name: 'enterIncomeOrExpense', path: 'money/entry', users: bookkeepers, isInEachBook: true },
  { name: 'payTax', path: 'money/tax', users: bookkeepers, isInEachBook: true },
  { name: 'enterTransfer', path: 'money/transfer', users: bookkeepers, isInEachBook: true },
  { name: 'writeOff', path: 'money/receive', users: bookkeepers, pick: 'bill', isInEachBook: true },
  { name: 'refund', path: 'money/pay', users: bookkeepers, pick: 'payee', isInEachBook: true },
  { name: 'pay', path: 'money/pay', users: bookkeepers, pick: 'payee', isInEachBook: true },
  { name: 'receive', path: 'money/receive', users: readersOfBooks, isInEachBook: true },
  { name: 'reverseItem', path: 'money', users: bookkeepers, pick: 'entry', isInEachBook: true },
  { name: 'cashBook', path: 'money', users: readersOfBooks, isInEachBook: true },
  { name: 'payments', path: 'money/payments', users: readersOfBooks, isInEachBook: true },
  { name: 'proposeDues', path: 'money/charge-dues', users: bookkeepers, isInEachBook: true },
  { name: 'reverseBatch', path: 'money/dues', users: bookkeepers, pick: 'entry', isInEachBook: true },
  { name: 'proposeCharges', path: 'money/charge', users: bookkeepers, isInEachBook: true },
  { name: 'proposeOpeningList', path: 'money/opening', users: bookkeepers, isInEachBook: true },
  { name: 'closeYear', path: 'money/close-year', users: bookkeepers, isInEachBook: true },
  { name: 'reopenYear', path: 'money/statement', users: bookkeepers, pick: 'year', isInEachBook: true },
  { name: 'statement', path: 'money/statement', users: readersOfBooks, isInEachBook: true },
  { name: 'journal', path: 'money/journal', users: readersOfBooks, isInEachBook: true },
  { name: 'setBankAccount', path: 'money/bank-accounts', users: bookkeepers, isInEachBook: true },
  { name: 'setCategory', path: 'money/categories', users: bookkeepers, isInEachBook: true },
  { name: 'setAccountNumbers', path: 'money/account-numbers', users: bookkeepers, isInEachBook: true },
  { name: 'proposePaymentAccount', path: 'money/details', users: bookkeepers },
  { name: 'invoices', path: 'invoices', users: bookkeepers },
  { name: 'setSellerDetails', path: 'invoices/details', users: bookkeepers },
  { name: 'statements', path: 'print/statements/all', users: bookkeepers },
  { name: 'complaints', path: 'disputes', users: bookkeepers },
  { name: 'ownAccount', path: 'money', users: members },
  { name: 'reportPayment', path: 'money', users: members, pick: 'bill' },
  { name: 'openDispute', path: 'money', users: members, pick: 'bill' },
  { name: 'ownInvoices', path: 'invoices', users: members },
  { name: 'benefits', path: 'benefits', users: members },
  { name: 'issuePaymentRecord', path: 'records/{firm}', users: members },
];

const aboutAssociation: readonly Destination[] = [
  { name: 'registerEnterprises', path: 'members/new', users: coordinators },
  { name: 'openJoinLink', path: 'members/invite', users: bookkeepers },
  { name: 'joinRequests', path: 'members/requests', users: bookkeepers },
  { name: 'importMembers', path: 'members/import', users: coordinators },
  { name: 'correctEntry', path: 'members', users: coordinators, pick: 'member' },
  { name: 'endMembership', path: 'members', users: coordinators, pick: 'member' },
  { name: 'joinEntries', path: 'members', users: coordinators, pick: 'member' },
  { name: 'eraseEntry', path: 'members', users: coordinators, pick: 'member' },
  { name: 'registerSupplier', path: 'members/suppliers', users: bookkeepers },
  { name: 'buyers', path: 'members/buyers', users: bookkeepers },
  { name: 'formNetwork', path: 'members/networks', users: coordinators },
  { name: 'grantRole', path: 'people', form: 'grantRole', users: coordinators },
  { name: 'revokeRole', path: 'people', users: coordinators, pick: 'row' },
  { name: 'renameAssociation', path: 'people/settings', users: coordinators, pick: 'menu' },
  { name: 'changeRules', path: 'people/settings', users: coordinators },
  { name: 'allowArchive', path: 'people/leaving', users: bookkeepers },
  { name: 'prepareSignInSheet', path: 'people/codes', users: bookkeepers },
  {
    name: 'reportLostPhone',
    path: 'people/lost-phone',
    users: [...bookkeepers, 'AWARD_COMMITTEE', 'VERIFIER', 'INSPECTOR', 'COMMISSION'],
  },
  { name: 'changeLanguage', path: 'people/messages', users: coordinators },
  { name: 'createProgramKey', path: 'people/keys', users: bookkeepers },
  { name: 'createCluster', path: 'people/clusters', users: coordinators },
  { name: 'ownDetails', path: 'people/me', users: ['ANYBODY'] },
  { name: 'devices', path: 'devices', users: ['ANYBODY'] },
  { name: 'inviteAuditor', path: 'audit/auditors/new', users: coordinators },
  { name: 'history', path: 'audit/history', users: readersOfLog },
  { name: 'findings', path: 'audit/findings', users: readersOfLog },
  { name: 'auditReport', path: 'audit/report', users: readersOfLog },
  { name: 'exportLog', path: 'audit/export', users: readersOfLog },
];

const aboutJointActions: readonly Destination[] = [
  { name: 'openOrderRound', path: 'rounds/prices', users: coordinators, pick: 'priceList', isInEachBook: true },
  { name: 'importPriceListFile', path: 'rounds/import', users: coordinators, isInEachBook: true },
  { name: 'proposePriceChange', path: 'rounds/prices', users: coordinators, pick: 'priceList', isInEachBook: true },
  { name: 'correctPriceAlone', path: 'rounds/prices', users: coordinators, pick: 'priceList', isInEachBook: true },
  { name: 'setBasket', path: 'rounds', users: members, pick: 'round' },
  { name: 'recordPhoneOrder', path: 'rounds', users: coordinators, pick: 'round' },
  { name: 'changeRoundDeadline', path: 'rounds', users: coordinators, pick: 'round' },
  { name: 'placeRoundOrder', path: 'rounds', users: coordinators, pick: 'round' },
  { name: 'recordRoundReceipt', path: 'rounds', users: ['COORDINATOR', 'INSPECTOR'], pick: 'round' },
  { name: 'recordRoundEmpties', path: 'rounds/empties', users: ['COORDINATOR', 'INSPECTOR'] },
  { name: 'recordRoundInvoice', path: 'rounds', users: ['TREASURER'], pick: 'round' },
  { name: 'returnInRound', path: 'rounds', users: ['TREASURER'], pick: 'round' },
  { name: 'ownBaskets', path: 'rounds/baskets', users: members },
  { name: 'pickup', path: 'rounds/pickup', users: [...bookkeepers, 'INSPECTOR'] },
  { name: 'suggestJointAction', path: 'suggestions/new', users: members },
  { name: 'suggestions', path: 'suggestions', users: [...members, ...bookkeepers] },
  { name: 'sendNotice', path: 'notice', users: bookkeepers },
  { name: 'roundCode', path: 'rounds', users: coordinators, pick: 'round' },
  { name: 'moveRoundBasket', path: 'rounds', users: bookkeepers, pick: 'round' },
  { name: 'cancelOrderRound', path: 'rounds', users: coordinators, pick: 'round' },
  { name: 'openBulkPurchase', path: 'purchases/new', users: proposers, isInEachBook: true },
  { name: 'registerDemand', path: 'purchases', users: members, pick: 'purchase' },
  { name: 'movePurchaseDates', path: 'purchases', users: coordinators, pick: 'purchase' },
  { name: 'declareBaseline', path: 'purchases', users: ['COORDINATOR', 'CDA'], pick: 'purchase' },
  { name: 'recordOffer', path: 'purchases', users: ['COORDINATOR', 'CDA'], pick: 'purchase' },
  { name: 'recordDelivery', path: 'purchases', users: ['COORDINATOR', 'CDA'], pick: 'purchase' },
  { name: 'inspectDelivery', path: 'purchases', users: ['INSPECTOR'], pick: 'purchase' },
  { name: 'recordInvoice', path: 'purchases', users: ['TREASURER'], pick: 'purchase' },
  { name: 'returnInPurchase', path: 'purchases', users: ['TREASURER'], pick: 'purchase' },
  { name: 'movePurchaseOrder', path: 'purchases', users: bookkeepers, pick: 'purchase' },
  { name: 'cancelBulkPurchase', path: 'purchases', users: coordinators, pick: 'purchase' },
  { name: 'openJointSale', path: 'sales/new', users: proposers, isInEachBook: true },
  { name: 'promiseToSell', path: 'sales', users: members, pick: 'sale' },
  { name: 'recordSaleDelivery', path: 'sales', users: ['COORDINATOR', 'INSPECTOR'], pick: 'sale' },
  { name: 'shareSaleProceeds', path: 'sales', users: bookkeepers, pick: 'sale' },
  { name: 'moveSalePromise', path: 'sales', users: bookkeepers, pick: 'sale' },
  { name: 'cancelJointSale', path: 'sales', users: coordinators, pick: 'sale' },
  { name: 'registerAsset', path: 'equipment/new', users: coordinators, isInEachBook: true },
  { name: 'requestBooking', path: 'equipment', users: members, pick: 'machine' },
  { name: 'reportBreakdown', path: 'equipment', users: members, pick: 'machine' },
  { name: 'scheduleMaintenance', path: 'equipment', users: coordinators, pick: 'machine' },
  { name: 'setTariff', path: 'equipment', users: coordinators, pick: 'machine' },
  { name: 'retireAsset', path: 'equipment', users: coordinators, pick: 'machine' },
  { name: 'openCampaign', path: 'campaigns/new', users: proposers, isInEachBook: true },
  { name: 'recordCampaignCost', path: 'campaigns', users: bookkeepers, pick: 'campaign' },
  { name: 'pledge', path: 'campaigns', users: members, pick: 'campaign' },
  { name: 'recordJointAction', path: 'recorded/new', users: bookkeepers },
  { name: 'splitExpense', path: 'splits/new', users: members },
  { name: 'importRecords', path: 'recorded/import', users: bookkeepers },
  { name: 'withdrawRecordedAction', path: 'recorded', users: bookkeepers, pick: 'record' },
  { name: 'markRepaid', path: 'money', users: members },
  { name: 'objectToRecordedAction', path: 'recorded', users: members, pick: 'record' },
  { name: 'proposeConsortium', path: 'consortia/new', users: proposers },
  { name: 'callMeeting', path: 'consortia', users: coordinators, pick: 'consortium' },
  { name: 'castBallot', path: 'consortia', users: members, pick: 'consortium' },
  { name: 'signStatutes', path: 'consortia', users: members, pick: 'consortium' },
  { name: 'setUpQualityMark', path: 'marks/new', users: coordinators },
  { name: 'applyForMark', path: 'marks', users: members, pick: 'mark' },
];

export const destinations = [...aboutMoney, ...aboutAssociation, ...aboutJointActions];
