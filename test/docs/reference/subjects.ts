// The pages of the reference, in their order.
import { lowerCase, upperFirst } from 'es-toolkit';

/** Each lists modules of the API, categories of streams, or types. One that is not listed gets a page of its own. */
const contents: Readonly<Record<string, string>> = {
  'Members, people and suppliers': 'parties association enterprise person supplier network lists queries node',
  'Sign-in and messages': 'signIn sessions messages notices push',
  'Tasks and approvals': 'jointActions proposals proposal live',
  'Order rounds': 'orderRound supplyAgreement priceList',
  'Bulk purchases': 'bulkPurchase tender',
  'Shared equipment': 'sharedAsset booking bookingSeries calendarFeed',
  'Bills, payments and books': 'accounts account accountItem invoices memberInvoice billingDetails papers',
  'Dues and financial years': 'duesAndOpeningLists batch financialYears',
  'Raising and sharing out money': 'funding sharingOut',
  Disputes: 'dispute',
  Consortia: 'consortium meeting rulePack',
  'Joint sales': 'jointSale',
  Campaigns: 'campaign',
  'Past actions': 'recordedAction',
  Suggestions: 'suggestions suggestion',
  'Quality marks': 'qualityMark',
  'Cluster programmes': 'programme cluster',
  'Savings and reliability': 'indicators lenderRecord paymentRecord',
  Audits: 'audit findings finding logExport',
  'Moving and closing': 'leaving archive',
  'Programs and operators': 'eventFeed programKeys operations',
};

export const subjects = Object.keys(contents);

export const subjectOf = (name: string): string =>
  subjects.find((subject) => contents[subject]!.split(' ').includes(name)) ?? upperFirst(lowerCase(name));
