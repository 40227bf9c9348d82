import type { Subject } from '../facts';
import type { Timeline } from '../timeline';
import { tabulateComparison } from './comparison';
import { tabulateDay, tabulateMonths } from './figures';
import { tabulateOwnFigures } from './parts';
import { prepareWording, type FigureTable, type Wording } from './table';
import { tabulateTrust } from './trust';

export type { FigureTable, FigureTableRow } from './table';

/** Writes the figures of a log that has been read as tables, in the language of `t`. */
export class TimelineTables {
  private readonly wording: Wording;

  constructor(timeline: Timeline, t: Wording['t']) {
    this.wording = prepareWording(timeline, t);
  }

  /** The association with its members and joint actions, or one of these with its parts. */
  day(day: string, subject: Subject = {}): FigureTable[] {
    const isOfAssociation = !subject.memberId && !subject.actionId;
    return isOfAssociation ? tabulateDay(this.wording, day) : tabulateOwnFigures(this.wording, day, subject);
  }

  overTime(subject: Subject = {}): FigureTable[] {
    return [tabulateMonths(this.wording, subject)];
  }

  /** Both days side by side, and what changed between them. */
  comparison(oneDay: string, otherDay: string, subject: Subject = {}): FigureTable[] {
    return tabulateComparison(this.wording, oneDay, otherDay, subject);
  }

  trust(day: string, memberId: string): FigureTable[] {
    return [tabulateTrust(this.wording, day, memberId)];
  }
}
