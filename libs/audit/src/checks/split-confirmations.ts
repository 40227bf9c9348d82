// Checks that the confirmation of a split names the firms with a common delegate. Whether the split counts rests on that.
import { difference } from 'es-toolkit';
import {
  enterpriseStream,
  listLinkedFirms,
  listSplitFirms,
  type EnterpriseState,
  type RecordedAction,
} from '@jointly/domain';
import type { EnterpriseId, RecordedEvent } from '@jointly/kernel';
import type { History } from '../history';
import { fault, type Remark } from './check';

export function checkSplitConfirmation(
  { association, stream, data, metadata }: RecordedEvent,
  history: History,
): Remark[] {
  const { current } = history.at(stream).state as Partial<RecordedAction>;
  if (!current?.splitBy) return [];
  const readRevisions = new Map(metadata.authority.map((read) => [read.stream, read.revision]));
  // A mandate may have changed while the confirmation was being decided.
  function stateOf(member: EnterpriseId): EnterpriseState {
    const source = enterpriseStream(association, member);
    const isKnown = !history.isHidden(source) && history.at(source).revision <= (readRevisions.get(source) ?? Infinity);
    return isKnown ? (history.at(source).state as EnterpriseState) : { status: 'ABSENT' };
  }
  const { enterpriseId, linkedFirms = [] } = data as { enterpriseId: EnterpriseId; linkedFirms?: EnterpriseId[] };
  const missing = difference(
    listLinkedFirms(enterpriseId, metadata.actor, listSplitFirms(current), stateOf),
    linkedFirms,
  );
  return missing.length > 0 ? [fault('the confirmation of a split leaves out a firm with a common delegate')] : [];
}
