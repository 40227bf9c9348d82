// Finds the events that were recorded after a permit's period and belong to it. These are the entries that are dated in
// the period, what changes the savings of its deliveries and uses, and the closings of its years. What is entered after
// a closing counts in the next year, unless the year is reopened.
// For example, an auditor's permit covers 2025. A payment of 30 December that is entered on 5 January is a late entry.
// A later event is any event that was recorded after the period, whether it belongs to the period or not.
import { associationStream, bookOf, coversYear, findFinancialYear, getAccountingDate } from '@jointly/domain';
import { isWithin, listDecisionSteps, type ActiveAssociation, type YearsState } from '@jointly/domain';
import { daysAfter, daysBefore, ifSet, latest, parseStreamId, type Instant, type RecordedEvent } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { isOfParties, type LateEvent } from '../exports/scope';
import { History } from '../history';
import { isShown } from '../period/facts';
import { entriesUpTo, type LogSource, type Pause } from '../period/server';
import { readBookId } from './book';
import { selectWithLinked } from './late-links';
import { changesSavings, ResultDates, type FactChange } from './result-dates';
import { ResultFactReader } from './result-facts';

interface Period {
  readonly start?: Instant;
  readonly end: Instant;
}

interface LaterEvent {
  readonly sequence: number;
  readonly event: RecordedEvent;
  /** What the event changes in the results of joint actions. */
  readonly changes: readonly FactChange[];
  /**
   * The end of its book's last closed year when it was recorded. It can't count earlier, unless that year is reopened.
   */
  openFrom: Instant | undefined;
}

function findBook({ stream, data }: RecordedEvent): string {
  const { category, id } = parseStreamId(stream);
  if (['account', 'financialYears', 'batch'].includes(category)) return readBookId({ stream });
  const { action } = data as { readonly action?: { readonly id: string } };
  return bookOf(action?.id ?? id);
}

export class LateEntries {
  private readonly reader = new ResultFactReader();
  private readonly dates = new ResultDates();
  /** Has the association's rules and the books' years. */
  private readonly history = new History();
  private readonly closedYears = new Map<string, YearsState['closed']>();
  private readonly laterEvents: LaterEvent[] = [];
  /** The accounting dates of payments, for which a paper may be handed in later. */
  private readonly paymentDates = new Map<unknown, Instant>();
  private lastSequence = 0;
  private selected: ReadonlyMap<string, LateEvent> | undefined;

  constructor(
    private readonly source: LogSource,
    private readonly permit: Period,
  ) {}

  /** Returns the late events by their ids. A further call reads only what was recorded since. Calls must not overlap. */
  async find(pause?: Pause): Promise<ReadonlyMap<string, LateEvent>> {
    for await (const entry of entriesUpTo(Number.MAX_SAFE_INTEGER, this.source, pause, this.lastSequence + 1)) {
      if (isShown(entry)) this.take(entry);
      this.lastSequence = entry.sequence;
    }
    this.selected ??= this.select();
    return this.selected;
  }

  private take(entry: Required<ParsedEntry>): void {
    const { event, results } = this.reader.take(entry);
    const changes = results.map((fact) => this.dates.take(fact));
    if (event.stream.startsWith('association-')) this.history.add(event);
    if (event.stream.startsWith('financialYears-')) this.noteYears(event);
    if (event.data['kind'] === 'PAYMENT') this.paymentDates.set(event.data['itemId'], getAccountingDate(event));
    if (event.recordedAt < this.permit.end || isOfParties(event.stream)) return;
    const openFrom = this.closedYears.get(findBook(event))?.at(-1)?.endsAt;
    this.laterEvents.push({ sequence: entry.sequence, event, changes, openFrom });
    this.selected = undefined;
  }

  private noteYears(event: RecordedEvent): void {
    const book = findBook(event);
    const { closed } = this.history.add(event).after as YearsState;
    this.closedYears.set(book, closed);
    if (event.type !== 'YearReopened') return;
    for (const later of this.laterEvents) {
      const wasKeptOut = later.openFrom === event.data['yearEndsAt'] && findBook(later.event) === book;
      if (wasKeptOut) later.openFrom = closed.at(-1)?.endsAt;
    }
  }

  /** A permit may have the days of another time zone. So a limit within a day of a year's limit stands for that one. */
  private alignWithYear(limit: Instant): Instant {
    const association = this.history.at(associationStream(this.source.association)).state as ActiveAssociation;
    const years = [...[...this.closedYears.values()].flat(), findFinancialYear(limit, association, [])];
    const limits = years.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt]);
    return limits.find((at) => daysBefore(limit, 1) < at && at < daysAfter(limit, 1)) ?? limit;
  }

  private select(): Map<string, LateEvent> {
    const { start, end } = this.permit;
    const period = { ...ifSet({ start: start && this.alignWithYear(start) }), end: this.alignWithYear(end) };
    const nextYearsPostings = new Set<string>();
    const candidates = this.laterEvents.map((later) => {
      const { event } = later;
      // A joint action notes the payments for it, which would reveal those of the next year.
      const notesLaterPosting = event.type !== 'ItemPosted' && nextYearsPostings.has(event.metadata.causationId);
      const belongs = notesLaterPosting ? false : this.belongsTo(period, later);
      if (event.type === 'ItemPosted' && !belongs) nextYearsPostings.add(event.eventId);
      return { ...later, belongs, proposalIds: listDecisionSteps(event).map(({ id }) => id) };
    });
    // `selectWithLinked` keeps the events that belong, and adds those linked to them, as by one command or proposal.
    return new Map(
      selectWithLinked(candidates).map(({ sequence, event, changes }) => {
        const facts = changes.filter((change) => this.countsIn(period, change, event)).map(({ fact }) => fact);
        return [event.eventId, { sequence, facts }];
      }),
    );
  }

  /** Undefined if the event has no date of its own. */
  private belongsTo(period: Period, { event, changes, openFrom }: LaterEvent): boolean | undefined {
    const { yearStartsAt: startsAt, yearEndsAt: endsAt } = event.data as Partial<Record<string, Instant>>;
    if (event.stream.startsWith('financialYears-'))
      return startsAt && endsAt && coversYear(this.permit, { startsAt, endsAt });
    const paidAt = event.type.startsWith('PaymentEvidence') && this.paymentDates.get(event.data['itemId']);
    if (paidAt) return isWithin(period, paidAt);
    if (openFrom && openFrom >= period.end) return false;
    if (event.type === 'ItemPosted' || event.type === 'ItemEntered' || event.type === 'ItemRedated') {
      const date = getAccountingDate(event);
      if (isWithin(period, latest(date, openFrom ?? date))) return true;
      // Only a buyer's payment changes savings.
      if (event.data['kind'] === 'PAYMENT' && !changes.some(({ fact }) => fact.fact === 'owedByBuyer')) return false;
    }
    const days = changes.filter(changesSavings).flatMap((change) => this.dates.listDays(change, event.recordedAt));
    if (days.length > 0) return days.some((day) => isWithin(period, day));
    const dayOfAction = this.dates.findDayOfAction(parseStreamId(event.stream).id);
    return dayOfAction && isWithin(period, dayOfAction) ? true : undefined;
  }

  private countsIn(period: Period, change: FactChange, { recordedAt }: RecordedEvent): boolean {
    return this.dates.listDays(change, recordedAt).some((day) => isWithin(period, day));
  }
}
