// What the baselines of purchases and shared assets have in common. A baseline is what members would pay alone.
import type { Map } from 'immutable';
import { newIdOf, type Instant, type PersonId } from '@jointly/kernel';
import type { Delegates } from '../authority/delegates';
import type { ActionRule } from '../framework/commands-on';
import { refusal, noSuch } from '../framework/refusals';
import { decisionRefusal } from './another-person';

/** The id of the baseline that this command declares. */
export const newBaselineId = newIdOf('baseline');

/** The time in this field must be in the past. */
export const isPast =
  <Name extends string>(field: Name): ActionRule<unknown, { readonly [Each in Name]: Instant }> =>
  (_action, { data, now }) =>
    data[field] <= now ? undefined : refusal('OCCURRED_IN_THE_FUTURE', { field });

/** A price for comparison must have been quoted or paid already. A forecast does not count. */
export const isQuotedAlready = isPast('quotedAt');

/** A person other than the one who declared a baseline must verify it, and only once. */
export const isForAnotherToVerify =
  <Baseline extends { readonly declaredBy: PersonId }>(
    isVerified: (baseline: Baseline) => boolean,
  ): ActionRule<
    { readonly baselines: Map<string, Baseline>; readonly delegates: Delegates },
    { readonly baselineId: string }
  > =>
  (action, { actor, data }) => {
    const baseline = action.baselines.get(data.baselineId);
    const decided = baseline && isVerified(baseline) ? refusal('ALREADY_VERIFIED') : undefined;
    // With `in`, the person must also not act for the same enterprise as the one who declared it.
    return decisionRefusal(
      actor,
      baseline && { by: baseline.declaredBy, decided, in: action },
      noSuch('baseline', 'baselineId'),
    );
  };
