import { partition } from 'es-toolkit';
import { translateToStoredFacts } from '@jointly/domain';
import {
  addUpAfterTax,
  findFormerClass,
  FoldInParts,
  folds,
  idOfPart,
  savingChanges,
  type SavingChange,
} from '@jointly/indicators';
import { campaignSales, type Currency } from '@jointly/kernel';
import type { EventResults } from './result-facts';
import type { Column } from './signed';
import type { Amounts } from './sums';

/** The savings in the statements of early releases: against every baseline, in the year in which they were recorded. */
export class FormerSavings {
  private readonly savings = new FoldInParts(folds.savings);
  private readonly changes: SavingChange[] = [];

  take({ before, event, after }: EventResults): void {
    if (after === undefined) return;
    for (const fact of translateToStoredFacts(before, event, after, 'UTC')) {
      if (fact.fact !== 'saving') continue;
      const readPart = () => Object.values(this.savings.parts.get(idOfPart(fact)) ?? {});
      const partBefore = readPart();
      this.savings.take(fact);
      this.changes.push(...savingChanges(partBefore, readPart(), event.recordedAt));
    }
  }

  /** @param actionIds absent for all joint actions */
  sumColumn({ opening, closing }: Column, currency: Currency, actionIds?: ReadonlySet<string>): Amounts {
    const changes = this.changes
      .filter(({ recordedAt }) => opening.until < recordedAt && recordedAt <= closing.until)
      .filter(({ basis, baselineCost }) => basis !== campaignSales && baselineCost.currency === currency)
      .filter(({ action }) => actionIds?.has(action.id) ?? true);
    const [hard, soft] = partition(changes, (change) => findFormerClass(change) === 'HARD');
    return { MEMBERS_SAVED: addUpAfterTax(hard), SOFT_SAVED: addUpAfterTax(soft) };
  }
}
