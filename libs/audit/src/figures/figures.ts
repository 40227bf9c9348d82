// Computes the figures of an association again, to compare them with those that a server showed.
import { hash } from 'node:crypto';
import { sortBy } from 'es-toolkit';
import {
  FoldInParts,
  folds,
  listResults,
  participation,
  reliability,
  reliabilityRules,
  resultLines,
  resultsFormulaVersion,
  savings,
  type Reliability,
  spreadOverInvitations,
  type Invitations,
} from '@jointly/indicators';
import { advanceTime, type AccountEvent, type AssociationRules, type FigureTime } from '@jointly/domain';
import {
  addTo,
  canonicalJson,
  money,
  orThrow,
  type AssociationId,
  type Fact,
  type RecordedEvent,
  type ResultFact,
} from '@jointly/kernel';
import { ClosedYears } from './closed-years';

/** A figure that a server showed of an association after a number of events: the SHA-256 of its canonical JSON. */
export interface ShownFigure {
  readonly is: 'shown';
  readonly association: AssociationId;
  readonly sequence: number;
  /** The name of the figure, such as `savings`. */
  readonly figure: string;
  /** The version of the formula that it was computed by. */
  readonly formula: number;
  readonly digest: string;
  /** The figure itself as JSON, if the reader needs more than its hash. `digest` is then the hash of this text. */
  readonly value?: string;
}

/** The version number of a figure's formula in this build; undefined for an unknown figure. */
export const findFormulaVersion = (figure: string): number | undefined =>
  new Map([
    ['participation', participation.formulaVersion],
    ['savings', savings.formulaVersion],
    ['reliability', reliability.formulaVersion],
    ['balances', 1],
    ['closedYears', 1],
    ['results', resultsFormulaVersion],
  ]).get(figure);

/**
 * Whether this build can compute a shown figure again. Besides the present formulas, it can do that for version 6 of
 * the results, which counts commitments in the same way.
 */
export const canCompare = ({ figure, formula }: ShownFigure): boolean =>
  formula === findFormulaVersion(figure) || (figure === 'results' && formula === 6);

/**
 * Converts a figure to the form in which it is hashed. Only reliability changes: written-off debts are counted among
 * the overdue ones. Exports of earlier releases hashed that form, and they must still verify.
 */
export function toHashedForm(name: string, figure: unknown): unknown {
  if (name !== 'reliability' || !Array.isArray(figure)) return figure;
  return figure.map(({ writtenOff, ...member }: Reliability) => ({ ...member, overdue: member.overdue + writtenOff }));
}

/** The hash of a figure. A field that is null and one that is absent give different hashes. */
export const hashFigure = (figure: unknown): string => hash('sha256', canonicalJson(figure), 'base64url');

/** Computes an association's figures and books from its events, by the formulas of the server. */
export class Figures {
  private readonly folded = {
    participation: new FoldInParts(folds.participation),
    savings: new FoldInParts(folds.savings),
    reliability: new FoldInParts(folds.reliability),
  };
  private readonly invitations = new Map<string, Invitations>();
  /** The balance of each account in minor units, by account and currency. */
  private readonly minorByAccount = new Map<string, number>();
  private readonly resultFacts: ResultFact[] = [];
  private readonly years = new ClosedYears();
  private time: FigureTime | undefined;

  /** Adds an event. `facts` and `resultFacts` say what the event means for the indicators and for the results. */
  take(event: RecordedEvent, facts: readonly Fact[], resultFacts: readonly ResultFact[] = []): void {
    this.resultFacts.push(...resultFacts);
    this.time = advanceTime(this.time, event);
    const invitations = {
      get: (id: string) => this.invitations.get(id),
      put: this.invitations.set.bind(this.invitations),
    };
    // The fact that an enterprise is a duplicate is repeated for each joint action that the enterprise was invited to.
    const spreadFacts = facts.flatMap((fact) => spreadOverInvitations(fact, invitations));
    for (const fact of spreadFacts) for (const fold of Object.values(this.folded)) fold.take(fact);
    this.years.take(event);
    const { type, data } = event as RecordedEvent<AccountEvent>;
    // Only the association's own book is among the figures. Items in the books of consortia name their `book`.
    if (type !== 'ItemPosted' || data.book !== undefined) return;
    for (const { account, minor } of data.lines)
      addTo(this.minorByAccount, `${account} ${data.amount.currency}`, minor);
  }

  /** All figures as they are shown, by name. */
  all(rules: AssociationRules, resultsVersion?: number) {
    const { folded } = this;
    const { asOf } = orThrow(this.time, 'the time of the last event');
    const balances = sortBy([...this.minorByAccount], [([key]) => key]).map(([key, minor]) => {
      const [account, currency] = key.split(' ');
      return { account: orThrow(account, 'the account'), balance: money(minor, orThrow(currency, 'the currency')) };
    });
    return {
      participation: participation.view(folded.participation.state, asOf),
      savings: savings.view(folded.savings.state, asOf),
      reliability: reliability.view(folded.reliability.state, asOf, reliabilityRules(rules)),
      balances,
      closedYears: this.years.closed,
      results: listResults(resultLines(this.resultFacts, folded.reliability.state, asOf, { version: resultsVersion })),
    };
  }
}
