// Lists the functions that find news, each with what it searches.
import type { ReadModels } from '@jointly/installation';
import { localDay } from '@jointly/kernel';
import { startOfNews, type FindNews } from '../../joint-actions/news';
import { newsOfPurchaseQuality, newsOfSaleQuality, newsOfSalesRules, newsOfFairs } from './edited-terms';
import { newsOfMarks } from './marks';
import { newsOfPlaces } from './places';
import {
  newsOfObjections,
  newsOfRecords,
  newsOfRejectedSplits,
  newsOfReminders,
  newsOfUndoneRepayments,
} from './records';
import { newsOfRoundPrices } from './round-prices';
import { newsOfPhoneOrders } from './phone-orders';
import { newsOfDismissedNotices, newsOfInvoices, newsOfPayments } from './money';
import { newsOfFundings, newsOfFundingDeadlines, newsOfFundingTargets } from './fundings';
import { newsOfMendedOrders, newsOfMovedDates, newsOfPurchases } from './purchases';
import {
  newsOfCollection,
  newsOfHandOuts,
  newsOfMovedBaskets,
  newsOfOrders,
  newsOfRoundDeadlines,
  newsOfRounds,
} from './rounds';
import { newsOfChangedAgendas, newsOfMeetings, newsOfEditedQuestions, newsOfMovedMeetings } from './meetings';
import { newsOfConsortia, newsOfShares, newsOfStatutes } from './consortia';
import { newsOfSaleDates, newsOfSaleDeliveries, newsOfSales, newsOfSaleTerms, newsOfSaleWeights } from './sales';
import { newsOfBookings, newsOfEnteredUses, newsOfRuns } from './bookings';

const firstOnly = { first: 1 };

/** Reads at least one of each kind of thing that news can be about, if the association has any. */
async function sampleSubjects(models: ReadModels) {
  const start = startOfNews(models);
  return {
    phoneOrders: await models.proposals.recentPhoneOrders(localDay(start, 'UTC')),
    endedFundings: await models.fundings.endedSince(start),
    openFundings: await models.fundings.open(),
    meetings: await models.consortia.meetingsEndingAfter(start),
    purchases: (await models.bulkPurchases.actions(firstOnly)).entries,
    rounds: (await models.orderRounds.rounds(firstOnly)).entries,
    sales: (await models.jointSales.sales(firstOnly)).entries,
    campaigns: (await models.campaigns.campaigns(firstOnly)).entries,
    consortia: (await models.consortia.newest(firstOnly)).entries,
    assets: (await models.sharedAssets.assets(firstOnly)).entries,
    marks: (await models.qualityMarks.marks(firstOnly)).entries,
    records: (await models.recordedActions.records(firstOnly)).entries,
    items: (await models.accounts.items(firstOnly)).entries,
  };
}

type Subjects = keyof Awaited<ReturnType<typeof sampleSubjects>>;

/**
 * The functions that find news, in the order in which a message names the news. A short message has room only for the
 * first topics. Orders by phone come first, since such an order becomes binding unless the member objects.
 */
const newsFinders: readonly (readonly [FindNews, Subjects?])[] = [
  [newsOfPhoneOrders, 'phoneOrders'],
  [newsOfRoundPrices, 'rounds'],
  [newsOfMendedOrders, 'purchases'],
  [newsOfMovedBaskets, 'rounds'],
  [newsOfPurchases, 'purchases'],
  [newsOfMovedDates, 'purchases'],
  [newsOfOrders, 'rounds'],
  [newsOfRoundDeadlines, 'rounds'],
  [newsOfSales, 'sales'],
  [newsOfSaleDates, 'sales'],
  [newsOfSaleTerms, 'sales'],
  [newsOfSaleWeights, 'sales'],
  [newsOfSaleDeliveries, 'sales'],
  [newsOfFairs, 'campaigns'],
  [newsOfFundings, 'endedFundings'],
  [newsOfFundingDeadlines, 'openFundings'],
  [newsOfFundingTargets, 'openFundings'],
  [newsOfPurchaseQuality, 'purchases'],
  [newsOfSaleQuality, 'sales'],
  [newsOfSalesRules, 'campaigns'],
  [newsOfMeetings, 'meetings'],
  [newsOfEditedQuestions, 'meetings'],
  [newsOfMovedMeetings, 'meetings'],
  [newsOfChangedAgendas, 'meetings'],
  [newsOfConsortia, 'consortia'],
  [newsOfStatutes, 'consortia'],
  [newsOfShares, 'consortia'],
  [newsOfBookings, 'assets'],
  [newsOfEnteredUses, 'assets'],
  [newsOfRuns, 'assets'],
  [newsOfRounds, 'rounds'],
  [newsOfHandOuts, 'rounds'],
  [newsOfCollection, 'rounds'],
  [newsOfPlaces, 'rounds'],
  [newsOfPayments, 'items'],
  [newsOfDismissedNotices, 'items'],
  [newsOfInvoices],
  [newsOfMarks, 'marks'],
  [newsOfRecords, 'records'],
  [newsOfRejectedSplits, 'records'],
  [newsOfUndoneRepayments, 'records'],
  [newsOfObjections, 'records'],
  [newsOfReminders, 'records'],
];

/** Leaves out the finders that have nothing to search. It is asked once for a group of people. */
export async function chooseNewsFinders(models: ReadModels): Promise<FindNews[]> {
  const samples = await sampleSubjects(models);
  return newsFinders.filter(([, subjects]) => !subjects || samples[subjects].length > 0).map(([find]) => find);
}
