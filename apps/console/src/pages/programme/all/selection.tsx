// The page on which the steering committee chooses clusters for the programme. Each candidate gets a mark for each
// weighted criterion, and the candidates are ranked by their scores.
import {
  Badge,
  Card,
  CheckboxList,
  Download,
  EmptyState,
  Facts,
  Input,
  MenuForm,
  Row,
  Table,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { mayPlan, type Named } from '../header';
import { PaperLink } from '../paper-link';
import { ProgrammeHeader } from './header';
import { listHeadings } from '../../../downloads/columns';
import { Criteria, Marks, Unmarked } from './marks';
import {
  findMark,
  isChosen,
  requireCluster,
  selectionDocument,
  type Candidate,
  type Selection,
} from './selection.query';

function Ranking(selection: Selection) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const criterionColumns = selection.criteria.map(({ name, weight }) => ({
    label: `${name} (× ${weight})`,
    value: (candidate: Candidate) => findMark(candidate, name)?.mark,
    note: (candidate: Candidate) => findMark(candidate, name)?.source,
  }));
  const formatRankAndName = (candidate: Candidate) => `${candidate.rank}. ${requireCluster(candidate).name}`;
  // This builds the ranking as a spreadsheet. The fixed headings don't include the criteria, since the association
  // names those. So the criteria's headings are inserted after the first fixed heading.
  const criterionHeadings = criterionColumns.map(({ label }) => label);
  const sheet = () => ({
    name: t('programme.selection.ranking'),
    head: listHeadings(t, 'selection').toSpliced(1, 0, ...criterionHeadings),
    rows: selection.candidates.map((candidate) => [
      formatRankAndName(candidate),
      ...criterionColumns.map(({ value }) => value(candidate)),
      format.number(candidate.score),
      isChosen(selection, candidate) ? t('programme.selection.chosen') : '',
    ]),
  });
  return (
    <Table
      name={t('programme.selection.ranking')}
      title={t('programme.selection.presentMarks')}
      rows={selection.candidates}
      action={<Download sheet={sheet} isBare />}
      columns={{
        name: {
          label: t('common.cluster'),
          value: formatRankAndName,
          href: (candidate) => linkTo('clusters', requireCluster(candidate).id, 'organisation'),
        },
        ...Object.fromEntries(criterionColumns.map((column, index) => [`mark${index}`, column] as const)),
        score: {
          label: t('programme.selection.score'),
          value: (candidate) => format.number(candidate.score),
          place: 'key',
        },
        chosen: {
          label: t('programme.selection.decision'),
          cell: (candidate) =>
            isChosen(selection, candidate) && <Badge tone="good">{t('programme.selection.chosen')}</Badge>,
        },
      }}
      menu={mayPlan(visit) && ((candidate) => <Marks {...selection} cluster={requireCluster(candidate)} />)}
      empty={
        <EmptyState icon="flag" title={t('programme.selection.empty')}>
          {t('programme.selection.about')}
        </EmptyState>
      }
    />
  );
}

interface DecidedRankingProps {
  readonly selection: Selection;
  readonly ranking: NonNullable<Selection['decision']>['ranking'];
}

/** The ranking as it was when the committee decided. Clusters with the same score share a rank. */
function DecidedRanking({ selection, ranking }: DecidedRankingProps) {
  const { t, format } = useVisit();
  const facts = ranking.map((entry) => {
    const rank = ranking.findIndex(({ score }) => score === entry.score) + 1;
    const scoreAndBadge = (
      <>
        {format.number(entry.score)}{' '}
        {isChosen(selection, entry) && <Badge tone="good">{t('programme.selection.chosen')}</Badge>}
      </>
    );
    return [`${rank}. ${requireCluster(entry).name}`, scoreAndBadge] as const;
  });
  return <Facts of={facts} />;
}

function Decision(selection: Selection) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const isPlanner = mayPlan(visit);
  const { decision, candidates } = selection;
  const canDecide = isPlanner && candidates.length > 0;
  if (!decision && !canDecide) return null;
  const note = decision && (
    <PaperLink evidence={decision.evidence}>
      {t('programme.bodies.meetingOf', { day: format.dayAndYear(decision.decidedAt) })}
    </PaperLink>
  );
  return (
    <Card title={t('programme.selection.decision')} note={note}>
      {decision && <DecidedRanking selection={selection} ranking={decision.ranking} />}
      {decision?.reason && <p>{decision.reason}</p>}
      {isPlanner && (
        <Row>
          <MenuForm
            title={t('programme.selection.decide')}
            button={decision ? undefined : 'primary'}
            mutation="selectClusters"
            submit={t('programme.selection.saveDecision')}
          >
            <Facts
              of={candidates.map((candidate) => [requireCluster(candidate).name, format.number(candidate.score)])}
            />
            <CheckboxList
              name="clusterIds"
              label={t('programme.selection.chosen')}
              options={candidates.map(requireCluster)}
              ticked={decision?.clusters}
            />
            <Input name="reason" size={32} label={t('common.reason')} hint={t('programme.selection.reasonHint')} />
            <Input name="evidence" />
          </MenuForm>
        </Row>
      )}
    </Card>
  );
}

export async function selectionPage(visit: MemberVisit, clusters: readonly Named[]): Promise<PageContent | undefined> {
  const { clusterSelection: selection } = await visit.query(selectionDocument);
  if (!selection) return undefined;
  const body = (
    <>
      <ProgrammeHeader />
      <Decision {...selection} />
      <Ranking {...selection} />
      {mayPlan(visit) && (
        <Row>
          <Criteria {...selection} />
        </Row>
      )}
      {mayPlan(visit) && selection.criteria.length > 0 && <Unmarked {...selection} clusters={clusters} />}
    </>
  );
  return { title: visit.t('programme.selection.title'), body };
}
