// The table of a funding's contributors: the grantors, and the members that have pledged.
import { maySend } from '../../api/mutations';
import { EmptyState, Table } from '../../components';
import { isStaff, useMemberVisit, type MemberVisit } from '../../visit';
import { isAboveZero } from '../money/amounts';
import type { Named } from '../pickers/parties';
import { AddLateGrant, AdvanceGrant, loadAdvancers, MendGrant } from './mending';
import { AddLatePledge, loadPledgers, MendPledge } from './pledge-forms';
import {
  isCountedPledge,
  isWrittenOff,
  latestAmount,
  wasCalled,
  type Funded,
  type Funding,
  type Pledge,
} from './query';

const statusTones = {
  PLEDGED: undefined,
  CALLED: 'wait',
  RECEIVED: 'good',
  RETURNED: undefined,
  GRANT: undefined,
  WRITTEN_OFF: undefined,
} as const;

/** Whether there are pledges that the viewer may not see. `members` is their number, or null if that is hidden too. */
const hidesPledges = ({ members, pledges }: Funding): boolean =>
  members === null || members > pledges.filter(({ status }) => status !== 'WITHDRAWN').length;

interface ContributorsProps {
  readonly action: Funded;
  /** The suppliers or members that the open form offers, from `loadFormOptions`. */
  readonly options?: readonly Named[];
}

/** The suppliers that can advance a grant, or the members that can have a pledge, if the open form needs them. */
export const loadFormOptions = async (visit: MemberVisit): Promise<readonly Named[]> => [
  ...(await loadAdvancers(visit)),
  ...(await loadPledgers(visit)),
];

function getPledgeStatus(pledge: Pledge) {
  if (pledge.status === 'RECEIVED' && isWrittenOff(pledge)) return 'WRITTEN_OFF';
  // The table has only the pledges that count, and each of their statuses has a tone.
  return pledge.status as keyof typeof statusTones;
}

/**
 * The rows of the table. `share` is what the contributor really gives, which is known once the funding is closed and
 * has an `outcome`. It is first what the contributor must pay (`called`), and later what was spent of that (`borne`).
 */
const listContributors = ({ action, options = [] }: ContributorsProps, funding: Funding) => [
  ...funding.grants.map((grant) => ({
    name: grant.grantor,
    status: 'GRANT' as const,
    pledged: grant.amount,
    share: grant.borne ?? (funding.outcome ? grant.amount : undefined),
    menu: (
      <>
        <MendGrant {...{ action, funding, grant }} />
        <AdvanceGrant {...{ action, funding, grant }} advancers={options} />
      </>
    ),
  })),
  ...funding.pledges.filter(isCountedPledge).map((pledge) => ({
    name: pledge.enterprise?.name,
    status: getPledgeStatus(pledge),
    pledged: pledge.amount,
    share: pledge.called ? latestAmount(pledge) : undefined,
    menu: <MendPledge {...{ action, funding, pledge }} members={options} />,
  })),
];

/** Who gives what, as far as the viewer may see it. Earlier attempts that raised money are included. */
export function Contributors(props: ContributorsProps) {
  const { action, options = [] } = props;
  const visit = useMemberVisit();
  const { t, format } = visit;
  const fundings = action.fundings.filter(({ outcome }) => outcome !== 'FAILED' && outcome !== 'CANCELLED');
  const rows = fundings.flatMap((funding) => listContributors(props, funding));
  const isPartial = fundings.some(hidesPledges);
  // A list that lacks some pledges shows no totals.
  const showsTotal = isPartial ? undefined : true;
  const isClosed = rows.length > 0 && fundings.every(({ outcome }) => outcome);
  const counts = { count: rows.length, unpaid: rows.filter(({ status }) => status === 'CALLED').length };
  // Members can offer to advance a grant.
  const hasMenus = isStaff(visit) || rows.some(({ status }) => status === 'GRANT');
  return (
    <>
      <AddLatePledge action={action} members={options} />
      <AddLateGrant action={action} suppliers={options} />
      <Table
        id="contributors"
        title={t('funding.contributors')}
        note={isPartial && t('funding.othersHidden')}
        outcome={isClosed && !isPartial && t('funding.contributorsOutcome', counts)}
        menu={hasMenus && (({ menu }) => menu)}
        rows={rows}
        hasSearch={rows.length > 10}
        download="contributors"
        empty={maySend(action, 'recordGrant') && <EmptyState icon="people" title={t('funding.noPledges')} />}
        columns={{
          name: { label: t('funding.contributor'), value: format.name },
          status: {
            label: t('funding.status'),
            value: (contributor) => t(`funding.statuses.${contributor.status}`),
            tone: (contributor) => statusTones[contributor.status],
          },
          pledged: { label: t('funding.statuses.PLEDGED'), value: 'pledged', total: showsTotal, place: 'key' },
          share: rows.some(({ share }) => share) && { label: t('funding.share'), value: 'share', total: showsTotal },
        }}
      />
      <LossesOfCalledOff {...props} />
    </>
  );
}

/** The table of what contributors lost in cancelled fundings: the money that they paid and did not get back. */
function LossesOfCalledOff(props: ContributorsProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = props.action.fundings
    .filter(({ outcome }) => outcome === 'CANCELLED')
    .filter(wasCalled)
    .flatMap((funding) => listContributors(props, funding))
    .filter(({ share }) => isAboveZero(share));
  return (
    <Table
      id="calledOff"
      title={t('funding.calledOffTitle')}
      rows={rows}
      empty={false}
      menu={({ menu }) => menu}
      columns={{
        name: { label: t('funding.contributor'), value: format.name },
        share: { label: t('funding.notReturned'), value: 'share', place: 'key' },
      }}
    />
  );
}
