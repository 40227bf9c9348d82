// An auditor with a permit for a period sees no earlier events, and gets opening values in their place. This file
// collects these values from the whole log. They hold only what the period's figures need.
//
// Earlier data is handed over in one of two ways. If the period's events change a joint action, its earlier facts and
// commitments ("obligations") are carried over, so that the auditor can go on from them. For any other joint action,
// only the finished lines of results that fall into the period are handed over.
import { carriedAccount, findTimeZone, isWithin, type AccountState, type Match } from '@jointly/domain';
import { FoldInParts, folds, idOfPart, kindOfAction, resultLines, standingKey } from '@jointly/indicators';
import type { Obligation, ReliabilityState } from '@jointly/indicators';
import { addTo, getOrAdd, ifSet, parseStreamId } from '@jointly/kernel';
import type { ActionRef, ResultFact, StreamId } from '@jointly/kernel';
import type { ParsedEntry } from '../entry';
import { History } from '../history';
import { countEvent, type Counted } from './facts';
import { isInPeriod } from './figures';
import { carriedCategories, postedLines, stateForm, type Opening } from './opening';

type Times = Pick<Opening, 'start' | 'end' | 'asOf' | 'closedAt'>;

/** A stream before its first event in the period, and the ids and matches that its events in the period name. */
interface CarriedStream {
  readonly revision: number;
  readonly state: unknown;
  readonly named: Set<string>;
  readonly matches: Match[];
}

/**
 * Returns the id of a commitment's subject, which is the unit that is carried over as a whole. The subject is the joint
 * action. A debt outside of joint actions, such as an instalment of a loan, is its own subject.
 */
function identifySubject(action: ActionRef, obligationId: string): string {
  const isJointAction = Boolean(kindOfAction(action));
  return isJointAction ? action.id : obligationId;
}

export class CarryOver {
  /** The balances before the period, by the full names of their accounts. */
  readonly balances = new Map<string, number>();
  private timeZone = 'UTC';
  private readonly history = new History();
  private readonly earlierFacts = new Map<string, ResultFact>();
  private readonly earlierObligations = new FoldInParts(folds.reliability);
  private readonly streams = new Map<StreamId, CarriedStream>();
  /** The ids of the joint actions whose results are changed by the period's events. */
  private readonly changedResults = new Set<string>();
  /**
   * The ids of the subjects and of the parts whose commitments are changed by the period's events. A part is one
   * enterprise's share in a joint action, such as one booking.
   */
  private readonly changedSubjectsAndParts = new Set<string>();
  /** The books in which a round of the period may recover earlier leftovers or return earlier deposits. */
  private readonly booksUsingStock = new Set<string>();

  constructor(private readonly start: Opening['start']) {}

  /** Takes one event. The caller passes all events in order, from the log's first one to the period's last one. */
  take(entry: Required<ParsedEntry>): Counted {
    this.timeZone = findTimeZone(entry.event) ?? this.timeZone;
    const countedEvent = countEvent(entry, this.history, this.timeZone);
    const isOfPeriod = isWithin(ifSet({ start: this.start }), entry.place.recordedAt);
    if (isOfPeriod) this.takeOfPeriod(countedEvent);
    else this.takeEarlier(countedEvent);
    return countedEvent;
  }

  /** Returns the opening values other than the balances. It is called after the last event. */
  values(times: Times): Pick<Opening, 'streams' | 'facts' | 'obligations' | 'lines' | 'timeZone'> {
    const facts = [...this.earlierFacts.values()];
    const hasChanged = ({ action }: ResultFact) => this.changedResults.has(action.id);
    const unchangedFacts = facts.filter((fact) => !hasChanged(fact));
    const uncarriedByPart = this.selectObligations({ areCarried: false });
    const unchangedObligations = folds.reliability.merge(Object.values(uncarriedByPart));
    // What no event of the period changes is handed over as finished lines.
    const lines = resultLines(unchangedFacts, unchangedObligations, times.closedAt ?? times.asOf)
      .filter((line) => isInPeriod(line, times))
      .map(({ action, enterprise, at, amounts }) => ({ action, enterprise, at, amounts }));
    // A stream with the revision -1 begins within the period, and needs no opening state.
    const streams = [...this.streams].filter(([, { revision }]) => revision >= 0).map(openingOfStream);
    const obligations = this.selectObligations({ areCarried: true });
    const carriedFacts = facts.filter((fact) => hasChanged(fact) || this.isUsedStock(fact));
    return { streams, facts: carriedFacts, obligations, lines, timeZone: this.timeZone };
  }

  private isUsedStock(fact: ResultFact): boolean {
    if (fact.fact !== 'stock' || !this.booksUsingStock.has(fact.book)) return false;
    return [fact.leftovers, fact.margin, fact.deposits, fact.refunds, fact.credits].some(Boolean);
  }

  private takeEarlier({ event, facts, results }: Counted): void {
    for (const { account, minor } of postedLines(event)) addTo(this.balances, account, minor);
    // A later fact replaces an earlier one with the same key.
    for (const fact of results) this.earlierFacts.set(`${fact.action.id}/${standingKey(fact)}`, fact);
    for (const fact of facts) if ('obligation' in fact) this.earlierObligations.take(fact);
  }

  private takeOfPeriod({ event, before, facts, results }: Counted): void {
    const obligations = facts.filter((fact) => 'obligation' in fact);
    for (const fact of results) {
      this.changedResults.add(fact.action.id);
      if (fact.fact === 'stock' && [fact.margin, fact.deposits, fact.credits].some(Boolean))
        this.booksUsingStock.add(fact.book);
    }
    for (const fact of obligations) {
      this.changedSubjectsAndParts.add(identifySubject(fact.action, fact.obligation));
      this.changedSubjectsAndParts.add(idOfPart(fact));
    }
    // Only the streams that results follow from get an opening state.
    if (!carriedCategories.has(parseStreamId(event.stream).category)) return;
    const createCarried = (): CarriedStream => ({
      revision: event.revision - 1,
      state: before,
      named: new Set(),
      matches: [],
    });
    const { revision, named: namedIds, matches } = getOrAdd(this.streams, event.stream, createCarried);
    const isEarlierAccount = revision >= 0 && event.stream.startsWith('account-');
    if (!isEarlierAccount) return;
    // Every word in the event's data is taken for an id, so that no item that it names is missed.
    const words = JSON.stringify(event.data).match(/[\w-]+/g) ?? [];
    for (const word of words) namedIds.add(word);
    for (const { obligation } of obligations) namedIds.add(obligation);
    matches.push(...((event.data as { readonly matches?: readonly Match[] }).matches ?? []));
  }

  /**
   * Selects, by their parts, the earlier commitments that are carried over, or those that are not. A commitment is
   * carried over if the period's events change its subject, unless its part was over before the period.
   */
  private selectObligations({ areCarried }: { readonly areCarried: boolean }): Record<string, ReliabilityState> {
    const selectedByPart: Record<string, ReliabilityState> = {};
    // A period without a start begins before any date.
    const periodStart = this.start ?? '';
    for (const [part, obligationsByEnterprise] of this.earlierObligations.parts) {
      for (const [enterprise, obligationsById] of Object.entries(obligationsByEnterprise)) {
        const entries = Object.entries(obligationsById);
        const isAnyDueFromStart = entries.some(([, { dueAt }]) => dueAt >= periodStart);
        const isPartStillRunning = this.changedSubjectsAndParts.has(part) || isAnyDueFromStart;
        const isCarried = ([id, { action }]: [string, Obligation]) =>
          isPartStillRunning && this.changedSubjectsAndParts.has(identifySubject(action, id));
        const selectedEntries = entries.filter((entry) => isCarried(entry) === areCarried);
        if (selectedEntries.length > 0) selectedByPart[part] = { [enterprise]: Object.fromEntries(selectedEntries) };
      }
    }
    return selectedByPart;
  }
}

/** Writes a stream's state as JSON. An account is cut down to the items that the period's events need. */
function openingOfStream([stream, { revision, state, named: namedIds, matches }]: [
  StreamId,
  CarriedStream,
]): Opening['streams'][number] {
  const account = stream.startsWith('account-') ? (state as AccountState) : undefined;
  const carriedState = account?.status === 'OPEN' ? carriedAccount(account, namedIds, matches) : state;
  return { stream, revision, state: stateForm.toJson(carriedState) };
}
