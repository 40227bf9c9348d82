import { omit } from 'es-toolkit';
import { Field, Hidden, LinkButton, Row } from '../../components';
import { useVisit, useMemberVisit } from '../../visit';
import { linkToNextPage, type Connection } from '../../api/all';

interface SearchProps {
  /** How many names are shown. */
  readonly found: number;
  readonly label?: string;
  /** The parameter of the address, where a page has several lists. */
  readonly name?: string;
}

/** Searches for names in the list below. */
export function Search({ found, label, name = 'q' }: SearchProps) {
  const { t, address } = useVisit();
  const search = address.searchParams.get(name) ?? '';
  // The search keeps the opened form and other choices, and begins with the first page of names.
  const keptParameters = omit(Object.fromEntries(address.searchParams), [name, 'after', 'page', 'select', 'all']);
  return (
    <>
      <form method="get" class="inline">
        <Hidden values={keptParameters} />
        <Field name={name} label={label ?? t('people.search.label')} value={search} autocomplete="off" />
        <button>{t('people.search.submit')}</button>
      </form>
      {found === 0 && search !== '' && <p>{t('people.search.noMatch')}</p>}
    </>
  );
}

/** As many names as the queries of these lists ask for. */
const namesPerPage = 100;

/** A link to the next names. */
export function NextNames({ page }: { readonly page: Connection<unknown> | null | undefined }) {
  const visit = useMemberVisit();
  const next = page && linkToNextPage(visit, page);
  return next ? (
    <Row>
      <LinkButton href={next}>{visit.t('people.nextPage', { count: namesPerPage })}</LinkButton>
    </Row>
  ) : null;
}
