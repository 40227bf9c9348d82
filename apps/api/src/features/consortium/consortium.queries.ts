import {
  consortia,
  consortiumShape,
  directory,
  meetingShape,
  type ConsortiumDocument,
  type HoldingDocument,
  type MeetingDocument,
  type RulePackDocument,
} from '@jointly/read-models';
import { consortiumStream, type ConsortiumState } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { peopleShownTo } from '../parties/association.queries';
import type { Connection } from '../../core/graphql/connection.graphql';
import { notFound } from '../../core/http/fault';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { visibleParts, visiblePart, type Visibility } from '../../core/queries/visibility';
import type { Viewer } from '../../core/queries/viewer';
import { hasEnded } from '../parties/has-ended';

/** Queries wait until these read models include what the client wrote before. */
const waitsFor = [consortia.name, directory.name];

/**
 * Owners, officers and people who keep the association's accounts see everything about a consortium. Others see its
 * description.
 */
async function visibilityOf(
  viewer: Viewer,
  { id, officers }: ConsortiumDocument,
  models: ReadModels,
): Promise<Visibility> {
  const own = await viewer.ownEnterprises(models.directory);
  const isOfficer = officers.some(({ personId }) => personId === viewer.person);
  const holdings = await models.consortia.capTable(id);
  // A role that is limited to other joint actions does not count here.
  const { seesMembers } = await viewer.within(id);
  return { own, all: seesMembers || isOfficer || visibleParts(holdings, { own }).length > 0 };
}

/** Returns the consortia with these ids, without those that do not exist. */
export const consortiaShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) => {
  const found = await models.consortia.consortiaById(ids);
  return Promise.all(found.map((one) => visibleTo(viewer, one, models)));
};

/** A consortium without the fields that the viewer may not see. */
const visibleTo = async (viewer: Viewer, one: ConsortiumDocument, models: ReadModels): Promise<ConsortiumDocument> =>
  visiblePart(await visibilityOf(viewer, one, models), consortiumShape, one);

/** `consortia` returns the oldest first. */
const listInOrder = (order: 'consortia' | 'newest') =>
  defineQuery({
    waitsFor,
    answer: async (viewer, args: PageArgs, models): Promise<Connection<ConsortiumDocument>> => {
      const page = await models.consortia[order](pageRequest(args));
      const entries = await Promise.all(page.entries.map((one) => visibleTo(viewer, one, models)));
      return connectionOf({ ...page, entries });
    },
  });

export const consortiumList = listInOrder('consortia');
export const newestConsortia = listInOrder('newest');

interface OfConsortium {
  readonly id: string;
}

/** What the viewer may see of a consortium. Found out once in a request. @throws Fault NOT_FOUND */
export const consortiumVisibility = (viewer: Viewer, id: string, models: ReadModels): Promise<Visibility> =>
  viewer.once(consortiumVisibility, id, async () => {
    const [found] = await models.consortia.consortiaById([id]);
    if (!found) throw notFound('consortium');
    return visibilityOf(viewer, found, models);
  });

/**
 * Motions and minutes say what a member owes. So viewers who may not see everything get only the items on which their
 * enterprises can vote.
 */
function meetingFor(visibility: Visibility, document: MeetingDocument): MeetingDocument {
  const meeting = { ...document, items: document.items.map((item) => withoutOpenVotes(visibility, item)) };
  if (visibility.all) return meeting;
  const visible = visiblePart(visibility, meetingShape, meeting);
  return { ...visible, minutes: null, items: visible.items.filter(({ ballots }) => ballots.length > 0) };
}

/** Until the votes are counted, each member sees only its own vote. */
function withoutOpenVotes({ own = [] }: Visibility, item: MeetingDocument['items'][number]) {
  if (item.result) return item;
  const ballots = item.ballots.map((one) => (own.includes(one.enterpriseId) ? one : { ...one, choice: null }));
  return { ...item, ballots };
}

export const meetingsOf = defineQuery({
  waitsFor,
  answer: async (viewer, { id, ...args }: OfConsortium & PageArgs, models): Promise<Connection<MeetingDocument>> => {
    const visibility = await consortiumVisibility(viewer, id, models);
    const page = await models.consortia.meetings(id, pageRequest(args));
    return connectionOf(page, (meeting) => meetingFor(visibility, meeting));
  },
});

/** Returns the meetings with these ids, without those that do not exist. */
export async function meetingsShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const found = await models.consortia.meetingsById(ids);
  return Promise.all(
    found.map(async (one) => meetingFor(await consortiumVisibility(viewer, one.consortiumId, models), one)),
  );
}

/** The meetings and agenda items that commands can name. They are used to find out what the viewer can do now. */
export async function partsOfConsortium({ association }: Viewer, id: string, models: ReadModels) {
  const { state } = await models.load<ConsortiumState>(consortiumStream(association, id));
  const all = state.status === 'ABSENT' ? [] : [...state.meetings.sortBy(({ endsAt }) => endsAt)];
  const begun = all.filter(([, { opened }]) => opened);
  const coming = all.filter(([, { opened }]) => !opened);
  const meetings = [...begun.slice(-meetingsChecked), ...coming.slice(0, meetingsChecked)];
  return {
    meetingId: meetings.map(([meetingId]) => meetingId),
    itemId: meetings.flatMap(([, { items }]) => [...items].flatMap(([itemId, { result }]) => (result ? [] : itemId))),
  };
}

/**
 * The number of meetings that are returned of those that have begun, and of those that have not. It is more than one,
 * since a current meeting may be sorted before some that have ended.
 */
const meetingsChecked = 3;

export const capTableOf = defineQuery({
  waitsFor,
  answer: async (viewer, { id, at }: OfConsortium & { at?: Instant | null }, models): Promise<HoldingDocument[]> => {
    const visibility = await consortiumVisibility(viewer, id, models);
    return visibleParts(await models.consortia.capTable(id, at ?? undefined), visibility);
  },
});

/** The delegates of its members, for viewers who may see the members. */
export const delegatesOf = defineQuery({
  waitsFor,
  answer: async (viewer, { id }: OfConsortium, models) => {
    const holdings = await capTableOf.answer(viewer, { id }, models);
    const mandates = await Promise.all(
      holdings.map(({ enterpriseId }) => models.directory.mandatesOfEnterprise(enterpriseId)),
    );
    const people = mandates.flat().flatMap((one) => (hasEnded(one, models.clock.now()) ? [] : one.personId));
    return peopleShownTo(viewer, [...new Set(people)], models);
  },
});

export const rulePackList = defineQuery({
  waitsFor,
  answer: (_viewer, _args: object, models): Promise<RulePackDocument[]> => models.consortia.rulePacks(),
});
