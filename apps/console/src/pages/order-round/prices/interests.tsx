// An officer can state a conflict of interest with a supplier, and then takes no part in agreeing terms with that
// supplier. This card lists such officers, and has the forms that state and end an interest.
import { maySend } from '../../../api/mutations';
import { MenuFormWithReason, RowMenu, Task, TaskCard } from '../../../components';
import type { agreementDocument } from './agreement.query';
import { isViewer, useMemberVisit } from '../../../visit';
import type { ResultField } from '../../../api/graphql';

export interface AgreementProps {
  readonly agreement: ResultField<typeof agreementDocument, 'supplyAgreement'>;
}

export function Interests({ agreement }: AgreementProps) {
  const { t, format, who } = useMemberVisit();
  const { id: agreementId, interests } = agreement;
  return (
    <>
      <TaskCard title={t('round.interest.title')} note={t('round.interest.about')} empty={false}>
        {interests.map(({ person, reason }) => (
          <Task title={format.name(person)} note={reason}>
            {!isViewer(who, person) && maySend(agreement, 'endSupplierInterest') && (
              <RowMenu about={format.name(person)} facts={reason}>
                <MenuFormWithReason
                  title={t('round.interest.end')}
                  mutation="endSupplierInterest"
                  values={{ agreementId, personId: person?.id }}
                />
              </RowMenu>
            )}
          </Task>
        ))}
      </TaskCard>
      {maySend(agreement, 'stateSupplierInterest') && (
        <MenuFormWithReason
          title={t('round.interest.state')}
          note={t('round.interest.about')}
          mutation="stateSupplierInterest"
          values={{ agreementId }}
        />
      )}
    </>
  );
}
