// Queries on the results of a period. They read the facts page by page, since any period can be asked for.
import { PeriodFold, savedByMember, SavingChanges, type Period, type PeriodResults } from '@jointly/indicators';
import type { Currency } from '@jointly/kernel';
import type { Reader } from '../reader';
import type { facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';

type Asked = Omit<Parameters<PeriodFold['results']>[0], 'asOf'>;

/** @throws NothingRecorded for an association without events */
export class PeriodQueries {
  private readonly indicators: IndicatorQueries;

  constructor(private readonly reader: Reader<typeof facts>) {
    this.indicators = new IndicatorQueries(reader);
  }

  results(scope: Scope, period: Period, asked: Asked): Promise<PeriodResults> {
    return this.reader.cached(['results', scope, period, asked], async () => {
      const fold = new PeriodFold(period);
      for await (const page of this.indicators.facts(scope, period.until)) for (const fact of page) fold.take(fact);
      return fold.results({ ...asked, asOf: (await this.indicators.time()).asOf });
    });
  }

  /** What each member has saved or gained against hard baselines, in minor units. */
  savedByMember(currency: Currency): Promise<Map<string, number>> {
    return this.reader.cached(['savedByMember', currency], async () => {
      const changes = new SavingChanges();
      for await (const page of this.indicators.facts()) for (const fact of page) changes.take(fact);
      return savedByMember(changes.all, currency);
    });
  }
}
