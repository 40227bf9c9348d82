import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Field, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { OtherAdvantages, savingsIn } from '../gain';
import { DelegateFields } from './add';
import { currentMandates } from './current-mandates';
import { OfficerSpeaks } from './officer-speaks';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(`
  query Firm($id: ID!) {
    association {
      roles {
        person {
          id
          name
        }
      }
    }
    enterprise(id: $id) {
      id
      name
      village
      memberNumber
      membership
      sector
      plots {
        plot
        latitude
        longitude
      }
      mandates {
        id
        end
        endedAt
        given
        person {
          id
          name
          phone
          otherPhones
          email
          newPhone
          newEmail
        }
      }
      participation {
        invited
        committed
        paymentsOnTime {
          k
          n
        }
      }
      savings {
        basis
        class
        realised {
          saving {
            amount
            currency
          }
        }
      }
    }
  }
`);

type Enterprise = NonNullable<ResultOf<typeof document>['enterprise']>;
interface Parts {
  readonly visit: MemberVisit;
  readonly enterprise: Enterprise;
}

/** A member: its delegates with their phone numbers, its figures, and what a coordinator can change. */
export async function firm(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, who } = visit;
  const { enterprise, association } = await visit.query(document, { id });
  if (!enterprise) return undefined;
  const { memberNumber, village, sector, membership } = enterprise;
  const name = enterprise.name ?? t('common.erasedName');
  const number = memberNumber && t('people.members.memberNumber', { number: memberNumber });
  const formerText = membership === 'FORMER' && t('people.members.former');
  return {
    title: name,
    body: (
      <>
        <PageHeader back={[linkTo('members'), t('people.members.title')]} title={name}>
          <p class="small">{joinWithCommas(formerText, sector, village, number)}</p>
        </PageHeader>
        <Delegates visit={visit} enterprise={enterprise} />
        <Figures visit={visit} enterprise={enterprise} />
        <Plots visit={visit} enterprise={enterprise} />
        {who.me?.roles.includes('COORDINATOR') && (
          <Changes visit={visit} enterprise={enterprise} officers={association?.roles ?? []} />
        )}
      </>
    ),
  };
}

/** The people who act for the member, with their numbers and addresses. A coordinator can end their mandates. */
const Delegates = ({ visit, visit: { t, who }, enterprise }: Parts) => (
  <section>
    <ul class="rows large">
      {currentMandates(visit, enterprise).map(({ id: mandateId, person, given }) => (
        <li>
          <span>
            {person?.name ?? t('common.erasedName')}
            {/* A coordinator entered the delegate, and no second person has confirmed it yet. */}
            {given === 'RECORDED_ON_BEHALF' && <small>{t('people.awaitingApproval')}</small>}
          </span>
          {[person?.phone, ...(person?.otherPhones?.split(' ') ?? [])].map(
            (phone) => phone && <a href={`tel:${phone}`}>{phone}</a>,
          )}
          {person?.email && <a href={`mailto:${person.email}`}>{person.email}</a>}
          {[person?.newPhone, person?.newEmail].map(
            (contact) => contact && <small class="wide">{t('people.newContact', { contact })}</small>,
          )}
          {who.me?.roles.includes('COORDINATOR') && (
            <MutationForm mutation="endMandate" values={{ enterpriseId: enterprise.id, mandateId }}>
              <button class="link">{t('people.members.removeDelegate')}</button>
            </MutationForm>
          )}
        </li>
      ))}
    </ul>
  </section>
);

function Figures({ visit: { t, format, linkTo }, enterprise: { id, participation, savings } }: Parts) {
  const { total: saved, others } = savingsIn(t, savings);
  return (
    <>
      {/* Whoever may see the savings may also see the account. */}
      {savings && (
        <p>
          <a href={linkTo('print', 'statement', id)}>{t('print.statementTitle')}</a>
        </p>
      )}
      {participation && (
        <section>
          <p>{t('people.participation', { joined: participation.committed, invited: participation.invited })}</p>
          {participation.paymentsOnTime.n > 0 && (
            <p>
              {t('home.paymentsOnTime', { kept: participation.paymentsOnTime.k, all: participation.paymentsOnTime.n })}
            </p>
          )}
          {saved && <p>{t('people.saved', { amount: `${format.whole(saved, 'floor')} ${saved.currency}` })}</p>}
          <OtherAdvantages others={others} />
        </section>
      )}
    </>
  );
}

/** Where the member's harvest grows. The mutation removes a plot if it gets no coordinates. */
function Plots({ visit: { t, who }, enterprise: { id: enterpriseId, plots } }: Parts) {
  const mayLocate = who.me?.roles.some((role) => role === 'COORDINATOR' || role === 'INSPECTOR');
  if (!mayLocate && plots.length === 0) return null;
  return (
    <section>
      <details open={plots.length > 0}>
        <summary>{t('people.plots.title')}</summary>
        <ul class="rows">
          {plots.map(({ plot, latitude, longitude }) => (
            <li>
              <span>{plot}</span>
              <b>{latitude ? `${latitude}, ${longitude}` : t('common.erasedName')}</b>
              <MutationForm mutation="locatePlot" values={{ enterpriseId, plot }}>
                <button class="link">{t('people.plots.remove')}</button>
              </MutationForm>
            </li>
          ))}
        </ul>
        <MutationForm mutation="locatePlot" class="line" values={{ enterpriseId }}>
          <Field name="plot" label={t('people.plots.code')} size={8} required />
          <Field name="latitude" label={t('people.plots.latitude')} size={12} required />
          <Field name="longitude" label={t('people.plots.longitude')} size={12} required />
          <button>{t('people.save')}</button>
        </MutationForm>
      </details>
    </section>
  );
}

interface PersonProps {
  readonly visit: MemberVisit;
  readonly person: NonNullable<Enterprise['mandates'][number]['person']>;
}

/** Each field has a form of its own, since only a new number or address has to be confirmed by a second person. */
function Person({ visit: { t }, person: { id, name, phone, email } }: PersonProps) {
  return (
    <>
      {[
        <Field name="name" label={t('people.members.delegate')} value={name ?? ''} size={32} required />,
        <Field name="phone" type="tel" label={t('people.phone')} value={phone ?? ''} size={20} required />,
        <Field name="email" label={t('people.email')} value={email ?? ''} size={24} required />,
      ].map((field) => (
        <MutationForm mutation="correctEntry" class="line" values={{ id }}>
          {field}
          <button>{t('people.save')}</button>
        </MutationForm>
      ))}
      <p class="small">{t('people.members.contactHelp')}</p>
      {Object.entries({ PHONE: phone, EMAIL: email }).map(
        ([contact, value]) =>
          value && (
            <MutationForm mutation="correctEntry" values={{ id, removes: contact }}>
              <button class="link">{t('people.members.removeContact', { contact: value })}</button>
            </MutationForm>
          ),
      )}
    </>
  );
}

interface ChangesProps extends Parts {
  readonly officers: NonNullable<ResultOf<typeof document>['association']>['roles'];
}

function Changes({ visit, enterprise, officers }: ChangesProps) {
  const { t } = visit;
  const { id, name, village, membership } = enterprise;
  return (
    <section>
      <details>
        <summary>{t('people.members.edit')}</summary>
        <MutationForm mutation="correctEntry" class="line" values={{ id }}>
          <Field name="name" label={t('people.name')} value={name ?? ''} size={32} required />
          <Field name="village" label={t('people.village')} value={village ?? ''} size={20} />
          <button>{t('people.save')}</button>
        </MutationForm>
        {currentMandates(visit, enterprise).map(({ person }) => person && <Person visit={visit} person={person} />)}
      </details>
      <details>
        <summary>{t('people.members.addDelegate')}</summary>
        {/* For a member that is in the register already, this mutation adds the person who acts for it. */}
        <MutationForm
          mutation="registerEnterprises"
          class="line"
          values={{ 'members.0.id': id, 'members.0.name': name ?? undefined }}
        >
          <DelegateFields visit={visit} />
          <button>{t('people.save')}</button>
        </MutationForm>
        <OfficerSpeaks
          enterpriseId={id}
          officers={officers.map(({ person }) => person)}
          speaking={currentMandates(visit, enterprise).map(({ person }) => person?.id)}
        />
      </details>
      {membership === 'MEMBER' ? (
        <details>
          <summary>{t('people.members.endMembership')}</summary>
          <MutationForm mutation="endMembership" class="line" values={{ enterpriseId: id }}>
            <Field name="reason" label={t('people.members.reason')} size={32} required />
            <button>{t('people.members.endMembership')}</button>
            <p class="small wide">{t('people.members.endMembershipHelp')}</p>
          </MutationForm>
        </details>
      ) : (
        <MutationForm mutation="admitMember" values={{ enterpriseId: id }}>
          <button>{t('people.members.readmit')}</button>
        </MutationForm>
      )}
    </section>
  );
}
