// Queries on the results of a period. They read nothing of joint actions that had ended before the period began.
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  actionResults,
  folds,
  hardShare,
  periodParticipation,
  periodSavings,
  savedByMember,
} from '@jointly/indicators';
import type { ActionResults, IndicatorStates, Period, PeriodResults, SavingChange } from '@jointly/indicators';
import { later, type Currency, type EnterpriseId, type Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { ActionTimes, PartDocument } from './documents';
import { InMemory } from './past';
import { notePart, obligationsIn, type facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';

interface Asked {
  /** The first moment after each month. The last one ends the period. */
  readonly monthEnds: readonly Instant[];
  readonly currency: Currency;
  /** The members at the end of the period. */
  readonly members: readonly EnterpriseId[];
}

type Actions = Pick<Scope, 'action'>;
type Part<Name extends keyof IndicatorStates> = PartDocument<IndicatorStates[Name]>;

/** @throws NothingRecorded for an association without events */
export class PeriodQueries {
  private readonly indicators: IndicatorQueries;

  constructor(private readonly reader: Reader<typeof facts>) {
    this.indicators = new IndicatorQueries(reader);
  }

  results(scope: Actions, period: Period, asked: Asked): Promise<PeriodResults> {
    return this.reader.cached(['results', scope, period, asked], async () => {
      const within = sql`AND "lastAt" >= ${period.from} AND since < ${period.until} ORDER BY rowid`;
      const actions = await this.reader.find('actions', { actionId: scope.action }, within);
      const { asOf } = await this.indicators.time();
      const results: ActionResults[] = [];
      for (const action of actions) results.push(await this.resultsOf(action, period, asOf));
      const savings = await this.savings(scope, period, asked);
      return { ...periodParticipation(results, asked.monthEnds, asked.members), ...savings };
    });
  }

  /** What each member has saved or gained against hard baselines, in minor units. */
  savedByMember(currency: Currency): Promise<Map<string, number>> {
    return this.untilSavingsChange(['savedByMember', currency], async () =>
      savedByMember(await this.savingChanges(), currency),
    );
  }

  /** The realised savings that were recorded or corrected in a period, in the order of their recording. */
  async savingChanges({ action }: Actions = {}, period?: Period): Promise<SavingChange[]> {
    const all = this.reader.from('savingChanges', { actionId: action }).select('body').orderBy('asOf');
    const found = period ? all.where('asOf', '>=', period.from).where('asOf', '<', period.until) : all;
    return (await found.execute()).map(({ body }) => JSON.parse(body) as SavingChange);
  }

  private savings(scope: Actions, period: Period, { monthEnds, currency }: Asked) {
    return this.untilSavingsChange(['savings', scope, period, monthEnds, currency], async () => {
      const changes = await this.savingChanges(scope, period);
      await nextTurn();
      return { savings: periodSavings(changes, monthEnds), hardShare: hardShare(changes, currency) };
    });
  }

  private async untilSavingsChange<Answer extends object>(question: unknown[], read: () => Promise<Answer>) {
    return this.reader.cached(question, read, `${await this.reader.count('savingChanges', {})}`);
  }

  /** A payment changes one joint action, so only that one is read again. Other requests are answered before each. */
  private resultsOf(action: ActionTimes, period: Period, now: Instant): Promise<ActionResults> {
    const read = async () => {
      await nextTurn();
      const { participation, reliability } = await this.partsAtEnd(action, period);
      const involvements = participation.flatMap(({ state, asOf }) => (asOf < period.from ? [] : Object.values(state)));
      return actionResults(involvements, reliability.flatMap(obligationsIn), period, now);
    };
    const version = `${action.sequence} ${now > action.lastAt || now}`;
    return this.reader.cached(['actionResults', action.actionId, period], read, version);
  }

  /** The members' parts as they were at the end of a period. They are folded again only if the action went on after it. */
  private async partsAtEnd({ actionId, asOf }: ActionTimes, { from, until }: Period) {
    if (asOf < until) {
      const within = sql`AND "lastAt" >= ${from} ORDER BY rowid`;
      const participation = await this.reader.find('participation', { actionId }, within);
      return { participation, reliability: await this.reader.find('reliability', { actionId }, within) };
    }
    const [participation, reliability] = [new InMemory<Part<'participation'>>(), new InMemory<Part<'reliability'>>()];
    for await (const page of this.indicators.facts({ action: actionId }, later(until, -1)))
      for (const fact of page) {
        if (!('enterprise' in fact)) continue;
        notePart(fact, fact.recordedAt, folds.participation, participation);
        notePart(fact, fact.recordedAt, folds.reliability, reliability);
      }
    return { participation: [...participation.values()], reliability: [...reliability.values()] };
  }
}
