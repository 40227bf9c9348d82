// Names the quarters because of which the agency gets no sum of savings. Their amounts can't be in any sum, since
// subtracting the other quarters' `quarterTotals` would reveal them.
import { graphql } from '../../api/graphql';
import { nameQuarter } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query SavingsByQuarter($id: ID!) {
    cluster(id: $id) {
      quarters(last: 40) {
        start
        saved {
          amount
          currency
        }
      }
    }
  }
`);

interface Props {
  readonly of: readonly { readonly start: string; readonly saved: Money | null }[];
}

export function MissingQuarters({ of: quarters }: Props) {
  const visit = useVisit();
  const names = quarters.filter(({ saved }) => !saved).map(({ start }) => nameQuarter(visit, start));
  if (names.length === 0) return null;
  return <small>{visit.t('quarters.missing', { quarters: visit.format.list(names) })}</small>;
}

export async function loadMissingQuarters(visit: MemberVisit, id: string, end: string | null) {
  const { cluster } = await visit.query(document, { id });
  return <MissingQuarters of={cluster?.quarters?.filter(({ start }) => !end || start < end) ?? []} />;
}
