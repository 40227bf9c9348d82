// A record claims no consent. Each member may confirm its own part, or object to it.
import { isEqual, omit } from 'es-toolkit';
import { accept, daysAfter, recordAs, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { ByEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { objectionSchema } from '../../framework/schemas';
import { actsFor } from '../../party-states/enterprise/state';
import type { RecordPart, RecordVersion } from './events';
import { memberRecordCommand, type RecordRule } from './record-command';
import { refusal } from './refusals';
import type { RecordShare } from './shares';
import { findPart } from './state';
import type { RecordStatement } from './statement';

const daysToObject = 90;

const hasPart: RecordRule<ByEnterprise> = ({ current }, { data }) =>
  findPart(current, data.enterpriseId) ? undefined : noSuch('participant', 'enterpriseId');

const mayStillObject: RecordRule<ByEnterprise> = ({ current }, { data, now }) => {
  const { answer, objectionEndsAt: until = now } = findPart(current, data.enterpriseId) ?? {};
  if (answer === 'UPHELD') return refusal('ALREADY_DECIDED', { status: 'decided', field: 'enterpriseId' });
  return now >= until ? refusal('TOO_LATE_TO_OBJECT', { until }) : undefined;
};

export const ObjectToRecordedAction = memberRecordCommand({
  type: 'ObjectToRecordedAction',
  description:
    'A member objects to its part in a record, within 90 days. That part is left out of the results until two officers correct or uphold it. A bill stays, and can be disputed. One person is enough: it is the member’s own affair.',
  fields: { reason: objectionSchema },
  mandate: 'COMMIT',
  rules: [hasPart, mayStillObject],
  decide: recordAs('RecordedActionObjectedTo'),
});

export const ConfirmRecordedAction = memberRecordCommand({
  type: 'ConfirmRecordedAction',
  description:
    'A member’s own delegate confirms its part in a record, or takes back its objection. One person is enough: it is the member’s own affair.',
  mandate: 'COMMIT',
  rules: [
    // Otherwise one officer could end an objection alone.
    (_record, { actor, now }, { enterprise }) =>
      actsFor(enterprise.state, actor, now) ? undefined : refusal('NO_MANDATE', { scope: 'commit' }),
    hasPart,
  ],
  decide: ({ data }, { current }) =>
    findPart(current, data.enterpriseId)?.answer === 'CONFIRMED'
      ? accept()
      : accept({ type: 'RecordedActionConfirmed', data }),
});

type Correction = RecordStatement & { readonly upholds?: readonly EnterpriseId[] };

/**
 * Adds the member's answer to its share in a new version. A member whose figures change is asked again. An objection
 * ends only if the officers change the member's own rows, or say that they uphold its part.
 */
export function toPart(share: RecordShare, before: RecordVersion | undefined, after: Correction, now: Instant) {
  const unanswered: RecordPart = { ...share, answer: 'NONE', objectionEndsAt: daysAfter(now, daysToObject) };
  const earlier = findPart(before, share.enterpriseId);
  if (!before || !earlier) return unanswered;
  const ownRows = ({ rows }: RecordStatement) => rows.filter((row) => row.enterpriseId === share.enterpriseId);
  if (!isEqual(ownRows(before), ownRows(after))) return unanswered;
  const isObjected = earlier.answer === 'OBJECTED';
  if (isObjected && !after.upholds?.includes(share.enterpriseId)) return { ...unanswered, answer: earlier.answer };
  const hasSameTerms = before.settlement === after.settlement && before.happenedAt === after.happenedAt;
  if (!hasSameTerms || !isEqual(omit(earlier, ['answer', 'objectionEndsAt']), share)) return unanswered;
  // The time to object ends too. Otherwise the member could confirm its part, and then object again.
  return isObjected ? { ...earlier, answer: 'UPHELD' as const, objectionEndsAt: now } : earlier;
}
