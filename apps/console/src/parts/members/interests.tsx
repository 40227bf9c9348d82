// Lists the officers who have stated a personal interest in a supplier or buyer, with the form that ends one.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { MenuFormWithReason, RowMenu, Task, TaskCard } from '../../components';
import { isViewer, useMemberVisit } from '../../visit';

export const interestFields = graphql(`
  fragment InterestFields on Supplier {
    id
    interests {
      reason
      agreementId
      person {
        id
        name
      }
    }
  }
`);

interface InterestsProps {
  readonly of: ResultOf<typeof interestFields>;
  /** Whether the viewer may end an interest that was stated on this agreement or, for null, on the party itself. */
  readonly mayEnd: (agreementId: string | null) => boolean;
}

export function Interests({ of: { id: supplierId, interests }, mayEnd }: InterestsProps) {
  const { t, format, who } = useMemberVisit();
  return (
    <TaskCard title={t('round.interest.title')} note={t('people.suppliers.interestHelp')} empty={false}>
      {interests.map(({ person, reason, agreementId }) => (
        <Task title={format.name(person)} note={reason}>
          {person && !isViewer(who, person) && mayEnd(agreementId) && (
            <RowMenu about={format.name(person)} facts={reason}>
              <MenuFormWithReason
                title={t('round.interest.end')}
                mutation={agreementId ? 'endSupplierInterest' : 'recordPartyInterest'}
                values={agreementId ? { agreementId, personId: person.id } : { supplierId, endsFor: person.id }}
              />
            </RowMenu>
          )}
        </Task>
      ))}
    </TaskCard>
  );
}
