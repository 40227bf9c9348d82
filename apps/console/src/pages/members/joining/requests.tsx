// The page `/members/requests` lists the people who have asked to join. A request takes up to three steps, and each
// viewer gets the cards for their own: a coordinator matches it with a member (`toMatch`), somebody who already acts
// for that member may agree or refuse (`toAnswer`), and a second officer approves it (`toApprove`).
import { partition, sortBy } from 'es-toolkit';
import { Card, EmptyState, LinkButton } from '../../../components';
import type { Page } from '../../../page';
import { withHeader } from '../../../parts/page-content';
import { membersByName, withOwnNumber } from '../../../parts/pickers/members-by-name';
import { hasRole, isClosed, isCoordinator, keepsBooks } from '../../../visit';
import { Approving, DelegatesAnswer, WaitingForOthers } from './approving';
import { findLostRequests, LostRequests, PeopleLetIn } from './leftovers';
import { Dismissing, Matching } from './matching';
import { identifyFirm, isPassedOn, requestsDocument } from './query';

export const joinRequests: Page = async (visit) => {
  const { t, linkTo, address, who } = visit;
  // Requests for the same firm stand side by side.
  const allRequests = sortBy((await visit.query(requestsDocument)).joinRequests ?? [], [identifyFirm]);
  const unmatched = allRequests.filter((request) => !isPassedOn(request));
  const chosen = unmatched.filter(({ id }) => id === address.searchParams.get('request'));
  const toMatch = isCoordinator(visit) && !isClosed(visit) ? unmatched : [];
  const members = toMatch.length > 0 ? (await membersByName(visit)).map(withOwnNumber) : [];
  const [toApprove, others] = partition(allRequests.filter(isPassedOn), ({ match }) => match.mayApprove);
  const ownFirmIds = new Set(who.me?.enterprises.map(({ id }) => id));
  const [toAnswer, waiting] = partition(others, ({ match }) => {
    const isForOwnFirm = ownFirmIds.has(match.enterprise?.id ?? '');
    return isForOwnFirm && (!hasRole(visit) || match.waitEndsAt !== null);
  });
  const lostIds = await findLostRequests(visit, allRequests);
  const actions = keepsBooks(visit) && unmatched.length > 0 && <Dismissing requests={unmatched} />;
  const invitation = keepsBooks(visit) && (
    <LinkButton href={linkTo('members', 'invite')}>{t('invite.title')}</LinkButton>
  );
  return withHeader(
    { title: t('joinRequests.title'), actions, isNarrow: true },
    <>
      <PeopleLetIn allRequests={allRequests} />
      {toAnswer.map((request) => (
        <DelegatesAnswer request={request} />
      ))}
      {toApprove.length > 0 && <Approving requests={toApprove} allRequests={allRequests} />}
      {toMatch.length > 0 && (
        <Matching requests={chosen.length > 0 ? chosen : toMatch} allRequests={allRequests} members={members} />
      )}
      {unmatched.length > toMatch.length && (
        <Card>{t('joinRequests.waitForCoordinator', { count: unmatched.length })}</Card>
      )}
      <WaitingForOthers requests={waiting} />
      <LostRequests proposalIds={lostIds} />
      {allRequests.length + lostIds.length === 0 && (
        <Card isFlush>
          <EmptyState icon="people" title={t('joinRequests.none')} action={invitation} />
        </Card>
      )}
    </>,
  );
};
