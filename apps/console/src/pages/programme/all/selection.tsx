// The page on which the steering committee chooses clusters for the programme. Each candidate gets a mark for each
// weighted criterion, and the candidates are ranked by their scores.
import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../../api/graphql';
import {
  Badge,
  Card,
  CheckboxList,
  Download,
  EmptyState,
  Facts,
  FieldGroup,
  FoldedForm,
  Form,
  Hidden,
  Input,
  Table,
} from '../../../components';
import type { PageContent } from '../../../frame';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { mayPlan, type Named } from '../header';
import { PaperLink } from '../paper-link';
import { FieldRows } from '../text-rows';
import { ProgrammeHeader } from './header';
import { listHeadings } from '../../../downloads/columns';

const document = graphql(`
  query ClusterSelection {
    clusterSelection {
      criteria {
        name
        weight
      }
      candidates {
        cluster {
          id
          name
        }
        marks {
          criterion
          mark
          source
        }
        score
        rank
      }
      decision {
        clusters {
          id
        }
        decidedAt
        ranking {
          cluster {
            id
            name
          }
          score
        }
        reason
        evidence {
          path
        }
      }
    }
  }
`);
type Selection = ResultField<typeof document, 'clusterSelection'>;
type Candidate = Selection['candidates'][number];

const requireCluster = ({ cluster }: Pick<Candidate, 'cluster'>) => orThrow(cluster, 'the cluster of a candidate');

const findMark = (candidate: Candidate | undefined, name: string) =>
  candidate?.marks.find(({ criterion }) => criterion === name);
const isChosen = ({ decision }: Selection, { cluster }: Pick<Candidate, 'cluster'>): boolean =>
  decision?.clusters.some(({ id }) => id === cluster?.id) ?? false;

function Ranking(selection: Selection) {
  const { t, format, linkTo } = useMemberVisit();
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
      empty={
        <EmptyState icon="flag" title={t('programme.selection.empty')}>
          {t('programme.selection.about')}
        </EmptyState>
      }
    />
  );
}

function Criteria({ criteria }: Selection) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={t('programme.selection.setCriteria')}
      isOpen={criteria.length === 0}
      mutation="setSelectionCriteria"
      submit={t('programme.selection.saveCriteria')}
    >
      <FieldRows
        name="criteria"
        rows={criteria}
        more={6}
        fields={{
          name: { label: t('programme.selection.criterion') },
          weight: { label: t('programme.selection.weight') },
        }}
      />
    </FoldedForm>
  );
}

/**
 * The form for a cluster's marks. The same mutation withdraws the cluster as a candidate if it is sent without marks.
 */
function Marks({ cluster: { id: clusterId, name }, criteria, candidates }: Selection & { readonly cluster: Named }) {
  const { t } = useVisit();
  const candidate = candidates.find(({ cluster }) => cluster?.id === clusterId);
  return (
    <div>
      <FoldedForm
        title={t('programme.selection.mark', { name })}
        mutation="markCandidate"
        values={{ clusterId, isMarking: 1 }}
        submit={t('programme.selection.saveMarks')}
      >
        {criteria.map(({ name: criterion }, row) => (
          <FieldGroup label={criterion}>
            <Hidden values={{ [`marks.${row}.criterion`]: criterion }} />
            <Input
              name={`marks.${row}.mark`}
              label={t('programme.selection.markFrom')}
              value={findMark(candidate, criterion)?.mark}
              required
            />
            <Input name={`marks.${row}.source`} value={findMark(candidate, criterion)?.source} required />
          </FieldGroup>
        ))}
      </FoldedForm>
      {candidate && (
        <Form
          mutation="markCandidate"
          values={{ clusterId, isMarking: 0 }}
          submit={t('programme.selection.withdraw', { name })}
          look="plain"
        />
      )}
    </div>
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
        <FoldedForm
          title={t('programme.selection.decide')}
          mutation="selectClusters"
          submit={t('programme.selection.saveDecision')}
        >
          <CheckboxList
            name="clusterIds"
            label={t('programme.selection.chosen')}
            options={candidates.map(requireCluster)}
            ticked={decision?.clusters}
          />
          <Input name="reason" size={32} label={t('common.reason')} hint={t('programme.selection.reasonHint')} />
          <Input name="evidence" />
        </FoldedForm>
      )}
    </Card>
  );
}

export async function selectionPage(visit: MemberVisit, clusters: readonly Named[]): Promise<PageContent | undefined> {
  const { clusterSelection: selection } = await visit.query(document);
  if (!selection) return undefined;
  const body = (
    <>
      <ProgrammeHeader />
      <Decision {...selection} />
      <Ranking {...selection} />
      {mayPlan(visit) && (
        <Card title={visit.t('programme.selection.marks')}>
          <Criteria {...selection} />
          {selection.criteria.length > 0 && clusters.map((cluster) => <Marks {...selection} cluster={cluster} />)}
        </Card>
      )}
    </>
  );
  return { title: visit.t('programme.selection.title'), body };
}
