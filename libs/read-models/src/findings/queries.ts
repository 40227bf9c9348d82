// Queries on findings, which are unusual patterns in the log. The fold stores "observations": summaries of purchases,
// payments and other events. A query keeps the observations that its reader may see, and applies the rules to them.
import { compact, orderBy } from 'es-toolkit';
import { isWithin, type Permit } from '@jointly/domain';
import { groupBy, indexBy, orThrow } from '@jointly/kernel';
import type { ReviewPeriod } from '../accounts';
import type { Reader } from '../reader';
import type { Finding } from './documents';
import { listPostingNotes, type GainRequest } from './gains/list';
import { observedKinds, type Observation, type Observed, type Step } from './observed';
import type { findings } from './projection';
import type { Unseal } from './review/documents';
import { listReview } from './review/list';
import { allRules, applyRules } from './rules';

/** The joint actions and the period that a reader may see. Empty for all. */
export interface Limits extends Pick<Permit['scope'], 'actions' | 'start' | 'end'> {
  /** The numbers of later events that belong to the period. */
  readonly lateSequences?: ReadonlySet<number>;
}

export class FindingQueries {
  constructor(private readonly reader: Reader<typeof findings>) {}

  /** Returns the findings by rule, the latest first. A finding with a note stays even if its rule stops finding it. */
  async all(limits: Limits = {}): Promise<Finding[]> {
    // A reader who sees only some purchases can't tell whether one supplier wins nearly all of them.
    const seesAllActions = !limits.actions;
    const rules = allRules.filter((rule) => seesAllActions || rule !== 'DOMINANT_SUPPLIER');
    const presentFindings = applyRules(rules, await this.observed(observedKinds, limits));
    const notedFindings = await this.reader.find('notes');
    const notedById = indexBy(notedFindings, 'id');
    const visibleNotedFindings = notedFindings.filter((finding) => isCovered(finding, limits));
    // A present finding replaces the version that was stored with its note.
    const findingsById = indexBy([...visibleNotedFindings, ...presentFindings], 'id');
    const withNotes = [...findingsById.values()].map((finding) => {
      const { notes = [], sequence: lastNoteSequence = 0 } = notedById.get(finding.id) ?? {};
      return { ...finding, notes, isAnswered: lastNoteSequence > lastSequence(finding) };
    });
    return orderBy(withNotes, [({ rule }) => allRules.indexOf(rule), lastSequence], ['asc', 'desc']);
  }

  /** The findings about which people are warned before they approve a baseline or an award. */
  async beforeApproval(): Promise<Finding[]> {
    return applyRules(
      ['SPLIT_PURCHASES', 'HIGH_BASELINE'],
      await this.observed(['purchase', 'round', 'record']),
    ).reverse();
  }

  /** Lists what people entered in all books, in no order. `completeReview` adds the money that left the books. */
  review(period: ReviewPeriod, unseal: Unseal) {
    return this.reader.cached(['review', period.periodStartsAt, period.periodEndsAt, period.lateSequences], async () =>
      listReview(this.reader, period, await this.observed(['purchase', 'round']), unseal),
    );
  }

  /** Follows the postings of a period. `addPostingNotes` adds the result to the review. */
  postingNotes(request: GainRequest) {
    const hour = Math.floor(Date.parse(request.now) / 3_600_000);
    return this.reader.cached(['postings', request.period, request.firmIds, hour], () =>
      listPostingNotes(this.reader, request),
    );
  }

  private async observed(kind: readonly Observation['kind'][], limits: Limits = {}): Promise<Observed> {
    const observations = await this.reader.find('observed', { kind });
    const visibleObservations = compact(observations.map((observation) => applyLimits(observation, limits)));
    return Object.fromEntries(groupBy(visibleObservations, (observation) => observation.kind));
  }
}

const lastSequence = ({ sequences }: Finding): number => orThrow(sequences.at(-1), 'the last event of a finding');

/** Whether the reader may see a joint action. Without an id, it tells whether the reader may see all of them. */
const allowsAction = ({ actions }: Limits, actionId = ''): boolean => actions?.includes(actionId) ?? true;

/** Returns the part of an observation that the reader may see, or undefined if there is none. */
function applyLimits(observation: Observation, limits: Limits): Observation | undefined {
  const isInPeriod = ({ at, sequence }: Step) => isWithin(limits, at) || limits.lateSequences?.has(sequence) === true;
  if (observation.kind === 'paper') {
    const uses = observation.uses.filter((use) => allowsAction(limits, use.actionId) && isInPeriod(use));
    return { ...observation, uses };
  }
  if (observation.kind === 'meter') {
    // `from` is the reading with which a gap began. It is hidden if it is outside the period.
    const gaps = observation.gaps
      .filter(isInPeriod)
      .map(({ from, ...gap }) => (from && isInPeriod(from) ? { ...gap, from } : gap));
    const touchesPeriod = isInPeriod(observation) || gaps.length > 0;
    return touchesPeriod && allowsAction(limits, observation.id) ? { ...observation, gaps } : undefined;
  }
  const steps = listDatingSteps(observation);
  // An amount is a total of all steps, so it is shown only if all of them are in the period.
  const isInside = 'amount' in observation ? steps.every(isInPeriod) : steps.some(isInPeriod);
  const actionId = 'id' in observation ? observation.id : undefined;
  return isInside && allowsAction(limits, actionId) ? observation : undefined;
}

/** Lists the events that decide to which period an observation belongs. A purchase is dated by its award. */
function listDatingSteps(observation: Exclude<Observation, { kind: 'paper' | 'meter' }>): readonly Step[] {
  if ('steps' in observation) return observation.steps;
  if (observation.kind === 'purchase') return [observation.award ?? observation.opened];
  if (observation.kind === 'round') return observation.order ? [observation.order.step] : [];
  if (observation.kind === 'record') return [observation, { ...observation, at: observation.happenedAt }];
  return [observation];
}

/** Whether the reader may see a finding that was stored with a note. */
function isCovered({ parts, firstAt, lastAt, amount, price, quantity }: Finding, limits: Limits): boolean {
  if (!isWithin(limits, lastAt)) return false;
  // A figure must not come from another period.
  const hasFigure = Boolean(amount ?? price ?? quantity);
  if (hasFigure && !isWithin(limits, firstAt)) return false;
  if (parts.length === 0) return allowsAction(limits);
  return parts.every((part) => allowsAction(limits, part.actionId));
}
