// Follows which items of a joint action, such as bills and credits, are still open on any account. The joint action is
// settled once none is left.
import { union, without } from 'es-toolkit';
import type { AccountEvent } from '@jointly/domain';

export interface WithOpenItems {
  /** The ids of its items that are not settled yet. */
  readonly open?: readonly string[];
  /** The ids of its write-offs. If a bill is lowered, a part of its write-off is left open, but nobody owes that. */
  readonly writeOffIds?: readonly string[];
}

interface OpenItemChange {
  readonly actionId: string;
  readonly change: (action: WithOpenItems) => WithOpenItems & { readonly open: readonly string[] };
}

/**
 * Turns an account's event into changes of the joint actions that it concerns. In `standing`, the event lists the open
 * amount of each item that it changed.
 */
export function listOpenItemChanges({ type, data }: AccountEvent): OpenItemChange[] {
  const writeOff = type === 'ItemPosted' && data.kind === 'WRITE_OFF' ? data : undefined;
  const writeOffChange = writeOff?.action && {
    actionId: writeOff.action.id,
    change: ({ open = [], writeOffIds = [] }: WithOpenItems) => ({
      open,
      writeOffIds: [...writeOffIds, writeOff.itemId],
    }),
  };
  const changes = ('standing' in data ? data.standing : []).flatMap(({ action, itemId, open: openMinor }) => {
    const change = ({ open = [], writeOffIds }: WithOpenItems) => ({
      open: openMinor > 0 && !writeOffIds?.includes(itemId) ? union(open, [itemId]) : without(open, itemId),
    });
    return action ? { actionId: action.id, change } : [];
  });
  return writeOffChange ? [writeOffChange, ...changes] : changes;
}
