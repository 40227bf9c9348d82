// Says why the agency gets no sum of savings. A withheld quarter's amount can't be in any sum, since subtracting the
// other quarters' `quarterTotals` would reveal it.
import { graphql } from '../../api/graphql';
import { nameQuarter } from '../../components';
import { useVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query SavingsByQuarter($id: ID!) {
    cluster(id: $id) {
      quarters(last: 40) {
        start
        saved {
          amount
        }
        savedSoFar {
          amount
        }
      }
    }
  }
`);

interface Props {
  readonly of: readonly { readonly start: string; readonly saved: object | null; readonly savedSoFar: object | null }[];
}

export function MissingQuarters({ of: quarters }: Props) {
  const visit = useVisit();
  const names = quarters.filter(({ saved }) => !saved).map(({ start }) => nameQuarter(visit, start));
  if (quarters.at(-1)?.savedSoFar !== null) return null;
  if (names.length === 0) return <small>{visit.t('quarters.moved')}</small>;
  return <small>{visit.t('quarters.missing', { quarters: visit.format.list(names) })}</small>;
}

export async function loadMissingQuarters(visit: MemberVisit, id: string, end: string | null) {
  const { cluster } = await visit.query(document, { id });
  return <MissingQuarters of={cluster?.quarters?.filter(({ start }) => !end || start < end) ?? []} />;
}
