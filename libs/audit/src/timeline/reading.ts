// Reads an audited file line by line, and keeps what is needed to calculate one association's figures for any past day:
// the facts that follow from its events, its rules, and the names of its members and joint actions.
//
// An export can hide events, such as ballots. The export of a period also hides all earlier events, and has an
// `opening` with the values that the server states in their place.
import {
  actingCategories,
  advanceTime,
  findTimeZone,
  findTitle,
  translateToResultFacts,
  translateToStoredFacts,
  type AssociationRules,
  type FigureTime,
} from '@jointly/domain';
import {
  parseStreamId,
  platform,
  type ActionKind,
  type AssociationId,
  type Currency,
  type Instant,
  type RecordedEvent,
} from '@jointly/kernel';
import type { Entry, ParsedEntry } from '../entry';
import type { ShownFigure } from '../figures/figures';
import { History } from '../history';
import type { AuditInput } from '../input';
import { Names } from '../names';
import { countEvent, isShown } from '../period/facts';
import { readPeriod } from '../period/line';
import { openedStates, type Opening } from '../period/opening';
import { TimelineEntries } from './entries';
import { TimelineFacts } from './facts';
import { Versions } from './versions';

/** The first event that the figures can't follow. They are unavailable from there on. */
export interface Gap {
  readonly sequence: number;
  readonly because: 'HIDDEN' | 'DAMAGED';
}

export class Reading {
  readonly facts = new TimelineFacts();
  readonly entries = new TimelineEntries();
  readonly rules = new Versions<AssociationRules>();
  /** The association's time after each event. It never runs backwards, and stands still during a closure. */
  readonly times: { readonly sequence: number; readonly asOf: Instant }[] = [];
  founding: { readonly currency: Currency; readonly timeZone: string } | undefined;
  /** Set for the export of a period. */
  opening: Opening | undefined;
  time: FigureTime | undefined;
  gap: Gap | undefined;
  /** The number of the first hidden ballot. Voting is a way of taking part. */
  firstHiddenVote: number | undefined;
  private readonly history = new History();
  private readonly names = new Names();
  private readonly titles = new Map<string, string>();
  private lastSequence = 0;

  /** @param association absent for the first one in the log */
  constructor(public association?: AssociationId) {}

  /** Never throws: what can't be read makes a gap. */
  take(input: AuditInput): void {
    try {
      this.names.take(input);
      if (input.is === 'unreadable' && input.association === this.association) this.noteGap('DAMAGED');
      if (input.is === 'shown' && input.association === this.association) this.open(input);
      if (input.is === 'event') this.takeEntry(input.entry, input.fault);
    } catch {
      this.noteGap('DAMAGED');
    }
  }

  /** The latest name of a party, or the title of a joint action. Undefined if the file lacks it. */
  nameOf(id: string): string | undefined {
    return this.names.all.get(id) ?? this.titles.get(id);
  }

  sortByName(ids: readonly string[]): string[] {
    const nameOf = (id: string) => this.nameOf(id) ?? id;
    return ids.toSorted((first, second) => nameOf(first).localeCompare(nameOf(second), 'en'));
  }

  /** Takes the opening values, if this line of the server's figures has them. */
  private open(line: ShownFigure): void {
    const opening = readPeriod(line)?.opening;
    if (!opening) return;
    this.opening = opening;
    if (opening.start === null) return;
    const states = openedStates(opening);
    this.history.carryOver(states);
    this.facts.open(opening);
    for (const { stream, state } of states) {
      const { title } = state as { readonly title?: unknown };
      if (typeof title === 'string') this.titles.set(parseStreamId(stream).id, title);
    }
  }

  private takeEntry(entry: Entry, fault: string | undefined): void {
    const { sequence, place } = entry;
    if (place.association !== platform) this.association ??= place.association;
    if (place.association !== this.association) return;
    const event = entry.event && this.history.upcast(entry.event);
    if (event) this.noteEvent(sequence, event);
    const end = this.opening?.end;
    if (end && place.recordedAt >= end) return;
    const time = this.noteTime(entry);
    if (fault !== undefined || sequence !== this.lastSequence + 1) this.noteGap('DAMAGED');
    if (!this.gap) this.fold(entry, time);
    this.lastSequence = sequence;
  }

  private noteEvent(sequence: number, event: RecordedEvent): void {
    const { type, data, stream } = event;
    this.entries.add(sequence, event);
    const title = findTitle(event);
    if (title !== undefined) this.titles.set(parseStreamId(stream).id, title);
    const timeZone = findTimeZone(event);
    if (timeZone) {
      this.founding = { currency: data['currency'] as Currency, timeZone };
      this.titles.set(event.association, data['name'] as string);
    }
    if (timeZone || type === 'RulesChanged') this.rules.add(sequence, data['rules'] as AssociationRules);
  }

  private noteTime({ sequence, place, event }: Entry): Instant {
    // A restore is not the association's doing, and does not move its time.
    const movesTime = actingCategories.includes(parseStreamId(place.stream).category);
    if (movesTime || !this.time) this.time = advanceTime(this.time, event ?? { type: '', ...place });
    this.times.push({ sequence, asOf: this.time.asOf });
    return this.time.asOf;
  }

  /** Keeps the facts of an event. A hidden event makes a gap, unless it is a ballot or is from before the period. */
  private fold(entry: Entry, time: Instant): void {
    const { sequence, place } = entry;
    if (entry.isVote) this.firstHiddenVote ??= sequence;
    const start = this.opening?.start;
    if (!isShown(entry)) {
      if (entry.isVote) this.history.admit(entry);
      else if (!start || place.recordedAt >= start) this.noteGap('HIDDEN');
      return;
    }
    const { facts, results } = this.translate(entry);
    for (const fact of results) this.facts.addResult(sequence, fact);
    for (const fact of facts) this.facts.add(sequence, time, fact);
    this.notePriceAlone(entry);
  }

  /**
   * A "price alone" is what a member would have paid without the joint action. Entering it changes no figure yet, but
   * an auditor needs it to check the saving. So its event is listed with the member's part in that action.
   */
  private notePriceAlone({ sequence, event: { type, stream, data } }: Required<ParsedEntry>): void {
    if (!/BaselineDeclared$|PriceAloneCorrected$/.test(type)) return;
    const { category, id } = parseStreamId(stream);
    // The stream can also be that of a price list. That does no harm, since mentions of other kinds are ignored.
    const kind = category as ActionKind;
    this.facts.mentions.add(sequence, { action: { kind, id }, memberId: data['enterpriseId'] as string | undefined });
  }

  private translate(entry: Required<ParsedEntry>) {
    const { opening, history } = this;
    if (opening?.start) return countEvent(entry, history, opening.timeZone, opening.reliabilityVersion);
    history.admit(entry);
    const event = history.upcast(entry.event);
    const { before, after } = history.add(event);
    return {
      facts: translateToStoredFacts(before, event, after, history.timeZoneOf(event)),
      results: translateToResultFacts(before, event, after),
    };
  }

  private noteGap(because: Gap['because']): void {
    this.gap ??= { sequence: this.lastSequence + 1, because };
  }
}
