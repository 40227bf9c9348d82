import { SelectField, DateField, Field, FoldedForm, FormWithReason, NumberField, EvidenceField } from '../../forms';
import type { MemberVisit } from '../../visit';
import { PaperLink } from './paper-link';
import type { Cluster, Plan } from './query';

interface FiguresProps {
  readonly visit: MemberVisit;
  readonly clusterId: string;
  readonly plan: Plan | undefined;
  readonly figures: NonNullable<Cluster['figures']>;
}

/** What people reported because the log can't know it, each with its source, and the form for the next figure. */
export function Figures({ visit: { t, format }, clusterId, plan, figures }: FiguresProps) {
  // The system computes the targets with an indicator. People count the others.
  const names = (plan?.targets ?? []).filter(({ indicator }) => !indicator).map(({ name }) => [name, name]);
  return (
    <section>
      <h2>{t('programme.figures.title')}</h2>
      <ul class="rows">
        {figures.map(({ id, name, value, countedAt, method, evidence }) => (
          <li class="item">
            <span>
              {name}
              <small>
                {format.day(countedAt)}, <PaperLink evidence={evidence}>{method}</PaperLink>
              </small>
            </span>
            <b>{format.number(value)}</b>
            <FormWithReason
              title={t('programme.figures.void')}
              mutation="voidClusterFigure"
              values={{ figureId: id }}
            />
          </li>
        ))}
      </ul>
      <FoldedForm title={t('programme.figures.add')} mutation="reportClusterFigure" values={{ clusterId }} class="line">
        {names.length > 0 ? (
          <SelectField
            name="name"
            label={t('programme.figures.name')}
            options={Object.fromEntries(names) as Record<string, string>}
          />
        ) : (
          <Field name="name" label={t('programme.figures.name')} required />
        )}
        <NumberField name="value" label={t('programme.figures.value')} required />
        <DateField
          name="countedAt"
          sentMoment="start"
          label={t('programme.figures.countedOn')}
          value={format.field(format.now)}
          required
        />
        <Field name="method" label={t('programme.figures.method')} size={32} required />
        <EvidenceField required />
        <button>{t('common.save')}</button>
      </FoldedForm>
    </section>
  );
}
