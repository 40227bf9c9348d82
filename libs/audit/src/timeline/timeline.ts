// Replays savings, participation and trust to any day. The log is read once, and each day is then calculated from what
// was kept of it. A day means its end in the association's time zone, as in the API and the console.
import { compact, range, uniq } from 'es-toolkit';
import { localTime, startOfDate } from '@jointly/domain';
import { kindOfAction, type TrustExplanation } from '@jointly/indicators';
import { groupBy, later, localDay, orThrow, type AssociationId, type Currency, type Instant } from '@jointly/kernel';
import type { AuditInput } from '../input';
import { explainDifference, listEntriesByCommitment, listParts } from './difference';
import type { BeforeAndAfter, ChangedPart, Difference } from './difference';
import type { TimelineEntry } from './entries';
import type { Subject } from './facts';
import { Moment, unavailable, type FigureRow } from './moment';
import { Reading, type Gap } from './reading';

/** Says which moment figures are for. */
export interface Dated {
  /** Such as "2026-03-31". It is never after the file's last day. */
  readonly day: string;
  /** The last moment of that day, or the last that the file covers. */
  readonly asOf: Instant;
  /** The number of the last event that counts. */
  readonly upTo: number;
}

export interface DayFigures extends Dated {
  readonly association: FigureRow;
  readonly members: readonly FigureRow[];
  readonly actions: readonly FigureRow[];
}

export interface DayParts extends Dated {
  readonly total: FigureRow;
  readonly parts: readonly ChangedPart[];
}

export interface DayTrust extends Dated {
  readonly trust: TrustExplanation | typeof unavailable;
  /** The numbers of the events about each commitment, by its `lineId`. */
  readonly entries: Readonly<Record<string, readonly number[]>>;
}

export interface Comparison extends Difference {
  readonly days: BeforeAndAfter<Dated>;
}

/** What a file covers. */
export interface Outline {
  readonly association: AssociationId;
  readonly currency: Currency;
  readonly timeZone: string;
  readonly firstDay: string;
  readonly lastDay: string;
  /** Set under a permit for a period. Figures then count from `firstDay`, and trust is unavailable. */
  readonly isPeriod: boolean;
  readonly gap: Gap | undefined;
  readonly hidesVotes: boolean;
  readonly memberIds: readonly string[];
  readonly actionIds: readonly string[];
}

export class Timeline {
  private readonly reading: Reading;

  /** @param association absent for the first one in the log */
  constructor(association?: AssociationId) {
    this.reading = new Reading(association);
  }

  /** Takes the next item of a log or an export. It never throws. Pass all of them before asking anything. */
  take(input: AuditInput): void {
    this.reading.take(input);
  }

  /** The name of a member, a person or a supplier, or the title of a joint action or the association. */
  readonly nameOf = (id: string): string | undefined => this.reading.nameOf(id);

  /** Undefined if the file has no association. Nothing else can be asked then. */
  outline(): Outline | undefined {
    const { association, founding, opening, times, gap, firstHiddenVote, facts } = this.reading;
    const [firstEvent] = times;
    if (!association || !founding || !firstEvent) return undefined;
    const mentions = facts.mentions.allUpTo(Infinity);
    const memberIds = [...Object.keys(facts.findMemberships(Infinity)), ...mentions.flatMap((of) => of.memberId ?? [])];
    return {
      association,
      ...founding,
      firstDay: localDay(opening?.start ?? firstEvent.asOf, founding.timeZone),
      lastDay: localDay(this.lastMoment, founding.timeZone),
      isPeriod: Boolean(opening?.start),
      gap,
      hidesVotes: firstHiddenVote !== undefined,
      memberIds: uniq(memberIds),
      actionIds: uniq(mentions.flatMap(({ action }) => (kindOfAction(action) ? action.id : []))),
    };
  }

  /** The figures of the association, of each member and of each joint action. Rows are sorted by name. */
  on(day: string): DayFigures {
    const moment = this.findMoment(day);
    const lines = moment.listLines();
    const linesByMember = groupBy(lines, ({ enterprise }): string => enterprise ?? '');
    const linesByAction = groupBy(lines, ({ action }) => (kindOfAction(action) ? action.id : ''));
    const memberIds = this.reading.sortByName(uniq(compact([...moment.listMembers(), ...linesByMember.keys()])));
    const actionIds = this.reading.sortByName(compact([...linesByAction.keys()]));
    return {
      ...this.toDated(day, moment),
      association: moment.sumUp(),
      members: memberIds.map((memberId) => moment.sumUp({ memberId }, linesByMember.get(memberId) ?? [])),
      actions: actionIds.map((actionId) => moment.sumUp({ actionId }, linesByAction.get(actionId))),
    };
  }

  /** The figures at the end of each month, the earliest first. The last month ends on the file's last day. */
  *overTime(subject: Subject = {}): Generator<Dated & FigureRow> {
    const { firstDay, lastDay, timeZone } = orThrow(this.outline(), 'the outline of a log');
    const firstMonth = localTime(startOfDate(firstDay, timeZone), timeZone).toPlainDate().toPlainYearMonth();
    const monthCount = firstMonth.until(lastDay.slice(0, 'YYYY-MM'.length), { largestUnit: 'months' }).months;
    const months = range(Math.max(0, monthCount)).map((index) => firstMonth.add({ months: index }));
    const monthEnds = months.map((month) => month.toPlainDate({ day: month.daysInMonth }).toString());
    for (const day of [...monthEnds, lastDay]) {
      const moment = this.findMoment(day, subject);
      yield { ...this.toDated(day, moment), ...moment.sumUp() };
    }
  }

  /** Two days in any order, and what changed from the earlier to the later. */
  compare(oneDay: string, otherDay: string, subject: Subject = {}): Comparison {
    const [firstDay, lastDay] = oneDay < otherDay ? [oneDay, otherDay] : [otherDay, oneDay];
    const before = this.findMoment(firstDay, subject);
    const after = this.findMoment(lastDay, subject);
    const days = { before: this.toDated(firstDay, before), after: this.toDated(lastDay, after) };
    return { days, ...explainDifference(this.reading, { before, after }, subject) };
  }

  /** The figures of one member or joint action, and their parts: by joint action or by member. */
  partsOn(day: string, subject: Subject): DayParts {
    const moment = this.findMoment(day, subject);
    return { ...this.toDated(day, moment), total: moment.sumUp(), parts: listParts(this.reading, moment, subject) };
  }

  /** A member's trust, commitment by commitment. */
  trustOn(day: string, memberId: string): DayTrust {
    const moment = this.findMoment(day, { memberId });
    const entries = listEntriesByCommitment(this.reading, memberId, moment.upTo);
    return { ...this.toDated(day, moment), trust: moment.explainTrust(memberId), entries };
  }

  /** Undefined if the file hides the event, or has none with this number. */
  entry(sequence: number): TimelineEntry | undefined {
    return this.reading.entries.find(sequence);
  }

  /** The file says nothing about later times, so nothing becomes overdue after this moment. */
  private get lastMoment(): Instant {
    const { opening, time } = this.reading;
    return opening?.asOf ?? orThrow(time, 'the time of the last event').asOf;
  }

  private get timeZone(): string {
    return orThrow(this.reading.founding, 'the founding').timeZone;
  }

  /** @throws RangeError if there is no such day */
  private findMoment(day: string, subject?: Subject): Moment {
    const { lastMoment, timeZone } = this;
    const isOver = day < localDay(lastMoment, timeZone);
    return new Moment(this.reading, isOver ? later(startOfDate(day, timeZone, 1), -1) : lastMoment, subject);
  }

  private toDated(day: string, { asOf, upTo }: Moment): Dated {
    return { day: asOf < this.lastMoment ? day : localDay(asOf, this.timeZone), asOf, upTo };
  }
}
