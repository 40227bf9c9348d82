// Calculates the savings that a member's own pages show. They follow from its bills as they stand in the accounts, after
// credit notes, decisions of mediators and write-offs.
// A fact is what one event means for the results. Facts are turned into dated lines, which are added up. An export for
// a period hides the earlier events, and has their facts and lines in its `opening`.
import { addUpResults, linesOfFacts, type ResultLine, type ResultRow } from '@jointly/indicators';
import { getOrAdd, groupBy, type Currency, type ResultFact } from '@jointly/kernel';
import type { NumberedEvent } from '../decisions';
import type { Entry } from '../entry';
import { isInPeriod } from '../period/figures';
import type { Opening } from '../period/opening';
import { ResultFactReader } from '../statement/result-facts';

/** What one joint action saved the member. */
interface ActionResult {
  readonly actionId: string;
  readonly row: ResultRow;
  readonly events: readonly NumberedEvent[];
}

export class MemberSavings {
  private reader = new ResultFactReader();
  private opening: Opening | undefined;
  private readonly facts: ResultFact[] = [];
  private readonly eventsByAction = new Map<string, NumberedEvent[]>();
  private readonly currencies = new Map<string, Currency>();
  private currency: Currency | undefined;

  /** @param isAsked whether an id is that of the member whose savings are wanted */
  constructor(private readonly isAsked: (enterprise: unknown) => boolean) {}

  /** Starts from the opening values of a period. Only that period's results are then listed. */
  open(opening: Opening): void {
    this.opening = opening;
    this.reader = new ResultFactReader(opening);
  }

  take(entry: Required<Entry>): void {
    const { event, results } = this.reader.take(entry);
    const { type, association, data } = event;
    if (type === 'AssociationFounded') this.currencies.set(association, data['currency'] as Currency);
    if (this.isAsked(data['enterpriseId'])) this.currency = this.currencies.get(association);
    const facts = results.filter((fact) => this.concernsMember(fact));
    this.facts.push(...facts);
    for (const actionId of new Set(facts.map(({ action }) => action.id)))
      getOrAdd(this.eventsByAction, actionId, () => []).push({ sequence: entry.sequence, event });
  }

  /** The member's lines of all times, as far as the shown events give them. */
  listLines(): ResultLine[] {
    const { facts: earlierFacts = [], lines: givenLines = [], resultsVersion: version } = this.opening ?? {};
    const facts = [...earlierFacts.filter((fact) => this.concernsMember(fact)), ...this.facts];
    return [...givenLines, ...linesOfFacts(facts, { version })].filter(({ enterprise }) => this.isAsked(enterprise));
  }

  /** Undefined if the log has no such member. */
  sumUp(): { readonly total: ResultRow; readonly actions: readonly ActionResult[] } | undefined {
    const { opening, currency } = this;
    if (!currency) return undefined;
    const lines = this.listLines().filter((line) => !opening || isInPeriod(line, opening));
    const actions = [...groupBy(lines, ({ action }) => action.id)]
      .filter(([, linesOfAction]) => linesOfAction.some(affectsSavings))
      .map(([actionId, linesOfAction]) => ({
        actionId,
        row: addUpResults(linesOfAction, currency),
        events: this.eventsByAction.get(actionId) ?? [],
      }));
    return { total: addUpResults(lines, currency), actions };
  }

  /** The association's own costs and its leftovers are in no member's results. */
  private concernsMember({ fact, enterprise }: ResultFact): boolean {
    return enterprise === undefined ? fact !== 'borne' && fact !== 'stock' : this.isAsked(enterprise);
  }
}

const savingAmounts = ['costAlone', 'costTogether', 'subsidy', 'incomeAlone', 'incomeTogether', 'softSaved'] as const;

const affectsSavings = ({ amounts, comparison }: ResultLine): boolean =>
  comparison !== undefined || savingAmounts.some((name) => amounts[name]) || Boolean(amounts.writtenOff);
