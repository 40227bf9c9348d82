// Explains the figures of one enterprise: its savings, participation, reliability and balance. Each figure is computed
// from the log, and listed with the events that it follows from. A "fact" is what an event means for such a figure.
import { pick } from 'es-toolkit';
import { factsOfFigure, savings, type SavingLine, type SavingsFigure, type SavingsState } from '@jointly/indicators';
import { associationStream, translateToStoredFacts, type ActiveAssociation } from '@jointly/domain';
import {
  getOrAdd,
  instant,
  latest,
  orThrow,
  parseStreamId,
  platform,
  systemActor,
  type AssociationId,
  type EventId,
  type Instant,
  type RecordedEvent,
} from '@jointly/kernel';
import type { NumberedEvent } from '../decisions';
import type { Entry } from '../entry';
import { findPaperHashes } from '../papers';
import { explainCharge } from './charges';
import { Figures } from './figures';
import { MemberSavings } from './member-savings';
import { isShown } from '../period/facts';
import { History } from '../history';
import { Names } from '../names';
import { PeriodCheck, periodFigure, postedLines, type Counted, type RecomputedPeriod } from '../period';
import type { AuditInput } from '../input';

/** One event that a figure follows from. */
export interface Step {
  readonly sequence: number;
  readonly eventId: EventId;
  readonly recordedAt: Instant;
  readonly says: string;
  /** How a charge was calculated, with one entry for each invoice line. */
  readonly shares: readonly string[];
  /** The SHA-256 hashes of the papers that support it. */
  readonly evidence: readonly string[];
}

/** What one joint action saved an enterprise at one stage, and the events that show it. */
export interface ExplainedSaving extends SavingLine {
  readonly steps: readonly Step[];
}

/** A figure as the server shows it, with the events that it follows from. */
export interface ExplainedFigure {
  readonly association: AssociationId;
  readonly value: unknown;
  readonly steps: readonly Step[];
}

/** The figures of an enterprise that can be explained, beside its savings. */
export type AskedFigure = 'participation' | 'reliability' | 'balance';

const factsByFigure: Readonly<Record<Exclude<AskedFigure, 'balance'>, readonly string[]>> = {
  participation: factsOfFigure.PARTICIPATION,
  reliability: factsOfFigure.RELIABILITY,
};

const resultFields = [
  'saved',
  'softSaved',
  'costAlone',
  'costTogether',
  'subsidy',
  'incomeAlone',
  'incomeTogether',
] as const;

/** Computes the savings and other figures of one enterprise from the events themselves. */
export class Explained {
  /** The enterprise's savings so far. */
  private savingsState: SavingsState = savings.initial;
  private asOf = instant(0);
  /** The number of hidden events of the association. Their effect on a figure is unknown. */
  hidden = 0;
  private readonly names = new Names();
  /** The ids of all enterprises and suppliers that have the name which was asked for. */
  readonly namesakes: string[] = [];
  private readonly history = new History();
  /** The events of each joint action, without those that are about other enterprises. */
  private readonly eventsByAction = new Map<string, NumberedEvent[]>();
  /** For each fact that changed a saving, the sequence number of its event. */
  private readonly sequenceByFact = new Map<string, number>();
  /** Computes figures from the facts about this enterprise alone, and the balances of all accounts. */
  private readonly computedFigures = new Figures();
  /** The events from which each figure follows. */
  private readonly eventsByFigure = new Map<AskedFigure, NumberedEvent[]>();
  /** Under a permit for a period, the figures are those of that period. */
  private readonly period = new PeriodCheck();
  private readonly eventsInPeriod = new Map<AskedFigure, NumberedEvent[]>();
  private readonly memberSavings = new MemberSavings((enterprise) => this.isAsked(enterprise));

  /** @param enterprise the id of the enterprise to explain, or its name if the input has the keys of names */
  constructor(
    private readonly enterprise: string,
    private readonly describe: (event: RecordedEvent) => string,
  ) {}

  /** Takes the next item of a log or an export. The caller passes all of them, and then reads the figures. */
  take(input: AuditInput): void {
    this.names.take(input);
    // An "opened" input is a decrypted name.
    if (input.is === 'opened' && input.name === this.enterprise) {
      const { enterpriseId, supplierId } = input.event.data;
      const id = (enterpriseId ?? supplierId) as string | undefined;
      if (id !== undefined) this.namesakes.push(id);
    }
    const countedInPeriod = this.period.take(input);
    // An export for a period hides the earlier events. One of its lines has the streams' states at the period's start.
    if (input.is === 'shown' && input.figure === periodFigure && this.period.opening) {
      this.history.carryOver(this.period.openingStates);
      this.memberSavings.open(this.period.opening);
    }
    if (input.is !== 'event') return;
    if (isShown(input.entry)) this.memberSavings.take(input.entry);
    this.takeEvent(input.entry);
    if (!countedInPeriod) return;
    const step = { sequence: input.entry.sequence, event: countedInPeriod.event };
    for (const name of this.figuresChangedBy(countedInPeriod)) getOrAdd(this.eventsInPeriod, name, () => []).push(step);
  }

  /** The figures of the enterprise in the period of a permit; undefined if the export has no opening values. */
  get ofPeriod(): RecomputedPeriod | undefined {
    const { period } = this.period.result();
    if (!period) return undefined;
    const ownFigures = period.figures.filter(({ of: subject }) => subject !== null && this.isAsked(subject));
    return { ...period, figures: ownFigures };
  }

  /** The events of that period which a figure follows from. */
  stepsInPeriod(name: AskedFigure): Step[] {
    return (this.eventsInPeriod.get(name) ?? []).map((step) => this.describeStep(step));
  }

  private *figuresChangedBy({ event, facts, results }: Counted): Generator<AskedFigure> {
    const ownResults = results.filter(({ enterprise }) => enterprise !== undefined && this.isAsked(enterprise));
    if (ownResults.some(showsParticipation)) yield 'participation';
    if (facts.some((fact) => 'obligation' in fact && this.isAsked(fact.enterprise))) yield 'reliability';
    if (postedLines(event).some(({ account }) => this.isAskedAccount(account))) yield 'balance';
  }

  get figures(): readonly SavingsFigure[] {
    return savings.view(this.savingsState, this.asOf);
  }

  get savings(): ExplainedSaving[] {
    return Object.values(this.savingsState).map((line) => {
      const lastSequence = orThrow(this.sequenceByFact.get(line.factId), 'the event of a saving');
      const steps = (this.eventsByAction.get(line.action.id) ?? []).filter(({ sequence }) => sequence <= lastSequence);
      return { ...line, steps: steps.map((step) => this.describeStep(step)) };
    });
  }

  /** The savings that the member's own pages show, in all and by joint action. Undefined if there is no such member. */
  get results() {
    const sums = this.memberSavings.sumUp();
    if (!sums) return undefined;
    const actions = sums.actions.map(({ actionId, row, events }) => ({
      actionId,
      ...pick(row, resultFields),
      steps: events.map((step) => this.describeStep(step)),
    }));
    return { ...pick(sums.total, resultFields), actions };
  }

  /** The member's results one by one, with every baseline. */
  get resultLines() {
    return this.memberSavings.listLines();
  }

  /** Whether the export has later entries that belong to its period. */
  get hasLateEntries(): boolean {
    return Boolean(this.period.opening?.lateEvents?.length);
  }

  /** Undefined if no event bears on the figure. */
  figure(name: AskedFigure): ExplainedFigure | undefined {
    const steps = this.eventsByFigure.get(name);
    if (!steps) return undefined;
    const { association } = orThrow(steps[0], 'the first event of a figure').event;
    const { rules } = this.history.at(associationStream(association)).state as ActiveAssociation;
    const { participation, reliability, balances } = this.computedFigures.all(rules);
    // Only the facts about this enterprise were added, so it is the first one in each list.
    const values = {
      participation: participation.members[0],
      reliability: reliability[0],
      balance: balances.find(({ account }) => this.isAskedAccount(account))?.balance,
    };
    return { association, value: values[name], steps: steps.map((step) => this.describeStep(step)) };
  }

  get nameOf() {
    return this.names.of;
  }

  private takeEvent(entry: Entry): void {
    if (!entry.event && !entry.isVote && entry.place.association !== platform) this.hidden++;
    // An account's opening state has only the items that the period's own events need.
    const end = this.period.opening?.end;
    if (end && entry.place.recordedAt >= end && entry.place.stream.startsWith('account-')) return;
    // The state of a stream is unknown after a hidden or missing event.
    if (!this.history.admit(entry)) return;
    const { sequence, event, place } = entry;
    const currentEvent = this.history.upcast(event);
    this.asOf = latest(this.asOf, event.recordedAt);
    const { before, after } = this.history.add(currentEvent);
    const allFacts = translateToStoredFacts(before, currentEvent, after, this.history.timeZoneOf(currentEvent));
    const ownFacts = allFacts.filter((fact) => 'enterprise' in fact && this.isAsked(fact.enterprise));
    this.computedFigures.take(currentEvent, ownFacts);

    const numberedEvent = { sequence, event: currentEvent };
    for (const name of ['participation', 'reliability'] as const) {
      const changesFigure = ownFacts.some(({ fact: factType }) => factsByFigure[name].includes(factType));
      if (changesFigure) this.addToFigure(name, numberedEvent);
    }
    const changesBalance = postedLines(currentEvent).some(({ account }) => this.isAskedAccount(account));
    if (changesBalance) this.addToFigure('balance', numberedEvent);

    for (const fact of ownFacts) {
      if (fact.fact !== 'saving') continue;
      this.savingsState = savings.evolve(this.savingsState, fact);
      this.sequenceByFact.set(fact.id, sequence);
    }
    const isComparedAgain = currentEvent.type === 'RoundComparedAgain' && ownFacts.length > 0;
    if (!isComparedAgain && !this.isListedAsStep(currentEvent)) return;
    const actionId = parseStreamId(place.stream).id;
    getOrAdd(this.eventsByAction, actionId, () => []).push(numberedEvent);
  }

  /** An event about an enterprise is listed if it is about this one. Any other is listed unless it is automatic. */
  private isListedAsStep({ data: { enterpriseId }, metadata }: RecordedEvent): boolean {
    if (enterpriseId !== undefined) return this.isAsked(enterpriseId);
    return metadata.actor !== systemActor;
  }

  private addToFigure(name: AskedFigure, step: NumberedEvent): void {
    getOrAdd(this.eventsByFigure, name, () => []).push(step);
  }

  private isAskedAccount(account: string): boolean {
    return account.startsWith('party:') && this.isAsked(account.slice('party:'.length));
  }

  /** Whether this is the id of the enterprise that is being explained. */
  private isAsked(enterprise: unknown): boolean {
    return enterprise === this.enterprise || this.names.of(String(enterprise)) === this.enterprise;
  }

  private describeStep({ sequence, event }: NumberedEvent): Step {
    const { eventId, recordedAt } = event;
    const evidence = findPaperHashes(JSON.stringify(event.data));
    return { sequence, eventId, recordedAt, says: this.describe(event), shares: explainCharge(event), evidence };
  }
}

/** Whether the fact shows that a member took part: it acted, got something with a baseline, or owes a contribution. */
function showsParticipation(result: Counted['results'][number]): boolean {
  if (result.fact === 'item') return Boolean(result.isContribution);
  return result.fact === 'tookPart' || result.fact === 'compared';
}
