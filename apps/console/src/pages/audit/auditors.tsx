// On these pages, officers invite an auditor, end a permit, and see what auditors looked at. A permit lets an auditor
// read the log. The log records each reading under a permit, in entries with the topic `LOOKS`.
import { graphql, type ResultRow } from '../../api/graphql';
import { Badge, Card, EmptyState, LinkButton, MenuForm, Table } from '../../components';
import { joinWithDots } from '../../texts/join';
import { keepsBooks, isCoordinator, useMemberVisit, type Visit } from '../../visit';
import { EntryList } from './entry-list';
import { describeActor } from './entry-parts';
import { inAuditFrame, linkWith, type AuditPage } from './frame';
import { entriesDocument } from './history';
import { invite } from './invite';

const document = graphql(`
  query AuditPermits {
    auditPermits {
      person {
        id
        name
      }
      purpose
      start
      end
      coversLateEntries
      expiresAt
      awaitsConfirmation
      actions {
        title
      }
    }
  }
`);

type Permit = ResultRow<typeof document, 'auditPermits'>;

/** The list of permits at `/audit/auditors`, and the form that invites an auditor at `/audit/auditors/new`. */
export const auditors: AuditPage = async (visit, subpage) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  if (subpage === 'new' && isCoordinator(visit)) return invite(visit);
  if (subpage !== undefined) return undefined;
  const { auditPermits: permits } = await visit.query(document);
  const { logEntries: auditorLooks } = await visit.query(entriesDocument, { first: 20, topics: ['LOOKS'] });
  const actions = isCoordinator(visit) && (
    <LinkButton href={linkTo('audit', 'auditors', 'new')} look="primary" icon="add">
      {t('audit.invite.title')}
    </LinkButton>
  );
  return inAuditFrame(
    visit,
    { tab: 'auditors', actions },
    <>
      <Permits permits={permits ?? []} />
      {auditorLooks?.nodes[0] && (
        <Card
          title={t('audit.auditors.looks')}
          action={<a href={linkWith(visit, ['history'], { kind: 'LOOKS' })}>{t('audit.allEntries')}</a>}
          isFlush
        >
          <EntryList of={auditorLooks.nodes} />
        </Card>
      )}
    </>,
  );
};

/** Names the joint actions and the period that a permit covers. A permit without such limits covers everything. */
function describeScope({ t, format }: Visit, { start, end, coversLateEntries, actions }: Permit): string {
  const limits = joinWithDots(
    format.list(actions.map(({ title }) => title)),
    start && t('audit.auditors.from', { day: format.day(start) }),
    end && t('audit.auditors.to', { day: format.lastDay(end) }),
    end && coversLateEntries && t('audit.auditors.withLateEntries'),
  );
  return limits || t('audit.auditors.everything');
}

function renderStatus({ t, format }: Visit, { awaitsConfirmation, expiresAt }: Permit) {
  if (expiresAt <= format.now) return <Badge>{t('audit.auditors.expired')}</Badge>;
  if (awaitsConfirmation) return <Badge tone="wait">{t('common.awaitingApproval')}</Badge>;
  return <Badge tone="good">{t('audit.auditors.active')}</Badge>;
}

function Permits({ permits }: { readonly permits: readonly Permit[] }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const revokeForm = ({ person, awaitsConfirmation, expiresAt }: Permit) =>
    person &&
    expiresAt > format.now && (
      <MenuForm
        mutation="revokeRole"
        values={{ personId: person.id, role: 'AUDITOR', ...(awaitsConfirmation && { onlyProposed: 'true' }) }}
        title={t('audit.auditors.revoke')}
        done={t('audit.auditors.revoked')}
        isDangerous
      />
    );
  return (
    <Table
      title={t('audit.tabs.auditors')}
      note={t.rich('audit.auditors.codes', { a: (content) => <a href={linkTo('people', 'codes')}>{content}</a> })}
      rows={permits}
      empty={
        <EmptyState icon="audit" title={t('audit.auditors.none')}>
          {t('audit.auditors.noneHelp')}
        </EmptyState>
      }
      columns={{
        name: {
          label: t('common.name'),
          value: ({ person }) => describeActor(visit, person),
          note: ({ purpose }) => purpose,
        },
        status: { label: t('common.status'), cell: (permit) => renderStatus(visit, permit), place: 'key' },
        scope: { label: t('audit.auditors.scope'), value: (permit) => describeScope(visit, permit), place: 'full' },
        until: { label: t('audit.invite.until'), value: ({ expiresAt }) => format.lastDay(expiresAt), place: 'brief' },
      }}
      menu={isCoordinator(visit) && revokeForm}
    />
  );
}
