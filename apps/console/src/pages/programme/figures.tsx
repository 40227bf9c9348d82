import { Facts, Input, MenuForm, MenuFormWithReason, RowMenu, Task, TaskCard } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { PaperLink } from './paper-link';
import type { Cluster, Plan } from './query';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useMemberVisit, useVisit } from '../../visit';

interface FiguresProps {
  readonly clusterId: string;
  readonly plan: Plan | undefined;
  /** The figures reported so far. They are null unless the viewer is a planner, who may change the cluster's plan. */
  readonly figures: Cluster['figures'];
}

/**
 * Some targets of a cluster's plan have figures that Jointly can't compute, so people count and report them. This card
 * lists the reported figures, and has the form that reports another one.
 */
export function Figures({ clusterId, plan, figures }: FiguresProps) {
  const { t, who } = useMemberVisit();
  const isPlanner = Boolean(figures);
  const reportableTargets = (plan?.targets ?? []).filter(({ indicator, reporter }) => {
    const isComputed = Boolean(indicator);
    if (isComputed) return false;
    const isViewerReporter = reporter !== null && reporter.id === who.me?.person?.id;
    return isPlanner || isViewerReporter;
  });
  if (!isPlanner && reportableTargets.length === 0) return null;
  const addForm = (
    <MenuForm
      title={t('programme.figures.add')}
      button={isPlanner ? 'plain' : 'primary'}
      mutation="reportClusterFigure"
      values={{ clusterId, corrects: '' }}
      submit={t('programme.figures.submit')}
    >
      <FigureFields targets={reportableTargets} />
    </MenuForm>
  );
  return (
    <TaskCard title={t('programme.figures.title')} note={t('programme.figures.about')} action={addForm}>
      {figures?.map((figure) => (
        <FigureRow clusterId={clusterId} figure={figure} targets={reportableTargets} />
      ))}
    </TaskCard>
  );
}

interface FigureRowProps {
  readonly clusterId: string;
  readonly figure: NonNullable<Cluster['figures']>[number];
  readonly targets: Plan['targets'];
}

function FigureRow({ clusterId, figure, targets }: FigureRowProps) {
  const { t, format } = useVisit();
  const day = format.day(figure.countedAt);
  const value = format.number(figure.value);
  const note = (
    <>
      {day} · <PaperLink evidence={figure.evidence}>{figure.method}</PaperLink>
    </>
  );
  return (
    <Task title={figure.name} note={note}>
      <b>{value}</b>
      <RowMenu about={figure.name} facts={<Facts of={[[day, value]]} />}>
        <MenuForm
          title={t('mend.correct')}
          mutation="reportClusterFigure"
          values={{ clusterId, corrects: figure.id }}
          submit={t('mend.saveCorrection')}
        >
          <FigureFields targets={targets} wrong={figure} />
        </MenuForm>
        <MenuFormWithReason
          title={t('mend.withdraw')}
          isDangerous
          mutation="voidClusterFigure"
          values={{ figureId: figure.id }}
        />
      </RowMenu>
    </Task>
  );
}

interface FigureFieldsProps {
  readonly targets: Plan['targets'];
  /** The figure to correct. It is absent for a new one. */
  readonly wrong?: NonNullable<Cluster['figures']>[number];
}

function FigureFields({ targets, wrong }: FigureFieldsProps) {
  const { t, format } = useVisit();
  // The figure to correct may belong to a target of an earlier plan, so its name is added to the options.
  const names = (wrong ? [...targets, wrong] : targets).map(({ name }) => ({ id: name, name }));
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
        hint={t('programme.figures.startHint')}
        value={wrong?.countedAt ?? format.now}
      />
      <Input name="method" label={t('programme.figures.method')} size={32} value={wrong?.method} />
      <EarlierPaper of={wrong?.evidence} />
    </>
  );
}
