// Adds result lines up to one row of savings, participation and kept commitments. A result line holds what counts for
// one member in one joint action at one time, such as a saving.
import { money, oncePerState, type Currency, type EnterpriseId, type Money } from '@jointly/kernel';
import { ratio } from '../figure';
import type { ResultAmounts, ResultLine } from './line';
import type { ResultRow } from './row-shape';

/** These fields say which month, kind, joint action or member a row is about. A caller that groups lines sets them. */
const ungroupedFields = { startsAt: null, endsAt: null, kind: null, actionId: null, enterpriseId: null };

/** A running total of result lines. */
export class ResultSums {
  readonly participants = new Set<EnterpriseId>();
  private readonly actions = new Set<string>();
  private readonly sums: Record<string, number> = {};

  add(lines: readonly ResultLine[]): this {
    for (const { action, enterprise, amounts } of lines) {
      this.addAmounts(amounts);
      // `deeds` counts the times that the member did something, such as receiving goods. Only that is participation.
      if (!amounts.deeds) continue;
      this.actions.add(action.id);
      if (enterprise) this.participants.add(enterprise);
    }
    return this;
  }

  /** Adds the sums of other lines. */
  include({ sums, actions, participants }: ResultSums): this {
    this.addAmounts(sums);
    for (const action of actions) this.actions.add(action);
    for (const participant of participants) this.participants.add(participant);
    return this;
  }

  private addAmounts(amounts: Readonly<Partial<Record<string, number>>>): void {
    for (const name in amounts) this.sums[name] = (this.sums[name] ?? 0) + (amounts[name] ?? 0);
  }

  /**
   * Turns the sums into the row that the API shows.
   * @param members the enterprises that could have taken part, against which participation is measured
   */
  row(currency: Currency, members: readonly string[] = []): ResultRow {
    const sum = (name: keyof ResultAmounts): number => this.sums[name] ?? 0;
    const gained = sum('incomeTogether') - sum('incomeAlone');
    const membersSaved = sum('costAlone') - sum('costTogether') - sum('subsidy') + gained;
    const amount = (name: keyof ResultAmounts): Money => money(sum(name), currency);
    const possibleParticipants = new Set([...members, ...this.participants]);
    return {
      ...ungroupedFields,
      saved: money(membersSaved - sum('borneByAssociation'), currency),
      membersSaved: money(membersSaved, currency),
      gained: money(gained, currency),
      borneByAssociation: amount('borneByAssociation'),
      uncounted: amount('uncounted'),
      uncompared: amount('uncompared'),
      costAlone: amount('costAlone'),
      costTogether: amount('costTogether'),
      subsidy: amount('subsidy'),
      incomeAlone: amount('incomeAlone'),
      incomeTogether: amount('incomeTogether'),
      softSaved: amount('softSaved'),
      reportedSales: amount('reportedSales'),
      participants: ratio(this.participants.size, possibleParticipants.size),
      actions: this.actions.size,
      kept: ratio(sum('kept'), sum('due')),
      account: {
        billed: amount('billed'),
        earned: amount('earned'),
        invested: amount('invested'),
        dividends: amount('dividends'),
        dues: amount('dues'),
        unpaid: amount('unpaid'),
        writtenOff: amount('writtenOff'),
        paidOutside: amount('paidOutside'),
        earnedOutside: amount('earnedOutside'),
      },
    };
  }
}

/** Adds up one list of lines. `oncePerState` caches the result for as long as that same array lives. */
const sumsOfList = oncePerState((lines: readonly ResultLine[]) => new ResultSums().add(lines));

/**
 * Adds up lists of lines that don't change, such as those of finished joint actions. The sums of each list are cached.
 */
export function addUpLists(lists: readonly (readonly ResultLine[])[], currency: Currency): ResultRow {
  const total = new ResultSums();
  for (const lines of lists) total.include(sumsOfList(lines));
  return total.row(currency);
}
