// Applies the rules to the part of the log that a reader may see.
import { compact, orderBy } from 'es-toolkit';
import { isWithin, type Permit } from '@jointly/domain';
import { groupBy, indexBy } from '@jointly/kernel';
import type { ReviewPeriod } from '../accounts';
import type { Reader } from '../reader';
import type { Finding } from './documents';
import { observedKinds, type Observation, type Observed, type Step } from './observed';
import type { findings } from './projection';
import type { Unseal } from './review/documents';
import { listReview } from './review/list';
import { allRules, applyRules } from './rules';

/** The joint actions and the period that a reader may see. Empty for all. */
export type Limits = Pick<Permit['scope'], 'actions' | 'start' | 'end'>;

export class FindingQueries {
  constructor(private readonly reader: Reader<typeof findings>) {}

  /** The findings by rule, the latest first within each. One with a note stays when its rule does not find it any more. */
  async all(limits: Limits = {}): Promise<Finding[]> {
    // Nobody can tell from some purchases whether a supplier wins nearly all.
    const rules = allRules.filter((rule) => !limits.actions || rule !== 'DOMINANT_SUPPLIER');
    const present = applyRules(rules, await this.observed(observedKinds, limits));
    const noted = await this.reader.find('notes');
    const answers = indexBy(noted, 'id');
    const all = [...indexBy([...noted.filter((one) => isCovered(one, limits)), ...present], 'id').values()].map(
      (finding) => {
        const { notes = [], sequence = 0 } = answers.get(finding.id) ?? {};
        return { ...finding, notes, isAnswered: sequence > finding.sequences.at(-1)! };
      },
    );
    return orderBy(all, [({ rule }) => allRules.indexOf(rule), ({ sequences }) => sequences.at(-1)!], ['asc', 'desc']);
  }

  /** The findings about which people are warned before they approve a baseline or an award. */
  async beforeApproval(): Promise<Finding[]> {
    return applyRules(['SPLIT_PURCHASES', 'HIGH_BASELINE'], await this.observed(['purchase', 'round'])).reverse();
  }

  /** What people entered in all books, in no order. `completeReview` adds what the books say has left. */
  review(period: ReviewPeriod, unseal: Unseal) {
    return this.reader.cached(['review', period.periodStartsAt, period.periodEndsAt], async () =>
      listReview(this.reader, period, await this.observed(['purchase', 'round']), unseal),
    );
  }

  private async observed(kind: readonly Observation['kind'][], limits: Limits = {}): Promise<Observed> {
    const all = await this.reader.find('observed', { kind });
    return Object.fromEntries(
      groupBy(
        all.flatMap((one) => limitTo(one, limits)),
        ({ kind }) => kind,
      ),
    );
  }
}

const isNamed = ({ actions }: Limits, id = ''): boolean => actions?.includes(id) ?? true;

/** What the limits leave of an observation. A purchase belongs to the period of its award. */
function limitTo(one: Observation, limits: Limits): Observation | [] {
  const isInPeriod = ({ at }: Step) => isWithin(limits, at);
  if (one.kind === 'paper')
    return { ...one, uses: one.uses.filter((use) => isNamed(limits, use.actionId) && isInPeriod(use)) };
  if (one.kind === 'meter') {
    const gaps = one.gaps
      .filter(isInPeriod)
      .map(({ from, ...gap }) => (from && isInPeriod(from) ? { ...gap, from } : gap));
    return isNamed(limits, one.id) && (isInPeriod(one) || gaps.length > 0) ? { ...one, gaps } : [];
  }
  const steps =
    'steps' in one
      ? one.steps
      : [one.kind === 'purchase' ? (one.award ?? one.opened) : one.kind === 'round' ? one.order?.step : one];
  // A total must not have money of another period.
  const isInside = compact(steps)['amount' in one ? 'every' : 'some'](isInPeriod);
  return isInside && isNamed(limits, 'id' in one ? one.id : '') ? one : [];
}

/** The same for a finding that its rule does not find any more. */
const isCovered = ({ parts, firstAt, lastAt, amount, price, quantity }: Finding, limits: Limits): boolean =>
  isWithin(limits, lastAt) &&
  isWithin(limits, (amount ?? price ?? quantity) ? firstAt : lastAt) &&
  [parts[0], ...parts].every((part) => isNamed(limits, part?.actionId));
