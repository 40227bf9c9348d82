// The queries for consortia. A consortium is a company that members found together and govern in meetings.
import { flatMapAsync, mapAsync, uniq } from 'es-toolkit';
import {
  consortia,
  consortiumShape,
  directory,
  fundingShape,
  holdingShape,
  meetingShape,
  personShape,
  rulePackShape,
  type ConsortiumDocument,
  type HoldingDocument,
  type MeetingDocument,
  type RulePackDocument,
} from '@jointly/read-models';
import type { VisibleScope } from '@jointly/audit';
import type { Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { peopleShownTo } from '../parties/association.fields';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { notFound } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import { loadConsortium } from '../../core/queries/states';
import { visibleParts, visiblePart, type Visibility } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { actionFundings } from '../funding/funding.queries';
import { hasEnded } from '../parties/has-ended';

const waitsFor = [consortia, directory];

interface ConsortiumVisibility extends Visibility {
  readonly own: readonly string[];
  /** The period to which the books are limited, if the viewer sees them only as an auditor. */
  readonly audited: VisibleScope | undefined;
}

/**
 * Returns what the viewer may see of a consortium. Its owners, its officers and the people who keep the association's
 * accounts see everything. Other people see the consortium's description.
 */
async function findVisibility(
  viewer: Viewer,
  { id, officers }: ConsortiumDocument,
  models: ReadModels,
): Promise<ConsortiumVisibility> {
  const own = await viewer.ownEnterprises();
  const isOfficer = officers.some(({ personId }) => personId === viewer.person);
  const holdings = await models.consortia.capTable(id);
  // A role that is limited to other joint actions does not count here.
  const { seesMembers, isAuditing, permit } = await viewer.within(id);
  const isOwner = visibleParts(holdings, { own }).length > 0;
  const seesEverything = seesMembers || isOfficer || isOwner;
  const isOnlyAuditor = isAuditing && !isOfficer && !isOwner;
  return { own, all: seesEverything, audited: isOnlyAuditor ? permit?.scope : undefined };
}

/** Returns the consortia with these ids, without those that do not exist. */
export const consortiaShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  visibleTo(viewer, await models.consortia.consortiaById(ids), models);

/** Consortia without the fields that the viewer may not see. */
const visibleTo = (
  viewer: Viewer,
  documents: readonly ConsortiumDocument[],
  models: ReadModels,
): Promise<ConsortiumDocument[]> =>
  mapAsync(documents, async (consortium) =>
    visiblePart(await findVisibility(viewer, consortium, models), consortiumShape, consortium),
  );

/** Defines the query for a page of consortia. The order `consortia` has the oldest first, and `newest` the newest. */
const listInOrder = (order: 'consortia' | 'newest') =>
  defineQuery({
    waitsFor,
    async answer(viewer, args: PageArgs, models): Promise<Connection<ConsortiumDocument>> {
      const page = await models.consortia[order](pageRequest(args));
      return pageToConnection({ ...page, entries: await visibleTo(viewer, page.entries, models) });
    },
  });

export const consortiumList = defineField('Query', 'consortia', {
  description: 'The consortia of an association, in the order in which they were proposed.',
  type: connectionType(consortiumShape),
  args: PageArgs,
  ...listInOrder('consortia'),
});
export const newestConsortia = listInOrder('newest');

/** What the viewer may see of a consortium. Found out once in a request. @throws Fault NOT_FOUND */
export const consortiumVisibility = (viewer: Viewer, id: string, models: ReadModels): Promise<ConsortiumVisibility> =>
  viewer.once(consortiumVisibility, id, async () => {
    const [consortium] = await models.consortia.consortiaById([id]);
    if (!consortium) throw notFound('consortium');
    return findVisibility(viewer, consortium, models);
  });

/**
 * Returns a meeting without what the viewer may not see. Motions and minutes can say what a member owes. So a viewer
 * who may not see everything gets no minutes, and only the agenda items on which the viewer's enterprises can vote.
 */
function limitMeetingToViewer(visibility: Visibility, document: MeetingDocument): MeetingDocument {
  const meeting = { ...document, items: document.items.map((item) => withoutOpenVotes(visibility, item)) };
  if (visibility.all) return meeting;
  const visibleMeeting = visiblePart(visibility, meetingShape, meeting);
  const itemsWithOwnBallot = visibleMeeting.items.filter(({ ballots }) => ballots.length > 0);
  return { ...visibleMeeting, minutes: null, items: itemsWithOwnBallot };
}

/** Hides other members' choices on an agenda item until the votes are counted. */
function withoutOpenVotes({ own = [] }: Visibility, item: MeetingDocument['items'][number]) {
  const areVotesCounted = Boolean(item.result);
  if (areVotesCounted) return item;
  const ballots = item.ballots.map((ballot) =>
    own.includes(ballot.enterpriseId) ? ballot : { ...ballot, choice: null },
  );
  return { ...item, ballots };
}

export const consortiumMeetings = defineField(consortiumShape, 'meetings', {
  description: 'Its meetings, those called last first.',
  type: connectionType(meetingShape),
  args: PageArgs,
  waitsFor,
  async answer(viewer, { id, ...args }, models): Promise<Connection<MeetingDocument>> {
    const visibility = await consortiumVisibility(viewer, id, models);
    const page = await models.consortia.meetings(id, pageRequest(args));
    return pageToConnection(page, (meeting) => limitMeetingToViewer(visibility, meeting));
  },
});

/** Returns the meetings with these ids, without those that do not exist. */
export async function meetingsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const documents = await models.consortia.meetingsById(ids);
  return mapAsync(documents, async (meeting) =>
    limitMeetingToViewer(await consortiumVisibility(viewer, meeting.consortiumId, models), meeting),
  );
}

/** The meetings and agenda items that commands can name. They are used to find out what the viewer can do now. */
export async function partsOfConsortium(id: string, models: ReadModels) {
  const state = await loadConsortium(id, models);
  // `state.meetings` and a meeting's `items` are immutable maps. Spreading such a map gives pairs of id and value.
  const meetingPairs = state.status === 'ABSENT' ? [] : [...state.meetings.sortBy(({ endsAt }) => endsAt)];
  const allMeetings = meetingPairs.map(([meetingId, { opened, items }]) => ({ meetingId, opened, items }));
  const begunMeetings = allMeetings.filter(({ opened }) => opened);
  const comingMeetings = allMeetings.filter(({ opened }) => !opened);
  const meetings = [...begunMeetings.slice(-meetingsChecked), ...comingMeetings.slice(0, meetingsChecked)];
  const undecidedItems = meetings.flatMap(({ items }) => [...items].filter(([, item]) => !item.result));
  return {
    meetingId: meetings.map(({ meetingId }) => meetingId),
    itemId: undecidedItems.map(([itemId]) => itemId),
  };
}

/**
 * `partsOfConsortium` returns this many of the latest meetings that have begun, and this many of the coming meetings.
 * One would not be enough, since a meeting that is still going on may be sorted before meetings that have ended.
 */
const meetingsChecked = 3;

class CapTableArgs {
  @OptionalArg(DateTime, 'At this time. Absent for now.')
  at?: Instant | null;
}

export const capTable = defineField(consortiumShape, 'capTable', {
  description:
    'The shareholders at any time. Owners, officers and people who keep the books see all; others see their own.',
  type: [holdingShape],
  args: CapTableArgs,
  waitsFor,
  async answer(viewer, { id, at }, models): Promise<HoldingDocument[]> {
    const visibility = await consortiumVisibility(viewer, id, models);
    return visibleParts(await models.consortia.capTable(id, at ?? undefined), visibility);
  },
});

export const delegates = defineField(consortiumShape, 'delegates', {
  description: 'The members’ delegates, who can be elected. Only for viewers who may see the shareholders.',
  type: [personShape],
  waitsFor,
  async answer(viewer, { id }, models) {
    const holdings = await capTable.answer(viewer, { id }, models);
    const mandates = await flatMapAsync(holdings, ({ enterpriseId }) =>
      models.directory.mandatesOfEnterprise(enterpriseId),
    );
    const presentMandates = mandates.filter((mandate) => !hasEnded(mandate, models.clock.now()));
    const delegateIds = uniq(presentMandates.map(({ personId }) => personId));
    return peopleShownTo(viewer, delegateIds, models);
  },
});

export const rulePackList = defineField('Query', 'rulePacks', {
  description: 'The known laws with their rules for statutes, including the association’s own.',
  type: [rulePackShape],
  waitsFor,
  answer: (_viewer, _args, models): Promise<RulePackDocument[]> => models.consortia.rulePacks(),
});

export const consortiumFundings = defineField(consortiumShape, 'fundings', {
  description: 'The attempts to raise more capital, the latest last.',
  type: [fundingShape],
  ...actionFundings,
});
