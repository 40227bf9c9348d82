// The card with a consortium's registration number, or with the deadline for its registration. The file also has the
// form that calls off the founding of the consortium.
import { maySend } from '../../api/mutations';
import { Card, FoldedForm, Input, ReasonField } from '../../components';
import { useVisit } from '../../visit';
import type { Consortium } from './consortium.query';

interface RegistrationProps {
  readonly of: Consortium;
}

export function Registration({ of: consortium }: RegistrationProps) {
  const { t, format } = useVisit();
  const { id: consortiumId, phase, registrationNumber, registrationDueAt } = consortium;
  if (phase === 'ABANDONED') return null;
  const awaitsRegistration = ['PROPOSED', 'SIGNING', 'FOUNDED'].includes(phase);
  const numberNote = registrationNumber && t('consortium.registration.number', { number: registrationNumber });
  const commonFormProps = { values: { consortiumId }, look: 'plain' } as const;
  return (
    <Card
      title={t('consortium.registration.title')}
      note={
        awaitsRegistration ? t('consortium.registration.due', { day: format.lastDay(registrationDueAt) }) : numberNote
      }
    >
      {phase === 'FOUNDED' && <small>{t('consortium.registration.dayStays')}</small>}
      {maySend(consortium, 'moveRegistrationDate') && (
        <FoldedForm
          {...commonFormProps}
          title={t('mend.moveDate')}
          mutation="moveRegistrationDate"
          submit={t('consortium.registration.move')}
        >
          <Input
            name="registrationDueAt"
            day="end"
            label={t('consortium.registration.lastDay')}
            value={registrationDueAt}
          />
        </FoldedForm>
      )}
      {maySend(consortium, 'correctRegistration') && (
        <FoldedForm
          {...commonFormProps}
          title={t('mend.correct')}
          mutation="correctRegistration"
          submit={t('mend.saveCorrection')}
        >
          <Input name="registrationNumber" label={t('consortium.register.number')} value={registrationNumber} />
          <Input name="evidence" label={t('consortium.register.extract')} hint={t('mend.paperStays')} />
        </FoldedForm>
      )}
    </Card>
  );
}

export function CallOff({ of: consortium }: RegistrationProps) {
  const { t } = useVisit();
  if (!maySend(consortium, 'callOffConsortium')) return null;
  return (
    <FoldedForm
      title={t('mend.callOff')}
      mutation="callOffConsortium"
      values={{ consortiumId: consortium.id }}
      submit={t('consortium.callOff.submit')}
      look="danger"
    >
      <small>{t('consortium.callOff.help')}</small>
      <ReasonField />
    </FoldedForm>
  );
}
