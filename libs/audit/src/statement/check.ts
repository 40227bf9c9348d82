// Recomputes the closed statements of an export, and reports each difference.
import { oldestResultsFormulaVersion, resultsFormulaVersion } from '@jointly/indicators';
import type { AssociationId } from '@jointly/kernel';
import { fault, harmless, type Finding, type Remark } from '../checks/check';
import type { Entry } from '../entry';
import type { ShownFigure } from '../figures/figures';
import type { AuditInput } from '../input';
import { isUnchanged } from '../period/line';
import type { Opening } from '../period/opening';
import { readBookId } from './book';
import { statementsFigure, statementsFormula, type ShownStatement } from './export-line';
import { compareStatement, isAgreeing, type RecomputedStatement } from './lines';
import { StatementReplay } from './replay';
import { noSums } from './sums';

/** Follows an export. It does nothing until it meets the line with the statements. */
export class StatementCheck {
  private started: { readonly association: AssociationId; readonly replay: StatementReplay } | undefined;
  /** The statements whose closing is still to come, by the number of that event. */
  private readonly awaited = new Map<number, ShownStatement>();
  private readonly statements: RecomputedStatement[] = [];
  private readonly remarks: (Finding & Remark)[] = [];
  private hasHiddenEvents = false;

  take(input: AuditInput, opening: Opening | undefined): void {
    if (input.is === 'shown' && input.figure === statementsFigure)
      this.attempt(input, () => this.begin(input, opening));
    if (input.is !== 'event' || !this.started || this.awaited.size === 0) return;
    const { association, replay } = this.started;
    const { entry } = input;
    if (entry.place.association !== association) return;
    this.attempt({ association, sequence: entry.sequence }, () => this.takeEntry(entry, replay));
  }

  result(): { readonly statements: readonly RecomputedStatement[]; readonly remarks: readonly (Finding & Remark)[] } {
    const { statements, started } = this;
    const says = 'it closes a statement of this export, and is missing';
    const missing = started
      ? [...this.awaited.keys()].map((sequence) => ({ association: started.association, sequence, says }))
      : [];
    return { statements, remarks: [...this.remarks, ...missing] };
  }

  private attempt({ association, sequence }: Omit<Finding, 'says'>, step: () => Remark | undefined): void {
    try {
      const remark = step();
      if (remark) this.remarks.push({ association, sequence, ...remark });
    } catch (error) {
      this.awaited.clear();
      const says = `the closed statements can’t be recomputed: ${(error as Error).message}`;
      this.remarks.push({ association, sequence, says });
    }
  }

  private begin(line: ShownFigure, opening: Opening | undefined): Remark | undefined {
    if (!isUnchanged(line)) return fault('the closed statements were changed: they have another hash');
    if (this.started) return fault('the export has its closed statements twice');
    if (line.formula !== statementsFormula) return notComparable;
    const statements = JSON.parse(line.value ?? '') as ShownStatement[];
    const lacksOpening = !opening && statements.some(({ given }) => given);
    const hasLaterFormula = statements.some(({ resultsVersion }) => resultsVersion > resultsFormulaVersion);
    if (lacksOpening || hasLaterFormula) return notComparable;
    for (const statement of statements) this.awaited.set(statement.sequence, statement);
    this.started = { association: line.association, replay: new StatementReplay(statements, opening) };
    return undefined;
  }

  private takeEntry(entry: Entry, replay: StatementReplay): Remark | undefined {
    this.hasHiddenEvents ||= !entry.event;
    replay.take(entry);
    const signed = this.awaited.get(entry.sequence);
    if (!signed) return undefined;
    this.awaited.delete(entry.sequence);
    if (!isClosingOf(signed, entry)) return fault('it does not show the closing that the server’s statement names');
    const given = this.hasHiddenEvents ? (signed.given ?? noSums) : noSums;
    const statement = compareStatement(signed, replay.sum(signed), { given, givenEventCount: replay.givenEventCount });
    this.statements.push(statement);
    if (statement.agrees) return undefined;
    const count = statement.lines.filter((line) => !isAgreeing(line)).length;
    return fault(`the statement that it closed differs from the events in ${count} of its lines`);
  }
}

const notComparable = harmless(
  'the closed statements were not recomputed, since this build can’t read them or their opening values. Export again, and verify with the server’s release',
);

/** Whether the event closed this year of this book, with the number and the formulas that the server states. */
function isClosingOf({ year, ...statement }: ShownStatement, { event, sequence }: Entry): boolean {
  if (event?.type !== 'YearClosed') return false;
  const { yearStartsAt, yearEndsAt, statementNumber, isGross, showsResults, resultsVersion } = event.data;
  return (
    statement.book === readBookId(event) &&
    statement.number === statementNumber &&
    statement.showsResults === Boolean(showsResults) &&
    statement.resultsVersion === (resultsVersion ?? oldestResultsFormulaVersion) &&
    year.opening.until === yearStartsAt &&
    year.closing.until === yearEndsAt &&
    year.closing.sequence === sequence &&
    year.isGross === Boolean(isGross)
  );
}
