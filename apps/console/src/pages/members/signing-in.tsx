// The page `/members/signing-in` lists the officers and members who have never signed in, and says how each of them
// can. People sign in with a code. They ask the server to send one, or get one from two officers.
import { loadAll } from '../../api/all';
import { Card, EmptyState, LinkButton, Row, Table } from '../../components';
import type { Page } from '../../page';
import { FirstLink, LocalAddressNote } from '../../parts/members/first-link';
import { loadMissingMembers, loadSignInState, type SignInState } from '../../parts/members/not-signed-in';
import { Send } from '../../parts/members/send';
import { withHeader } from '../../parts/page-content';
import { useMemberVisit } from '../../visit';
import { linkToCodesForAll } from './import/progress';

type Officer = SignInState['missingOfficers'][number];

export const signingIn: Page = async (visit) => {
  const { t, format, linkTo } = visit;
  const state = await loadSignInState(visit);
  const members = await loadAll((after) => loadMissingMembers(visit, state, after));
  const title = t('signingIn.title');
  return withHeader(
    { title, back: [linkTo('members'), t('common.members')] },
    <>
      {state.missingOfficers.map((officer) => (
        <Card title={format.name(officer)}>
          {state.canAskForCode(officer) ? (
            <Invitation to={officer} path={linkTo('tasks')} />
          ) : (
            <OfficersLink officer={officer} />
          )}
        </Card>
      ))}
      {members.length > 0 && <MembersWay needs={members.map(({ need }) => need)} sendsCodes={state.sendsCodes} />}
      <Table
        name={title}
        rows={members}
        columns={{
          name: { label: t('common.name'), value: format.name, href: ({ id }) => linkTo('members', id) },
          need: { label: t('common.status'), value: ({ need }) => t(`signingIn.needs.${need}`) },
        }}
        empty={<EmptyState icon="check" title={t('signingIn.empty')} />}
      />
    </>,
  );
};

/**
 * For an officer whom no message reaches. One officer alone may not give another a code. So this shows the link from
 * the setup, if this browser has kept it, and the command with which the server's operator prints a new one.
 */
function OfficersLink({ officer }: { readonly officer: Officer }) {
  const { t, format, who, address, linkTo, treasurersCode } = useMemberVisit();
  const name = format.name(officer);
  const [, associationId] = address.pathname.split('/');
  // This is how `jointly sign-in` lists the officer. Unlike a name, it is safe to paste into a shell.
  const handle = `${associationId}/${officer.id.slice(-8)}`;
  return (
    <>
      {treasurersCode?.personId === officer.id && (
        <FirstLink
          association={who.association?.name ?? ''}
          officer={{ ...officer, name }}
          code={treasurersCode.code}
          then={linkTo('tasks')}
        />
      )}
      <p>{t('signingIn.newLink', { name })}</p>
      <p>
        <code translate={false}>jointly sign-in {handle}</code>
      </p>
    </>
  );
}

/** A message without any secret, for people who can ask the server for a code. */
function Invitation({ to, path }: { readonly to: Officer | null; readonly path: string }) {
  const { t, who, address } = useMemberVisit();
  const association = who.association?.name ?? '';
  const text = t('signingIn.invitation', { association, link: address.origin + path });
  return (
    <>
      <p>{text}</p>
      <Send to={to} subject={association} text={text} />
    </>
  );
}

/**
 * Says how the members get in. `needs` has what each one lacks: a contact PERSON, that person's APPROVAL, a CODE from
 * two officers, or only the ADDRESS of this site.
 */
function MembersWay({ needs, sendsCodes }: { readonly needs: readonly string[]; readonly sendsCodes: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  // Codes on paper can be approved together with their contact persons.
  const needsCodes = needs.includes('CODE') || (!sendsCodes && needs.includes('APPROVAL'));
  return (
    <Card title={t('common.members')}>
      <p>{t('signingIn.byLink')}</p>
      <Row>
        <LinkButton href={linkTo('members', 'invite')} look="primary">
          {t('invite.title')}
        </LinkButton>
      </Row>
      <h3>{t('signingIn.otherWays')}</h3>
      {needs.includes('PERSON') && (
        <p>{t.rich('signingIn.addPeople', { a: (text) => <a href={linkTo('members', 'import')}>{text}</a> })}</p>
      )}
      <p>{t(sendsCodes ? 'signingIn.byMessage' : 'signingIn.onPaper')}</p>
      {needs.includes('ADDRESS') && <Invitation to={null} path={linkTo()} />}
      {needsCodes && (
        <Row>
          <LinkButton href={linkToCodesForAll(visit)}>{t('people.import.progress.toCodes')}</LinkButton>
        </Row>
      )}
      <LocalAddressNote />
    </Card>
  );
}
