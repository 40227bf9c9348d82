// An officer can state a conflict of interest with a supplier, and then takes no part in agreeing terms with that
// supplier. This card lists such officers, and has the forms that state and end an interest.
import { maySend } from '../../../api/mutations';
import { Card, FormWithReason } from '../../../components';
import type { agreementDocument } from './agreement.query';
import { isViewer, useMemberVisit } from '../../../visit';
import type { ResultField } from '../../../api/graphql';

export interface AgreementProps {
  readonly agreement: ResultField<typeof agreementDocument, 'supplyAgreement'>;
}

export function Interests({ agreement }: AgreementProps) {
  const { t, format, who } = useMemberVisit();
  const { id: agreementId, interests } = agreement;
  const mayState = maySend(agreement, 'stateSupplierInterest');
  if (!mayState && interests.length === 0) return null;
  return (
    <Card title={t('round.interest.title')} note={t('round.interest.about')}>
      {interests.map(({ person, reason }) => (
        <div>
          <p>
            <b>{format.name(person)}</b> {reason}
          </p>
          {!isViewer(who, person) && maySend(agreement, 'endSupplierInterest') && (
            <FormWithReason
              title={t('round.interest.end')}
              mutation="endSupplierInterest"
              values={{ agreementId, personId: person?.id }}
            />
          )}
        </div>
      ))}
      {mayState && (
        <FormWithReason title={t('round.interest.state')} mutation="stateSupplierInterest" values={{ agreementId }} />
      )}
    </Card>
  );
}
