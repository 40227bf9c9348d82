// Calculates an association's savings, participation and trust at one past moment, from an audited file and with the
// server's own formulas. A figure is `unavailable` if the file hides or lacks events that it follows from.
//
// An auditor's permit can be limited to a period. The export then has an `opening`: values that the server states in
// place of the earlier events. A "line" is one contribution to the figures, such as a member's saving in a purchase.
import { once, pick } from 'es-toolkit';
import { findJudgingTime, findMidday } from '@jointly/domain';
import {
  addUpResults,
  calculateExpectedShare,
  commitmentLines,
  explainTrust,
  membersDuring,
  reliabilityRules,
  type Ratio,
  type ResultLine,
  type TrustExplanation,
} from '@jointly/indicators';
import { instant, isIdOf, later, orThrow, type EnterpriseId, type Instant, type Money } from '@jointly/kernel';
import { isInPeriod } from '../period/figures';
import type { Subject } from './facts';
import type { Reading } from './reading';
import { countLeading } from './versions';

export const unavailable = 'unavailable';
type OrUnavailable<Figure> = Figure | typeof unavailable;

/** What a saving is calculated from. */
export const savingTerms = [
  'costAlone',
  'costTogether',
  'subsidy',
  'incomeTogether',
  'incomeAlone',
  'borneByAssociation',
] as const;

/** The figures since the founding or, under a permit for a period, since its start. */
export interface FigureRow extends Subject {
  /** Savings and gains against proven prices, less what the association bore. */
  readonly saved: OrUnavailable<Money>;
  readonly terms: OrUnavailable<Record<(typeof savingTerms)[number], Money>>;
  /** Savings against a price that somebody could have chosen to suit. They are not in `saved`. */
  readonly softSaved: OrUnavailable<Money>;
  /** The members that took part, of all that were members so far. */
  readonly participants: OrUnavailable<Ratio>;
  /** The joint actions in which the member, or any member, took part. */
  readonly actions: OrUnavailable<number>;
  /** The commitments that were met in full and on time, of those whose result is known. */
  readonly kept: OrUnavailable<Ratio>;
  /** Only a member has it: a decimal from 0 to 1, or null while too little was observed. */
  readonly trust?: { readonly expected: string | null } | typeof unavailable;
}

export class Moment {
  /** The number of the last event that counts. It is 0 before the first. */
  readonly upTo: number;
  /** Whether the file has everything that savings and kept commitments follow from. */
  readonly isAvailable: boolean;
  /** When commitments are judged. That is `asOf`, unless the association was closed then. */
  private readonly judgedAt: Instant;

  /** @param subject limits what is calculated. Rows can only be asked for within it. */
  constructor(
    private readonly reading: Reading,
    readonly asOf: Instant,
    private readonly subject: Subject = {},
  ) {
    const { times, gap, opening, time } = reading;
    this.upTo = times[countLeading(times, (event) => event.asOf <= asOf) - 1]?.sequence ?? 0;
    this.judgedAt = findJudgingTime(asOf, time ?? {});
    const isBeforePermit = asOf < (opening?.start ?? asOf);
    this.isAvailable = !isBeforePermit && (!gap || this.upTo < gap.sequence);
  }

  readonly listLines = once((): ResultLine[] => {
    if (!this.isAvailable) return [];
    const { facts, opening } = this.reading;
    const commitments = commitmentLines(this.findObligations(), this.judgedAt);
    const period = { start: opening?.start ?? null, end: later(this.asOf, 1), asOf: this.asOf };
    const lines = this.listGivenLines(this.subject).concat(facts.listLines(this.upTo, this.subject), commitments);
    return lines.filter((line) => isInPeriod(line, period));
  });

  readonly listMembers = once((): EnterpriseId[] => {
    const period = { from: this.reading.opening?.start ?? instant(0), until: later(this.asOf, 1) };
    return membersDuring(this.reading.facts.findMemberships(this.upTo), period);
  });

  /** Adds up the lines of a member, a joint action or the association. */
  sumUp(subject: Subject = this.subject, lines: readonly ResultLine[] = this.listLines()): FigureRow {
    const { memberId, actionId } = subject;
    const { currency } = orThrow(this.reading.founding, 'the founding');
    const row = addUpResults(lines, currency, memberId ? [memberId] : this.listMembers());
    const ifKnown = <Figure>(figure: Figure) => (this.isAvailable ? figure : unavailable);
    const ifCounted = <Figure>(figure: Figure) => (this.lacksVotes(subject) ? unavailable : ifKnown(figure));
    return {
      ...subject,
      saved: ifKnown(row.saved),
      terms: ifKnown(pick(row, savingTerms)),
      softSaved: ifKnown(row.softSaved),
      participants: ifCounted(row.participants),
      actions: ifCounted(row.actions),
      kept: this.hasUndatedResult(subject) ? unavailable : ifKnown(row.kept),
      ...(memberId && !actionId && { trust: this.calculateTrust(memberId) }),
    };
  }

  explainTrust(memberId: string): OrUnavailable<TrustExplanation> {
    if (!this.hasTrust) return unavailable;
    const { timeZone } = orThrow(this.reading.founding, 'the founding');
    const time = { asOf: this.judgedAt, midday: findMidday(this.judgedAt, timeZone) };
    const explanation = explainTrust(memberId as EnterpriseId, this.findObligationsOf(memberId), time, this.rules);
    return { ...explanation, asOf: this.asOf };
  }

  /** The results that the export of a period states, since no event in the period bears on them. */
  private listGivenLines({ memberId, actionId }: Subject): ResultLine[] {
    const { opening } = this.reading;
    return (opening?.start ? opening.lines : []).filter(
      ({ enterprise, action }) => (!memberId || enterprise === memberId) && (!actionId || action.id === actionId),
    );
  }

  /**
   * Whether it is unknown how many commitments were kept at this moment. The opening states each commitment's result at
   * the period's end, but not the day from which that was known. On an earlier day, only a commitment that was kept and
   * is already due is sure to count.
   */
  private hasUndatedResult(subject: Subject): boolean {
    if (this.asOf === this.reading.opening?.asOf) return false;
    return this.listGivenLines(subject).some(({ at, amounts }) => amounts.due && (at > this.asOf || !amounts.kept));
  }

  private calculateTrust(memberId: string): NonNullable<FigureRow['trust']> {
    if (!this.hasTrust) return unavailable;
    return { expected: calculateExpectedShare(this.findObligationsOf(memberId), this.judgedAt, this.rules) };
  }

  /** Trust weighs all earlier months, which the export of a period hides. */
  private get hasTrust(): boolean {
    return this.isAvailable && !this.reading.opening?.start;
  }

  private get rules() {
    const { rules } = this.reading;
    // Before the founding there are no commitments, so any rules will do.
    return reliabilityRules(orThrow(rules.at(this.upTo) ?? rules.at(), 'the rules'));
  }

  /** Members take part in a consortium by voting, so a hidden ballot leaves their participation unknown. */
  private lacksVotes({ actionId }: Subject): boolean {
    const isVoteHidden = this.upTo >= (this.reading.firstHiddenVote ?? Infinity);
    return isVoteHidden && (!actionId || isIdOf(actionId, 'consortium'));
  }

  private readonly findObligations = once(() => this.reading.facts.findObligations(this.upTo, this.subject));

  private findObligationsOf(memberId: string) {
    return this.findObligations()[memberId as EnterpriseId] ?? {};
  }
}
