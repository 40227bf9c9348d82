// Fills the form with one of the member's own splits, to correct it or to do it again.
import { graphql } from '../../api/graphql';
import { toForm } from '../../forms/requests';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import type { Firm, MemberVisit } from '../../visit';
import { isValidIdOf } from '../../parts/joint-actions/folders';
import { withRows } from './typed';

const document = graphql(
  `
    query EarlierSplit($id: ID!) {
      recordedAction(id: $id) {
        phase
        splitBy
        check {
          checkers {
            id
          }
        }
        splitEntry {
          title
          partyName
          payTo
          happenedAt
          showsReceipt
          refund {
            amount
          }
          paid {
            amount
          }
          tax {
            amount
          }
          shopPrice {
            amount
          }
          rows {
            enterprise {
              id
            }
            quantity
            amount {
              amount
            }
            extra {
              amount
            }
          }
          evidence {
            ...EarlierPaperFields
          }
        }
      }
    }
  `,
  [earlierPaperFields],
);

export async function loadOwnSplit(visit: MemberVisit, firm: Firm, id: string) {
  const record = isValidIdOf(id, 'recordedAction') ? (await visit.query(document, { id })).recordedAction : null;
  return record?.splitBy === firm.id && record.splitEntry
    ? { ...record.splitEntry, id, phase: record.phase, isUnchecked: record.check?.checkers.length === 0 }
    : undefined;
}
export type OwnSplit = NonNullable<Awaited<ReturnType<typeof loadOwnSplit>>>;

export function toTypedForm({ format }: MemberVisit, split: OwnSplit, isCorrection: boolean): FormData {
  const figure = (value: string | null | undefined) => (value ? format.typed(value) : '');
  const texts = (['title', 'partyName', 'payTo'] as const).map((name) => [name, split[name] ?? ''] as const);
  const form = toForm(texts);
  for (const name of ['paid', 'tax', 'shopPrice'] as const) form.set(`${name}.amount`, figure(split[name]?.amount));
  if (isCorrection) form.set('refund.amount', figure(split.refund?.amount));
  if (split.showsReceipt) form.set('showsReceipt', 'true');
  // A single share is shown as an empty field. `completeRequest` sends it as 1 again.
  const rows = split.rows.flatMap(({ enterprise, quantity, amount, extra }) =>
    enterprise
      ? {
          id: enterprise.id,
          isTicked: true,
          quantity: quantity === '1' ? '' : figure(quantity),
          amount: figure(amount?.amount),
          extra: figure(extra?.amount),
        }
      : [],
  );
  return withRows(form, rows);
}
