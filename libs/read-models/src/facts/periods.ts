// Queries on the participation and the savings of a period. They skip joint actions that had ended before the period
// began. `await nextTurn()` lets the server answer other requests during a long calculation. The third argument of
// `reader.cached` is a version: the answer stays cached until that text changes.
// A fact is what an event means for these figures. A `Part` is the state of one member in one joint action.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { AssociationRules } from '@jointly/domain';
import {
  calculateActionResults,
  findEarlierStarts,
  findPeriodParticipants,
  hardShare,
  calculatePeriodParticipation,
  isRecorded,
  participationRate,
  periodSavings,
  savingsByBaseline,
  withEarlierStarts,
} from '@jointly/indicators';
import type { ActionResults, IndicatorStates, Period, PeriodResults, Ratio, SavingChange } from '@jointly/indicators';
import { earliest, later, type Currency, type EnterpriseId, type Instant } from '@jointly/kernel';
import { pick } from 'es-toolkit';
import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { ActionTimes } from './documents';
import { InMemory } from './past';
import { listStates, notePart, partFolds, type Part } from './parts';
import type { facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';
import { readRecordedDays } from './recorded-days';
import { cacheVersion } from './result-tables';
import { ResultQueries } from './results';

interface PeriodRequest {
  /** The first moment after each month. The last one ends the period. */
  readonly monthEnds: readonly Instant[];
  readonly currency: Currency;
  /** Those that were members at any time in the period. */
  readonly members: readonly EnterpriseId[];
  /**
   * If this is set, a fact counts in the period in which it happened, provided that it was recorded by `asOf`. Without
   * `asOf`, all facts so far are used. If this is absent, a fact counts in the period in which it was recorded.
   */
  readonly known?: { readonly asOf: Instant | undefined; readonly version?: number | undefined };
}

interface ResultTimeLimits {
  readonly period: Period;
  /** Facts that were recorded at this time or later do not count. */
  readonly knownUntil: Instant;
  /** The time at which each obligation is judged to be kept or broken. */
  readonly now: Instant;
}

type Subject = Pick<Scope, 'action' | 'enterprise'>;

/** @throws NothingRecorded for an association without events */
export class PeriodQueries {
  private readonly indicators: IndicatorQueries;

  constructor(private readonly reader: Reader<typeof facts>) {
    this.indicators = new IndicatorQueries(reader);
  }

  results(scope: Subject, period: Period, request: PeriodRequest): Promise<PeriodResults> {
    return this.reader.cached(['results', scope, period, request], async () => {
      const { asOf: lastEventAt } = await this.indicators.time();
      const now = earliest(request.known?.asOf ?? lastEventAt, lastEventAt);
      const justAfterNow = later(now, 1);
      const knownUntil = request.known ? justAfterNow : period.until;
      const periodCondition = sql`AND "lastAt" >= ${period.from} AND since < ${knownUntil} ORDER BY rowid`;
      const results: ActionResults[] = [];
      for (const action of await this.reader.find('actions', { actionId: scope.action }, periodCondition))
        results.push(await this.readActionResults(action, scope, { period, knownUntil, now }));
      const savings = await this.savings(scope, period, request);
      return { ...calculatePeriodParticipation(results, request.monthEnds, request.members), ...savings };
    });
  }

  /**
   * Returns the share of members that took part in the period. Only those that were members long enough count.
   * @param among only these enterprises, such as those of a cluster
   */
  async participationRate(period: Period, among?: readonly EnterpriseId[]): Promise<Ratio> {
    const { rules } = await this.indicators.time();
    const memberships = withEarlierStarts(await this.memberships(), await this.earlierStarts());
    const members = among ? pick(memberships, among) : memberships;
    return participationRate(await this.participants(period), members, period, rules.participation);
  }

  /** The enterprises that fulfilled an obligation within the period, or took part in a recorded action. */
  participants(period: Period, { countsRecords = true } = {}): Promise<ReadonlySet<EnterpriseId>> {
    return this.reader.cached(['participants', period.from, period.until, countsRecords], async () => {
      const participants = new Set<EnterpriseId>();
      const notEnded = sql`AND "lastAt" >= ${period.from}`;
      for (const { actionId } of await this.reader.find('actions', {}, notEnded)) {
        const parts = await this.reader.find('participation', { actionId }, notEnded);
        const counted = parts.filter(({ state }) => countsRecords || !isRecorded(state.action));
        const state = partFolds.participation.merge(counted);
        for (const enterprise of findPeriodParticipants(state, period)) participants.add(enterprise);
        await nextTurn();
      }
      return participants;
    });
  }

  /** The rate of participation as it was known at the period's end, by the rules of that time. */
  async participationRateAtEnd(period: Period, rules: AssociationRules): Promise<Ratio> {
    const memberships = withEarlierStarts(await this.memberships(), await this.earlierStarts(period.until));
    return participationRate(await this.participantsAtEnd(period), memberships, period, rules.participation);
  }

  private participantsAtEnd(period: Period): Promise<ReadonlySet<EnterpriseId>> {
    return this.reader.cached(['participantsAtEnd', period.from, period.until], async () => {
      const participants = new Set<EnterpriseId>();
      const inPeriod = sql`AND "lastAt" >= ${period.from} AND since < ${period.until}`;
      for (const action of await this.reader.find('actions', {}, inPeriod)) {
        const { participation } = await this.partsAtEnd(action, {}, period);
        const state = partFolds.participation.merge(participation);
        for (const enterprise of findPeriodParticipants(state, period)) participants.add(enterprise);
        await nextTurn();
      }
      return participants;
    });
  }

  /** Each member's part in each recorded action, as it stood at `asOf` or stands now. */
  recordedDays(asOf?: Instant, actionIds?: ReadonlySet<string>) {
    return readRecordedDays(this.reader, asOf, actionIds);
  }

  /** The enterprises that count as members before their admission, by the records that were known at `asOf`. */
  earlierStarts(asOf?: Instant): Promise<ReadonlyMap<string, Instant>> {
    return this.reader.cached(['earlierStarts', asOf], async () => {
      const parts = await readRecordedDays(this.reader, asOf);
      return findEarlierStarts(parts.length > 0 ? await this.memberships() : {}, parts);
    });
  }

  private memberships(): Promise<IndicatorStates['memberships']> {
    return this.reader.cached(['memberships'], () => this.indicators.state('memberships', {}));
  }

  /** The realised savings that were recorded or corrected in a period, in the order of their recording. */
  async savingChanges({ action, enterprise }: Subject = {}, period?: Period): Promise<SavingChange[]> {
    const allChanges = this.reader
      .from('savingChanges', { actionId: action, enterprise })
      .select('body')
      .orderBy('asOf');
    const query = period ? allChanges.where('asOf', '>=', period.from).where('asOf', '<', period.until) : allChanges;
    return (await query.execute()).map(({ body }) => JSON.parse(body) as SavingChange);
  }

  private async savings(scope: Subject, period: Period, { monthEnds, currency, known }: PeriodRequest) {
    const countsByDayOfHappening = known !== undefined;
    const addUp = async (changes: readonly SavingChange[]) => {
      await nextTurn();
      return { savings: periodSavings(changes, monthEnds), hardShare: hardShare(changes, currency) };
    };
    if (countsByDayOfHappening) {
      const lines = await new ResultQueries(this.reader).lines(scope, { period, ...known });
      return addUp(savingsByBaseline(lines, currency));
    }
    const cacheKey = ['savings', scope, period, monthEnds, currency];
    return this.cachedUntilSavingsChange(cacheKey, async () => addUp(await this.savingChanges(scope, period)));
  }

  /** Caches an answer until another change of a saving is recorded. */
  private async cachedUntilSavingsChange<Answer extends object>(cacheKey: unknown[], read: () => Promise<Answer>) {
    return this.reader.cached(cacheKey, read, `${await this.reader.count('savingChanges', {})}`);
  }

  /** Returns the results of one joint action. Each joint action is cached apart, since an event changes only one. */
  private readActionResults(
    action: ActionTimes,
    scope: Subject,
    { period, knownUntil, now }: ResultTimeLimits,
  ): Promise<ActionResults> {
    const resultsKnownUntil = async (until: Instant) => {
      await nextTurn();
      const { participation, reliability } = await this.partsAtEnd(action, scope, { from: period.from, until });
      const involvements = listStates(participation.filter(({ asOf }) => asOf >= period.from));
      const obligations = reliability.flatMap(({ state }) => Object.values(state));
      return calculateActionResults(involvements, obligations, period, now, earliest(now, until));
    };
    const read = async () => {
      const results = await resultsKnownUntil(knownUntil);
      if (knownUntil <= period.until) return results;
      // `steps` and `declines` count invitations and answers. Those are dated only by their recording, so any that were
      // recorded after the period are left out.
      const { steps, declines } = await resultsKnownUntil(period.until);
      return { ...results, steps, declines };
    };
    const version = cacheVersion(action, now);
    const isKnownUntilPeriodEnd = knownUntil === period.until;
    const cacheKey = ['actionResults', action.actionId, scope.enterprise, period, isKnownUntilPeriodEnd];
    return this.reader.cached(cacheKey, read, version);
  }

  /**
   * Returns each member's participation and reliability in a joint action, as they were at the end of a period. The
   * stored documents are used if the joint action has had no fact since. Otherwise its facts are folded again.
   */
  private async partsAtEnd({ actionId, asOf }: ActionTimes, scope: Subject, { from, until }: Period) {
    const hasNoLaterFact = asOf < until;
    if (hasNoLaterFact) {
      const columns = { actionId, enterprise: scope.enterprise };
      const periodCondition = sql`AND "lastAt" >= ${from} ORDER BY rowid`;
      const participation = await this.reader.find('participation', columns, periodCondition);
      return { participation, reliability: await this.reader.find('reliability', columns, periodCondition) };
    }
    const participation = new InMemory<Part<'participation'>>();
    const reliability = new InMemory<Part<'reliability'>>();
    const lastMoment = later(until, -1);
    for await (const page of this.indicators.facts({ ...scope, action: actionId }, lastMoment))
      for (const fact of page) {
        if (!('enterprise' in fact)) continue;
        notePart(fact, fact.recordedAt, 'participation', participation);
        notePart(fact, fact.recordedAt, 'reliability', reliability);
      }
    return { participation: [...participation.values()], reliability: [...reliability.values()] };
  }
}
