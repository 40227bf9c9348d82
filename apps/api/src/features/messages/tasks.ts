// What messages tell a person: their tasks, and what has happened to the members for which they act.
import { flatMapAsync } from 'es-toolkit';
import type { MessageInput, News } from '@jointly/console-contract';
import { mostInMessage, type Closing, type Task } from '@jointly/domain';
import { localDay, type EnterpriseId, type PersonId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { memberInvoices, standingAt } from '@jointly/read-models';
import { readModelNames } from '../../core/queries/query';
import { loadLeaving } from '../../core/queries/states';
import { Viewer } from '../../core/rights/viewer';
import { toDo } from '../joint-actions/to-do.queries';
import type { TaskSearch, ToDo } from '../joint-actions/tasks';
import { officersWhoMayDecide } from '../proposals/who-may-decide.fields';
import { addedDevices } from '../sign-in/added-devices.fields';
import { loadReports } from '../sign-in/lost-phone.fields';
import { printedSignInLinks } from '../sign-in/printed-link.fields';
import { isReminderHeldBack } from './held-back';
import type { FindNews, FoundNews } from '../joint-actions/news';

/**
 * One thing that a message can tell. Its key begins with the id of what it is about. Exactly one of the fields
 * below is set.
 */
export interface Topic extends Task {
  readonly news?: FoundNews & News;
  readonly task?: MessageInput['tasks'][number];
  /** The id of a report that somebody has lost their phone. */
  readonly lostPhone?: string;
  /** The id of a sign-in link that was newly printed. */
  readonly printedLinkId?: string;
  /** The session of a device that was newly added. */
  readonly addedDeviceId?: string;
  readonly isAboutClosing?: true;
}

/** Has a task worded as a reminder, if the person was told of it before. */
export const markIfRepeated = <Told extends Topic>(topic: Told, isRepeated: boolean): Told =>
  topic.task ? { ...topic, task: { ...topic.task, isRepeated } } : topic;

/** The first word of a topic's key is the id of what the topic is about. */
export function parseSubjectId(topicKey: string): string {
  const endOfId = topicKey.indexOf(' ');
  return endOfId < 0 ? topicKey : topicKey.slice(0, endOfId);
}

/** Waits until the read models from which messages are written have reached this position, for a minute at most. */
export const awaitReadModels = (
  { status }: Pick<ReadModels, 'status'>,
  position: bigint,
  signal?: AbortSignal,
  furtherNames: readonly string[] = [],
) => status.waitFor([...readModelNames(toDo.waitsFor), memberInvoices.name, ...furtherNames], position, 60_000, signal);

/** Everything that a person could be told now, the most important first. */
export async function topicsFor(
  person: PersonId,
  models: ReadModels,
  chooseFinders: () => Promise<FindNews[]>,
  onRefused?: TaskSearch['onRefused'],
): Promise<Topic[]> {
  const viewer = await Viewer.of(person, models);
  const ownEnterprises = await viewer.ownEnterprises();
  // All delegates and officers are told of a confirmed report of a lost phone, as long as an objection is possible.
  const isDelegateOrOfficer = ownEnterprises.length > 0 || viewer.hasOfficeAnywhere;
  const reports = isDelegateOrOfficer ? await loadReports(models) : [];
  const lostPhones = reports
    .filter(({ status }) => status === 'CONFIRMED')
    .map(({ reportId }) => ({ key: reportId, dueAt: null, lostPhone: reportId }));
  const links = await printedSignInLinks.answer(viewer, {}, models);
  const printedLinks = links
    .filter(({ isNew }) => isNew)
    .map(({ id }) => ({ key: id, dueAt: null, printedLinkId: id }));
  const devices = (await addedDevices.answer(viewer, {}, models)).map(({ id }) => ({
    key: id,
    dueAt: null,
    addedDeviceId: id,
  }));
  const { closed } = await loadLeaving(models);
  const closings = closed && (isDelegateOrOfficer || viewer.permit) ? [toClosingTopic(closed)] : [];
  const finders = ownEnterprises.length > 0 && !closed ? await chooseFinders() : [];
  const news = await findNewsTopics(finders, ownEnterprises, viewer, models);
  const openTasks = await toDo.answer(viewer, { onRefused }, models);
  const tasks = await flatMapAsync(openTasks, (task) => toTopics(task, viewer, models));
  return [...lostPhones, ...printedLinks, ...devices, ...closings, ...news, ...tasks].slice(0, mostInMessage);
}

const joinKey = (...parts: readonly (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' ');

/** People are told of a closing once, and again when the erasure is allowed. */
const toClosingTopic = ({ at, erasureAllowedBy }: Closing): Topic => ({
  key: joinKey('closed', at, erasureAllowedBy && 'erasable'),
  dueAt: null,
  isAboutClosing: true,
});

/** Finds all news of these members, as topics. */
const findNewsTopics = (
  finders: readonly FindNews[],
  members: readonly EnterpriseId[],
  viewer: Viewer,
  models: ReadModels,
): Promise<Topic[]> =>
  flatMapAsync(finders, (findNews) =>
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

/** The mutations with which a member answers an invitation. */
const answersToInvitations: readonly ToDo['command'][] = [
  'registerDemand',
  'makeCommitment',
  'setBasket',
  'promiseToSell',
  'pledge',
  'signStatutes',
  'giveProxy',
  'castBallot',
];

/** Returns a list with the task's topic, or an empty list if no message is to mention the task. */
async function toTopics(openTask: ToDo, viewer: Viewer, models: ReadModels): Promise<Topic[]> {
  const { subjectId, command, enterpriseId, dueAt } = openTask;
  // The news of a split asks for its confirmation, and no reminder follows.
  // Checking splits can wait, so it sends no message either.
  if (command === 'confirmRecordedAction' || command === 'checkSplit') return [];
  const isBillToPay = command === null;
  const [bill] = isBillToPay ? await models.accounts.itemsById([subjectId]) : [];
  if (bill && (await isReminderHeldBack(bill, models))) return [];
  const decidesWithoutOffice = command === 'decide' && !viewer.hasOfficeAnywhere;
  const partInDecision = decidesWithoutOffice ? await findPartInDecision(subjectId, viewer, models) : 'OWN';
  if (partInDecision === 'NONE') return [];
  // The key changes when a bill becomes overdue, so a message names the bill once more.
  const isOverdue =
    bill !== undefined && standingAt(bill, await models.accounts.dueClock(models.clock.now())) === 'OVERDUE';
  const splitKey = command === 'decide' ? await findSplitKey(subjectId, models) : undefined;
  const key = splitKey ?? joinKey(subjectId, command, enterpriseId, dueAt, isOverdue && 'overdue');
  const isInvitation = enterpriseId !== undefined && answersToInvitations.includes(command);
  const task = { subjectId, command, enterpriseId, standsIn: partInDecision === 'STANDS_IN' };
  return [{ key, dueAt, isApproval: command === 'decide', isInvitation, task }];
}

/** All that a member splits or corrects on one day is announced once, so that it can't flood the officers. */
async function findSplitKey(proposalId: string, models: ReadModels): Promise<string | undefined> {
  const [proposal] = proposalId.startsWith('proposal_change_') ? await models.proposals.byIds([proposalId]) : [];
  if (proposal?.mutation !== 'splitExpense') return undefined;
  return joinKey(proposal.enterpriseId, proposal.mutation, localDay(proposal.proposedAt, 'UTC'));
}

/**
 * Finds the part that a person without an office has in deciding on a proposal.
 * - OWN: the person is among those who decide, for example as the custodian of the asset concerned.
 * - STANDS_IN: no officer can decide, so the person decides in place of one.
 * - NONE: others decide, so the person gets no message about the proposal.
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
