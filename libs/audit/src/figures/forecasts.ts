// Tests how well the reliability of members foretold their behaviour. A member's reliability is a forecast of whether
// it keeps its next commitments. This file collects each member's commitments from the events, so that the forecasts of
// earlier days can be computed again and compared with what happened.
import { associationStream, translateToStoredFacts, type ActiveAssociation } from '@jointly/domain';
import { forecastCheck, replayForecasts, reliabilityRules } from '@jointly/indicators';
import type { DatedObligationFact, ForecastCheck } from '@jointly/indicators';
import { getOrAdd, latest, platform, type AssociationId, type Instant } from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import type { Entry } from '../entry';
import { History } from '../history';

interface AssociationSoFar {
  /** The latest time and the number of the association's events so far. */
  readonly asOf: Instant;
  readonly sequence: number;
  /** What the events say about commitments, by the id of the enterprise. */
  readonly facts: Map<string, DatedObligationFact[]>;
}

export type CheckedForecasts = ForecastCheck & { readonly association: AssociationId; readonly sequence: number };

export class ForecastReplay {
  /** The number of events that are hidden, or follow a gap in their stream. Their effect is unknown. */
  hidden = 0;
  private readonly history = new History();
  private readonly associations = new Map<AssociationId, AssociationSoFar>();

  take(entry: Entry): void {
    if (entry.place.association === platform) return;
    if (!this.history.admit(entry)) {
      if (!entry.isVote) this.hidden++;
      return;
    }
    const { sequence, event, place } = entry;
    const currentEvent = this.history.upcast(event);
    const { before, after } = this.history.add(currentEvent);
    const soFar = this.associations.get(place.association);
    const asOf = latest(soFar?.asOf ?? event.recordedAt, event.recordedAt);
    const facts = soFar?.facts ?? new Map<string, DatedObligationFact[]>();
    this.associations.set(place.association, { asOf, sequence, facts });
    for (const fact of translateToStoredFacts(before, currentEvent, after, this.history.timeZoneOf(currentEvent)))
      if ('obligation' in fact) getOrAdd(facts, fact.enterprise, () => []).push({ ...fact, recordedAt: asOf });
  }

  /** The result for each association, by its present rules. */
  get checks(): CheckedForecasts[] {
    return [...this.associations].flatMap(([association, { asOf, sequence, facts }]) => {
      const { rules } = this.history.at(associationStream(association)).state as Partial<ActiveAssociation>;
      if (!rules) return [];
      const members = sortBy([...facts], [([enterpriseId]) => enterpriseId]);
      const byMember = members.map(([, memberFacts]) => replayForecasts(memberFacts, asOf, reliabilityRules(rules)));
      return [{ association, sequence, ...forecastCheck(byMember, asOf) }];
    });
  }
}
