// The card with a consortium's registration number, or with the deadline for its registration. The file also has the
// form that calls off the founding of the consortium.
import { maySend } from '../../api/mutations';
import { Card, Input, MenuForm, ReasonField } from '../../components';
import { useVisit } from '../../visit';
import type { Consortium } from './consortium.query';

interface RegistrationProps {
  readonly of: Consortium;
}

export function Registration({ of: consortium }: RegistrationProps) {
  const { t, format } = useVisit();
  const { phase, registrationNumber, registrationDueAt } = consortium;
  if (phase === 'ABANDONED') return null;
  const awaitsRegistration = ['PROPOSED', 'SIGNING', 'FOUNDED'].includes(phase);
  const numberNote = registrationNumber && t('consortium.registration.number', { number: registrationNumber });
  return (
    <Card
      title={t('consortium.registration.title')}
      note={
        awaitsRegistration ? t('consortium.registration.due', { day: format.lastDay(registrationDueAt) }) : numberNote
      }
    >
      {phase === 'FOUNDED' && <small>{t('consortium.registration.dayStays')}</small>}
    </Card>
  );
}

export function RegistrationForms({ of: consortium }: RegistrationProps) {
  const { t } = useVisit();
  const { id: consortiumId, registrationNumber, registrationDueAt } = consortium;
  return (
    <>
      {maySend(consortium, 'moveRegistrationDate') && (
        <MenuForm
          values={{ consortiumId }}
          title={t('consortium.registration.moveTitle')}
          mutation="moveRegistrationDate"
          submit={t('consortium.registration.move')}
        >
          <Input
            name="registrationDueAt"
            day="end"
            label={t('consortium.registration.lastDay')}
            value={registrationDueAt}
          />
        </MenuForm>
      )}
      {maySend(consortium, 'correctRegistration') && (
        <MenuForm
          values={{ consortiumId }}
          title={t('consortium.registration.correct')}
          mutation="correctRegistration"
          submit={t('mend.saveCorrection')}
        >
          <Input name="registrationNumber" label={t('consortium.register.number')} value={registrationNumber} />
          <Input name="evidence" label={t('consortium.register.extract')} hint={t('mend.paperStays')} />
        </MenuForm>
      )}
    </>
  );
}

export function CallOff({ of: consortium }: RegistrationProps) {
  const { t } = useVisit();
  if (!maySend(consortium, 'callOffConsortium')) return null;
  return (
    <MenuForm
      title={t('consortium.callOff.submit')}
      mutation="callOffConsortium"
      values={{ consortiumId: consortium.id }}
      isDangerous
    >
      <small>{t('consortium.callOff.help')}</small>
      <ReasonField />
    </MenuForm>
  );
}
