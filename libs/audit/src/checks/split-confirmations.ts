// A split is an expense that one member paid and shares with others, who confirm their shares. Firms with a common
// delegate are not independent witnesses, and whether the split counts depends on that. So a confirmation must name the
// split's firms that are linked in this way. This checks that it left none out.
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
  // A firm is skipped if its events are hidden, or if it has changed since the command read it.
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
