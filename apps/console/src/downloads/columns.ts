// The columns of every download. Programs read these files, so a column keeps its place and its heading, and a new one
// comes last. The headings are the texts `downloads.<name>.<column>`, which no page shares.
import type { Translate, Values } from '@jointly/languages';

const savings = ['name', 'alone', 'together', 'saving'];
const byMember = ['member', 'alone', 'together', 'saving', 'rate'];
const results = ['action', 'alone', 'together', 'saving', 'unpaid', 'currency', 'basis', 'estimated', 'note'];
const participants = ['name', 'status', 'quantity', 'due'];
const articles = ['article', 'price', 'wanted', 'ordered'];
const cashBook = (...balances: string[]) => ['name', 'purpose', 'date', 'amount', ...balances, 'recorded', 'moved'];

/**
 * The names of the columns of each download, in their order. A key such as `baskets.missing` is a variant of the
 * download `baskets`, for another reader, filter or stage. A variant uses the same texts for its headings. Those texts
 * get the value `variant`, so that they can differ in wording.
 */
export const downloadColumns = {
  actions: ['title', 'opened', 'stage'],
  'actions.consortia': ['title', 'stage'],
  'actions.purchases': ['title', 'supplier', 'opened', 'stage'],
  ageing: ['name', 'notDue', 'upTo30Days', 'upTo60Days', 'upTo90Days', 'over90Days', 'total'],
  annualStatement: ['part', 'account', 'year', 'previous'],
  auditSavings: savings,
  'auditSavings.members': savings,
  baskets: ['member', 'status', 'goods', 'limit', 'mostToPay'],
  'baskets.missing': ['member', 'status'],
  'baskets.ordered': ['member', 'status', 'goods', 'billed'],
  batch: ['name', 'kind', 'amount', 'open'],
  bookings: ['time', 'member', 'status', 'cost'],
  capTable: ['member', 'shares'],
  cash: ['date', 'name', 'amount', 'status'],
  cashBook: cashBook('BANK', 'CASH', 'MOBILE'),
  'cashBook.BANK': cashBook('BANK'),
  'cashBook.CASH': cashBook('CASH'),
  'cashBook.MOBILE': cashBook('MOBILE'),
  clusters: ['name', 'stage', 'study', 'targets', 'behind'],
  comparison: ['list', 'goods', 'freight', 'total'],
  confirm: ['name', 'kind', 'date', 'reference', 'amount'],
  contributors: ['name', 'status', 'pledged', 'share'],
  costs: ['category', 'day', 'status', 'amount'],
  disputes: ['action', 'member', 'opened', 'reason', 'amount', 'status'],
  firms: ['member', 'jobs', 'women', 'young', 'sales', 'exports'],
  history: [
    'entry',
    'recorded',
    'dated',
    'kind',
    'action',
    'what',
    'amount',
    'currency',
    'recordedBy',
    'proposedBy',
    'approvedBy',
    'rejectedBy',
    'hashes',
    'type',
    'moved',
    'mentioned',
  ],
  holders: ['member', 'products', 'status', 'until'],
  invoices: ['number', 'member', 'action', 'issued', 'due', 'total'],
  'invoices.own': ['number', 'action', 'issued', 'due', 'total'],
  journal: ['entry', 'date', 'number', 'account', 'of', 'text', 'debit', 'credit', 'currency', 'belongsTo', 'recorded'],
  memberResults: ['member', 'actions', 'kept', 'due', 'saving', 'estimated'],
  members: ['name', 'number', 'village', 'person', 'phone'],
  money: ['name', 'receive', 'pay', 'due'],
  officers: ['name', 'role', 'phone'],
  onPaper: ['member', 'quantity', 'signature'],
  openItems: ['name', 'purpose', 'date', 'due', 'status', 'billed', 'paid', 'open', 'currency'],
  participants,
  'participants.shared': participants,
  pastActions: [
    'date',
    'kind',
    'title',
    'party',
    'reference',
    'member',
    'quantity',
    'unit',
    'amount',
    'alone',
    'costs',
  ],
  payments: ['date', 'name', 'kind', 'purpose', 'reference', 'amount', 'in', 'out', 'currency', 'status', 'recorded'],
  placeGoods: ['place', 'article', 'code', 'quantity', 'unit'],
  placeMembers: ['member', 'place', 'goods'],
  priceChanges: ['article', 'kind', 'before', 'after'],
  priceList: ['name', 'code', 'unit', 'case', 'tax', 'alone', 'price', 'limit'],
  purchaseOrder: ['article', 'code', 'quantity', 'cases', 'price', 'amount', 'unit', 'number'],
  readings: ['day', 'occasion', 'reading'],
  recordShares: [
    'date',
    'kind',
    'title',
    'party',
    'reference',
    'status',
    'settlement',
    'member',
    'quantity',
    'unit',
    'net',
    'tax',
    'share',
    'paid',
    'alone',
    'currency',
    'answer',
    'counts',
    'fee',
    'grant',
    'repaid',
    'offset',
    'open',
    'record',
  ],
  report: [
    'part',
    'name',
    'day',
    'start',
    'end',
    'target',
    'saved',
    'members',
    'women',
    'men',
    'under35',
    'firms',
    'firmsAtStart',
    'status',
  ],
  results,
  'results.sales': results,
  review: [
    'entry',
    'date',
    'recorded',
    'kind',
    'purpose',
    'amount',
    'marks',
    'repeats',
    'enteredBy',
    'approvedBy',
    'hashes',
    'sentence',
    'group',
    'routine',
    'moneyOut',
    'givenUp',
    'seen',
  ],
  reviewBaselines: ['what', 'alone', 'together', 'saving', 'mark'],
  reviewGaps: ['what', 'date', 'got', 'billed', 'unbilled', 'mark', 'members'],
  reviewMembers: ['member', 'got', 'billed', 'unbilled'],
  reviewPrices: ['member', 'what', 'quantity', 'unit', 'price', 'othersPrice', 'advantage', 'mark'],
  round: [...articles, 'amount'],
  'round.open': [...articles, 'amount'],
  'round.received': [...articles, 'received', 'taken', 'amount'],
  rounds: ['title', 'phase', 'closesAt', 'total'],
  saleShares: ['name', 'quantity', 'proceeds', 'costs', 'due', 'amount'],
  savings: byMember,
  'savings.sales': byMember,
  selection: ['name', 'score', 'chosen'],
  sellers: ['name', 'promised'],
  'sellers.contracted': ['name', 'status', 'promised', 'delivered'],
  statement: ['date', 'what', 'purpose', 'amount', 'balance', 'recorded', 'recovered'],
  suppliers: ['name', 'orders', 'onTime', 'accepted', 'priceHeld'],
  'suppliers.buyers': ['name'],
  // Gephi needs these headings in English, so they are the same in all languages.
  ties: ['source', 'target', 'type', 'weight', 'member', 'action'],
};

export type DownloadName = keyof typeof downloadColumns;

/**
 * Writes the heading of a column. It is empty for the first column of `report`, which has no heading.
 * @param values the values in the heading's text, such as `currency`
 */
export function writeHeading(t: Translate, download: DownloadName, column: string, values?: Values): string {
  const [name, variant = ''] = download.split('.');
  return t.optional(`downloads.${name}.${column}`, { variant, ...values }) ?? '';
}

/** Lists the headings of all columns of a download. */
export const listHeadings = (t: Translate, download: DownloadName, values?: Values): string[] =>
  downloadColumns[download].map((column) => writeHeading(t, download, column, values));
