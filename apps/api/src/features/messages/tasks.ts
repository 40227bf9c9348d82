// What messages tell a person: their tasks, and what has happened to the members for which they act.
import { flatMapAsync } from 'es-toolkit';
import type { MessageInput, News } from '@jointly/console-contract';
import { mostInMessage, type Task } from '@jointly/domain';
import type { EnterpriseId, PersonId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { Viewer } from '../../core/rights/viewer';
import { toDo } from '../joint-actions/to-do.queries';
import type { ToDo } from '../joint-actions/tasks';
import { officersWhoMayDecide } from '../proposals/who-may-decide.fields';
import { loadReports } from '../sign-in/lost-phone.fields';
import { printedSignInLinks } from '../sign-in/printed-link.fields';
import { isReminderHeldBack } from './held-back';
import { newsOfPurchaseQuality, newsOfSaleQuality, newsOfSalesRules } from './news/edited-terms';
import { newsOfMarks } from './news/marks';
import { newsOfPlaces } from './news/places';
import { newsOfRoundPrices } from './news/round-prices';
import { newsOfPhoneOrders } from './news/phone-orders';
import { newsOfDismissedNotices, newsOfInvoices, newsOfPayments } from './news/money';
import type { FoundNews } from '../joint-actions/news';
import { newsOfFundings, newsOfFundingDeadlines, newsOfFundingTargets } from './news/fundings';
import { newsOfMendedOrders, newsOfMovedDates, newsOfPurchases } from './news/purchases';
import {
  newsOfCollection,
  newsOfHandOuts,
  newsOfMovedBaskets,
  newsOfOrders,
  newsOfRoundDeadlines,
  newsOfRounds,
} from './news/rounds';
import { newsOfChangedAgendas, newsOfMeetings, newsOfEditedQuestions, newsOfMovedMeetings } from './news/meetings';
import { newsOfConsortia, newsOfShares, newsOfStatutes } from './news/consortia';
import { newsOfSaleDates, newsOfSaleDeliveries, newsOfSales, newsOfSaleTerms } from './news/sales';
import { newsOfBookings, newsOfEnteredUses, newsOfRuns } from './news/bookings';

/** One thing that a message can tell. Its key begins with the id of what it is about. */
export interface Topic extends Task {
  readonly news?: FoundNews & News;
  readonly task?: MessageInput['tasks'][number];
  readonly lostPhone?: string;
  readonly printedLinkId?: string;
}

/** Everything that a person could be told now, the most important first. */
export async function topicsFor(person: PersonId, models: ReadModels): Promise<Topic[]> {
  const viewer = await Viewer.of(person, models);
  const ownEnterprises = await viewer.ownEnterprises();
  // Everybody is told of a lost phone while they can object.
  const reports = ownEnterprises.length > 0 || viewer.hasOfficeAnywhere ? await loadReports(models) : [];
  const lostPhones = reports
    .filter(({ status }) => status === 'CONFIRMED')
    .map(({ reportId }) => ({ key: reportId, dueAt: null, lostPhone: reportId }));
  const links = await printedSignInLinks.answer(viewer, {}, models);
  const printedLinks = links
    .filter(({ isNew }) => isNew)
    .map(({ id }) => ({ key: id, dueAt: null, printedLinkId: id }));
  const news = await findNewsTopics(ownEnterprises, viewer, models);
  const openTasks = await toDo.answer(viewer, {}, models);
  const tasks = await flatMapAsync(openTasks, (task) => toTopics(task, viewer, models));
  return [...lostPhones, ...printedLinks, ...news, ...tasks].slice(0, mostInMessage);
}

const joinKey = (...parts: readonly (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' ');

/** Orders by phone come first, since silence makes them binding and a short message names only the first things. */
const newsFinders = [
  newsOfPhoneOrders,
  newsOfRoundPrices,
  newsOfMendedOrders,
  newsOfMovedBaskets,
  newsOfPurchases,
  newsOfMovedDates,
  newsOfOrders,
  newsOfRoundDeadlines,
  newsOfSales,
  newsOfSaleDates,
  newsOfSaleTerms,
  newsOfSaleDeliveries,
  newsOfFundings,
  newsOfFundingDeadlines,
  newsOfFundingTargets,
  newsOfPurchaseQuality,
  newsOfSaleQuality,
  newsOfSalesRules,
  newsOfMeetings,
  newsOfEditedQuestions,
  newsOfMovedMeetings,
  newsOfChangedAgendas,
  newsOfConsortia,
  newsOfStatutes,
  newsOfShares,
  newsOfBookings,
  newsOfEnteredUses,
  newsOfRuns,
  newsOfRounds,
  newsOfHandOuts,
  newsOfCollection,
  newsOfPlaces,
  newsOfPayments,
  newsOfDismissedNotices,
  newsOfInvoices,
  newsOfMarks,
];

/** What has happened to these members. */
const findNewsTopics = (members: readonly EnterpriseId[], viewer: Viewer, models: ReadModels): Promise<Topic[]> =>
  flatMapAsync(newsFinders, (findNews) =>
    flatMapAsync(members, async (member) => {
      const memberNews = await findNews(member, models, viewer);
      return memberNews.map((news) => toNewsTopic(news, member));
    }),
  );

const toNewsTopic = ({ version, ...news }: FoundNews, enterpriseId: EnterpriseId): Topic => ({
  key: joinKey(news.subjectId, news.became, enterpriseId, version),
  dueAt: null,
  news: { ...news, enterpriseId },
});

/** Returns the topic of a task in a list. The list is empty if no message tells of the task. */
async function toTopics(waiting: ToDo, viewer: Viewer, models: ReadModels): Promise<Topic[]> {
  const { subjectId, command, enterpriseId, dueAt } = waiting;
  // A task without a command is a bill to pay.
  const [bill] = command === null ? await models.accounts.itemsById([subjectId]) : [];
  if (bill && (await isReminderHeldBack(bill, models))) return [];
  const decidesWithoutOffice = command === 'decide' && !viewer.hasOfficeAnywhere;
  const role = decidesWithoutOffice ? await findPartInDecision(subjectId, viewer, models) : 'OWN';
  if (role === 'NONE') return [];
  // A bill is named once more when it has become overdue.
  const isOverdue = bill !== undefined && dueAt !== null && dueAt <= models.clock.now();
  const key = joinKey(subjectId, command, enterpriseId, dueAt, isOverdue && 'overdue');
  return [{ key, dueAt, task: { subjectId, command, enterpriseId, standsIn: role === 'STANDS_IN' } }];
}

/**
 * Why a person without an office is told of a proposal. OWN: they are among its deciders, such as the custodian of its
 * asset. STANDS_IN: no officer can decide. NONE: others decide, so the person is not told.
 */
async function findPartInDecision(
  proposalId: string,
  viewer: Viewer,
  models: ReadModels,
): Promise<'OWN' | 'STANDS_IN' | 'NONE'> {
  const [proposal] = await models.proposals.byIds([proposalId]);
  const officers = proposal ? await officersWhoMayDecide(proposal, viewer, models) : [];
  if (officers.includes(viewer.person)) return 'OWN';
  return officers.length === 0 ? 'STANDS_IN' : 'NONE';
}
