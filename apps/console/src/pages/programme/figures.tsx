import { Card, FoldedForm, FormWithReason, Input } from '../../components';
import { PaperLink } from './paper-link';
import type { Cluster, Plan } from './query';
import { useMemberVisit } from '../../visit';

interface FiguresProps {
  readonly clusterId: string;
  readonly plan: Plan | undefined;
  /** Null for somebody who does not plan. They report only the targets that name them. */
  readonly figures: Cluster['figures'];
}

/** What people reported because the log can't know it, each with its source, and the form for the next figure. */
export function Figures({ clusterId, plan, figures }: FiguresProps) {
  const { t, format, who } = useMemberVisit();
  // Targets with an indicator are computed, and not reported. Planners, who get `figures`, report any other target, and
  // other people only those that name them as reporter.
  const reportable = (plan?.targets ?? []).filter(
    ({ indicator, reporter }) => !indicator && (figures ?? (reporter && reporter.id === who.me?.person?.id)),
  );
  const names = reportable.map(({ name }) => ({ id: name, name }));
  if (!figures && names.length === 0) return null;
  return (
    <Card title={t('programme.figures.title')} note={t('programme.figures.about')}>
      {figures?.map(({ id, name, value, countedAt, method, evidence }) => (
        <div>
          <p class="row ends">
            {name} <b>{format.number(value)}</b>
          </p>
          <small>
            {format.day(countedAt)} · <PaperLink evidence={evidence}>{method}</PaperLink>
          </small>
          <FormWithReason title={t('programme.figures.void')} mutation="voidClusterFigure" values={{ figureId: id }} />
        </div>
      ))}
      <FoldedForm
        title={t('programme.figures.add')}
        isOpen={!figures}
        mutation="reportClusterFigure"
        values={{ clusterId }}
        submit={t('programme.figures.submit')}
      >
        <Input name="name" label={t('programme.figures.name')} {...(names.length > 0 && { options: names })} />
        <Input name="value" label={t('programme.figures.value')} />
        <Input name="countedAt" day="start" label={t('programme.figures.countedOn')} value={format.now} />
        <Input name="method" label={t('programme.figures.method')} size={32} />
        <Input name="evidence" />
      </FoldedForm>
    </Card>
  );
}
