import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { useVisit } from '../../visit';
import { Pay, type Item } from './pay';

/** What the viewer has to do. It includes refunds to members. */
export const refundFields = graphql(`
  fragment RefundFields on Me {
    toDo {
      command
      subject {
        id
      }
    }
  }
`);

/** The items that a member paid and that a later bill is expected to use: all that are not to be paid back now. */
export function paidAhead<Of extends Item>(items: readonly Of[], me: ResultOf<typeof refundFields>): Of[] {
  const tasks = new Set(me.toDo.flatMap(({ command, subject }) => (command && subject ? [subject.id] : [])));
  return items.filter(
    ({ id, kind, party }) =>
      (kind === 'PAYMENT_IN' || kind === 'DEPOSIT') && party?.__typename === 'Enterprise' && !tasks.has(id),
  );
}

interface PaidAheadProps {
  /** Money that can be paid back. */
  readonly items: readonly Item[];
  /** Money that can't be paid back yet, because it was paid for a joint action that is underway. */
  readonly reserved: readonly Item[];
}

/** Money that was paid in advance. */
export function PaidAhead({ items, reserved }: PaidAheadProps) {
  const { t, format } = useVisit();
  if (items.length + reserved.length === 0) return null;
  return (
    <section>
      <h2>{t('money.entryKinds.DEPOSIT')}</h2>
      {items.length > 0 && <p class="small">{t('money.paidAheadHelp')}</p>}
      {items.map((item) => (
        <Pay item={item} />
      ))}
      <ul class="rows">
        {reserved.map(({ party, open, action }) => (
          <li>
            <span>{party?.name ?? t('common.erasedName')}</span>
            <b>{format.exact(open)}</b>
            <small>{t('money.reservedFor', { action: action?.title ?? '' })}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
