// What surrounds the pages of an association: its name, the navigation, and the person's own menu.
// A consortium keeps its own accounts, which are called its book. `visit.book` is the consortium that a page is about.
import { languageName, languageTags } from '@jointly/languages';
import {
  hasRoleOrOffice,
  isViewer,
  takesPart,
  withParameter,
  useMemberVisit,
  useVisit,
  type MemberVisit,
} from '../../visit';
import { Avatar } from '../approval';
import { MutationForm } from '../form';
import { Icon } from '../icon';
import { Navigation } from './navigation';
import { SearchBox } from './search-box';

/** Only people who have a role, a mandate or another task in the association get the search and the navigation. */
export function Shell() {
  const visit = useMemberVisit();
  return (
    <div class="shell">
      <header>
        <p class="brand">
          <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
            <path
              d="M4 3v15a3 3 0 003 3h10a3 3 0 003-3V3"
              fill="none"
              stroke="#fff"
              stroke-width="2"
              stroke-linecap="round"
            />
            <rect x="6.5" y="10.5" width="11" height="8" rx="1" fill="#f7b733" />
          </svg>
          <b>{visit.who.association?.name}</b>
        </p>
        <Account />
        {takesPart(visit) && <SearchBox />}
      </header>
      {takesPart(visit) && <Navigation />}
    </div>
  );
}

/** Links to this page in the other languages. */
export function Languages() {
  const visit = useVisit();
  return languageTags()
    .filter((tag) => tag !== visit.t.language)
    .map((tag) => (
      <a href={withParameter(visit, 'language', tag)} lang={tag} hreflang={tag}>
        {languageName(tag)}
      </a>
    ));
}

/**
 * Shows a button for each language, except the language `without`. The buttons are for people who are signed in.
 * Unlike a link, a button also sets the language of the person's messages.
 */
export function LanguageButtons({ without }: { readonly without?: string }) {
  const visit = useMemberVisit();
  return languageTags()
    .filter((tag) => tag !== without)
    .map((tag) => (
      <form method="post" action={withParameter(visit, 'language', tag)}>
        <button lang={tag}>{languageName(tag)}</button>
      </form>
    ));
}

/** The person's own menu, with their details, the languages and the buttons to sign out. */
function Account() {
  const visit = useMemberVisit();
  const { t, who, firm, linkTo } = visit;
  const { person, roles = [] } = who.me ?? {};
  const [firstRole] = roles;
  const firmOrRoleName = firm?.name ?? (firstRole && t(`code.role.${firstRole}`));
  const noFirm = undefined;
  return (
    <details class="menu account">
      <summary>
        <Avatar name={person?.name} />
        <span class="hide">{t('frame.account')}</span>
        <span>
          {person?.name}
          <small>{firmOrRoleName}</small>
        </span>
        <Icon name="switch" />
      </summary>
      <div class="sheet">
        {roles.length > 0 && <a href="/my-day">{t('myDay.title')}</a>}
        {takesPart(visit) && <a href={visit.linkAs(noFirm, 'people', 'me')}>{t('myDetails.title')}</a>}
        <LanguageButtons without={t.language} />
        <hr />
        {takesPart(visit) && <a href={linkTo('devices')}>{t('devices.title')}</a>}
        <form method="post" action={linkTo('leave')}>
          <button>{t('frame.signOut')}</button>
        </form>
        <MutationForm mutation="signOutEverywhere" values={{ personId: person?.id }} then="/enter">
          <button>{t('frame.signOutEverywhere')}</button>
        </MutationForm>
      </div>
    </details>
  );
}

/** The person's office in the consortium that the page is about, or else the first of their roles. */
function nameRole({ t, who, book: consortium }: MemberVisit): string | undefined {
  const office = consortium?.officers.find((officer) => isViewer(who, officer))?.office;
  if (consortium && office) {
    const officeName = t(`consortium.offices.${office as 'CHAIR'}`);
    return t('book.officeIn', { office: officeName, name: consortium.title });
  }
  const [role] = who.me?.roles ?? [];
  return role && t(`code.role.${role}`);
}

/** Lets a person with several roles or firms choose one. The choice is part of the address. */
export function RoleSwitch() {
  const visit = useMemberVisit();
  const { who, firm, t, format, linkAs, address } = visit;
  // A consortium takes no part in its own joint actions.
  const enterprises = (who.me?.enterprises ?? []).filter(({ id }) => id !== visit.book?.enterpriseId);
  const role = nameRole(visit);
  const pathBelowAssociation = address.pathname.split('/').slice(2);
  // The choice "in my role" has no firm's id. There is only one such choice, because all roles use the same pages.
  const idOfRoleChoice = undefined;
  // `for` in the address names the chosen firm.
  const actsForFirm = address.searchParams.has('for') || !hasRoleOrOffice(visit);
  const chosenId = actsForFirm ? firm?.id : idOfRoleChoice;
  const firmChoices = enterprises.map(({ id, name }) => ({ id, name: format.name(name) }));
  const choices = role ? [{ id: idOfRoleChoice, name: role }, ...firmChoices] : firmChoices;
  if (choices.length < 2) return null;
  // A page about a consortium's book stays about that book.
  const book = address.searchParams.get('book');
  const linkFor = (firmId: string | undefined) => {
    const link = linkAs(firmId, ...pathBelowAssociation);
    if (!book) return link;
    const separator = firmId ? '&' : '?';
    return `${link}${separator}${new URLSearchParams({ book })}`;
  };
  return (
    <p class="as" role="group" aria-label={t('frame.actingAs')}>
      {t('frame.actingAs')}
      {choices.map(({ id, name }) => (
        <a href={linkFor(id)} aria-current={id === chosenId ? 'true' : undefined}>
          {name}
        </a>
      ))}
    </p>
  );
}
