// The page that shows all clusters of the development programme side by side, and the programme's strategy. A target of
// the strategy adds up a figure over the clusters that the strategy covers. A target's `value` is the figure to reach,
// and `reached` is the figure so far.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Badge, Card, CheckboxList, Facts, Input, MenuForm, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { joinWithCommas } from '../../../texts/join';
import { mayPlan, type Named } from '../header';
import { indicators as computed } from '../target-fields';
import { describeBasis, formatFigure, getTargetName } from '../../../parts/programme/target-texts';
import { FieldRows } from '../text-rows';
import { hasIncompleteSums, listNoticeRows } from '../incomplete-sums';
import { IncompleteSums } from '../../../parts/programme/incomplete-sums';
import { QuarterRule } from '../../../parts/programme/quarter-rule';
import { ProgrammeHeader } from './header';

const document = graphql(`
  query AllClusters {
    clusterSelection {
      criteria {
        weight
      }
    }
    programmeStrategy(byQuarter: true, onlyWholeSums: true) {
      title
      endsAt
      clusters {
        id
      }
      targets {
        name
        indicator
        value
        reached: achieved
        firms
        members
      }
    }
    clusters(first: 100) {
      nodes {
        id
        name
        stage
        visibleUntil: visiblePeriodEndsAt
        study {
          studiedAt
          weaknesses
        }
      }
    }
  }
`);

/** A cluster's targets are costly to compute, so they are queried for one cluster at a time. */
const targetsDocument = graphql(`
  query TargetsOfCluster($id: ID!) {
    cluster(id: $id) {
      targets(byQuarter: true, onlyWholeSums: true) {
        standing
        name
        indicator
        value
        reached: achieved
        firms
        members
      }
    }
  }
`);

/**
 * The table shows the targets of at most this many clusters. For further clusters, it refers to the cluster's own page.
 */
const mostClustersWithTargets = 30;

type Strategy = ResultOf<typeof document>['programmeStrategy'];
type Target = NonNullable<Strategy>['targets'][number];

/** Describes how far a target is, such as "120 / 200, from 3 of 49 firms". */
function describeProgress(visit: MemberVisit, target: Target): string {
  const reached = target.reached === null ? '–' : formatFigure(visit, target, target.reached);
  const goal = formatFigure(visit, target, target.value);
  // Programs read this text in the download, so it has no note on the indicator.
  return joinWithCommas(`${reached} / ${goal}`, describeBasis(visit, { ...target, indicator: null }));
}

function StrategyForm({ strategy, clusters }: { readonly strategy: Strategy; readonly clusters: readonly Named[] }) {
  const { t } = useMemberVisit();
  // `KEPT` is the percentage of obligations that were met, so it can't be added up over clusters.
  const summableIndicators = [...computed.filter((indicator) => indicator !== 'KEPT'), 'DIAGNOSTICS', 'PLANS'] as const;
  const indicators = { '': t('programme.all.reported'), ...t.labels('programme.indicators', summableIndicators) };
  return (
    <MenuForm
      title={t(strategy ? 'programme.all.revise' : 'programme.all.write')}
      button={strategy ? undefined : 'primary'}
      mutation="adoptProgrammeStrategy"
      submit={t('programme.all.save')}
    >
      <Input name="title" label={t('programme.all.strategyTitle')} value={strategy?.title} size={32} />
      <Input name="endsAt" day="end" label={t('programme.plan.dueOn')} value={strategy?.endsAt} />
      <CheckboxList
        name="clusterIds"
        label={t('programme.all.covered')}
        options={clusters}
        ticked={strategy?.clusters}
      />
      <FieldRows
        name="targets"
        rows={strategy?.targets}
        more={6}
        fields={{
          name: { label: t('programme.figures.name') },
          indicator: { label: t('programme.all.countedFrom'), options: indicators },
          value: { label: t('programme.figures.value') },
        }}
      />
    </MenuForm>
  );
}

export async function overviewPage(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, format, linkTo, query } = visit;
  const { clusterSelection, programmeStrategy: strategy, clusters } = await query(document);
  // `clusterSelection` is queried only as a test of rights. It is null unless the viewer has a role over all clusters.
  if (!clusterSelection) return undefined;
  const allClusters = clusters?.nodes ?? [];
  const targetsByCluster = new Map<string, readonly (Target & { readonly standing: string })[]>();
  for (const { id } of allClusters.slice(0, mostClustersWithTargets)) {
    const { cluster } = await query(targetsDocument, { id });
    targetsByCluster.set(id, cluster?.targets ?? []);
  }
  const describeTargets = (clusterId: string): string[] => {
    const targets = targetsByCluster.get(clusterId);
    if (!targets) return [t('programme.all.onItsPage')];
    return targets.map((target) => `${getTargetName(visit, target)}: ${describeProgress(visit, target)}`);
  };
  const nameTargetsBehind = ({ id }: Named) =>
    (targetsByCluster.get(id) ?? [])
      .filter(({ standing }) => standing === 'BEHIND')
      .map((target) => getTargetName(visit, target))
      .join(' · ');
  const hasTargets = strategy || [...targetsByCluster.values()].flat().length > 0;
  const behindBadge = <Badge tone="bad">{t('programme.standings.BEHIND')}</Badge>;
  const title = t('programme.all.title');
  const isIncomplete = await hasIncompleteSums(visit);
  const body = (
    <>
      <ProgrammeHeader />
      <QuarterRule until={allClusters[0]?.visibleUntil} />
      {isIncomplete && <IncompleteSums />}
      {(strategy ?? mayPlan(visit)) && (
        <Card
          title={strategy?.title ?? t('programme.all.strategy')}
          note={strategy ? t('programme.deadline', { day: format.lastDay(strategy.endsAt) }) : t('programme.all.about')}
          action={mayPlan(visit) && <StrategyForm strategy={strategy} clusters={allClusters} />}
        >
          {strategy && <Facts of={strategy.targets.map((target) => [target.name, describeProgress(visit, target)])} />}
        </Card>
      )}
      <Table
        name={title}
        rows={allClusters}
        download="clusters"
        fileCells={{ behind: nameTargetsBehind }}
        fileNotes={listNoticeRows(visit, isIncomplete)}
        columns={{
          name: {
            label: t('common.cluster'),
            value: 'name',
            href: (cluster) => linkTo('clusters', cluster.id),
          },
          stage: {
            label: t('programme.stage.title'),
            value: (cluster) => t(`code.${cluster.stage}`),
            place: 'brief',
          },
          study: {
            label: t('programme.all.diagnostic'),
            value: ({ study }) => (study ? { at: study.studiedAt } : t('programme.all.noDiagnostic')),
            note: ({ study }) => study?.weaknesses.slice(0, 3).join(' · '),
            place: 'full',
          },
          targets: {
            label: t('programme.all.targets'),
            value: ({ id }) => describeTargets(id).join(' · '),
            cell: ({ id }) =>
              describeTargets(id).map((line, index) => (
                <div>
                  {line} {targetsByCluster.get(id)?.[index]?.standing === 'BEHIND' && behindBadge}
                </div>
              )),
            place: 'full',
          },
        }}
      />
      {hasTargets && <small>{t('programme.runningTotals')}</small>}
    </>
  );
  return { title, body };
}
