// The "⋯" menus for rare steps. An entry inside a `RowMenu` belongs to that row. Any other belongs to the page's menu.
import { sortBy } from 'es-toolkit';
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { useVisit } from '../../visit';
import { classes, Icon } from '../icon';
import { usePageState, type MenuEntry } from '../page-state';

interface RowProps {
  /** The name of the row, for screen readers and for the headings of its forms. */
  readonly about: string;
  /** What the row says. It is repeated above each of its forms. */
  readonly facts?: ComponentChildren;
}

export const RowContext = createContext<(RowProps & { readonly menu: MenuEntry[] }) | undefined>(undefined);

/** An entry that leads to another page. It shows nothing at its own place. */
export function MenuLink(entry: MenuEntry) {
  const page = usePageState();
  const { menu } = useContext(RowContext) ?? page;
  if (!menu.some(({ href }) => href === entry.href)) menu.push(entry);
  return null;
}

/** The menu of a row, a list item or a card. Its children are the entries. Without entries, there is no menu. */
export function RowMenu({ children, ...row }: RowProps & { readonly children?: ComponentChildren }) {
  const menu: MenuEntry[] = [];
  return (
    <RowContext.Provider value={{ ...row, menu }}>
      {children}
      <MoreMenu entries={menu} about={row.about} />
    </RowContext.Provider>
  );
}

/** The button "⋯" with its links. Menus share a name, so that the browser keeps only one of them open. */
export function MoreMenu({ entries, about }: { readonly entries: readonly MenuEntry[]; readonly about?: string }) {
  const { t } = useVisit();
  if (entries.length === 0) return null;
  const isOfPage = about === undefined;
  return (
    <details class="menu more" name="more">
      <summary
        class={classes(isOfPage && 'btn')}
        aria-label={isOfPage ? t('menu.page') : t('menu.row', { name: about })}
      >
        <Icon name="more" />
      </summary>
      <div class="sheet">
        {sortBy(entries, [({ isDangerous }) => Boolean(isDangerous)]).map(({ href, label, isDangerous }) => (
          <a href={href} class={classes(isDangerous && 'danger')}>
            {label}
          </a>
        ))}
      </div>
    </details>
  );
}

/** Keeps the place of the page's menu, whose entries are known only after the whole page is rendered. */
export const PageMenuSlot = () => <slot name="page-menu" />;
