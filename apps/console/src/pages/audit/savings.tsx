// From the association's saving to joint actions, to members, and to the papers.
import { graphql, type ResultField } from '../../api/graphql';
import {
  Card,
  EmptyState,
  Notice,
  Figure,
  LinkButton,
  Stack,
  Table,
  Task,
  TaskCard,
  type Column,
} from '../../components';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import { EntryList } from './entry-list';
import { entryFields } from './entry-parts';
import { inAuditFrame, linkWith, type AuditPage, type AuditVisit } from './frame';
import { loadSubjects } from './subjects';
import { savingColumns } from '../../parts/results/saving-columns';
import { isZero, negate, unlessZero } from '../../parts/money/amounts';
import { Unproven } from '../../parts/results/calculation';

const document = graphql(
  `
    query SavingTrace($actionId: ID, $enterpriseId: ID) {
      savingTrace(actionId: $actionId, enterpriseId: $enterpriseId) {
        within {
          id
          name
        }
        total {
          saved {
            amount
            currency
          }
          borneByAssociation {
            amount
            currency
          }
          softSaved {
            amount
            currency
          }
        }
        parts {
          of {
            id
            name
          }
          saved {
            amount
            currency
          }
          membersSaved {
            amount
            currency
          }
          borneByAssociation {
            amount
            currency
          }
        }
        totals {
          basis
          isHard
          saving {
            amount
            currency
          }
          parts {
            of {
              id
              name
            }
            baselineCost {
              amount
              currency
            }
            jointCost {
              amount
              currency
            }
            saving {
              amount
              currency
            }
          }
        }
        sources {
          step
          hasMore
          entries {
            ...EntryFields
          }
        }
      }
    }
  `,
  [entryFields],
);

type Trace = ResultField<typeof document, 'savingTrace'>;

/** `/savings`, `/savings/<joint action>` and `/savings/<joint action>/<member>`. */
export const savings: AuditPage = async (visit, ...path) => {
  const { t, access } = visit;
  const [actionId = null, enterpriseId = null] = path;
  if (path.some((id) => !/^[\w-]{1,80}$/.test(id))) return undefined;
  if (!actionId && !access.isFull) return inAuditFrame(visit, { tab: 'savings' }, await permittedActions(visit));
  const { savingTrace: trace } = await visit.query(document, { actionId, enterpriseId });
  if (!trace) return undefined;
  const body = (
    <>
      {trace.within && <Heading trace={trace} isOfMember={enterpriseId !== null} />}
      {(access.start ?? access.end) && <Notice>{t('audit.savings.whole')}</Notice>}
      {trace.totals.length + trace.parts.length === 0 && (
        <Card isFlush>
          <EmptyState icon="chart" title={t('audit.savings.none')}>
            {t('audit.savings.noneHelp')}
          </EmptyState>
        </Card>
      )}
      <Total trace={trace} path={path} />
      <Unproven of={trace.total} />
      {trace.totals.length > 0 && <ByBasis trace={trace} path={path} />}
      {trace.sources.map((source) => (
        <Source source={source} actionId={actionId!} />
      ))}
    </>
  );
  return inAuditFrame(visit, { tab: 'savings' }, body);
};

/** A limited permit does not open the association's total, so the way begins at a joint action. */
async function permittedActions(visit: AuditVisit) {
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

function Heading({ trace, isOfMember }: { trace: Trace; isOfMember: boolean }) {
  const { t, format, linkTo } = useMemberVisit();
  const { id, name } = trace.within!;
  const member = isOfMember && format.name(trace.parts[0]?.of ?? trace.totals[0]?.parts[0]?.of);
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
  readonly path: readonly string[];
}

/** A joint action leads to its members, and a member to its papers. */
function partColumn(
  { t, format, linkTo }: MemberVisit,
  path: readonly string[],
): Column<Pick<Trace['parts'][number], 'of'>> {
  return {
    label: t(path.length === 0 ? 'audit.history.action' : 'audit.savings.member'),
    value: ({ of }) => format.name(of),
    href: ({ of }) => (path.length < 2 ? linkTo('audit', 'savings', ...path, of.id) : undefined),
  };
}

/** The figure that other pages show, with the joint actions or the members that it consists of. */
function Total({ trace: { total, parts }, path }: TraceProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const borne = unlessZero(total.borneByAssociation);
  const hasBurden = parts.some(({ borneByAssociation }) => !isZero(borneByAssociation));
  return (
    <Table<Trace['parts'][number]>
      id="total"
      title={t('results.saved')}
      note={borne && `${t('results.borne')} ${format.money(borne)}`}
      action={<Figure value={total.saved} />}
      rows={parts}
      hasSearch={parts.length > 10}
      columns={{
        name: partColumn(visit, path),
        members: hasBurden && { label: t('saving.membersSaved'), value: 'membersSaved' },
        borne: hasBurden && { label: t('results.borne'), value: (part) => negate(part.borneByAssociation) },
        saving: { label: t('audit.savings.saving'), value: 'saved', place: 'key' },
      }}
      empty={false}
    />
  );
}

/** It is open for one member, and while the address searches or pages one of its tables. */
function ByBasis({ trace, path }: TraceProps) {
  const { t, address } = useMemberVisit();
  return (
    <details open={path.length > 1 || /[?&]parts\d/.test(address.search)}>
      <summary>{t('audit.savings.byBasis')}</summary>
      <Stack>
        <small>{t('audit.savings.byBasisHelp')}</small>
        {trace.totals.map((total, place) => (
          <Parts total={total} id={`parts${place}`} path={path} />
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

/** The joint actions or the members that add up to one total. */
function Parts({ total, id, path }: PartsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  return (
    <Table
      id={id}
      title={describeBasis(visit, total)}
      note={t(total.isHard ? 'audit.savings.hard' : 'audit.savings.soft')}
      action={<Figure value={total.saving} />}
      rows={total.parts}
      pageSize={10}
      hasSearch={total.parts.length > 10}
      download={path.length === 0 ? 'auditSavings' : 'auditSavings.members'}
      columns={{
        name: partColumn(visit, path),
        ...savingColumns(t.labels('audit.savings', ['alone', 'together', 'saving'])),
      }}
    />
  );
}

function Source({ source, actionId }: { source: Trace['sources'][number]; actionId: string }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const earlier = source.hasMore && (
    <LinkButton href={linkWith(visit, ['history'], { about: actionId })} look="quiet">
      {t('audit.savings.earlier')}
    </LinkButton>
  );
  return (
    <Card title={t(`audit.savings.steps.${source.step}`)} action={earlier} isFlush>
      <EntryList of={source.entries} />
    </Card>
  );
}
