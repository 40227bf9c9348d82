// Traces a saving to its evidence in three levels. The association's saving consists of joint actions, and the saving
// of a joint action consists of members. A member's saving leads to the entries and papers behind it.
import {
  Card,
  EmptyState,
  Facts,
  Figure,
  LinkButton,
  Stack,
  Table,
  Task,
  TaskCard,
  type Column,
} from '../../components';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { TraceNotice } from './cut-off-notice';
import { EntryList } from './entry-list';
import { inAuditFrame, linkWith, type AuditPage, type AuditVisit } from './frame';
import { listBackingLines } from './saving-backing';
import { traceDocument, type Trace } from './savings.query';
import { couldBeId, loadSubjects } from './subjects';
import { Unproven } from '../../parts/results/calculation';
import { associationColumns } from '../../parts/results/associations-part';
import { listSavingParts } from '../../parts/results/action-savings';
import { isAnyUnknown } from '../../address/unknown-ids';

/** The three levels are at `/savings`, `/savings/<joint action>` and `/savings/<joint action>/<member>`. */
export const savings: AuditPage = async (visit, ...path) => {
  const { t, access } = visit;
  const [actionId = null, enterpriseId = null] = path;
  if (!path.every(couldBeId)) return undefined;
  const isAssociationLevel = !actionId;
  if (isAssociationLevel && !access.isFull)
    return inAuditFrame(visit, { tab: 'savings' }, await listPermittedActions(visit));
  const { savingTrace: trace } = await visit.query(traceDocument, { actionId, enterpriseId });
  if (!trace) return undefined;
  const hasNoSavings = trace.totals.length === 0 && trace.parts.length === 0;
  if (hasNoSavings && (await isAnyUnknown(visit, enterpriseId))) return undefined;
  const body = (
    <>
      {trace.within && <Breadcrumbs action={trace.within} trace={trace} isOfMember={enterpriseId !== null} />}
      <TraceNotice access={access} />
      {hasNoSavings && (
        <Card isFlush>
          <EmptyState icon="chart" title={t('audit.savings.none')}>
            {t('audit.savings.noneHelp')}
          </EmptyState>
        </Card>
      )}
      <Total trace={trace} path={path} />
      <Sum trace={trace} />
      <Backing trace={trace} />
      <Unproven of={trace.total} />
      {trace.totals.length > 0 && <ByBasis trace={trace} path={path} />}
      {trace.sources.map((source) => (
        <Source source={source} actionId={actionId} />
      ))}
    </>
  );
  return inAuditFrame(visit, { tab: 'savings' }, body);
};

/** Lists the joint actions to choose from. A limited permit does not cover the association's total. */
async function listPermittedActions(visit: AuditVisit) {
  const { t, linkTo } = visit;
  const { actions } = await loadSubjects(visit);
  return (
    <TaskCard title={t('audit.permit.actions')} note={t('audit.savings.limited')}>
      {actions.map(({ id, name }) => (
        <Task title={name} href={linkTo('audit', 'savings', id)} />
      ))}
    </TaskCard>
  );
}

interface BreadcrumbsProps {
  readonly action: NonNullable<Trace['within']>;
  readonly trace: Trace;
  readonly isOfMember: boolean;
}

function Breadcrumbs({ action: { id, name }, trace, isOfMember }: BreadcrumbsProps) {
  const { t, format, linkTo } = useMemberVisit();
  // At a member's level, every part is about that member.
  const findMember = () => trace.parts[0]?.of ?? trace.totals[0]?.parts[0]?.of;
  const member = isOfMember && format.name(findMember());
  return (
    <h2>
      <a href={linkTo('audit', 'savings')}>{t('audit.savings.all')}</a>
      {' › '}
      {member ? <a href={linkTo('audit', 'savings', id)}>{name}</a> : name}
      {member && ` › ${member}`}
    </h2>
  );
}

interface TraceProps {
  readonly trace: Trace;
  /** Empty for the association. Otherwise it has the id of the joint action, and perhaps that of a member. */
  readonly path: readonly string[];
}

/** The column that names a joint action or a member, and links to the next level. */
function partColumn(
  { t, format, linkTo }: MemberVisit,
  path: readonly string[],
): Column<Pick<Trace['parts'][number], 'of'>> {
  const listsActions = path.length === 0;
  const hasNextLevel = path.length < 2;
  return {
    label: t(listsActions ? 'audit.history.action' : 'audit.savings.member'),
    value: (part) => format.name(part.of),
    href: (part) => (hasNextLevel ? linkTo('audit', 'savings', ...path, part.of.id) : undefined),
  };
}

/** Shows the saving as other pages state it, with the joint actions or the members that it consists of. */
function Total({ trace: { total, parts }, path }: TraceProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <Table<Trace['parts'][number]>
      id="total"
      title={t('results.saved')}
      note={path.length === 0 && t('results.periods.all')}
      action={<Figure value={total.saved} />}
      rows={parts}
      hasSearch={parts.length > 10}
      columns={{
        name: partColumn(visit, path),
        ...associationColumns(t, parts),
        saving: { label: t(path.length === 1 ? 'saving.membersSaved' : 'saving.saved'), value: 'saved', place: 'key' },
      }}
      empty={false}
    />
  );
}

/** Leads from what members saved to the saving, if the association has a part in it. */
function Sum({ trace: { total } }: Pick<TraceProps, 'trace'>) {
  const visit = useMemberVisit();
  const parts = listSavingParts(visit, total);
  if (parts.length === 0) return null;
  return (
    <Card title={visit.t('results.calculation')}>
      <Facts of={parts} total={[visit.t('results.saved'), total.saved]} />
    </Card>
  );
}

function Backing({ trace }: Pick<TraceProps, 'trace'>) {
  const visit = useMemberVisit();
  const lines = listBackingLines(visit, trace.savingBacking);
  if (lines.length === 0) return null;
  return (
    <Card title={visit.t('audit.backing.title')} note={visit.t('audit.backing.help')}>
      <Facts of={lines} />
    </Card>
  );
}

/** Shows the prices on each basis, folded away at first. Their differences are not the saving, so they are left out. */
function ByBasis({ trace, path }: TraceProps) {
  const { t, address } = useMemberVisit();
  const isOfMember = path.length > 1;
  // A table's search and page are in parameters that begin with its id, such as "parts0".
  const isTableInUse = /[?&]parts\d/.test(address.search);
  return (
    <details open={isOfMember || isTableInUse}>
      <summary>{t('audit.savings.byBasis')}</summary>
      <Stack>
        <small>{t('audit.savings.byBasisHelp')}</small>
        {trace.totals.map((total, index) => (
          <Parts total={total} id={`parts${index}`} path={path} />
        ))}
      </Stack>
    </details>
  );
}

const describeBasis = ({ t }: Visit, { basis }: { readonly basis: string }): string =>
  t.optional(`results.bases.${basis}`) ?? t.optional(`audit.savings.bases.${basis}`) ?? basis;

interface PartsProps {
  readonly total: Trace['totals'][number];
  readonly id: string;
  readonly path: readonly string[];
}

/**
 * The joint actions or the members that add up to one total. A total `isHard` if its price of buying alone was quoted
 * or paid independently of the offers.
 */
function Parts({ total, id, path }: PartsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const listsActions = path.length === 0;
  return (
    <Table
      id={id}
      title={describeBasis(visit, total)}
      note={t(total.isHard ? 'audit.savings.hard' : 'audit.savings.soft')}
      rows={total.parts}
      pageSize={10}
      hasSearch={total.parts.length > 10}
      download={listsActions ? 'auditSavings' : 'auditSavings.members'}
      fileCells={{ saving: ({ saving }) => saving }}
      columns={{
        name: partColumn(visit, path),
        alone: { label: t('audit.savings.alone'), value: 'baselineCost', total: true },
        together: { label: t('audit.savings.together'), value: 'jointCost', total: true, place: 'key' },
      }}
    />
  );
}

/** Lists the entries of the log for one step of the joint action. */
function Source({ source, actionId }: { source: Trace['sources'][number]; actionId: string | null }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const linkToEarlier = source.hasMore && (
    <LinkButton href={linkWith(visit, ['history'], { about: actionId ?? undefined })} look="quiet">
      {t('audit.savings.earlier')}
    </LinkButton>
  );
  return (
    <Card title={t(`audit.savings.steps.${source.step}`)} action={linkToEarlier} isFlush>
      <EntryList of={source.entries} />
    </Card>
  );
}
