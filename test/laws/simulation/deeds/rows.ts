// Counts participation and kept commitments in a period, and compares them with the rows that the API shows.
import { camelCase, pick, uniq } from 'es-toolkit';
import {
  buildMemberRecord,
  membersDuring,
  reliabilityRules,
  rowsByAction,
  rowsByKind,
  rowsByMember,
  rowsByMonth,
  totalRow,
  withEarlierStarts,
} from '@jointly/indicators';
import type { Period, ResultRow } from '@jointly/indicators';
import { Decimal, type Instant } from '@jointly/kernel';
import type { Figures } from '../figures';
import { foundedAt, members } from '../founding';
import { requireSame } from '../laws/law';
import type { Play } from '../play';
import { listEvents, type Commitment, type Participation } from './records';

export interface Expected {
  readonly participation: readonly Participation[];
  readonly commitments: readonly Commitment[];
}

const isWithin = ({ from, until }: Period, at: Instant): boolean => at >= from && at < until;

/**
 * An enterprise counts if it was a member at the period's start, or after any change within it. If somebody took part
 * before the founding, the group is older than its register, and all founders count for that time.
 */
function listMembers({ world }: Play, { participation }: Expected, period: Period): string[] {
  if (period.from < foundedAt && participation.some(({ at }) => at < foundedAt)) return members;
  return members.filter((member) => {
    const changes = listEvents(world, 'MemberAdmitted', 'MembershipEnded').filter(
      ({ data }) => data.enterpriseId === member,
    );
    const moments = [period.from, ...changes.map(({ occurredAt }) => occurredAt).filter((at) => isWithin(period, at))];
    return moments.some((at) => changes.findLast(({ occurredAt }) => occurredAt <= at)?.type === 'MemberAdmitted');
  });
}

const kindsOfRecords = { PURCHASE: 'BULK_PURCHASE', SALE: 'JOINT_SALE', CAMPAIGN: 'CAMPAIGN', MACHINE: 'SHARED_ASSET' };

function listStreams({ world }: Play, kind: string): string[] {
  const records = listEvents(world, 'JointActionRecorded').filter(({ data }) => kindsOfRecords[data.kind] === kind);
  const ownStreams = [...world.streams].filter((stream) => stream.startsWith(camelCase(kind)));
  return [...ownStreams, ...records.map(({ stream }) => stream)];
}

/** Counts what a row should show. A row may be limited to a month, a kind, a joint action or a member. */
function countRow(play: Play, expected: Expected, whole: Period, row: ResultRow) {
  const period = { from: row.startsAt ?? whole.from, until: row.endsAt ?? whole.until };
  const streamsOfKind = row.kind && listStreams(play, row.kind);
  const isInRow = ({ at, actionId, member }: Participation) =>
    isWithin(period, at) &&
    actionId === (row.actionId ?? actionId) &&
    member === (row.enterpriseId ?? member) &&
    (!streamsOfKind || streamsOfKind.some((stream) => stream.endsWith(`.${actionId}`)));
  const deeds = expected.participation.filter(isInRow);
  const commitments = expected.commitments.filter(isInRow);
  const participants = uniq(deeds.map(({ member }) => member));
  const memberCount = row.enterpriseId ? 1 : uniq([...participants, ...listMembers(play, expected, period)]).length;
  return {
    participants: toRatio(participants.length, memberCount),
    actions: uniq(deeds.map(({ actionId }) => actionId)).length,
    kept: countKept(commitments),
  };
}

const toRatio = (k: number, n: number) => ({ k, n, value: n > 0 ? new Decimal(k).div(n).toFixed(6) : null });

const countKept = (commitments: readonly Commitment[]) =>
  toRatio(commitments.filter(({ isKept }) => isKept).length, commitments.length);

/** @param monthEnds the moments at which the period is cut. The last one is its end. */
export async function checkRows(play: Play, figures: Figures, expected: Expected, from: Instant, monthEnds: Instant[]) {
  const period = { from, until: monthEnds.at(-1)! };
  const admissions = await figures.indicators.memberships(play.world.log.length);
  const memberships = withEarlierStarts(admissions, await figures.periods.earlierStarts());
  const lines = await figures.results.lines({}, { period });
  const sheet = {
    lines,
    period,
    monthEnds,
    currency: 'ETB',
    membersDuring: (part: Period) => membersDuring(memberships, part),
  };
  const memberRows = rowsByMember(sheet);
  for (const row of [
    totalRow(sheet),
    ...rowsByMonth(sheet),
    ...rowsByKind(sheet),
    ...rowsByAction(sheet),
    ...memberRows,
  ]) {
    const shown = pick(row, ['participants', 'actions', 'kept']);
    const subject = row.enterpriseId ?? row.actionId ?? row.kind ?? 'all';
    const title = `The row of ${subject} from ${row.startsAt ?? from} until ${row.endsAt ?? period.until}`;
    requireSame(title, shown, countRow(play, expected, period, row), play);
  }
  const withoutRow = listMembers(play, expected, period).filter(
    (id) => !memberRows.some((row) => row.enterpriseId === id),
  );
  requireSame('The members without a row', withoutRow, [], play);
}

/** A member's own record counts the same commitments. */
export async function checkRecords(play: Play, { indicators }: Figures, { commitments }: Expected): Promise<void> {
  const { asOf, rules } = await indicators.time();
  const obligations = await indicators.state('reliability', {});
  for (const id of members) {
    const { kept } = buildMemberRecord(obligations[id] ?? {}, asOf, reliabilityRules(rules));
    requireSame(`The record of ${id}`, kept, countKept(commitments.filter(({ member }) => member === id)), play);
  }
}
