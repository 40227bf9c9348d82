import { PageHeader } from '../../frame';
import type { Page } from '../../page';
import { Activities } from './activities';
import { Bodies } from './bodies';
import { cycle } from './cycle';
import { Duties } from './duties';
import { Figures } from './figures';
import { PaperLink } from './paper-link';
import { Revise } from './revise';
import { clustersDocument, programmeDocument, type Plan, type Programme } from './query';
import { report } from './report';
import { Stage } from './stage';
import { Study } from './study';
import { Targets } from './targets';
import { trainingPage } from './training';
import { FindSupplier, searchedSupplier } from '../parties/find-supplier';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';

/** The roles that may change the plan. `CDA` is a cluster development agent. */
const planners = ['COORDINATOR', 'CDA', 'COMMISSION'];

/** `/clusters/…`: what a cluster wants to reach, how far it is, and who does what for it. */
export const clusters: Page = async (visit, askedId, part, trainingId) => {
  const { t, format, linkTo, who, address } = visit;
  const all = (await visit.query(clustersDocument, {})).clusters?.nodes ?? [];
  const chosenCluster = askedId === undefined ? all[0] : all.find((one) => one.id === askedId);
  if (!chosenCluster) return undefined;
  const { id } = chosenCluster;
  if (part === 'cycle') return cycle(visit, id);
  if (part === 'report') return report(visit, chosenCluster);
  if (part === 'training') return trainingPage(visit, id, trainingId);
  const version = Number(address.searchParams.get('version')) || null;
  const supplier = searchedSupplier(visit);
  const data = await visit.query(programmeDocument, { id, version, supplier });
  const cluster = data.cluster!;
  const { plans, targets, figures, trainings, stage, stageEvidence } = cluster;
  const plan = version ? plans.find((one) => one.version === version) : plans.at(-1);
  // `targets` are the figures reached so far. They are null for viewers who may not see totals of all members.
  const mayPlan = targets !== null && (who.me?.roles ?? []).some((role) => planners.includes(role));
  const actions = data.jointActions?.nodes ?? [];
  // An earlier version of the plan can be adopted again.
  const title = !plan
    ? t('programme.plan.write')
    : version
      ? t('programme.plan.adoptAgain')
      : t('programme.plan.revise');
  const revise = mayPlan && <Revise visit={visit} title={title} clusterId={id} plan={plan} actions={actions} />;
  return {
    title: t('programme.title'),
    body: (
      <>
        <PageHeader back={[linkTo(), t('frame.tabs.home')]} title={plan?.vision ?? t('programme.noPlan')}>
          <p class="small">
            {joinWithCommas(
              chosenCluster.name,
              version !== null && plan && t('programme.earlierPlan', { day: format.day(plan.adoptedAt) }),
              plan && t('programme.deadline', { day: format.lastDay(plan.endsAt) }),
            )}
            <br />
            <PaperLink evidence={stageEvidence}>{t(`programme.clusterStages.${stage}`)}</PaperLink>
          </p>
        </PageHeader>
        {!plan && revise}
        <div class="two">
          <div>
            {plan && <Targets visit={visit} targets={plan.targets} results={targets} />}
            {version === null && (
              <>
                <Stage visit={visit} cluster={cluster} />
                {mayPlan && figures && <Figures visit={visit} clusterId={id} plan={plan} figures={figures} />}
                <Bodies visit={visit} cluster={cluster} isPlanner={mayPlan} />
                {mayPlan && <FindSupplier visit={visit} of={data.suppliers} />}
                <Duties visit={visit} data={data} isPlanner={mayPlan} />
                <Study visit={visit} cluster={cluster} isPlanner={mayPlan} />
              </>
            )}
          </div>
          <div>
            <Activities
              visit={visit}
              clusterId={id}
              cluster={cluster}
              plan={plan}
              actions={actions}
              trainings={trainings}
            />
            {targets && (
              <p>
                <a href={linkTo('clusters', id, 'report')}>{t('programme.report.title')}</a>
                <br />
                <a href={linkTo('clusters', id, 'cycle')}>{t('programme.cycle.title')}</a>
                <br />
                {mayPlan && <a href={linkTo('clusters', id, 'training')}>{t('programme.training.record')}</a>}
              </p>
            )}
            {plan && revise}
            <OtherPages
              visit={visit}
              data={data}
              plan={plan}
              otherClusters={all.filter((one) => one !== chosenCluster)}
            />
          </div>
        </div>
      </>
    ),
  };
};

interface OtherPagesProps {
  readonly visit: MemberVisit;
  readonly data: Programme;
  /** The plan on this page. */
  readonly plan: Plan | undefined;
  readonly otherClusters: readonly { readonly id: string; readonly name: string }[];
}

/** Links to the other versions of the plan, to other clusters and, if there are any, to the networks. */
function OtherPages({ visit: { t, format, linkTo }, data, plan, otherClusters }: OtherPagesProps) {
  const { id, plans } = data.cluster!;
  const links = [
    ...plans
      .filter((one) => one !== plan)
      .map(({ version, adoptedAt }) => ({
        href: `${linkTo('clusters', id)}?version=${version}`,
        name: t('programme.earlierPlan', { day: format.day(adoptedAt) }),
      })),
    ...otherClusters.map((one) => ({ href: linkTo('clusters', one.id), name: one.name })),
    // The query asks for one network only, to know whether there are any.
    ...(data.networks?.nodes ?? []).map(() => ({
      href: linkTo('people', 'networks'),
      name: t('people.networks.title'),
    })),
  ];
  return (
    <ul class="rows">
      {links.map(({ href, name }) => (
        <li>
          <a href={href}>{name}</a>
        </li>
      ))}
    </ul>
  );
}
