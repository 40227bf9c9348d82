import { useMemberVisit } from '../../visit';
import { Hidden } from '../hidden';
import { Icon } from '../icon';

/**
 * The search field in the header. It leads to the page of search results, where it shows the text that was searched
 * for. The hidden field `for` keeps the firm that the person acts for.
 */
export function SearchBox() {
  const { t, address, linkAs } = useMemberVisit();
  const noFirm = undefined;
  const action = linkAs(noFirm, 'search');
  const isOnResultsPage = address.pathname === action;
  const { searchParams } = address;
  return (
    <form class="find" role="search" aria-label={t('search.label')} action={action}>
      <Hidden values={{ for: searchParams.get('for') ?? undefined }} />
      <input
        type="search"
        name="text"
        value={isOnResultsPage ? (searchParams.get('text') ?? '') : undefined}
        aria-label={t('search.label')}
        placeholder={t('search.placeholder')}
        maxLength={100}
        autocomplete="off"
      />
      <button>
        <Icon name="search" />
        <span class="hide">{t('search.submit')}</span>
      </button>
    </form>
  );
}
