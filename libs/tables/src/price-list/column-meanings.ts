import type { Meaning, PriceTable } from './meanings';

/** The meaning of each column, by its index. */
export class Meanings extends Map<number, Meaning> {
  constructor(private readonly table: PriceTable) {
    super();
    for (const [meaning, indexes = []] of Object.entries(table.columns)) this.setAll(indexes, meaning as Meaning);
  }

  /** Returns the indexes of the columns that have one of these meanings. */
  of(...wanted: readonly Meaning[]): number[] {
    return [...this].flatMap(([index, meaning]) => (wanted.includes(meaning) ? index : []));
  }

  setAll(indexes: readonly number[], meaning: Meaning): void {
    for (const index of indexes) this.set(index, meaning);
  }

  /** Leaves out the unfit columns with these meanings, unless a person chose them. */
  drop(wanted: readonly Meaning[], isUnfit: (index: number, heading: string) => boolean): void {
    for (const index of this.of(...wanted))
      if (!this.table.chosen.has(index) && isUnfit(index, this.table.headingOf(index))) this.delete(index);
  }

  /** Drops the worse columns with these meanings, but only if a better column or a chosen one remains. */
  dropWorse(wanted: readonly Meaning[], isWorse: (index: number, heading: string) => boolean): void {
    const isBetter = (index: number) => this.table.chosen.has(index) || !isWorse(index, this.table.headingOf(index));
    if (this.of(...wanted).some(isBetter)) this.drop(wanted, isWorse);
  }
}
