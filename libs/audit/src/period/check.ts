// An export for a period hides the earlier events. One of its lines has opening values in their place, such as the
// balances at the period's start, and also the figures that the server showed for the period. This file computes these
// figures again from the opening values and the period's events, and reports any difference.
import { sum } from 'es-toolkit';
import { isWithin } from '@jointly/domain';
import { formatFigure, ifSet, money, type AssociationId, type Currency, type StreamState } from '@jointly/kernel';
import { fault, harmless, type Finding, type Remark } from '../checks/check';
import type { Entry } from '../entry';
import { isOfParties } from '../exports/scope';
import type { ShownFigure } from '../figures/figures';
import type { AuditInput } from '../input';
import type { Effects } from './effects';
import { isShown, type Counted } from './facts';
import { compareFigures, type ComparedFigure } from './figures';
import { isUnchanged, periodFigure, readPeriod, type ShownPeriod } from './line';
import { openedStates, type Opening } from './opening';
import { PeriodReplay } from './replay';

export interface RecomputedPeriod extends Pick<Opening, 'start' | 'end' | 'asOf' | 'sequence' | 'currency'> {
  readonly figures: readonly ComparedFigure[];
  readonly backing?: ShownPeriod['backing'];
  /** The numbers of the opening values that were taken as given. */
  readonly given: { readonly balances: number; readonly actions: number; readonly commitments: number };
}

export const isAmount = ({ figure }: ComparedFigure): boolean => ['balance', 'saved', 'membersSaved'].includes(figure);

/** A figure as the command line prints it. */
export const formatCompared = (figure: ComparedFigure, value: number, currency: Currency): string =>
  isAmount(figure) ? formatFigure(money(value, currency)) : String(value);

interface OpenedPeriod extends ShownPeriod {
  readonly association: AssociationId;
  readonly replay: PeriodReplay;
}

/** Follows an export and recomputes its period. It does nothing until it meets the line with the opening values. */
export class PeriodCheck {
  /** The period and its replay. It is undefined until the line with the opening values was read. */
  private period: OpenedPeriod | undefined;
  private readonly remarks: (Finding & Remark)[] = [];
  /** The number of the last event that counted. The server's figures include the events up to `opening.sequence`. */
  private lastSequence = 0;
  /** The number of the period's events that came after the server had read its figures. */
  private leftOutCount = 0;
  private lateSequences = new Set<number>();

  get opening(): Opening | undefined {
    return this.period?.opening;
  }

  /** The states of the joint actions and accounts at the start of the period. */
  get openingStates(): readonly StreamState[] {
    return this.period ? openedStates(this.period.opening) : [];
  }

  /** @returns what the input adds to the figures, if it is an event that counts */
  take(input: AuditInput): Counted | undefined {
    if (input.is === 'shown' && input.figure === periodFigure) this.begin(input);
    if (input.is !== 'event' || !this.period) return undefined;
    if (input.entry.place.association !== this.period.association) return undefined;
    return this.takeEntry(input.entry, this.period);
  }

  /** Takes the place of `take` on a server, which has folded all events that its figures include. */
  takeEffects(effects: Effects): void {
    if (!this.period) return;
    const { association, opening, replay } = this.period;
    this.lastSequence = opening.sequence;
    replay.takeEffects(effects);
    for (const { sequence, stream, why } of effects.contradictions)
      this.remarks.push({ association, sequence, stream, says: describeContradiction(why) });
  }

  /** `period` is absent without opening values. If the events end early, it has the figures of that moment. */
  result(): { readonly period?: RecomputedPeriod; readonly remarks: readonly (Finding & Remark)[] } {
    if (!this.period) return { remarks: this.remarks };
    const location = { association: this.period.association, sequence: this.lastSequence };
    try {
      const period = this.compare(this.period);
      const remarks = [...this.remarksOnOpening(this.period), ...reportDifferences(period)];
      return { period, remarks: [...this.remarks, ...remarks.map((remark) => ({ ...location, ...remark }))] };
    } catch (error) {
      return { remarks: [...this.remarks, { ...location, ...unreadableFault(error) }] };
    }
  }

  private begin(line: ShownFigure): void {
    const { association, sequence, formula } = line;
    const add = (remark: Remark) => this.remarks.push({ association, sequence, ...remark });
    if (!isUnchanged(line))
      add(fault('the opening values or the server’s figures were changed: they have another hash'));
    if (this.period) {
      add(fault('the export has opening values twice'));
      return;
    }
    try {
      const shown = readPeriod(line);
      if (shown) this.period = { ...shown, association, replay: new PeriodReplay(shown.opening) };
      else add(harmless(`version ${formula} of the formula of a period was used, which this build can’t compare`));
      this.lateSequences = new Set(shown?.opening.lateEvents?.map((lateEvent) => lateEvent.sequence));
      this.lastSequence = sequence;
    } catch (error) {
      add(unreadableFault(error));
    }
  }

  private takeEntry(entry: Entry, { association, opening, replay }: OpenedPeriod): Counted | undefined {
    const { sequence, place } = entry;
    const addFault = (says: string) => this.remarks.push({ association, sequence, stream: place.stream, says });
    // A late entry was recorded after the period. Only annual statements count it, so it is not replayed here.
    if (this.lateSequences.has(sequence) && opening.end !== null && place.recordedAt >= opening.end) {
      if (!isShown(entry)) addFault('it is hidden, but it is a late entry that the permit covers');
      return undefined;
    }
    const isOfPeriod = isWithin(ifSet({ start: opening.start, end: opening.end }), place.recordedAt);
    // The export must show exactly the events of the period. Events about people and their rights are exempt from this.
    const isLimitedByPeriod = !isOfParties(place.stream);
    const isWronglyShownOrHidden = isLimitedByPeriod && isOfPeriod !== isShown(entry);
    if (isWronglyShownOrHidden) {
      addFault('the opening values are for another period than the export');
      return undefined;
    }
    const isAfterServerFigures = sequence > opening.sequence;
    if (!isAfterServerFigures) this.lastSequence = sequence;
    else if (isLimitedByPeriod && isOfPeriod) this.leftOutCount++;
    const isReplayed = sequence <= opening.sequence && isShown(entry);
    if (!isReplayed) return undefined;
    try {
      return replay.take(entry);
    } catch (error) {
      addFault(describeContradiction((error as Error).message));
      return undefined;
    }
  }

  private compare({ opening, figures: shown, backing, replay }: OpenedPeriod): RecomputedPeriod {
    const { start, end, currency } = opening;
    // The server's figures can only be compared if the export has all events that they include.
    const isComplete = this.lastSequence === opening.sequence;
    const asOf = isComplete ? opening.asOf : replay.now;
    const comparableServerFigures = isComplete ? shown : null;
    const figures = compareFigures(replay.figures(asOf), comparableServerFigures, opening);
    const given = countOpeningValues(opening);
    return { start, end, asOf, sequence: this.lastSequence, currency, figures, given, ...(isComplete && { backing }) };
  }

  private *remarksOnOpening({ opening: { balances, asOf, end, sequence }, replay }: OpenedPeriod): Generator<Remark> {
    if (!areBalanced(balances)) yield fault('the opening balances don’t add up');
    // `asOf` and `sequence` are the time and the last event of the server's figures.
    const isBeforeLastEvent = asOf < replay.now;
    const isAfterPeriod = end !== null && asOf >= end;
    const includesMissingEvents = sequence > this.lastSequence;
    if (isBeforeLastEvent || isAfterPeriod || includesMissingEvents)
      yield fault('the server’s figures are for a moment that does not fit the events');
    if (this.leftOutCount > 0)
      yield harmless(`the figures of the period leave out its ${this.leftOutCount} later events`);
  }
}

/**
 * Whether the opening balances add up. A key is a group of accounts, in capitals, or the id of a party. All groups must
 * add up to zero, the enterprises to the group MEMBERS, and the suppliers to the group SUPPLIERS.
 */
function areBalanced(balances: Opening['balances']): boolean {
  const sumMatching = (keys: RegExp) =>
    sum(Object.entries(balances).map(([key, minor]) => (keys.test(key) ? minor : 0)));
  const doGroupsAddUp = sumMatching(/^[A-Z]/) === 0;
  const doMembersAddUp = sumMatching(/^enterprise_/) === sumMatching(/^MEMBERS$/);
  const doSuppliersAddUp = sumMatching(/^supplier_/) === sumMatching(/^SUPPLIERS$/);
  return doGroupsAddUp && doMembersAddUp && doSuppliersAddUp;
}

const describeContradiction = (why: string): string => `it contradicts the opening values: ${why}`;

const unreadableFault = (error: unknown): Remark =>
  fault(`the opening values can’t be read: ${(error as Error).message}`);

function reportDifferences({ figures, currency }: RecomputedPeriod): Remark[] {
  return figures.flatMap((figure) => {
    if (figure.shown === null || figure.shown === figure.recomputed) return [];
    const shown = formatCompared(figure, figure.shown, currency);
    const recomputed = formatCompared(figure, figure.recomputed, currency);
    const name = figure.of === null ? figure.figure : `${figure.figure} of ${figure.of}`;
    return fault(`the server showed ${shown} for the period’s figure “${name}”, but the events give ${recomputed}`);
  });
}

function countOpeningValues({ balances, facts, streams, obligations, lines }: Opening): RecomputedPeriod['given'] {
  // The name of a stream is "<category>-<association>.<id>".
  const runningActionIds = streams
    .filter(({ stream }) => !stream.startsWith('account-'))
    .map(({ stream }) => stream.split('.')[1]);
  const actionIdsOfFacts = facts.map(({ action }) => action.id);
  // The commitments are nested by part of a joint action, then by enterprise, and then by their own id.
  const commitmentTables = Object.values(obligations).flatMap((byEnterprise) => Object.values(byEnterprise));
  const carriedCommitmentIds = commitmentTables.flatMap((byId) => Object.keys(byId));
  const finishedCommitmentCount = sum(lines.map(({ amounts }) => amounts.due ?? 0));
  return {
    balances: Object.keys(balances).length,
    actions: new Set([...runningActionIds, ...actionIdsOfFacts]).size,
    commitments: carriedCommitmentIds.length + finishedCommitmentCount,
  };
}
