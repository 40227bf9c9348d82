// What the baselines of purchases and shared assets have in common. A baseline is what members would pay alone.
import type { Static } from '@sinclair/typebox';
import type { Map } from 'immutable';
import { enumSchema, defineIdKind, type Instant, type PersonId } from '@jointly/kernel';
import type { Delegates } from '../authority/delegates';
import { secondPersonRefusal } from '../framework/approval';
import { refusal, noSuch } from '../framework/refusals';
import type { ActionRule } from '../joint-action/commands-on';

/** `baselineClass` says how reliable each basis is. */
export const baselineBasisSchema = enumSchema('BaselineBasis', 'What a saving is measured against.', {
  STANDALONE: 'What a member would pay alone for its own quantity, by an independent quote or price list.',
  LAST_PAID: 'What each member paid last.',
  WEIGHTED_AVG: 'What each member paid on average over a year, weighted by quantity.',
  BENCHMARK: 'A price list of a third party.',
  BUDGET: 'A budgeted price. It is never used in headline figures.',
});
export type BaselineBasis = Static<typeof baselineBasisSchema>;

/** HARD: a market price or a price that the member paid. SOFT: a price list or a plan. */
export const baselineClass: Readonly<Record<BaselineBasis, 'HARD' | 'SOFT'>> = {
  STANDALONE: 'HARD',
  LAST_PAID: 'HARD',
  WEIGHTED_AVG: 'HARD',
  BENCHMARK: 'SOFT',
  BUDGET: 'SOFT',
};

/** How many days old the compared price may be when the purchase opens. There is no limit for SOFT bases. */
export const oldestDays: Readonly<Partial<Record<BaselineBasis, number>>> = {
  STANDALONE: 30,
  LAST_PAID: 365,
  WEIGHTED_AVG: 365,
};

/** The id of the baseline that this command declares. */
export const newBaselineId = defineIdKind('baseline');

/** The time in this field must be in the past. */
export const isPast =
  <Name extends string>(field: Name): ActionRule<unknown, { readonly [Each in Name]?: Instant }> =>
  (_action, { data, now }) =>
    (data[field] ?? now) <= now ? undefined : refusal('OCCURRED_IN_THE_FUTURE', { field });

/** A price for comparison must have been quoted or paid already. A forecast does not count. */
export const isQuotedAlready = isPast('quotedAt');

/** A person other than the one who declared a baseline must verify it, and only once. */
export const isDeclaredByAnother =
  <Baseline extends { readonly declaredBy: PersonId }>(
    isVerified: (baseline: Baseline) => boolean,
  ): ActionRule<
    { readonly baselines: Map<string, Baseline>; readonly delegates: Delegates },
    { readonly baselineId: string }
  > =>
  ({ baselines, delegates }, { actor, data }) => {
    const baseline = baselines.get(data.baselineId);
    if (!baseline) return noSuch('baseline', 'baselineId');
    if (isVerified(baseline)) return refusal('ALREADY_VERIFIED');
    return secondPersonRefusal(actor, { by: baseline.declaredBy, delegates });
  };
