// Queries on the obligations that members kept and broke: each member's record, and its reliability over time.
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  forecastCheck,
  replayForecasts,
  obligationsAt,
  buildMemberRecord,
  calculateReliability,
  reliabilityRules,
  type DatedObligationFact,
  type Forecast,
  type ForecastCheck,
  type MemberRecord,
  type Reliability,
} from '@jointly/indicators';
import { findJudgingTime, findMidday } from '@jointly/domain';
import { orThrow, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { Reader } from '../reader';
import type { LogTime } from './past';
import type { facts } from './projection';
import { IndicatorQueries } from './queries';

/** @throws NothingRecorded for an association without events */
export class RecordQueries {
  private readonly indicators: IndicatorQueries;

  constructor(private readonly reader: Reader<typeof facts>) {
    this.indicators = new IndicatorQueries(reader);
  }

  async record(enterprise: EnterpriseId): Promise<MemberRecord> {
    const { asOf, rules, timeZone } = await this.currentTimeAndRules();
    const state = await this.indicators.state('reliability', { enterprise });
    return buildMemberRecord(state[enterprise] ?? {}, asOf, rules, findMidday(asOf, timeZone));
  }

  /**
   * Returns the member's reliability at each of these moments, which must be in order. Each figure uses the facts that
   * had been recorded by its moment, and the association's present rules.
   */
  async overTime(enterprise: EnterpriseId, moments: readonly Instant[]): Promise<(Reliability & LogTime)[]> {
    const { rules, ...time } = await this.currentTimeAndRules();
    const recordedFacts = await this.obligationFacts(enterprise, moments.at(-1));
    return [...obligationsAt(recordedFacts, moments)].map((obligations, index) => {
      const asOf = orThrow(moments[index], 'the moment of a figure');
      const sequence = recordedFacts.findLast(({ recordedAt }) => recordedAt <= asOf)?.since ?? 0;
      // Nothing becomes overdue while the association is closed, so such a moment is judged as of the closing.
      const judgedAt = findJudgingTime(asOf, time);
      return { ...calculateReliability({ [enterprise]: obligations }, enterprise, judgedAt, rules), asOf, sequence };
    });
  }

  /**
   * Checks how well members' reliability predicted what they then did. This reads the facts of all members, so it lets
   * the server answer other requests after each member (`nextTurn`).
   */
  forecasts(): Promise<ForecastCheck & LogTime> {
    return this.reader.cached(['forecasts'], async () => {
      const { asOf, sequence, rules } = await this.currentTimeAndRules();
      const members = await this.reader
        .from('reliability')
        .select('enterprise')
        .distinct()
        .orderBy('enterprise')
        .execute();
      const byMember: Forecast[][] = [];
      for (const { enterprise } of members) {
        byMember.push(replayForecasts(await this.obligationFacts(enterprise as EnterpriseId, asOf), asOf, rules));
        await nextTurn();
      }
      return { ...forecastCheck(byMember, asOf), sequence };
    });
  }

  private async obligationFacts(enterprise: EnterpriseId, asOf?: Instant) {
    const obligationFacts: (DatedObligationFact & { readonly since: number })[] = [];
    for await (const page of this.indicators.facts({ enterprise }, asOf))
      for (const fact of page) if ('obligation' in fact) obligationFacts.push(fact);
    return obligationFacts;
  }

  private async currentTimeAndRules() {
    const { rules, ...time } = await this.indicators.time();
    return { ...time, rules: reliabilityRules(rules) };
  }
}
