// Who acts with whom in a cluster, in a period and in the period before it.
import { sortBy, uniqBy } from 'es-toolkit';
import { wrongValue } from '../../../address/parameters';
import { Card, Columns, Download, EmptyState } from '../../../components';
import type { PageContent } from '../../../frame';
import { PeriodForm, readPeriod } from '../../../parts/pickers/period';
import { getStartOfDay, lastTwelveMonths, periodBefore, type Period } from '../../../parts/results/months';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, withParameter, type MemberVisit } from '../../../visit';
import { ClusterHeader, type ChosenCluster } from '../header';
import { buildEdgeList, escapeForGephi } from './edge-list';
import { Picture, PictureKey } from './picture';
import {
  loadNetwork,
  numberMembers,
  rankMembers,
  roleNames,
  roles,
  type Compared,
  type Network,
  type Numbers,
} from './query';
import { FiguresTable, MembersTable } from './tables';

/** The table has the further names. */
const mostNames = 6;

interface NetworkProps {
  readonly network: Network;
  readonly numbers: Numbers;
}

function MembersInRole({ role, network, numbers }: NetworkProps & { readonly role: keyof typeof roles }) {
  const { t, format } = useVisit();
  const members = sortBy(network.nodes.filter(roles[role]), [({ id }) => numbers.get(id)]);
  if (members.length === 0) return null;
  const names = members.slice(0, mostNames).map(({ id, name }) => `${name} (${numbers.get(id)})`);
  if (members.length > mostNames) names.push(t('programme.network.more', { count: members.length - mostNames }));
  return (
    <p>
      <b>{t(`programme.network.roles.${role}`)}</b> · {format.list(names)}
    </p>
  );
}

export const ExplainedPicture = (props: NetworkProps) => (
  <>
    <Picture {...props} />
    <PictureKey />
    {roleNames.map((role) => (
      <MembersInRole role={role} {...props} />
    ))}
  </>
);

function PeriodCard(props: NetworkProps) {
  const { t } = useVisit();
  const { days, ties, linked, members } = props.network;
  if (ties.length === 0)
    return (
      <Card title={days}>
        <EmptyState icon="people" title={t('programme.network.empty')}>
          {t('programme.network.emptyHelp')}
        </EmptyState>
      </Card>
    );
  return (
    <Card title={days} note={t('programme.network.linked', { linked, members })}>
      <ExplainedPicture {...props} />
    </Card>
  );
}

/** The members are numbered by their partners, the most first. Those that have left come last. */
function NamedNetworks({ current, previous }: Compared) {
  const members = uniqBy([...rankMembers(current), ...previous.nodes], ({ id }) => id);
  const numbers = numberMembers(members);
  return (
    <>
      <Columns>
        <PeriodCard network={current} numbers={numbers} />
        <PeriodCard network={previous} numbers={numbers} />
      </Columns>
      {members.length > 0 && <MembersTable current={current} previous={previous} members={members} numbers={numbers} />}
    </>
  );
}

function EdgesDownload({ name, network }: { readonly name: string; readonly network: Network }) {
  const visit = useVisit();
  const buildSheet = () => {
    const edges = buildEdgeList(visit.t, name, network);
    return visit.address.searchParams.get('program') === 'gephi' ? escapeForGephi(edges) : edges;
  };
  const furtherLinks = { Gephi: `${withParameter(visit, 'download', 'csv')}&program=gephi` };
  return <Download isBare sheet={buildSheet} furtherLinks={furtherLinks} />;
}

/** Days before 1900 or after 2200 are refused, since the previous period could then begin outside the calendar. */
const isOutOfReach = (at: string | null): boolean => at !== null && (at < '1899-12-31' || at > '2201-01-02');

/** A period without a first day is the year up to its last day. One without a last day lasts until today. */
function choosePeriod(visit: MemberVisit): Period {
  const { start, end } = readPeriod(visit);
  if (isOutOfReach(start)) throw wrongValue(visit, 'from', 'DAY_OUT_OF_REACH');
  if (isOutOfReach(end)) throw wrongValue(visit, 'until', 'DAY_OUT_OF_REACH');
  const usual = lastTwelveMonths(visit);
  const addYears = (at: string, years: number) => getStartOfDay(visit, at).add({ years }).toInstant().toString();
  if (end) return { start: start ?? addYears(end, -1), end };
  if (start) return { start, end: start < usual.end ? usual.end : addYears(start, 1) };
  return usual;
}

export async function networkPage(visit: MemberVisit, cluster: ChosenCluster): Promise<PageContent | undefined> {
  const { t, format } = visit;
  const period = choosePeriod(visit);
  const current = await loadNetwork(visit, cluster.id, period);
  const previous = await loadNetwork(visit, cluster.id, periodBefore(visit, period));
  if (!current || !previous) return undefined;
  const title = t('programme.network.title');
  const hidesNames = [current, previous].some(({ members, nodes }) => nodes.length < members);
  const download = !hidesNames && <EdgesDownload name={`${title} ${current.days}`} network={current} />;
  const body = (
    <>
      <ClusterHeader cluster={cluster} actions={download} />
      <PeriodForm usual={{ from: format.field(period.start), until: format.field(lastMomentBefore(period.end)) }} />
      {hidesNames ? <p>{t('programme.network.noNames')}</p> : <NamedNetworks current={current} previous={previous} />}
      <FiguresTable current={current} previous={previous} />
    </>
  );
  return { title, body };
}
