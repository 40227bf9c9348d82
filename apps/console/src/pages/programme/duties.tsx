import { SelectField, DateField, Field, FoldedForm, EvidenceField } from '../../forms';
import type { MemberVisit } from '../../visit';
import { PaperLink } from './paper-link';
import type { Programme } from './query';

interface DutiesProps {
  readonly visit: MemberVisit;
  readonly data: Programme;
  readonly isPlanner: boolean;
}

/** What partners of a cluster have to do, whether they did it, and the forms for both. */
export function Duties({ visit: { t, format }, data: { cluster, suppliers }, isPlanner }: DutiesProps) {
  const { id: clusterId, duties } = cluster!;
  // Only suppliers that support clusters, such as banks and universities, have an `institution`.
  const partners = (suppliers?.nodes ?? []).filter(({ status, institution }) => institution && status === 'ACTIVE');
  if (duties.length + partners.length === 0) return null;
  return (
    <section>
      <h2>{t('programme.duties.title')}</h2>
      <ul class="rows">
        {duties.map(({ id, supplier, task, dueAt, outcome, evidence }) => (
          <li class="item">
            <span>
              {supplier?.name ?? t('common.erasedName')}
              <small>
                <PaperLink evidence={evidence}>{task}</PaperLink>,{' '}
                {t('programme.deadline', { day: format.lastDay(dueAt) })}
              </small>
            </span>
            <b>{t(`programme.duties.outcomes.${outcome}`)}</b>
            {isPlanner && (
              <FoldedForm
                title={t('programme.duties.outcomeLabel')}
                mutation="settleDuty"
                values={{ clusterId, dutyId: id }}
                class="line"
              >
                <SelectField
                  name="outcome"
                  label={t('programme.duties.outcomeLabel')}
                  options={t.labels('programme.duties.outcomes', ['OPEN', 'KEPT', 'MISSED', 'WITHDRAWN'])}
                  value={outcome}
                />
                <EvidenceField />
                <button>{t('common.save')}</button>
              </FoldedForm>
            )}
          </li>
        ))}
      </ul>
      {isPlanner && partners.length > 0 && (
        <FoldedForm title={t('programme.duties.add')} mutation="agreeOnDuty" values={{ clusterId }} class="line">
          <SelectField
            name="supplierId"
            label={t('programme.plan.responsible')}
            options={Object.fromEntries(partners.map(({ id, name }) => [id, name ?? t('common.erasedName')]))}
          />
          <Field name="task" label={t('programme.plan.activityName')} size={32} required />
          <DateField name="dueAt" sentMoment="end" label={t('programme.plan.dueOn')} required />
          <EvidenceField required />
          <button>{t('common.save')}</button>
        </FoldedForm>
      )}
    </section>
  );
}
