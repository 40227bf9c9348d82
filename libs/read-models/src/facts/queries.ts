import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  calculateExpectedShare,
  foldFacts,
  folds,
  participation,
  reliability,
  calculateReliability,
  reliabilityRules,
  savings,
  type FoldName,
  type IndicatorStates,
  type Participation,
  type Reliability,
  type SavingsFigure,
} from '@jointly/indicators';
import { findJudgingTime, type AssociationRules, type FigureTime } from '@jointly/domain';
import {
  later,
  NamedError,
  orThrow,
  type AssociationId,
  type EnterpriseId,
  type Fact,
  type Instant,
} from '@jointly/kernel';
import { mapValues } from 'es-toolkit';
import { sql } from 'kysely';
import { mapPage, readPage, type Page, type PageRequest } from '../paging';
import { unindexed, type Reader } from '../reader';
import type { ActionSavings } from './documents';
import { readFactPages } from './fact-pages';
import { readObligations } from './member-obligations';
import { partFolds, type Part } from './parts';
import { figuresFrom, foldFiguresAt, type FiguresAt, type LogTime, type RecordedFact } from './past';
import type { facts } from './projection';
import { readSequenceAt, readTotals } from './stored-totals';

/** What a figure is about: an association, an enterprise, joint actions, or an enterprise in joint actions. */
export interface Scope {
  readonly enterprise?: EnterpriseId;
  readonly action?: string | readonly string[];
  /** Facts that were recorded earlier do not count. */
  readonly start?: Instant;
}

/** A figure, with the event up to which it was computed. */
export interface Dated<Figure> extends LogTime {
  readonly figure: Figure;
}

/** The association has no events or no rules, so there is nothing to compute from. */
export class NothingRecorded extends NamedError {
  constructor(association: AssociationId) {
    super(`Nothing is recorded of ${association} yet.`);
  }
}

type TimeAndRules = LogTime & FigureTime & { readonly rules: AssociationRules; readonly timeZone: string };

type StateWithTime<Name extends FoldName> = {
  readonly state: IndicatorStates[Name];
  readonly time: TimeAndRules;
};

/**
 * Queries on the figures of participation, savings and reliability, and on the facts behind them. A fact is what an
 * event means for these figures. `await nextTurn()` lets the server answer other requests during a long query.
 * @throws NothingRecorded for an association without events
 */
export class IndicatorQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /** @param asOf a moment in the past; now if it is left out */
  async participation(scope: Scope = {}, asOf?: Instant): Promise<Dated<Participation>> {
    const figures = await this.figures(scope, asOf);
    if (figures) return withTime(figures, figures.participation);
    const { state, time } = await this.currentState(scope, 'participation');
    return withTime(time, participation.view(state, time.asOf));
  }

  /** Who was a member and when, by the events up to this number. */
  async memberships(upTo: number): Promise<IndicatorStates['memberships']> {
    const rows = await this.reader
      .from('facts', { fact: ['membership', 'duplicate'] })
      .select('body')
      .where(unindexed(sql`sequence <= ${upTo}`))
      .orderBy(sql`+rowid`)
      .execute();
    const membershipFacts = rows.map(({ body }) => JSON.parse(body) as Fact);
    return foldFacts(folds.memberships, membershipFacts);
  }

  /** The joint actions in which one of these enterprises had an obligation, or has a commitment that still binds. */
  async actionsThatBound(enterprise: readonly EnterpriseId[]): Promise<ReadonlySet<string>> {
    const rows = await this.reader
      .from('facts', { enterprise, fact: ['committed', 'obligationDue', 'otherDebt'] })
      .select('body')
      .execute();
    const recorded = rows.map(({ body }) => JSON.parse(body) as Fact);
    const supersededIds = new Set(recorded.map(({ supersedes }) => supersedes));
    const bindingFacts = recorded.filter((fact) => {
      if (fact.fact !== 'committed') return true;
      return fact.binding && !supersededIds.has(fact.id);
    });
    return new Set(bindingFacts.map(({ action }) => action.id));
  }

  /** @param asOf a moment in the past; now if it is left out */
  async savings(scope: Scope = {}, asOf?: Instant): Promise<Dated<readonly SavingsFigure[]>> {
    const figures = await this.figures(scope, asOf);
    if (figures) return withTime(figures, figures.savings);
    const { state, time } = await this.currentState(scope, 'savings');
    return withTime(time, savings.view(state, time.asOf));
  }

  /** What the savings of each joint action add up to. */
  savingsByAction(): Promise<ActionSavings[]> {
    return this.reader.find('actionSavings', {}, sql`ORDER BY key`);
  }

  /** Returns the figures at each of these moments, which must be in order. */
  async overTime(scope: Scope, moments: readonly Instant[]): Promise<FiguresAt[]> {
    const { asOf: now, sequence } = await this.time();
    const isWholeAssociation = Object.keys(scope).length === 0;
    let foldedFigures: Promise<FiguresAt[]> | undefined;
    const figures: FiguresAt[] = [];
    for (const [index, asOf] of moments.entries()) {
      const read = async () => {
        if (isWholeAssociation) return this.figuresOfAllAt(asOf);
        // The facts are folded once for all moments, and only if a figure is not cached.
        foldedFigures ??= foldFiguresAt(moments, this.facts(scope, moments.at(-1)));
        return orThrow((await foldedFigures)[index], 'the figures at a moment');
      };
      const cacheVersion = asOf < now ? 'past' : `${sequence}`; // No later event changes a figure of the past.
      figures.push(await this.reader.cached(['figures', scope, asOf], read, cacheVersion));
    }
    return figures;
  }

  /**
   * Reads stored totals, and folds no facts. The last argument of `readTotals` only sorts the reasons for declining.
   */
  private async figuresOfAllAt(asOf: Instant): Promise<FiguresAt> {
    await nextTurn();
    const sequence = await readSequenceAt(this.reader, asOf);
    return { ...figuresFrom(await readTotals(this.reader, asOf, 'byAppearance'), asOf), sequence, asOf };
  }

  async reliability(enterprise: EnterpriseId, now?: Instant): Promise<Dated<Reliability>> {
    const { state, time } = await this.currentState({ enterprise }, 'reliability');
    const rules = reliabilityRules(time.rules);
    return withTime(time, calculateReliability(state, enterprise, time.asOf, rules, now && findJudgingTime(now, time)));
  }

  /** Returns the share of its obligations that each enterprise is expected to keep, for all that had an obligation. */
  async expectedOfAll(): Promise<Readonly<Record<string, string | null>>> {
    const { state, time } = await this.currentState({}, 'reliability');
    const rules = reliabilityRules(time.rules);
    return mapValues(state, (obligations) => calculateExpectedShare(obligations, time.asOf, rules));
  }

  /** All figures of all members, to compare them with the log. */
  async all() {
    const { state, time } = await this.currentState({}, 'reliability');
    const { participation, savings } = await this.figuresOfAllMembers();
    const rules = reliabilityRules(time.rules);
    return withTime(time, { participation, savings, reliability: reliability.view(state, time.asOf, rules) });
  }

  /** Explains a figure by the numbers of the events that led to facts of these kinds, the earliest first. */
  async sources(kinds: readonly string[], scope: Scope, page: PageRequest, asOf?: Instant): Promise<Page<number>> {
    const allEvents = this.selectFacts(scope).select('sequence').distinct().where('fact', 'in', kinds);
    const events = asOf ? allEvents.where('sequence', '<=', await readSequenceAt(this.reader, asOf)) : allEvents;
    return mapPage(await readPage(events, page, { by: 'sequence' }), ({ sequence }) => sequence);
  }

  /** The facts up to a moment, in the order of their recording. Other requests are answered between two pages. */
  async *facts(scope: Scope = {}, asOf?: Instant): AsyncGenerator<readonly RecordedFact[]> {
    const { start, ...subject } = scope;
    const firstSequence = start ? (await readSequenceAt(this.reader, later(start, -1))) + 1 : 0;
    const lastSequence = asOf ? await readSequenceAt(this.reader, asOf) : Number.MAX_SAFE_INTEGER;
    yield* readFactPages(this.reader, subject, firstSequence, lastSequence);
  }

  /**
   * Returns the latest fact that says when an obligation of an enterprise was due, and for which joint action.
   * @param id the id of the obligation, or of the booking, run or sale that the obligation is named after
   */
  async obligation(enterprise: EnterpriseId, id: string) {
    const row = await this.selectFacts({ enterprise })
      .select('body')
      .where('fact', '=', 'obligationDue')
      .where(sql`json_extract(body, '$.obligation')`, 'in', [id, `${id}_return`, `${id}_${enterprise}`])
      .orderBy('sequence', 'desc')
      .executeTakeFirst();
    return row && (JSON.parse(row.body) as Extract<Fact, { fact: 'obligationDue' }>);
  }

  private selectFacts({ enterprise, action, start }: Scope) {
    const query = this.reader.from('facts', { enterprise, actionId: action });
    return start === undefined ? query : query.where('asOf', '>=', start);
  }

  /**
   * Returns figures of the past, or the present figures of all members. Returns undefined if the present figures of one
   * enterprise or joint action are asked for. The caller then computes them from `currentState`.
   */
  private async figures(scope: Scope, asOf?: Instant): Promise<FiguresAt | undefined> {
    const dependsOnPast = asOf !== undefined || scope.start !== undefined;
    if (dependsOnPast) {
      const [figures] = await this.overTime(scope, [asOf ?? (await this.time()).asOf]);
      return figures;
    }
    const isOfAllMembers = scope.enterprise === undefined && scope.action === undefined;
    return isOfAllMembers ? this.figuresOfAllMembers() : undefined;
  }

  private figuresOfAllMembers(): Promise<FiguresAt> {
    return this.reader.cached(['memberTotal'], async () => {
      const { sequence, asOf } = await this.time();
      return { ...figuresFrom(await readTotals(this.reader, asOf, 'byKey'), asOf), sequence, asOf };
    });
  }

  private currentState<Name extends FoldName>(scope: Scope, name: Name): Promise<StateWithTime<Name>> {
    return this.reader.cached(['states', name, scope.enterprise, scope.action], async () => {
      const time = await this.time();
      return { state: await this.state(name, scope), time };
    });
  }

  /** The time and rules at the association's last event. */
  async time(): Promise<TimeAndRules> {
    const time = await this.reader.get('times');
    if (!time?.rules) throw new NothingRecorded(this.reader.association);
    return time as TimeAndRules;
  }

  /** Returns the present state of one indicator, merged from the stored states of each enterprise and joint action. */
  async state<Name extends FoldName>(name: Name, { enterprise, action }: Scope): Promise<IndicatorStates[Name]> {
    if (name === 'reliability' && action === undefined)
      return (await readObligations(this.reader, enterprise)) as IndicatorStates[Name];
    const parts = await this.reader.find<FoldName>(name, { enterprise, actionId: action }, sql`ORDER BY key`);
    return partFolds[name].merge(parts as Part<Name>[]);
  }
}

const withTime = <Figure>({ sequence, asOf }: LogTime, figure: Figure): Dated<Figure> => ({ figure, sequence, asOf });
