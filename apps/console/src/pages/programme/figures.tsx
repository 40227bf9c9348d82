import { Card, FoldedForm, FormWithReason, Input } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { PaperLink } from './paper-link';
import type { Cluster, Plan } from './query';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useMemberVisit, useVisit } from '../../visit';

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
  if (!figures && reportable.length === 0) return null;
  return (
    <Card title={t('programme.figures.title')} note={t('programme.figures.about')}>
      {figures?.map((figure) => (
        <div>
          <p class="row ends">
            {figure.name} <b>{format.number(figure.value)}</b>
          </p>
          <small>
            {format.day(figure.countedAt)} · <PaperLink evidence={figure.evidence}>{figure.method}</PaperLink>
          </small>
          <FoldedForm
            title={t('mend.correct')}
            mutation="reportClusterFigure"
            values={{ clusterId, corrects: figure.id }}
            submit={t('mend.saveCorrection')}
          >
            <FigureFields targets={reportable} wrong={figure} />
          </FoldedForm>
          <FormWithReason title={t('mend.withdraw')} mutation="voidClusterFigure" values={{ figureId: figure.id }} />
        </div>
      ))}
      <FoldedForm
        title={t('programme.figures.add')}
        isOpen={!figures}
        mutation="reportClusterFigure"
        values={{ clusterId, corrects: '' }}
        submit={t('programme.figures.submit')}
      >
        <FigureFields targets={reportable} />
      </FoldedForm>
    </Card>
  );
}

interface FigureFieldsProps {
  readonly targets: Plan['targets'];
  readonly wrong?: NonNullable<Cluster['figures']>[number];
}

function FigureFields({ targets, wrong }: FigureFieldsProps) {
  const { t, format } = useVisit();
  // The wrong figure may belong to a target of an earlier plan.
  const names = [...targets, ...(wrong ? [wrong] : [])].map(({ name }) => ({ id: name, name }));
  return (
    <>
      <Input
        name="name"
        label={t('programme.figures.name')}
        value={wrong?.name}
        {...(targets.length > 0 && { options: names })}
      />
      <Input name="value" label={t('programme.figures.value')} value={wrong?.value} expected={null} />
      {wrong && <RecordedFigure of={wrong.value} path="value" />}
      <Input
        name="countedAt"
        day="start"
        label={t('programme.figures.countedOn')}
        value={wrong?.countedAt ?? format.now}
      />
      <Input name="method" label={t('programme.figures.method')} size={32} value={wrong?.method} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}
