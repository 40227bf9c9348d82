// A member can get a payment record to show to a lender. The record states the member's bills, their totals and its
// reliability. This file computes these figures again from the member's account, and compares them with the record.
import {
  canRepeatReliability,
  computeAccountFigures,
  accountStream,
  associationStream,
  computePaymentReliability,
  getCounting,
  type AccountState,
  type ActiveAssociation,
  type IssuedRecord,
} from '@jointly/domain';
import { canonicalJson, type RecordedEvent } from '@jointly/kernel';
import type { History } from '../history';
import { fault, harmless, type Remark } from './check';

export function lenderRecordRemarks(event: RecordedEvent, history: History): Remark[] {
  if (event.type !== 'PaymentRecordIssued') return [];
  const { association, recordedAt, metadata, data } = event as IssuedRecord;
  const stream = accountStream(association, data.enterpriseId);
  if (history.isHidden(stream)) return [];
  const { state: account, revision } = history.at(stream);
  // `authority` lists the revisions of the streams that the command read.
  const hasAccountChanged = metadata.authority.some(
    (reliedOn) => reliedOn.stream === stream && reliedOn.revision < revision,
  );
  if (hasAccountChanged)
    return [harmless('the account changed while this payment record was made, so its figures were not compared')];
  const { rules, currency, timeZone, closed } = history.at(associationStream(association)).state as ActiveAssociation;
  const asOf = closed?.at ?? recordedAt;
  const { reliability = null, formulaVersion, ...statedTotals } = data.figures;
  const counting = getCounting(timeZone, formulaVersion);
  const computedReliability = computePaymentReliability(
    account as AccountState,
    data.enterpriseId,
    asOf,
    rules,
    counting,
  );
  const computedTotals = computeAccountFigures(account as AccountState, currency, asOf, counting);
  if (canonicalJson(statedTotals) !== canonicalJson(computedTotals))
    return [fault('the payment record states other bills or totals than the member’s account holds')];
  if (!canRepeatReliability(formulaVersion))
    return [
      harmless(`the payment record used version ${formulaVersion} of reliability, which this build can’t compare`),
    ];
  return reliability === computedReliability.expected
    ? []
    : [fault('the payment record states a reliability that does not follow from the account')];
}
