// All clusters side by side, and the strategy that adds up their figures.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Card, CheckboxList, Facts, FoldedForm, Input, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { joinWithCommas } from '../../../texts/join';
import { mayPlan, type Named } from '../header';
import { indicators as computed } from '../target-fields';
import { describeBasis, formatFigure, getTargetName } from '../targets';
import { FieldRows } from '../text-rows';
import { ProgrammeHeader } from './header';

const document = graphql(`
  query AllClusters {
    clusterSelection {
      criteria {
        weight
      }
    }
    programmeStrategy {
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
        study {
          studiedAt
          weaknesses
        }
      }
    }
  }
`);

/** Targets are costly, so they are asked for one cluster at a time. */
const targetsDocument = graphql(`
  query TargetsOfCluster($id: ID!) {
    cluster(id: $id) {
      targets {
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
const mostWithTargets = 30;

type Strategy = ResultOf<typeof document>['programmeStrategy'];
type Target = NonNullable<Strategy>['targets'][number];

const progress = (visit: MemberVisit, target: Target): string =>
  joinWithCommas(
    `${target.reached === null ? '–' : formatFigure(visit, target, target.reached)} / ${formatFigure(visit, target, target.value)}`,
    describeBasis(visit, target),
  );

function StrategyForm({ strategy, clusters }: { readonly strategy: Strategy; readonly clusters: readonly Named[] }) {
  const { t } = useMemberVisit();
  const summable = [...computed.filter((one) => one !== 'KEPT'), 'DIAGNOSTICS', 'PLANS'] as const;
  const indicators = { '': t('programme.all.reported'), ...t.labels('programme.indicators', summable) };
  return (
    <FoldedForm
      title={t(strategy ? 'programme.all.revise' : 'programme.all.write')}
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
    </FoldedForm>
  );
}

export async function overviewPage(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, format, linkTo, query } = visit;
  const { clusterSelection, programmeStrategy: strategy, clusters } = await query(document);
  if (!clusterSelection) return undefined;
  const all = clusters?.nodes ?? [];
  const targets = new Map<string, readonly Target[] | null | undefined>();
  for (const { id } of all.slice(0, mostWithTargets))
    targets.set(id, (await query(targetsDocument, { id })).cluster?.targets);
  const linesOf = (id: string): string[] =>
    targets.has(id)
      ? (targets.get(id) ?? []).map((one) => `${getTargetName(visit, one)}: ${progress(visit, one)}`)
      : [t('programme.all.onItsPage')];
  const title = t('programme.all.title');
  const body = (
    <>
      <ProgrammeHeader />
      {(strategy ?? mayPlan(visit)) && (
        <Card
          title={strategy?.title ?? t('programme.all.strategy')}
          note={strategy ? t('programme.deadline', { day: format.lastDay(strategy.endsAt) }) : t('programme.all.about')}
        >
          {strategy && <Facts of={strategy.targets.map((target) => [target.name, progress(visit, target)])} />}
          {mayPlan(visit) && <StrategyForm strategy={strategy} clusters={all} />}
        </Card>
      )}
      <Table
        name={title}
        rows={all}
        download="clusters"
        columns={{
          name: {
            label: t('common.cluster'),
            value: 'name',
            href: (one) => linkTo('clusters', one.id),
          },
          stage: {
            label: t('programme.stage.title'),
            value: (one) => t(`code.${one.stage}`),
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
            value: ({ id }) => linesOf(id).join(' · '),
            cell: ({ id }) => linesOf(id).map((line) => <div>{line}</div>),
            place: 'full',
          },
        }}
      />
    </>
  );
  return { title, body };
}
