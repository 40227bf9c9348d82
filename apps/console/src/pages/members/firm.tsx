// A member: its figures, its record, its contact persons and its plots.
import { compact, uniqBy } from 'es-toolkit';
import { withQuery } from '../../address/with-query';
import { unlessWithheld } from '../../api/withheld';
import { Badge, Card, Columns, Facts, LinkButton, Notice, Stack, Stat, Stats } from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { isCoordinator, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { chooseLeadingSaving, Estimate } from '../../parts/results/estimate';
import { currentMandates } from '../../parts/members/current-mandates';
import { EditFirm } from './edit-firm';
import { EditPerson } from './edit-person';
import { firmDocument, type Enterprise } from './firm.query';
import { openFormByParameter } from '../../parts/corrections/former-address';
import { WaitingContacts } from './person';
import { Plots, sellsHarvests } from './plots';
import { loadClusters } from '../../parts/pickers/clusters';
import { RecordCard, loadRecord } from '../../parts/members/record';
import { Phone } from '../../parts/members/phone';
import { withHeader } from '../../parts/page-content';
import { CreditBadge, OwedParts } from '../../parts/money/owed';
import { loadUsualPeriod } from '../../parts/results/usual-period';
import { Erase } from './erase';

interface EnterpriseProps {
  readonly enterprise: Enterprise;
}

export async function firm(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const period = keepsBooks(visit) ? await loadUsualPeriod(visit) : { start: null, name: t('results.periods.all') };
  const answer = await visit.query(firmDocument, { id, start: period.start });
  const { enterprise, association } = answer;
  if (!enterprise) return undefined;
  const { memberNumber, village, sector, membership } = enterprise;
  const memberNumberText = memberNumber && t('people.members.memberNumber', { number: memberNumber });
  // Reading a field that the viewer may not see throws, and `unlessWithheld` then returns undefined. A viewer who may
  // see the member's savings (`results`) may also see its account.
  const seesAccount = Boolean(unlessWithheld(() => enterprise.results));
  const record = seesAccount ? await loadRecord(visit, id) : undefined;
  // An entry with an `original` is a duplicate that was joined to another member. It can't be edited.
  const mayEdit = isCoordinator(visit) && !enterprise.original;
  const sales = unlessWithheld(() => answer.jointSales)?.nodes ?? [];
  const clusters = mayEdit ? await loadClusters(visit) : [];
  if (mayEdit) openFormByParameter(visit, 'edit', 'correctEntry');
  return withHeader(
    {
      back: [linkTo('members'), t('common.members')],
      title: format.name(enterprise),
      badge: membership === 'FORMER' && <Badge>{t('people.members.former')}</Badge>,
      note: joinWithCommas(memberNumberText, sector, village),
      actions: seesAccount && (
        <LinkButton href={linkTo('print', 'statement', id)} icon="paper">
          {t('print.statementTitle')}
        </LinkButton>
      ),
    },
    <>
      {enterprise.original && (
        <Notice>
          <a href={linkTo('members', enterprise.original.id)}>{t('people.join.isDuplicate')}</a>
        </Notice>
      )}
      {mayEdit && <DoubledContact enterprise={enterprise} />}
      <Figures enterprise={enterprise} periodName={period.name} />
      <Columns hasAside={Boolean(record)}>
        {record && (
          <Stack>
            <RecordCard of={record}>
              <a href={linkTo('records', id)}>{t('record.lender.title')}</a>
            </RecordCard>
          </Stack>
        )}
        <Stack>
          {currentMandates(visit, enterprise).map((mandate) => (
            <Contact enterprise={enterprise} mandate={mandate} />
          ))}
          {(sellsHarvests(sales) || enterprise.plots.length > 0) && <Plots enterprise={enterprise} />}
          {mayEdit && <EditFirm enterprise={enterprise} officers={association?.roles ?? []} clusters={clusters} />}
          {/* A treasurer can only ask for an erasure that waives debts, in which the coordinator may have a stake. */}
          {!mayEdit && keepsBooks(visit) && enterprise.membership !== 'MEMBER' && <Erase of={[enterprise]} />}
        </Stack>
      </Columns>
    </>,
  );
}

/** Offers to join two contact persons with the same name or number, as they remain after two members were joined. */
function DoubledContact({ enterprise }: EnterpriseProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const people = uniqBy(compact(currentMandates(visit, enterprise).map(({ person }) => person)), ({ id }) => id);
  const details = compact(people.flatMap(({ name, phone }) => [name?.toLowerCase(), phone]));
  if (new Set(details).size === details.length) return null;
  return (
    <Notice>
      {t('people.join.doubledContact')}{' '}
      <a href={`${withQuery(linkTo('members', 'duplicate'), { member: enterprise.id })}#person`}>
        {t('people.join.submitPeople')}
      </a>
    </Notice>
  );
}

/** Figures that the viewer may not see are left out. */
function Figures({ enterprise, periodName }: EnterpriseProps & { readonly periodName: string }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const owed = unlessWithheld(() => enterprise.owed);
  const results = unlessWithheld(() => enterprise.results);
  if (!owed && !results) return null;
  return (
    <Stats>
      {owed && (
        <Stat
          label={t('people.members.owes')}
          value={owed.open}
          note={
            <>
              <OwedParts of={owed} /> <CreditBadge of={owed} />
            </>
          }
        />
      )}
      {results && (
        <Stat {...chooseLeadingSaving(visit, results, t('saving.saved'))} note={periodName} isSaved>
          <Estimate of={results} />
          <a href={linkTo('benefits', enterprise.id)}>{t('benefits.title')}</a>
        </Stat>
      )}
    </Stats>
  );
}

interface ContactProps extends EnterpriseProps {
  readonly mandate: Enterprise['mandates'][number];
}

/** The card of one delegate, who is a person with a mandate to act for the member. */
function Contact({ enterprise, mandate }: ContactProps) {
  const { id, person } = mandate;
  const visit = useMemberVisit();
  const { t, format } = visit;
  const phones = [person?.phone, ...(person?.otherPhones?.split(' ') ?? [])];
  return (
    <Card
      title={format.name(person)}
      note={t('people.members.delegate')}
      action={
        isCoordinator(visit) && <EditPerson person={person} mandate={{ enterpriseId: enterprise.id, mandateId: id }} />
      }
    >
      {/* A coordinator entered the person, and no second person has approved it yet. */}
      {mandate.given === 'RECORDED_ON_BEHALF' && (
        <p>
          <Badge tone="wait">{t('people.awaitingApproval')}</Badge>
        </p>
      )}
      <Facts
        of={[
          ...compact(phones).map((phone) => [t('people.phone'), <Phone number={phone} />] as const),
          person?.email && [t('people.email'), <a href={`mailto:${person.email}`}>{person.email}</a>],
        ]}
      />
      {person && <WaitingContacts of={person} />}
    </Card>
  );
}
